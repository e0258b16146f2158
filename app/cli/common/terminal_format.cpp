// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/terminal_format.h"

#include <algorithm>

namespace gossip::cli {

std::string padded(const std::string& text, int width, bool alignRight)
{
    const auto characters = std::count_if(text.begin(), text.end(), [](char c) { return (c & 0xC0) != 0x80; });
    const std::string space(std::size_t(std::max<std::ptrdiff_t>(0, width - characters)), ' ');
    return alignRight ? space + text : text + space;
}

}  // namespace gossip::cli

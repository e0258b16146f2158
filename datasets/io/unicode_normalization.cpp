// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/unicode_normalization.h"

#include "engine/core/text/ascii.h"
#include "engine/core/text/utf8.h"

#include <utf8proc.h>

#include <algorithm>
#include <optional>
#include <vector>

namespace gossip::datasets {

std::string normalizeNfc(std::string_view utf8)
{
    if (std::ranges::all_of(utf8, isAscii)) {
        return std::string(utf8);
    }
    const std::optional<std::vector<char32_t>> characters = decodeUtf8(utf8);
    if (!characters) {
        return std::string(utf8);
    }
    std::vector<utf8proc_int32_t> buffer(characters->begin(), characters->end());
    buffer.push_back(0);  // utf8proc overwrites the buffer with UTF-8 and needs room for a terminating zero.
    const utf8proc_ssize_t bytes = utf8proc_reencode(buffer.data(), std::ssize(*characters),
                                                     utf8proc_option_t(UTF8PROC_COMPOSE | UTF8PROC_STABLE));
    if (bytes < 0) {
        return std::string(utf8);
    }
    return std::string(reinterpret_cast<const char*>(buffer.data()), std::size_t(bytes));
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/terminal_format.h"

#include <gossip/core/utf8.h>

#include <utf8proc.h>

#include <algorithm>

namespace gossip::cli {

namespace {

constexpr int kWrapWidth = 100;

}  // namespace

int displayWidth(const std::string& text)
{
    const std::optional<std::vector<char32_t>> characters = decodeUtf8(text);
    if (!characters) {
        return int(text.size());
    }
    int width = 0;
    for (const char32_t character : *characters) {
        width += utf8proc_charwidth(utf8proc_int32_t(character));
    }
    return width;
}

std::string padded(const std::string& text, int width, bool alignRight)
{
    const std::string space(std::size_t(std::max(0, width - displayWidth(text))), ' ');
    return alignRight ? space + text : text + space;
}

std::string wrapWithPrefix(const std::string& prefix, const std::string& sentence)
{
    std::string text;
    std::string line = prefix;
    std::size_t begin = 0;
    while (begin < sentence.size()) {
        const std::size_t end = std::min(sentence.find(' ', begin), sentence.size());
        const std::string word = sentence.substr(begin, end - begin);
        if (line.size() > prefix.size() && displayWidth(line) + 1 + displayWidth(word) > kWrapWidth) {
            text += line + "\n";
            line = std::string(prefix.size(), ' ');
        }
        line += (line.size() > prefix.size() ? " " : "") + word;
        begin = end + 1;
    }
    return text + line + "\n";
}

}  // namespace gossip::cli

// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/core/string_utils.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstddef>

namespace gossip {

std::string formatNameList(std::span<const std::string> names)
{
    constexpr std::size_t kShown = 20;
    std::string list;
    for (std::size_t i = 0; i < std::min(names.size(), kShown); ++i) {
        list += (i == 0 ? "\"" : ", \"") + names[i] + "\"";
    }
    return list + (names.size() > kShown ? ", …" : "");
}

std::string csvField(std::string_view text)
{
    if (text.find_first_of(",\"\r\n") == std::string_view::npos) {
        return std::string(text);
    }
    std::string quoted = "\"";
    for (const char c : text) {
        quoted += c;
        if (c == '"') {
            quoted += c;
        }
    }
    return quoted + '"';
}

std::string withoutFormula(const std::string& text)
{
    const std::optional<double> number = parseCsvNumber(text);
    const bool isNumber = number && std::isfinite(*number);
    const bool formula =
        !isNumber && !text.empty() && std::string_view("=+-@").find(text.front()) != std::string_view::npos;
    return formula ? '\'' + text : text;
}

std::string toLowerAscii(std::string_view text)
{
    std::string small(text);
    std::transform(small.begin(), small.end(), small.begin(),
                   [](char c) { return c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c; });
    return small;
}

std::optional<double> parseCsvNumber(std::string_view text)
{
    if (text == "nan") {
        return std::numeric_limits<double>::quiet_NaN();
    }
    double value = 0.0;
    const auto [end, code] = std::from_chars(text.data(), text.data() + text.size(), value);
    return code == std::errc() && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

}  // namespace gossip

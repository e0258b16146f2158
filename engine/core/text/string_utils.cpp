// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <array>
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

std::string csvField(std::string_view cell)
{
    std::string text = withoutFormula(std::string(cell));
    if (text.find_first_of(",\"\r\n") == std::string_view::npos) {
        return text;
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
    // Spreadsheets may trim blanks first. Leading apostrophes are passed over so that the guard can be undone.
    static constexpr std::array<std::string_view, 5> kPassedOver{"'", " ", "\n", "\u00A0", "\u3000"};
    static constexpr std::array<std::string_view, 10> kSigns{"=", "+", "-", "@", "\t", "\r", "＝", "＋", "－", "＠"};
    std::string_view rest = text;
    const auto isNext = [&rest](std::string_view sign) { return rest.starts_with(sign); };
    for (auto next = std::ranges::find_if(kPassedOver, isNext); next != kPassedOver.end();
         next = std::ranges::find_if(kPassedOver, isNext)) {
        rest.remove_prefix(next->size());
    }
    if (std::ranges::none_of(kSigns, isNext)) {
        return text;
    }
    const std::optional<double> number = parseCsvNumber(text);
    return number && std::isfinite(*number) ? text : '\'' + text;
}

std::string toLowerAscii(std::string_view text)
{
    std::string small(text);
    std::transform(small.begin(), small.end(), small.begin(),
                   [](char c) { return c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c; });
    return small;
}

std::string lowercaseExtension(std::string_view name)
{
    const std::size_t dot = name.rfind('.');
    return dot == std::string_view::npos || dot == 0 ? "" : toLowerAscii(name.substr(dot + 1));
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

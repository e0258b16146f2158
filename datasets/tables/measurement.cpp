// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/measurement.h"

#include "datasets/io/ascii.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/formats/csv_record_reader.h"

#include <utf8proc.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <initializer_list>
#include <memory>
#include <optional>
#include <system_error>
#include <utility>

namespace gossip::datasets {

namespace {

using Affixes = std::initializer_list<std::string_view>;

/// Applies NFKC, which unifies full-width forms, the kinds of blank, and variants of units such as ㎜ and ℃.
std::string foldCompatibilityForms(std::string_view cell)
{
    if (std::ranges::all_of(cell, isAscii)) {
        return std::string(cell);
    }
    utf8proc_uint8_t* mapped = nullptr;
    const utf8proc_ssize_t size =
        utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(cell.data()), std::ssize(cell), &mapped,
                     utf8proc_option_t(UTF8PROC_COMPOSE | UTF8PROC_COMPAT | UTF8PROC_STABLE));
    const std::unique_ptr<utf8proc_uint8_t, void (*)(void*)> owner(mapped, std::free);
    return size < 0 ? std::string(cell) : std::string(reinterpret_cast<const char*>(mapped), std::size_t(size));
}

/// Removes the first of \p prefixes with which \p text starts, and the blanks after it. Returns what it was.
std::string_view takePrefix(std::string_view& text, Affixes prefixes)
{
    for (const std::string_view prefix : text.empty() || isAsciiDigit(text.front()) ? Affixes() : prefixes) {
        if (text.starts_with(prefix)) {
            text = trimmed(text.substr(prefix.size()));
            return prefix;
        }
    }
    return {};
}

bool takeSuffix(std::string_view& text, Affixes suffixes)
{
    for (const std::string_view suffix : text.empty() || isAsciiDigit(text.back()) ? Affixes() : suffixes) {
        if (text.ends_with(suffix)) {
            text = trimmed(text.substr(0, text.size() - suffix.size()));
            return true;
        }
    }
    return false;
}

bool takeEnclosure(std::string_view& text, std::string_view opening, char closing)
{
    const bool isEnclosed = text.size() > opening.size() && text.starts_with(opening) && text.ends_with(closing);
    if (isEnclosed) {
        text = trimmed(text.substr(opening.size(), text.size() - opening.size() - 1));
    }
    return isEnclosed;
}

std::size_t countLeadingDigits(std::string_view text)
{
    return std::size_t(std::ranges::find_if_not(text, isAsciiDigit) - text.begin());
}

/// Moves the digits at the start of \p text to the end of \p plain.
void moveDigits(std::string_view& text, std::string& plain)
{
    const std::size_t count = countLeadingDigits(text);
    plain += text.substr(0, count);
    text.remove_prefix(count);
}

/// Removes an unsigned number from the start of \p text.
std::optional<double> takeNumber(std::string_view& text, char decimal)
{
    std::string plain;  // The number in the syntax of std::from_chars.
    moveDigits(text, plain);
    if (!plain.empty() && plain.size() <= 3 && plain.front() != '0') {
        for (const std::string_view mark : Affixes{decimal == '.' ? "," : ".", " ", "'", "’"}) {
            const std::size_t before = plain.size();
            while (text.starts_with(mark) && countLeadingDigits(text.substr(mark.size())) == 3) {
                text.remove_prefix(mark.size());
                moveDigits(text, plain);
            }
            if (plain.size() > before) {
                break;
            }
        }
    }
    if (text.starts_with(decimal)) {
        plain += '.';
        text.remove_prefix(1);
        moveDigits(text, plain);
    }
    // Fortran writes 1.2D+03. Without the fraction and the sign, it is rather a code such as 12D3.
    const bool isFortran = text.size() > 1 && (text[0] == 'd' || text[0] == 'D') &&
                           (text[1] == '+' || text[1] == '-') && plain.find('.') != std::string::npos;
    if (isFortran || (text.size() > 1 && (text[0] == 'e' || text[0] == 'E'))) {
        const std::size_t start = text[1] == '+' || text[1] == '-' ? 2 : 1;
        if (countLeadingDigits(text.substr(start)) > 0) {
            plain += 'e';
            plain += text.substr(1, start - 1);
            text.remove_prefix(start);
            moveDigits(text, plain);
        }
    }
    double value = 0.0;
    const auto [end, status] = std::from_chars(plain.data(), plain.data() + plain.size(), value);
    return status == std::errc() && end == plain.data() + plain.size() ? std::optional(value) : std::nullopt;
}

/// A unit is one short word. Its only digit is a final power, as in m/s2, so dates and codes are not numbers.
bool hasFormOfUnit(std::string_view text)
{
    constexpr std::size_t kMaxUnitCharacters = 8;
    const auto startsCharacter = [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; };
    if (text.size() > 1 && (text.ends_with('2') || text.ends_with('3')) &&
        (text[text.size() - 2] == 'm' || text[text.size() - 2] == 's')) {
        text.remove_suffix(1);
    }
    return std::size_t(std::ranges::count_if(text, startsCharacter)) <= kMaxUnitCharacters &&
           std::ranges::all_of(text, [](char c) {
               return !isAscii(c) || isAsciiLower(c) || isAsciiUpper(c) || c == '%' || c == '/' || c == '$';
           });
}

bool isMissingMarker(std::string_view text)
{
    static constexpr auto kMarkers = std::to_array<std::string_view>(
        {"", "NA", "N/A", "n/a", "NaN", "nan", "NULL", "null", "None", "-", "--", "?", "—", "―", "ー"});
    return std::ranges::find(kMarkers, text) != kMarkers.end();
}

}  // namespace

Measurement parseMeasurement(std::string_view cell, char decimal)
{
    constexpr std::size_t kMaxNumberBytes = 100;
    if (cell.size() > kMaxNumberBytes) {
        return {};
    }
    // Nearly all cells are plain numbers, and skipping the search for marks makes reading a table much faster.
    if (cell.find_first_not_of(decimal == '.' ? "0123456789.-" : "0123456789-") == std::string_view::npos) {
        double plain = 0.0;
        if (const auto [end, failure] = std::from_chars(cell.data(), cell.data() + cell.size(), plain);
            failure == std::errc() && end == cell.data() + cell.size()) {
            return {Measurement::Kind::number, plain};
        }
    }
    const std::string folded = foldCompatibilityForms(cell);
    std::string_view text = trimmed(folded);
    takeEnclosure(text, "=\"", '"');
    takePrefix(text, {"'"});
    if (isMissingMarker(text)) {
        return {Measurement::Kind::missing};
    }
    const bool isLimit = !takePrefix(text, {"<=", ">=", "<", ">", "≤", "≥", "≦", "≧"}).empty() ||
                         takeSuffix(text, {"以上", "以下", "未満", "超"});
    int minusSigns = takeEnclosure(text, "(", ')') ? 1 : 0;
    // The yen sign of Shift_JIS is decoded as a backslash. A currency may stand before or after the sign.
    const Affixes currencies{"¥", "\\", "$", "€", "£", "φ", "Φ", "Ø"};
    std::string_view unit = takePrefix(text, currencies);
    const std::string_view sign = takePrefix(text, {"+", "-", "−", "–", "‐", "▲", "△"});
    minusSigns += sign.empty() || sign == "+" ? 0 : 1;
    unit = unit.empty() ? takePrefix(text, currencies) : unit;
    const std::optional<double> value = takeNumber(text, decimal);
    text = trimmed(text);
    if (text == "-" && sign.empty()) {
        ++minusSigns;
        text = {};
    }
    if (!value || minusSigns > 1 || !hasFormOfUnit(text)) {
        return {};
    }
    return {isLimit ? Measurement::Kind::limit : Measurement::Kind::number, minusSigns > 0 ? -*value : *value,
            std::string(unit == "\\" ? "¥" : unit).append(text)};
}

std::optional<double> parseCellNumber(std::string_view cell, char decimal)
{
    const Measurement read = parseMeasurement(cell, decimal);
    const bool isPlain = read.kind == Measurement::Kind::number && (read.unit.empty() || read.unit == "%");
    return isPlain ? std::optional(read.value) : std::nullopt;
}

Measurement NumberFormat::convert(Measurement cell) const
{
    // SCPI instruments write 9.9E+37 for an overload, and others the largest float. Nothing that is measured is so big.
    constexpr double kMinOverload = 1e30;
    if (!cell.hasValue()) {
        return cell;
    }
    if (!cell.unit.empty()) {
        const auto factor = units.find(cell.unit);
        if (factor == units.end()) {
            cell.kind = Measurement::Kind::otherUnit;
            return cell;
        }
        cell.value *= factor->second;
    }
    if (std::abs(cell.value) >= kMinOverload ||
        (cell.kind == Measurement::Kind::number && std::ranges::find(overloads, cell.value) != overloads.end())) {
        cell.kind = Measurement::Kind::overload;
    }
    return cell;
}

std::map<std::string, double> unitsConvertibleTo(const std::string& unit)
{
    static constexpr auto kBases =
        std::to_array<std::string_view>({"m",  "g", "s", "A", "V",  "W", "Ω",  "ohm", "Ohm",  "F",   "H",   "Hz", "N",
                                         "Pa", "J", "L", "l", "Wh", "S", "Nm", "N·m", "N・m", "bar", "m/s", "gf", "T"});
    static constexpr auto kUnprefixed =
        std::to_array<std::string_view>({"%",   "°C", "°F",  "°",  "K",    "deg", "rpm", "ppm", "ppb", "dB", "dBm",
                                         "min", "h",  "sec", "in", "inch", "psi", "mm2", "m2",  "m3",  "lx", "pcs",
                                         "¥",   "$",  "€",   "£",  "φ",    "円",  "個",  "回",  "秒",  "分", "度"});
    static constexpr auto kPrefixes = std::to_array<std::pair<std::string_view, int>>({{"", 0},
                                                                                       {"p", -12},
                                                                                       {"n", -9},
                                                                                       {"μ", -6},
                                                                                       {"u", -6},
                                                                                       {"m", -3},
                                                                                       {"c", -2},
                                                                                       {"h", 2},
                                                                                       {"k", 3},
                                                                                       {"K", 3},
                                                                                       {"M", 6},
                                                                                       {"G", 9}});
    if (std::ranges::find(kUnprefixed, unit) != kUnprefixed.end()) {
        return {{unit, 1.0}};
    }
    std::map<std::string, double> factors;
    for (const std::string_view base : kBases) {
        const auto own = std::ranges::find_if(
            kPrefixes, [&](const auto& prefix) { return unit == std::string(prefix.first).append(base); });
        if (own != kPrefixes.end()) {
            for (const auto& [prefix, exponent] : kPrefixes) {
                // Parsing gives the same bits on every PC, which std::pow does not promise.
                factors[std::string(prefix).append(base)] =
                    parseMeasurement("1e" + std::to_string(exponent - own->second), '.').value;
            }
            break;
        }
    }
    return factors;
}

bool looksLikeOverload(double value, double usual)
{
    if (std::abs(value) <= 9.0 || std::abs(value - usual) <= std::abs(value) / 4.0) {
        return false;
    }
    std::array<char, 32> text{};
    char* end =
        std::to_chars(text.data(), text.data() + text.size(), std::abs(value), std::chars_format::scientific).ptr;
    std::string digits(text.data(), std::find(text.data(), end, 'e'));
    std::erase(digits, '.');
    static constexpr auto kRegisterEnds = std::to_array<std::string_view>(
        {"32767", "32768", "65535", "8388607", "16777215", "2147483647", "2147483648", "4294967295"});
    return (digits.size() >= (value < 0.0 ? 2U : 3U) && digits.find_first_not_of('9') == std::string::npos) ||
           std::ranges::find(kRegisterEnds, digits) != kRegisterEnds.end();
}

}  // namespace gossip::datasets

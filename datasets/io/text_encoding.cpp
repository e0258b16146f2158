// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/text_encoding.h"

#include "datasets/io/ascii.h"

#include <gossip/core/string_utils.h>
#include <gossip/core/utf8.h>

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

namespace gossip::datasets {

namespace {

using Bytes = std::span<const std::uint8_t>;

std::string_view charactersOf(Bytes bytes)
{
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

struct CloseConverter {
    void operator()(iconv_t converter) const { iconv_close(converter); }
};
using Converter = std::unique_ptr<std::remove_pointer_t<iconv_t>, CloseConverter>;

/// Returns null if the encoding is unknown.
Converter converterFrom(const std::string& encoding)
{
    constexpr std::size_t kMaxEncodingName = 40;
    // A slash would introduce iconv options such as //IGNORE.
    const bool isName = !encoding.empty() && encoding.size() <= kMaxEncodingName &&
                        std::all_of(encoding.begin(), encoding.end(), [](char c) {
                            return isAsciiDigit(c) || isAsciiUpper(c) || isAsciiLower(c) || c == '-' || c == '_' ||
                                   c == '.' || c == ':';
                        });
    iconv_t const converter = isName ? iconv_open("UTF-8", encoding.c_str()) : iconv_t(-1);
    return Converter(converter == iconv_t(-1) ? nullptr : converter);
}

struct ConversionResult {
    std::string text;
    bool isComplete = false;  ///< False if the text stops before the first invalid byte.
};

ConversionResult convertToUtf8(Bytes bytes, iconv_t converter)
{
    ConversionResult converted;
    converted.text.reserve(bytes.size() + bytes.size() / 2);
    // iconv does not write to the input despite the non-const parameter.
    char* from = const_cast<char*>(charactersOf(bytes).data());
    std::size_t left = bytes.size();
    std::array<char, 65536> buffer{};
    while (left > 0) {
        char* to = buffer.data();
        std::size_t outputLeft = buffer.size();
        const std::size_t status = iconv(converter, &from, &left, &to, &outputLeft);
        const int problem = errno;
        converted.text.append(buffer.data(), std::size_t(to - buffer.data()));
        if (status == std::size_t(-1) && problem != E2BIG) {
            return converted;
        }
    }
    converted.isComplete = true;
    return converted;
}

/// Returns "UTF-16LE" or "UTF-16BE" if zero bytes occur only at odd or only at even offsets, as line breaks cause in
/// any UTF-16 text. Otherwise returns an empty string.
std::string detectUtf16(Bytes bytes)
{
    constexpr std::size_t kInspectedBytes = 65536;
    constexpr std::size_t kMaxCharactersPerZero = 32;
    std::array<std::size_t, 2> zeros{};
    const std::size_t looked = std::min(bytes.size(), kInspectedBytes);
    for (std::size_t i = 0; i < looked; ++i) {
        zeros[i % 2] += bytes[i] == 0 ? 1 : 0;
    }
    const std::size_t least = std::max<std::size_t>(2, looked / 2 / kMaxCharactersPerZero);
    if (zeros[0] == 0 && zeros[1] >= least) {
        return "UTF-16LE";
    }
    return zeros[1] == 0 && zeros[0] >= least ? "UTF-16BE" : "";
}

/// Statistics of a run of consecutive non-ASCII Shift_JIS characters.
struct JapaneseRun {
    int characters = 0;
    int rare = 0;  ///< Lead byte 0xE0 or above: a rare kanji, or an accented Western letter followed by another letter.
    int halfKana = 0;  ///< Half-width katakana, or Western signs such as ° and × and accented capitals.
    int certain = 0;   ///< Two-byte characters that cannot be letters of a Western text.

    /// Returns a positive value if the run is more likely Japanese than Western.
    [[nodiscard]] int score() const { return characters > 1 ? characters - 2 * rare : certain - rare - halfKana; }
};

/// Returns true if the bytes are valid Shift_JIS and the characters are distributed as in Japanese. Western text can be
/// valid by chance, but its accented letters then decode to isolated characters or rare kanji.
bool looksJapanese(Bytes bytes)
{
    std::int64_t score = 0;
    JapaneseRun run;
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        const std::uint8_t first = bytes[i];
        if (first < 0x80) {
            score += run.score();
            run = {};
            continue;
        }
        ++run.characters;
        if (first >= 0xA1 && first <= 0xDF) {
            ++run.halfKana;
            continue;
        }
        const int second = i + 1 < bytes.size() ? bytes[i + 1] : 0;
        if (first == 0x80 || first == 0xA0 || first > 0xFC || second < 0x40 || second == 0x7F || second > 0xFC) {
            return false;
        }
        run.rare += first >= 0xE0 ? 1 : 0;
        run.certain += first < 0xA0 && second >= 0x80 ? 1 : 0;
        ++i;
    }
    return score + run.score() > 0;
}

/// Detects the encoding. The text of the result is left empty.
DecodedText detectEncoding(Bytes bytes)
{
    const auto startsWith = [&](std::initializer_list<int> mark) {
        return bytes.size() >= mark.size() && std::equal(mark.begin(), mark.end(), bytes.begin());
    };
    if (startsWith({0xFF, 0xFE})) {
        return {{}, "UTF-16LE"};
    }
    if (startsWith({0xFE, 0xFF})) {
        return {{}, "UTF-16BE"};
    }
    if (std::string wide = detectUtf16(bytes); !wide.empty()) {
        return {{}, std::move(wide)};
    }
    if (startsWith({0xEF, 0xBB, 0xBF}) || validUtf8Length(charactersOf(bytes)) == bytes.size()) {
        return {{}, "UTF-8"};
    }
    return {{}, looksJapanese(bytes) ? "CP932" : "CP1252", true};
}

/// Maps Shift_JIS to Microsoft's superset CP932, which nearly all such files really use.
std::string resolveEncodingAlias(const std::string& name)
{
    std::string plain = toLowerAscii(name);
    std::erase_if(plain, [](char c) { return c == '-' || c == '_'; });
    return plain == "shiftjis" || plain == "sjis" ? "CP932" : name;
}

}  // namespace

std::string lineNumberAfter(std::string_view before)
{
    return std::to_string(1 + std::ranges::count(before, '\n'));
}

Result<DecodedText> decodeText(Bytes bytes, const std::string& encoding, const std::string& source)
{
    const bool known = encoding != "auto";
    DecodedText decoded = known ? DecodedText{{}, resolveEncodingAlias(encoding)} : detectEncoding(bytes);
    const Converter converter = converterFrom(decoded.encoding);
    if (!converter) {
        return error(GOSSIP_TEXT("dataset.import.encoding: \"%1\" is not a known encoding; use auto or a name such as "
                                 "UTF-8, UTF-16, Shift_JIS, EUC-JP or CP1252"),
                     {truncateForDisplay(decoded.encoding, 40)});
    }
    ConversionResult converted = convertToUtf8(bytes, converter.get());
    if (!converted.isComplete) {
        return error(GOSSIP_TEXT("%1, line %2: the text is not valid %3. Save the file as UTF-8, or name its encoding "
                                 "in dataset.import.encoding"),
                     {source, lineNumberAfter(converted.text), decoded.encoding});
    }
    // Some files have several byte order marks, because programs prepend one without checking.
    std::size_t marks = 0;
    while (std::string_view(converted.text).substr(marks).starts_with(kByteOrderMark)) {
        marks += kByteOrderMark.size();
    }
    converted.text.erase(0, marks);
    decoded.text = std::move(converted.text);
    return decoded;
}

}  // namespace gossip::datasets

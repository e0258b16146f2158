// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/text_encoding.h"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstddef>
#include <memory>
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

/// Statistics of a run of consecutive non-ASCII Shift_JIS characters.
struct JapaneseRun {
    int characters = 0;
    int rare = 0;  ///< Lead byte 0xE0 or above: a rare kanji, or an accented Western letter followed by another letter.
    int halfKana = 0;  ///< Half-width katakana, or Western signs such as ° and × and accented capitals.
    int certain = 0;   ///< Two-byte characters that cannot be letters of a Western text.

    /// Returns a positive value if the run is more likely Japanese than Western.
    [[nodiscard]] int score() const { return characters > 1 ? characters - 2 * rare : certain - rare - halfKana; }
};

}  // namespace

std::int64_t scoreAsJapanese(Bytes bytes)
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
            return -1;
        }
        run.rare += first >= 0xE0 ? 1 : 0;
        run.certain += first < 0xA0 && second >= 0x80 ? 1 : 0;
        ++i;
    }
    return score + run.score();
}

Result<std::string> decodeText(Bytes bytes, const std::string& encoding, const std::string& source)
{
    const std::string name = encoding != "auto" ? encoding : scoreAsJapanese(bytes) > 0 ? "CP932" : "CP1252";
    ConversionResult converted;
    if (iconv_t const opened = iconv_open("UTF-8", name.c_str()); opened != iconv_t(-1)) {
        converted = convertToUtf8(bytes, Converter(opened).get());
    }
    if (!converted.isComplete) {
        return error(GOSSIP_TEXT("%1, line %2: the text is not valid %3. Save the file as UTF-8"),
                     {source, std::to_string(1 + std::ranges::count(converted.text, '\n')), name});
    }
    // Some files have several byte order marks, because programs prepend one without checking.
    std::size_t marks = 0;
    while (std::string_view(converted.text).substr(marks).starts_with(kByteOrderMark)) {
        marks += kByteOrderMark.size();
    }
    converted.text.erase(0, marks);
    return std::move(converted.text);
}

}  // namespace gossip::datasets

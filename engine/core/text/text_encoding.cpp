// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/text/text_encoding.h"

#include "engine/core/platform/system_info.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cstdint>
#include <optional>
#include <utility>

namespace gossip {

namespace {

constexpr std::string_view kLittleEndianMark = "\xFF\xFE";
constexpr std::string_view kBigEndianMark = "\xFE\xFF";

/// Statistics of a run of consecutive non-ASCII Shift_JIS characters.
struct JapaneseRun {
    int characters = 0;
    int rare = 0;  ///< Lead byte 0xE0 or above: a rare kanji, or an accented Western letter followed by another letter.
    int halfKana = 0;  ///< Half-width katakana, or Western signs such as ° and × and accented capitals.
    int certain = 0;   ///< Two-byte characters that cannot be letters of a Western text.

    /// Returns a positive value if the run is more likely Japanese than Western.
    [[nodiscard]] int score() const
    {
        // Japanese characters come in runs, whereas Western accents and signs mostly stand alone. So in a run, a rare
        // character counts -1 and any other +1. A lone character counts +1 only if it cannot be Western.
        if (characters > 1) {
            return characters - 2 * rare;
        }
        return certain - rare - halfKana;
    }
};

bool isHalfWidthKatakana(int byte)
{
    return byte >= 0xA1 && byte <= 0xDF;
}

/// Returns true if two bytes form one Shift_JIS character. \p lead must be neither ASCII nor half-width katakana.
bool isShiftJisPair(int lead, int trail)
{
    const bool isValidLead = lead != 0x80 && lead != 0xA0 && lead <= 0xFC;
    const bool isValidTrail = trail >= 0x40 && trail != 0x7F && trail <= 0xFC;
    return isValidLead && isValidTrail;
}

/// Returns a negative value unless \p bytes look like Japanese in CP932. Western text can be valid CP932 by chance, but
/// its accented letters then become isolated characters or rare kanji.
std::int64_t scoreAsJapanese(std::string_view bytes)
{
    std::int64_t score = 0;
    JapaneseRun run;
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        const auto first = std::uint8_t(bytes[i]);
        if (first < 0x80) {
            score += run.score();
            run = {};
            continue;
        }
        ++run.characters;
        if (isHalfWidthKatakana(first)) {
            ++run.halfKana;
            continue;
        }
        const int second = i + 1 < bytes.size() ? std::uint8_t(bytes[i + 1]) : 0;
        if (!isShiftJisPair(first, second)) {
            return -1;
        }
        if (first >= 0xE0) {
            ++run.rare;
        } else if (first < 0xA0 && second >= 0x80) {
            ++run.certain;
        }
        ++i;  // Skips the second byte.
    }
    return score + run.score();
}

std::optional<std::string> convertToUtf8(std::string_view bytes, const std::string& encoding)
{
    using enum platform::CodePage;
    if (encoding == "UTF-16") {
        return decodeCodePage(bytes, bytes.starts_with(kBigEndianMark) ? utf16BigEndian : utf16LittleEndian);
    }
    return decodeCodePage(bytes, encoding == "CP932" ? japanese : western);
}

}  // namespace

Result<DecodedText> decodeText(std::string_view bytes, const std::string& encoding)
{
    const std::string_view validPart = bytes.substr(0, validUtf8Length(bytes));
    std::string name = encoding;
    if (encoding == "auto" && (bytes.starts_with(kLittleEndianMark) || bytes.starts_with(kBigEndianMark))) {
        name = "UTF-16";
    } else if (encoding == "auto") {
        const bool isMarkedOrValid = bytes.starts_with(kByteOrderMark) || validPart.size() == bytes.size();
        name = isMarkedOrValid || scoreAsJapanese(bytes) < 0 ? "UTF-8" : "CP932";
    }
    if (name == "UTF-8" && validPart.size() < bytes.size()) {
        return error(GOSSIP_TEXT("line %1 is not UTF-8. Save the file as UTF-8"),
                     {std::to_string(1 + std::ranges::count(validPart, '\n'))});
    }
    std::optional<std::string> text = name == "UTF-8" ? std::string(bytes) : convertToUtf8(bytes, name);
    if (!text) {
        return error(GOSSIP_TEXT("the text is not valid %1. Save the file as UTF-8"), {name});
    }
    // Some files have several byte order marks, because programs prepend one without checking.
    std::size_t marks = 0;
    while (std::string_view(*text).substr(marks).starts_with(kByteOrderMark)) {
        marks += kByteOrderMark.size();
    }
    text->erase(0, marks);
    return DecodedText{std::move(*text), name};
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/io/text_encoding.h"

#include "engine/core/platform/system_info.h"
#include "engine/core/text/csv_header.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cstddef>
#include <utility>

namespace gossip::datasets {

namespace {

using Bytes = std::span<const std::uint8_t>;

std::string_view charactersOf(Bytes bytes)
{
    return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

std::optional<std::string> convertToUtf8(std::string_view text, const std::string& encoding)
{
    if (encoding != "UTF-8") {
        return platform::decodeCodePage(text, encoding == "CP932" ? 932 : 1252);
    }
    if (validUtf8Length(text) != text.size()) {
        return std::nullopt;
    }
    return std::string(text);
}

/// Returns the first line of an invalid text that cannot be decoded, counted from 1. It bisects the text at its line
/// feeds, which are never part of another character.
std::ptrdiff_t firstInvalidLine(std::string_view text, const std::string& encoding)
{
    // The text is cut at the first line feed from the middle on, or else at the last one before the middle. A final
    // line feed is ignored, so that neither half is empty.
    const std::string_view inner = text.substr(0, text.size() - 1);
    const std::size_t end = std::min(inner.find('\n', inner.size() / 2), inner.rfind('\n'));
    if (end == std::string_view::npos) {
        return 1;
    }
    const std::string_view head = text.substr(0, end + 1);
    const bool isHeadValid = convertToUtf8(head, encoding).has_value();
    if (!isHeadValid) {
        return firstInvalidLine(head, encoding);
    }
    return std::ranges::count(head, '\n') + firstInvalidLine(text.substr(end + 1), encoding);
}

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
        if (isHalfWidthKatakana(first)) {
            ++run.halfKana;
            continue;
        }
        const int second = i + 1 < bytes.size() ? bytes[i + 1] : 0;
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

Result<std::string> decodeText(Bytes bytes, const std::string& encoding, const std::string& source)
{
    std::string name = encoding;
    if (encoding == "auto") {
        name = scoreAsJapanese(bytes) > 0 ? "CP932" : "CP1252";
    }
    std::optional<std::string> converted = convertToUtf8(charactersOf(bytes), name);
    if (!converted) {
        return error(GOSSIP_TEXT("%1, line %2: the text is not valid %3. Save the file as UTF-8"),
                     {source, std::to_string(firstInvalidLine(charactersOf(bytes), name)), name});
    }
    // Some files have several byte order marks, because programs prepend one without checking.
    std::size_t marks = 0;
    while (std::string_view(*converted).substr(marks).starts_with(kByteOrderMark)) {
        marks += kByteOrderMark.size();
    }
    converted->erase(0, marks);
    return std::move(*converted);
}

}  // namespace gossip::datasets

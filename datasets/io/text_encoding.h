// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

/// Converts text of unknown encoding, such as spreadsheet exports and names in archives, to UTF-8.
namespace gossip::datasets {

/// In UTF-8. CSV files for spreadsheets begin with it, because Excel otherwise misreads Japanese text.
inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

/// Text converted to UTF-8, together with its original encoding.
struct DecodedText {
    std::string text;      ///< UTF-8 without a byte order mark.
    std::string encoding;  ///< Original encoding: "UTF-8", "UTF-16LE", "UTF-16BE", "CP932" (Shift_JIS), "CP1252", …
    bool assumed = false;  ///< True if several encodings fit and the most likely one was chosen.
};

/// Converts \p bytes to UTF-8.
/// Detection tries, in order: a byte order mark, zeros in every other byte (UTF-16), valid UTF-8, valid Shift_JIS that
/// looks Japanese, and finally CP1252.
/// Fails with the line number if the bytes are invalid in the encoding, or with the allowed names if the encoding is
/// unknown.
/// \param encoding  A name that iconv knows, or "auto" to detect the encoding.
/// \param source  Name of the text in error messages, e.g. the file name.
Result<DecodedText> decodeText(std::span<const std::uint8_t> bytes, const std::string& encoding,
                               const std::string& source);

/// Returns, for an error message, the one-based number of the line in which the text \p before ends.
std::string lineNumberAfter(std::string_view before);

}  // namespace gossip::datasets

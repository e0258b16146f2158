// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

/// Converts text of unknown encoding, such as spreadsheet exports and names in archives, to UTF-8.
namespace gossip::datasets {

/// Returns a positive value if the bytes look like Japanese in CP932, and a negative one if they do not. Western text
/// can be valid CP932 by chance, but its accented letters then become isolated characters or rare kanji.
std::int64_t scoreAsJapanese(std::span<const std::uint8_t> bytes);

/// Converts \p bytes to UTF-8 without a byte order mark. Fails with the line number if they are invalid.
/// \param encoding  "UTF-8", "CP932" (Shift_JIS), or "auto" for text that is known not to be UTF-8. That is read as
///                  CP932 if it looks Japanese, and otherwise as CP1252.
/// \param source  Name of the text in error messages, e.g. the file name.
Result<std::string> decodeText(std::span<const std::uint8_t> bytes, const std::string& encoding,
                               const std::string& source);

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Decodes and validates UTF-8, and makes untrusted text safe to display.
namespace gossip {

/// Decodes \p text into code points. Returns nullopt if it is not valid UTF-8; overlong forms and surrogates are
/// invalid.
std::optional<std::vector<char32_t>> decodeUtf8(std::string_view text);

/// Returns the length in bytes of the longest prefix of \p text that is valid UTF-8.
std::size_t validUtf8Length(std::string_view text);

/// Returns true for C0 and C1 controls, DEL, and the Unicode line and paragraph separators.
bool isControl(char32_t character);

/// Prepares \p text for use in a message: keeps the first \p characters code points, appends "…" if there are more, and
/// replaces control characters with U+FFFD. Returns "?" for invalid UTF-8.
std::string truncateForDisplay(std::string_view text, std::size_t characters);

}  // namespace gossip

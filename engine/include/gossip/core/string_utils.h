// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace gossip {

/// Formats names as a quoted, comma-separated list for messages. Only the first twenty are shown.
std::string formatNameList(std::span<const std::string> names);

/// Returns \p text as a CSV field, quoted if necessary (RFC 4180).
std::string csvField(std::string_view text);

/// Puts an apostrophe before a leading =, +, - or @, so that a spreadsheet does not run untrusted text in a CSV file as
/// a formula. A number is left as it is.
std::string withoutFormula(const std::string& text);

/// Converts ASCII letters to lower case and leaves all other bytes unchanged.
std::string toLowerAscii(std::string_view text);

/// Parses all of \p text as a number, including "nan", "inf" and "-inf". Returns nullopt on
/// failure.
std::optional<double> parseCsvNumber(std::string_view text);

}  // namespace gossip

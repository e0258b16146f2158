// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>

namespace gossip::datasets {

/// Prefix for CSV files meant for spreadsheets: the UTF-8 byte order mark, without which Excel misreads Japanese text.
inline constexpr std::string_view kCsvByteOrderMark = "\xEF\xBB\xBF";

/// Formats text as a CSV field, quoted if necessary. A leading =, +, - or @ is escaped so that it does not start a
/// formula. A negative number is left as it is.
std::string csvCell(const std::string& text);

}  // namespace gossip::datasets

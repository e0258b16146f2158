// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace gossip {

/// The byte order mark of UTF-8. Without it, a Japanese Excel reads a CSV file as CP932.
inline constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF";

/// Returns the first line of a CSV file: kByteOrderMark, the names of the \p columns, and the line ending. Every CSV
/// file that the program writes begins with it.
std::string csvHeader(const std::vector<std::string>& columns);

}  // namespace gossip

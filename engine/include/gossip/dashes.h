// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

namespace gossip {

/// Line, gap, line, … of a protocol's curves in window and reports [widths of the line]; empty: solid. A family has one
/// colour, as there are no more that every eye tells apart; no two of its protocols have the same dashes.
std::vector<double> dashesOf(const std::string& protocol);

}  // namespace gossip

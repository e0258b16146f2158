// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <string>
#include <vector>

namespace gossip {

/// Returns the dash pattern (dash, gap, dash, …, in line widths) of a protocol's curves in the window and in reports.
/// An empty pattern is a solid line.
/// The protocols of a family share one color, because only a few colors are distinguishable for all readers, so each
/// protocol of a family has a different pattern.
std::vector<double> dashPatternOf(const std::string& protocol);

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"

#include <string>
#include <vector>

/// The result of a comparison with `network.model_mb`, which has only what carries over to a model of that size.
namespace gossip::compare {

/// Returns the pace of \p variant from its ended runs \p rows. Adds a warning to it if they completed few exchanges.
Pace measurePace(const ComparisonPlan& plan, const std::vector<const TrialResult*>& rows, VariantResult& variant);

/// Sets the verdict of \p result: how long the workers wait and what bandwidth they need, at the value of the swept key
/// at which they wait most. Adds a note if one TCP connection cannot use that bandwidth.
void addPaceVerdict(ComparisonResult& result);

/// Formats a bandwidth in 10^6 bit/s with a suitable unit: "640 kbit/s", "3.2 Gbit/s".
std::string formatBandwidth(double mbps);

}  // namespace gossip::compare

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/scores/inspection.h"

#include <optional>
#include <string>

/// How the decision threshold of an inspection is presented to people.
namespace gossip {

/// Formats a threshold from 0 to 1 in percent, with three significant digits of its distance from the nearer end, so
/// that only 0 and 1 read "0 %" and "100 %": "50 %", "35.2 %", "0.0012 %", "99.9987 %", "2.5e-09 %".
std::string formatThreshold(double threshold);

/// Returns the yearlyCost() of the test set's miss rate and false alarm rate at the threshold \p at.
std::optional<double> yearlyCostAt(const Inspection& inspection, const ThresholdPoint& at,
                                   const ProductionAssumptions& assumptions);

}  // namespace gossip

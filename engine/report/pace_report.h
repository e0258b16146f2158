// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/report/blocks.h"

/// The table and the chart of a comparison with `network.model_mb`; see ComparisonPlan::hasLargerModel.
namespace gossip::report {

/// Returns one row per variant. Its note states what the numbers assume.
Table paceTable(const ComparisonResult& result);

/// Draws the idle time of each protocol against the varied setting. If no worker ever waits, it draws the steps
/// between exchanges instead.
LineFigure paceFigure(const ComparisonResult& result);

}  // namespace gossip::report

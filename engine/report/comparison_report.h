// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/report/blocks.h"

#include <vector>

/// The result of a comparison, for the terminal, the report and the window.
namespace gossip::report {

/// Returns one row per variant, in the order of the plan. Columns for which no variant has a value are left out.
Table variantTable(const ComparisonResult& result);

/// Returns the charts, the most telling first: the measure against the traffic if that was matched, one line per
/// protocol over the latency or the loss, or a heat map of another grid of two settings. Then follow the race to the
/// target and the curves over time, of at most twelve variants. The curves show \p faults.
std::vector<Figure> variantFigures(const ComparisonResult& result, const std::vector<FaultSpan>& faults = {});

/// Returns the warnings of all variants, in their order.
std::vector<LocalizedText> variantWarnings(const ComparisonResult& result);

/// Returns the verdict, the most telling chart, the table and the warnings. The chart is blank until a run has ended.
Blocks comparisonOverview(const ComparisonResult& result);

}  // namespace gossip::report

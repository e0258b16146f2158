// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/report/blocks.h"
#include "engine/report/sweep_figure.h"

#include <optional>
#include <vector>

/// The result of a comparison, for the terminal, the report and the window.
namespace gossip::report {

/// Returns one row per variant, in the order of the plan. Columns for which no variant has a value are left out.
/// For a search, it is recommendationTable().
Table variantTable(const ComparisonResult& result);

/// Returns the charts, the most informative first. Depending on what was varied, that is the quality against the
/// matched traffic, one line per protocol over the only varied number for each measure, or a heat map of a grid of two
/// settings. The race to the target and the curves over time follow, for at most twelve variants. The curves show \p
/// interventions. A search has only searchFigure().
std::vector<Figure> variantFigures(const ComparisonResult& result, const std::vector<FaultSpan>& interventions = {});

/// Returns the warnings and notes of all variants, in their order.
std::vector<LocalizedText> variantWarnings(const ComparisonResult& result);

/// Returns the verdict, the first chart, the table, the warnings and the assumptions. The chart is blank until there is
/// a result.
/// \param measure  Chooses the chart if it is one of sweepMeasuresOf().
Blocks comparisonOverview(const ComparisonResult& result, std::optional<SweepMeasure> measure = {});

}  // namespace gossip::report

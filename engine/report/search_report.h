// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/report/blocks.h"

/// The result of a search (ComparisonPlan::searches). comparison_report.h chooses these parts where they apply.
namespace gossip::report {

/// Draws the time to the target against the traffic, or the quality if nothing reaches the target. Each variant is a
/// line over its exchange rates, and each point a marker whose `item` is its index in ComparisonResult::points.
LineFigure searchFigure(const ComparisonResult& result);

/// Returns one row per variant with its recommended setting. The variant to use comes first, and the others by rank.
Table recommendationTable(const ComparisonResult& result);

/// Returns the network and the step time on which the result rests, apart from those that the variants differ in.
/// \param modelParameters  The size of the model, or 0 if no run has told it yet.
Table assumptionsTable(const ComparisonResult& result, std::size_t modelParameters);

/// Explains each compared protocol to a reader who has only the report.
Section protocolsSection(const ComparisonResult& result);

}  // namespace gossip::report

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/report/blocks.h"

#include <optional>

/// The result of a search (ComparisonPlan::searches). comparison_report.h chooses these parts where they apply.
namespace gossip::report {

/// Draws the time to the target against the traffic, or the quality if nothing keeps the target. Each finalist is a
/// marker whose `item` is its index in ComparisonResult::finalists. Until the search ends, the tuning adds dots of its
/// own.
LineFigure searchFigure(const ComparisonResult& result);

/// Returns the finalists of the advice with their quality, time and traffic, and then the other variants.
Table recommendationTable(const ComparisonResult& result);

/// Returns the workers, the step time and the model size on which the result rests, unless the variants differ in them.
Table assumptionsTable(const ComparisonResult& result);

/// Returns the two assumptions that decide most, the size of the model and the step time, as a sentence. It is nullopt
/// until a run has ended, and if the variants differ in them.
std::optional<LocalizedText> decidingAssumptions(const ComparisonResult& result);

/// Explains each compared protocol to a reader who has only the report.
Section protocolsSection(const ComparisonResult& result);

}  // namespace gossip::report

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/report/blocks.h"
#include "engine/report/curves.h"

#include <functional>
#include <optional>
#include <vector>

/// The parts that the tables and charts of all kinds of comparison share.
namespace gossip::report {

/// Returns a variant's text in one column of the table, or nullopt if it has no value there.
using VariantCell = std::function<std::optional<LocalizedText>(const VariantResult&)>;

VariantCell meanCell(std::optional<Estimate> VariantResult::*metric, std::string (*format)(double));
std::optional<LocalizedText> trafficToTargetCell(const VariantResult& variant);
std::optional<LocalizedText> idleTimeCell(const VariantResult& variant);

/// Returns the time or the traffic \p amount that \p variant needed to reach the target, or why it has none.
LocalizedText amountToTargetText(const VariantResult& variant, const LocalizedText& amount);

/// Appends a column of numbers to \p table, whose rows are \p variants, unless none has a value for it.
void addVariantColumn(Table& table, const std::vector<VariantResult>& variants, LocalizedText title,
                      const VariantCell& cellOf);

LocalizedText timeTitle(const ComparisonResult& result);     ///< "Time to 90 % [s]"
LocalizedText measureTitle(const ComparisonResult& result);  ///< The name of the quality, such as "Accuracy".

/// Returns 0 if \p scenario has no target.
double targetAccuracyOrZero(const Scenario& scenario);

/// Returns curves without groups.
CurveSet emptyCurveSet(const Scenario& scenario);

/// Returns a chart whose y axis is ComparisonResult::rankedValueOf(). It has a line without points for each of
/// \p variants, in the style of its protocol.
LineFigure rankedValueFigure(const ComparisonResult& result, const std::vector<const VariantResult*>& variants);

}  // namespace gossip::report

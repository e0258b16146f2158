// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/report/figure.h"

#include <functional>
#include <optional>
#include <vector>

namespace gossip::report {

/// Returns a variant's value on the vertical axis, or nullopt to leave it out.
using VariantHeight = std::function<std::optional<Estimate>(const VariantResult&)>;

/// Draws \p heightOf over ComparisonResult::sweptKey, which must be set, with one line per VariantResult::line. The
/// vertical axis is that of the quality, until the caller replaces it.
LineFigure figureOverSweptKey(const ComparisonResult& result, const VariantHeight& heightOf);

/// What the vertical axis of a sweep shows.
enum class SweepMeasure { time, traffic, quality };

/// Returns the measures that say something about \p result, beginning with the one that its verdict is about. There
/// are none unless ComparisonResult::isSweep().
std::vector<SweepMeasure> sweepMeasuresOf(const ComparisonResult& result);

LocalizedText sweepMeasureName(const ComparisonResult& result, SweepMeasure measure);  ///< Such as "Traffic".

/// Draws one of sweepMeasuresOf() against ComparisonResult::sweptKey. Variants that miss the target are drawn at the
/// time limit, and a protocol that has no use for the key is a level line.
LineFigure sweepFigure(const ComparisonResult& result, SweepMeasure measure);

}  // namespace gossip::report

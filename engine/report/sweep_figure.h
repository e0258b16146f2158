// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/report/figure.h"

#include <functional>
#include <optional>

namespace gossip::report {

/// Returns a variant's value on the vertical axis, or nullopt to leave it out.
using VariantHeight = std::function<std::optional<Estimate>(const VariantResult&)>;

/// Draws \p heightOf over ComparisonResult::sweptKey, which must be set, with one line per VariantResult::line. The
/// vertical axis is that of the ranked value, until the caller replaces it.
LineFigure figureOverSweptKey(const ComparisonResult& result, const VariantHeight& heightOf);

/// Draws the value that ranks the variants against ComparisonResult::sweptKey, which must be set. Variants that miss
/// the target are drawn at the time limit, and a protocol that has no use for the key is a level line.
LineFigure sweepFigure(const ComparisonResult& result);

}  // namespace gossip::report

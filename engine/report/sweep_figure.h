// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/result/comparison_result.h"
#include "engine/report/figure.h"

namespace gossip::report {

/// Draws the value that ranks the variants against ComparisonResult::sweptKey, which must be set. Variants that miss
/// the target are drawn at the time limit, and a protocol that has no use for the key is a level line.
LineFigure sweepFigure(const ComparisonResult& result);

}  // namespace gossip::report

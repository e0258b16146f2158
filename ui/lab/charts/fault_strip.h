// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/lab/charts/chart_zoom.h"

#include <vector>

class QPainter;
class QRectF;

namespace gossip::ui {

/// Returns for each of \p columns equal parts of \p axis how many of \p faults touch it.
std::vector<int> faultsPerColumn(const std::vector<ChartRange>& faults, const AxisMap& axis, int columns);

/// Draws the random \p faults as one strip in \p place, which \p axis spans. It is darker where more coincide.
void paintFaultStrip(QPainter& painter, const QRectF& place, const std::vector<ChartRange>& faults,
                     const AxisMap& axis);

}  // namespace gossip::ui

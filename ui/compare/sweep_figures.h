// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/sweep_table.h"

#include <gossip/report/figure.h>

#include <optional>

namespace gossip::ui {

/// Returns the chosen chart of a sweep, whose items are indices into SweepTable::points. Where settings share a place,
/// the best of them is shown. The table must have an axis.
report::Figure sweepFigure(const SweepTable& table, const SweepChartOptions& choice);

/// Returns the mean of a metric over a setting's seeds. Returns nullopt if any run has no value because it missed the
/// target accuracy, as the mean of the other runs would be too optimistic.
std::optional<double> sweepValue(const SweepPoint& point, int metric);

/// Formats the mean and, if there is one, half the width of its 95 % confidence interval: "21.0 s ± 1.3 s".
QString sweepStatsText(const gossip::SeedStats& stats, const SweepChartMetric& metric);

}  // namespace gossip::ui

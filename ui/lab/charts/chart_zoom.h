// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/axes.h"

#include <optional>

/// The geometry of zooming into a chart. The user chooses a part of the horizontal axis, and the vertical axis follows
/// what is in view. All functions are pure.
namespace gossip::ui {

/// The part of a horizontal axis that is in view, in the units of that axis.
struct ChartRange {
    double low = 0.0;
    double high = 0.0;

    bool operator==(const ChartRange&) const = default;
};
using ChartZoom = std::optional<ChartRange>;  ///< Unset if the whole axis is in view.

/// The inverse of AxisMap::share().
double valueAtShare(const AxisMap& axis, double share);

/// Returns \p zoom magnified by \p factor, within the axis \p whole. The value \p pivot keeps its place.
ChartZoom magnified(const AxisMap& whole, const ChartZoom& zoom, double factor, double pivot);
/// Returns \p zoom moved to the right by \p widths times its own width, but not beyond the ends of \p whole.
ChartZoom panned(const AxisMap& whole, const ChartZoom& zoom, double widths);

/// Returns the part of \p figure that lies within \p range. The limits of its axes are those of that part.
report::LineFigure croppedFigure(report::LineFigure figure, const ChartRange& range);

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/compare/sweep_table.h"

#include <QColor>
#include <QPainter>
#include <QPainterPath>

#include <utility>

/// The four charts of a sweep. Each drawing function returns the areas of the settings that it drew, for hit testing.
namespace gossip::ui {

/// The area that one setting occupies in a chart.
struct SweepHitArea {
    QPainterPath area;
    int point = 0;  ///< Index into SweepTable::points.
};
using SweepHitAreas = std::vector<SweepHitArea>;

/// Everything that a drawing function needs: the painter, the data and the user's choices.
struct SweepPaintContext {
    QPainter& painter;
    QSizeF size;
    const SweepTable& table;
    SweepChartOptions choice;
    int hoveredPoint = -1;  ///< Index into SweepTable::points, or -1.

    [[nodiscard]] const SweepChartMetric& metric() const { return table.metrics[std::size_t(choice.metric)]; }
};

SweepHitAreas drawSweepHeatMap(const SweepPaintContext& context);
SweepHitAreas drawSweepLines(const SweepPaintContext& context);
SweepHitAreas drawSweepParetoFront(const SweepPaintContext& context);
SweepHitAreas drawSweepParallel(const SweepPaintContext& context);

/// Returns the position of an axis value, from 0 to 1. Numbers are placed linearly, or logarithmically if they span a
/// wide range; other values are spaced evenly.
double sweepAxisPosition(const SweepAxis& axis, int valueIndex);
/// Returns the mean of a metric over a setting's seeds. Returns nullopt if any run has no value because it missed the
/// target accuracy, as the mean of the other runs would be too optimistic.
std::optional<double> sweepValue(const SweepPoint& point, int metric);
/// Returns the point with the best value of the metric, the first point if none has a value, or -1 if \p points is
/// empty.
int bestSweepPoint(const SweepTable& table, const std::vector<int>& points, int metric);
/// Returns the worst and the best value of a metric, or nullopt if no setting has a value.
std::optional<std::pair<double, double>> sweepRange(const SweepTable& table, int metric);
/// Returns the heat map color of \p value within \p range, which runs from worst to best.
QColor sweepColor(double value, const std::pair<double, double>& range);
/// Draws the color scale with its worst and best value, right-aligned in the row that begins at \p top.
/// \return The left edge of the scale.
double drawSweepScale(const SweepPaintContext& context, int metric, double top);
/// Draws the title above a chart.
void drawSweepTitle(const SweepPaintContext& context, const QString& title, double width);

}  // namespace gossip::ui

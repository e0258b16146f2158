// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/report/figure.h"
#include "ui/report/canvas.h"
#include "ui/report/report_language.h"

#include <QStringList>

/// The axes of every line chart, live or not, and what lies behind its lines. Lengths are in points.
namespace gossip::ui {

/// Converts the values of an axis to positions on the canvas.
struct AxisMap {
    report::Axis::Scale scale = report::Axis::Scale::linear;
    double low = 0.0;
    double high = 1.0;
    double from = 0.0;  ///< The position of `low`.
    double to = 1.0;
    int maxTicks = 6;

    [[nodiscard]] double share(double value) const;     ///< Is 0 up to `low`, 1 at `high`, and larger above it.
    [[nodiscard]] double position(double value) const;  ///< Values outside the range map to its ends.
};

/// The coordinate system of a chart.
struct Axes {
    QRectF plot;  ///< The area inside the axes, or the cells of a heat map.
    AxisMap x;
    AxisMap y;

    /// Chooses the ranges that show the lines and markers of \p figure.
    void fit(const report::LineFigure& figure);
    /// Puts the axes around \p area, with as many ticks as it has room for. Call fit() first.
    void place(const QRectF& area);
    [[nodiscard]] QPointF at(double xValue, double yValue) const { return {x.position(xValue), y.position(yValue)}; }
    /// Returns false for a gap, and for zero on a logarithmic x axis.
    [[nodiscard]] bool canShow(const report::Point& point) const;
};

/// Says which ticks are labeled. Charts in a grid share the labels at its edges.
struct TickLabeling {
    bool hasX = true;
    bool hasY = true;
    double overhang = 3.0;  ///< How far the labels of the x axis may reach beyond its right end.
};

/// Draws the faults, the grid, the ticks and the target line.
void drawAxes(const report::LineFigure& figure, const Axes& axes, const TickLabeling& labeling, const TextOf& text,
              Canvas& canvas);

/// Labels the faults of a chart above its plot: each gets a number where it begins, and a key of up to three rows names
/// the latest. Faults that are too close for numbers of their own share a range, such as "(2–4)".
class FaultLabels {
public:
    /// \param width  The room for the key, from the left edge of the plot.
    FaultLabels(const report::LineFigure& figure, double width, const TextOf& text);

    struct Number {
        double left = 0.0;
        QString text;
    };
    [[nodiscard]] std::vector<Number> numbers(const AxisMap& x) const;
    [[nodiscard]] double height() const;  ///< Is 0 without faults.
    void draw(const Axes& axes, Canvas& canvas) const;

private:
    std::vector<report::FaultSpan> m_spans;
    double m_width;
    QStringList m_key;  ///< The rows of the key.
};

/// Shades the intervals of the points of \p line.
void drawBand(const report::Line& line, const Axes& axes, Canvas& canvas);

/// Returns the width of the widest label of an axis.
double widestTick(const report::Axis& axis, const AxisMap& map, const TextOf& text);

/// Formats a value of an axis with its unit, to \p digits significant digits or as a whole number.
QString axisValueText(const report::Axis& axis, double value, int digits, const TextOf& text);

}  // namespace gossip::ui

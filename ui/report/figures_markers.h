// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/report/figures.h"

#include <QLineF>

#include <optional>
#include <vector>

namespace gossip::ui {

/// Draws the markers of a line chart, and writes texts into the room that its lines and markers leave.
class MarkerPainter {
public:
    /// All arguments must outlive the painter, and the axes of \p layout must have been placed.
    /// \param right  The position up to which texts may reach, which can lie beyond the plot.
    MarkerPainter(const report::LineFigure& figure, FigureLayout& layout, double right, const FigureContext& context);

    /// Draws the dots with their intervals and rings, and adds those that have an item to the layout.
    void drawMarkers();
    /// Writes the name of each of \p lines beside its last point. Unless all have room, it writes none and returns
    /// false.
    bool drawLineNames(const std::vector<std::size_t>& lines);
    /// Writes the labels that have room. Those of the selected and the ringed markers go first.
    void drawLabels();
    /// Writes LineFigure::cornerNote, if it has room.
    void drawCornerNote();

private:
    [[nodiscard]] QPointF centerOf(const report::Point& point) const { return m_layout.at(point.x, point.y); }
    [[nodiscard]] std::optional<QLineF> barOf(const report::Marker& marker) const;
    [[nodiscard]] bool isSelected(const report::Marker& marker) const;
    [[nodiscard]] bool isFree(const QRectF& box) const;
    [[nodiscard]] std::optional<QRectF> freeBoxBeside(const QPointF& center, double width) const;
    void addObstacles(const report::Line& line);
    void drawMarker(const report::Marker& marker);

    const report::LineFigure& m_figure;
    FigureLayout& m_layout;
    const FigureContext& m_context;
    QRectF m_bounds;
    std::vector<const report::Marker*> m_markers;  ///< Those that the axes can show.
    std::vector<QLineF> m_strokes;                 ///< No text may cross these.
    std::vector<QRectF> m_taken;                   ///< The dots, and the texts so far.
};

}  // namespace gossip::ui

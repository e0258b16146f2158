// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/figures_markers.h"

#include "ui/report/figure_parts.h"

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr double kMarkerRadius = 2.7;
constexpr double kMarkerRingRadius = 5.2;
constexpr double kMarkerReach = 8.0;  // A marker reacts to the pointer up to this distance.
constexpr double kMarkerTextHeight = 9.0;

QRectF squareAround(const QPointF& center, double radius)
{
    return {center - QPointF(radius, radius), center + QPointF(radius, radius)};
}

bool crossesBox(const QLineF& stroke, const QRectF& box)
{
    const std::vector<QPointF> corners = cornersOf(box);
    for (std::size_t i = 1; i < corners.size(); ++i) {
        if (stroke.intersects({corners[i - 1], corners[i]}) == QLineF::BoundedIntersection) {
            return true;
        }
    }
    return box.contains(stroke.p1());
}

}  // namespace

MarkerPainter::MarkerPainter(const report::LineFigure& figure, FigureLayout& layout, double right,
                             const FigureContext& context)
    : m_figure(figure),
      m_layout(layout),
      m_context(context),
      m_bounds(layout.plot.topLeft() - QPointF(0.0, kMarkerTextHeight / 2.0), QPointF(right, layout.plot.bottom()))
{
    for (const report::Line& line : figure.lines) {
        addObstacles(line);
    }
    for (const report::Marker& marker : figure.markers) {
        if (!layout.canShow(marker.point)) {
            continue;
        }
        m_markers.push_back(&marker);
        m_taken.push_back(squareAround(centerOf(marker.point), marker.isRinged ? kMarkerRingRadius : kMarkerRadius));
        if (const std::optional<QLineF> bar = barOf(marker)) {
            m_strokes.push_back(*bar);
        }
    }
}

void MarkerPainter::addObstacles(const report::Line& line)
{
    for (std::size_t i = 1; i < line.points.size(); ++i) {
        if (m_layout.canShow(line.points[i - 1]) && m_layout.canShow(line.points[i])) {
            m_strokes.emplace_back(centerOf(line.points[i - 1]), centerOf(line.points[i]));
        }
    }
}

std::optional<QLineF> MarkerPainter::barOf(const report::Marker& marker) const
{
    const report::Point& point = marker.point;
    if (!point.interval) {
        return std::nullopt;
    }
    return QLineF(m_layout.at(point.x, point.interval->low), m_layout.at(point.x, point.interval->high));
}

bool MarkerPainter::isSelected(const report::Marker& marker) const
{
    return marker.item >= 0 && marker.item == m_context.selectedItem;
}

void MarkerPainter::drawMarkers()
{
    for (const report::Marker* marker : m_markers) {
        drawMarker(*marker);
        if (marker->item >= 0) {
            m_layout.items.push_back({squareAround(centerOf(marker->point), kMarkerReach), marker->item});
        }
    }
}

void MarkerPainter::drawMarker(const report::Marker& marker)
{
    Canvas& canvas = m_context.canvas;
    const QPointF center = centerOf(marker.point);
    const QString color = colorName(marker.colorRole);
    if (const std::optional<QLineF> bar = barOf(marker)) {
        canvas.drawPolyline({bar->p1(), bar->p2()}, {.color = color, .width = 0.9, .opacity = 0.4});
    }
    const bool isPointedAt = marker.item >= 0 && marker.item == m_context.highlightedItem;
    if (isPointedAt || isSelected(marker)) {
        canvas.fillPolygon(circleAround(center, kMarkerReach), color, 0.2);
    }
    // A square cannot be mistaken for the ring.
    if (isSelected(marker)) {
        drawOutline(squareAround(center, kMarkerReach), {QStringLiteral("primary"), 1.0}, canvas);
    }
    canvas.fillPolygon(circleAround(center, kMarkerRadius), color);
    if (marker.isRinged) {
        canvas.drawPolyline(circleAround(center, kMarkerRingRadius), {QStringLiteral("ink"), 0.7});
    }
}

bool MarkerPainter::isFree(const QRectF& box) const
{
    const QRectF padded = box.adjusted(-2.5, 0.0, 2.5, 0.0);
    const auto overlaps = [&padded](const QRectF& taken) { return taken.intersects(padded); };
    const auto crosses = [&padded](const QLineF& stroke) { return crossesBox(stroke, padded); };
    return m_bounds.contains(box) && std::ranges::none_of(m_taken, overlaps) &&
           std::ranges::none_of(m_strokes, crosses);
}

/// Tries both sides of the dot, then below and above it, and then its four corners.
std::optional<QRectF> MarkerPainter::freeBoxBeside(const QPointF& center, double width) const
{
    const double side = width / 2.0 + kMarkerReach + 1.0;
    const double corner = width / 2.0 + 3.0;
    const double rise = kMarkerTextHeight / 2.0 + kMarkerRingRadius + 0.5;
    for (const QPointF& offset :
         {QPointF(side, 0.0), QPointF(-side, 0.0), QPointF(0.0, rise), QPointF(0.0, -rise), QPointF(-corner, rise),
          QPointF(corner, -rise), QPointF(corner, rise), QPointF(-corner, -rise)}) {
        QRectF box(0.0, 0.0, width, kMarkerTextHeight);
        box.moveCenter(center + offset);
        if (isFree(box)) {
            return box;
        }
    }
    return std::nullopt;
}

bool MarkerPainter::drawLineNames(const std::vector<std::size_t>& lines)
{
    const std::size_t takenBefore = m_taken.size();
    for (const std::size_t index : lines) {
        const report::Line& line = m_figure.lines[index];
        const double width = reportTextWidth(m_context.text(line.name), kFigureFontSize, true);
        const std::optional<QRectF> box = freeBoxBeside(centerOf(line.points.back()), width);
        if (!box) {
            m_taken.resize(takenBefore);
            m_bounds.setRight(m_layout.plot.right());  // The names will need the margin.
            return false;
        }
        m_taken.push_back(*box);
    }
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const QRectF& box = m_taken[takenBefore + i];
        drawLabel({box.left(), box.center().y()}, m_context.text(m_figure.lines[lines[i]].name), box.width(),
                  Qt::AlignLeft, m_context.canvas, "ink", true);
        m_layout.labels.push_back({box, int(lines[i])});
    }
    return true;
}

void MarkerPainter::drawLabels()
{
    std::stable_partition(m_markers.begin(), m_markers.end(),
                          [](const report::Marker* marker) { return marker->isRinged; });
    std::stable_partition(m_markers.begin(), m_markers.end(),
                          [this](const report::Marker* marker) { return isSelected(*marker); });
    for (const report::Marker* marker : m_markers) {
        if (marker->label.text.empty()) {
            continue;
        }
        const QString label = m_context.text(marker->label);
        if (const std::optional<QRectF> box = freeBoxBeside(centerOf(marker->point), labelWidth(label))) {
            m_taken.push_back(*box);
            m_layout.markerLabels.push_back(*box);
            drawLabel({box->left(), box->center().y()}, label, box->width(), Qt::AlignLeft, m_context.canvas, "muted");
        }
    }
}

void MarkerPainter::drawCornerNote()
{
    if (m_figure.cornerNote.text.empty()) {
        return;
    }
    const QString note = m_context.text(m_figure.cornerNote);
    QRectF box(0.0, 0.0, labelWidth(note), kMarkerTextHeight);
    box.moveBottomLeft(m_layout.plot.bottomLeft() + QPointF(4.0, -3.0));
    if (isFree(box)) {
        drawLabel({box.left(), box.center().y()}, note, box.width(), Qt::AlignLeft, m_context.canvas, "muted");
    }
}

}  // namespace gossip::ui

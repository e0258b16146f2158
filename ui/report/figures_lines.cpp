// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/report/figure_parts.h"

#include "ui/plot_layout/label_layout.h"
#include "ui/report/figures_markers.h"

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr std::size_t kMaxLinesPerPanel = 8;  // More cannot be told apart, so each gets its own panel.
/// Lines with so few points get dots, because their straight pieces could be taken for measurements.
constexpr std::size_t kMaxDottedPoints = 8;
constexpr double kLineDotRadius = 1.9;
constexpr double kLineSample = 16.0;  // Length of the line sample in front of a label.
constexpr double kLabelGap = 10.0;
constexpr double kMaxLabelShare = 0.34;  // Of the figure's width.

/// Returns the indices of the lines that have both a name and points.
std::vector<std::size_t> labeledLines(const report::LineFigure& figure)
{
    std::vector<std::size_t> labeled;
    for (std::size_t i = 0; i < figure.lines.size(); ++i) {
        if (!figure.lines[i].name.text.empty() && !figure.lines[i].points.empty()) {
            labeled.push_back(i);
        }
    }
    return labeled;
}

/// Markers belong to no line, so they keep the lines in one panel.
bool hasPanelPerLine(const report::LineFigure& figure)
{
    return figure.markers.empty() && labeledLines(figure).size() > kMaxLinesPerPanel;
}

/// Lays out and draws one line chart.
class LinesPainter {
public:
    LinesPainter(const report::LineFigure& figure, const QRectF& rect, const FigureContext& context)
        : m_figure(figure),
          m_context(context),
          m_canvas(context.canvas),
          m_rect(rect),
          m_labeled(labeledLines(figure))
    {
        m_layout.fit(figure);
    }

    FigureLayout draw()
    {
        QRectF area = m_rect.adjusted(textRowHeight(m_figure.y.title), 4.0, -4.0,
                                      -textRowHeight(m_figure.x.title) - kFigureTextRow - 1.0);
        // This first placement only chooses the ticks, so that the width of their labels can be measured.
        m_layout.place(area);
        // Titled axes leave room for "100 %", so that charts below one another start at the same place.
        const double minTickWidth = m_figure.y.title.text.empty() ? 12.0 : 22.0;
        const double tickWidth = std::max(minTickWidth, widestTick(m_figure.y, m_layout.y, m_context.text));
        area.setLeft(area.left() + tickWidth + 5.0);
        if (hasPanelPerLine(m_figure)) {
            drawPanels(area);
        } else {
            drawSinglePanel(area);
        }
        drawTitleLeft(m_context.text(m_figure.y.title), m_rect, m_layout.plot, m_canvas);
        drawTitleBelow(m_context.text(m_figure.x.title), m_rect, m_layout.plot, m_canvas);
        return std::move(m_layout);
    }

private:
    [[nodiscard]] bool isOtherLineHighlighted(std::size_t line) const
    {
        return m_context.highlightedLine >= 0 && int(line) != m_context.highlightedLine;
    }

    void drawSinglePanel(const QRectF& area)
    {
        double labels = 0.0;
        for (const std::size_t line : m_labeled) {
            labels = std::max(labels, labelWidth(m_context.text(m_figure.lines[line].name)) + kLineSample + 8.0);
        }
        const FaultLabels faults(m_figure, area.width(), m_context.text);
        m_layout.place(area.adjusted(0.0, faults.height(), -std::min(labels, kMaxLabelShare * m_rect.width()), 0.0));
        faults.draw(m_layout, m_canvas);
        drawAxes(m_figure, m_layout, {}, m_context.text, m_canvas);
        for (std::size_t line = 0; line < m_figure.lines.size(); ++line) {
            drawLine(line, isOtherLineHighlighted(line));
        }
        if (m_figure.markers.empty()) {
            drawEndLabels();
        } else {
            drawMarkersAndLabels();
        }
        if (m_figure.targetLine) {
            drawTargetName(*m_figure.targetLine);
        }
    }

    /// Lines through markers end at different places, so their names stand there if they can.
    void drawMarkersAndLabels()
    {
        MarkerPainter markers(m_figure, m_layout, m_rect.right(), m_context);
        markers.drawMarkers();
        if (!markers.drawLineNames(m_labeled)) {
            drawEndLabels();
        }
        markers.drawLabels();
        markers.drawCornerNote();
    }

    /// Writes the name below the target line if a curve ends above it, and otherwise above it.
    void drawTargetName(const report::TargetLine& target)
    {
        const bool isPassed = std::ranges::any_of(m_figure.lines, [&target](const report::Line& line) {
            return !line.points.empty() && line.points.back().y > target.at;
        });
        const double offset = isPassed ? 5.5 : -5.5;
        const QPointF end(m_layout.plot.right() - 3.0, m_layout.y.position(target.at) + offset);
        drawLabel(end, m_context.text(target.name), m_layout.plot.width(), Qt::AlignRight, m_canvas);
    }

    /// Draws small multiples: each line in its own panel, in front of the others in gray.
    void drawPanels(const QRectF& area)
    {
        const std::size_t count = m_labeled.size();
        constexpr double kPanelAspectRatio = 1.8;
        // With c columns, a panel is width / c wide and height · c / count high. This c gives it the wanted ratio.
        const double idealColumns =
            std::sqrt(double(count) * area.width() / std::max(1.0, area.height()) / kPanelAspectRatio);
        const auto maxColumns = std::size_t(std::clamp(std::round(idealColumns), 1.0, double(count)));
        const std::size_t rows = (count + maxColumns - 1) / maxColumns;
        // The fewest columns that need no more rows leave the fewest places empty.
        const std::size_t columns = (count + rows - 1) / rows;
        const QSizeF size((area.width() + 8.0) / double(columns), area.height() / double(rows));
        for (std::size_t i = 0; i < count; ++i) {
            const std::size_t row = i / columns;
            const QPointF corner(double(i % columns) * size.width(), double(row) * size.height());
            const QRectF name(area.topLeft() + corner, QSizeF(size.width() - 8.0, kFigureTextRow + 2.0));
            m_layout.place({name.bottomLeft(), QSizeF(name.width(), size.height() - name.height())});
            drawLabel({name.left(), name.center().y() + 1.0}, m_context.text(m_figure.lines[m_labeled[i]].name),
                      name.width(), Qt::AlignLeft, m_canvas);
            m_layout.labels.push_back({name, int(m_labeled[i])});
            drawAxes(m_figure, m_layout, {.hasX = row + 1 == rows, .hasY = i % columns == 0}, m_context.text, m_canvas);
            for (const report::Line& other : m_figure.lines) {
                drawPath(other, {.color = QStringLiteral("border"), .width = 0.5, .opacity = 0.45}, 3.0);
            }
            drawLine(m_labeled[i], false);
        }
        m_layout.plot = area;
    }

    /// \param spacing Points that are closer to the previous one than this are left out.
    void drawPath(const report::Line& line, const Stroke& stroke, double spacing)
    {
        std::vector<QPointF> path;
        for (std::size_t i = 0; i < line.points.size(); ++i) {
            if (!m_layout.canShow(line.points[i])) {
                continue;
            }
            const QPointF next = m_layout.at(line.points[i].x, line.points[i].y);
            const bool isLast = i + 1 == line.points.size() || !m_layout.canShow(line.points[i + 1]);
            if (path.empty() || isLast || (next - path.back()).manhattanLength() >= spacing) {
                path.push_back(next);
            }
            if (isLast) {
                m_canvas.drawPolyline(path, stroke);
                path.clear();
            }
        }
    }

    void drawLine(std::size_t index, bool isFaded)
    {
        const report::Line& line = m_figure.lines[index];
        Stroke stroke = strokeOf(line);
        // In a panel of its own a line needs no dashes, which would hide it among the gray ones.
        if (hasPanelPerLine(m_figure)) {
            stroke.dashes.clear();
        }
        stroke.opacity = isFaded ? 0.2 : 1.0;
        for (std::size_t i = 0; i < line.points.size(); ++i) {
            const report::Point& point = line.points[i];
            if (m_layout.canShow(point) && !line.name.text.empty()) {
                m_layout.samples.push_back({m_layout.at(point.x, point.y), index, i});
            }
        }
        if (!isFaded) {
            drawBand(line, m_layout, m_canvas);
        }
        drawPath(line, stroke, 0.5);
        if (line.points.size() <= kMaxDottedPoints && !isFaded) {
            for (const report::Point& point : line.points) {
                if (m_layout.canShow(point) && point.y <= m_layout.y.high) {
                    m_canvas.fillPolygon(circleAround(m_layout.at(point.x, point.y), kLineDotRadius), stroke.color);
                }
            }
        }
    }

    void drawEndLabels()
    {
        std::vector<QPointF> ends;
        std::vector<double> wanted;
        for (const std::size_t line : m_labeled) {
            const report::Point& last = m_figure.lines[line].points.back();
            ends.push_back(m_layout.at(last.x, std::isfinite(last.y) ? last.y : 0.0));
            wanted.push_back(ends.back().y());
        }
        const std::vector<double> places = placeLabels(wanted, kLabelGap, m_layout.plot.top(), m_layout.plot.bottom());
        const double left = m_layout.plot.right() + 8.0;
        for (std::size_t i = 0; i < places.size(); ++i) {
            const report::Line& line = m_figure.lines[m_labeled[i]];
            const Stroke stroke = strokeOf(line);
            // A line that ends early gets a dot, because a leader across other lines would confuse.
            if (m_layout.plot.right() - ends[i].x() > 2.0 || line.points.size() == 1) {
                m_canvas.fillPolygon(circleAround(ends[i], kLineDotRadius), stroke.color);
            } else {
                m_canvas.drawPolyline({ends[i] + QPointF(1.5, 0.0), {left - 1.0, places[i]}},
                                      {QStringLiteral("border"), 0.4});
            }
            m_canvas.drawPolyline({{left, places[i]}, {left + kLineSample, places[i]}}, stroke);
            const double textLeft = left + kLineSample + 3.0;
            const bool isFaded = isOtherLineHighlighted(m_labeled[i]);
            drawLabel({textLeft, places[i]}, m_context.text(line.name), m_rect.right() - textLeft, Qt::AlignLeft,
                      m_canvas, isFaded ? "border" : "ink");
            m_layout.labels.push_back(
                {{left, places[i] - kLabelGap / 2.0, m_rect.right() - left, kLabelGap}, int(m_labeled[i])});
        }
    }

    const report::LineFigure& m_figure;
    const FigureContext& m_context;
    Canvas& m_canvas;
    QRectF m_rect;
    std::vector<std::size_t> m_labeled;  ///< Indices of the lines that have a label.
    FigureLayout m_layout;
};

}  // namespace

FigureHeight bodyHeight(const report::LineFigure& figure, double width, const TextOf&)
{
    const std::size_t lines = labeledLines(figure).size();
    if (hasPanelPerLine(figure)) {
        // This estimates the grid of drawPanels(). A panel of 115 × 64 points has the aspect ratio that it aims for,
        // and the 28 points are for the margins and for the labels and the title of the x axis.
        const double rows = std::ceil(double(lines) / std::max(2.0, std::floor(width / 115.0)));
        return {.preferred = 28.0 + 64.0 * rows, .minimum = 28.0 + 52.0 * rows};
    }
    double minimum = 110.0;
    if (lines > 0) {
        minimum = figure.faultSpans.empty() ? 130.0 : 150.0;
    }
    return {.preferred = std::clamp(0.42 * width, minimum, 210.0), .minimum = minimum};
}

FigureLayout drawBody(const report::LineFigure& figure, const QRectF& rect, const FigureContext& context)
{
    return LinesPainter(figure, rect, context).draw();
}

}  // namespace gossip::ui

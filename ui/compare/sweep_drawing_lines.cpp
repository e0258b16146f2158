// SPDX-License-Identifier: GPL-3.0-or-later
// Line chart of a sweep over one key, with a line for each value of a second key and a band for the range over the
// seeds.
#include "ui/compare/sweep_drawing.h"

#include "ui/common/theme/theme.h"
#include "ui/plot_layout/axis_steps.h"
#include "ui/plot_layout/label_layout.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <map>

namespace gossip::ui {

namespace {

constexpr double kLinesLeft = 64.0;  // Margins around the plot, in pixels.
constexpr double kLinesTop = 30.0;
constexpr double kLinesFoot = 44.0;
constexpr double kMaxSeriesLabelWidth = 220.0;
constexpr double kLineSampleLength = 24.0;
constexpr double kLineLabelGap = 18.0;
constexpr double kInset = 12.0;
constexpr int kGridLines = 5;
constexpr double kYAxisHeadroom = 1.08;  // Axis maximum relative to the largest value.
constexpr double kLineDotRadius = 4.0;
constexpr double kFaint = 0.55;  // Start of the part of the color scale that stands out from the background.

class SweepLinesPainter {
public:
    explicit SweepLinesPainter(const SweepPaintContext& context)
        : m_context(context),
          m_across(context.table.axes[std::size_t(context.choice.across)]),
          m_series(context.choice.down != context.choice.across ? &context.table.axes[std::size_t(context.choice.down)]
                                                                : nullptr)
    {
        gather();
        double names = 0.0;
        for (const auto& [valueIndex, line] : m_lines) {
            names = std::max(names, QFontMetricsF(unscaledFont(12)).horizontalAdvance(nameOf(valueIndex)));
        }
        if (m_series != nullptr) {
            const double title = QFontMetricsF(unscaledFont(12)).horizontalAdvance(m_series->name) + 8.0;
            names = std::max(std::min(kMaxSeriesLabelWidth, names) + kLineSampleLength + 14.0,
                             std::min(kMaxSeriesLabelWidth, title));
        } else {
            names = 8.0;
        }
        m_plot = QRectF(QPointF(kLinesLeft, kLinesTop),
                        QPointF(context.size.width() - names, context.size.height() - kLinesFoot));
    }

    SweepHitAreas draw()
    {
        drawSweepTitle(m_context, m_context.metric().name, m_context.size.width());
        drawGrid();
        SweepHitAreas hitAreas;
        for (const auto& [valueIndex, line] : m_lines) {
            drawLine(valueIndex, line, hitAreas);
        }
        if (m_series != nullptr) {
            drawLabels();
        }
        return hitAreas;
    }

private:
    /// Collects the points of each line by their index on the x axis. If further keys vary, the best point is used.
    void gather()
    {
        std::map<int, std::map<int, std::vector<int>>> all;
        for (std::size_t i = 0; i < m_context.table.points.size(); ++i) {
            const SweepPoint& point = m_context.table.points[i];
            const int x = point.valueIndices[std::size_t(m_context.choice.across)];
            const int series = m_series != nullptr ? point.valueIndices[std::size_t(m_context.choice.down)] : 0;
            if (const auto& spread = point.metrics[std::size_t(m_context.choice.metric)];
                x >= 0 && series >= 0 && spread) {
                all[series][x].push_back(int(i));
                m_maxY = std::max(m_maxY, spread->maximum);
            }
        }
        for (const auto& [series, places] : all) {
            for (const auto& [x, points] : places) {
                m_lines[series][x] = bestSweepPoint(m_context.table, points, m_context.choice.metric);
            }
        }
        m_maxY = m_context.metric().isPercent ? 1.0 : m_maxY > 0.0 ? kYAxisHeadroom * m_maxY : 1.0;
    }

    [[nodiscard]] QString nameOf(int valueIndex) const
    {
        return m_series != nullptr ? m_series->values[valueIndex] : QString();
    }

    /// Protocols use their own pens; the values of other keys go from pale to strong colors.
    [[nodiscard]] QPen penOf(int valueIndex) const
    {
        if (m_series == nullptr) {
            return {theme().primary, 2.4};
        }
        if (!m_series->protocols.empty()) {
            return theme().protocolPen(m_series->protocols[std::size_t(valueIndex)]);
        }
        constexpr std::array kDashes = {Qt::SolidLine, Qt::DashLine, Qt::DotLine, Qt::DashDotLine};
        const double share = double(valueIndex) / std::max<double>(1.0, double(m_series->values.size()) - 1.0);
        return {heatColor(kFaint + (1.0 - kFaint) * share), 2.4, kDashes[std::size_t(valueIndex) % kDashes.size()],
                Qt::FlatCap};
    }

    [[nodiscard]] double x(int valueIndex) const
    {
        return m_plot.left() + kInset + (m_plot.width() - 2 * kInset) * sweepAxisPosition(m_across, valueIndex);
    }
    [[nodiscard]] double y(double value) const { return m_plot.bottom() - m_plot.height() * value / m_maxY; }

    void drawGrid() const
    {
        QPainter& painter = m_context.painter;
        painter.setFont(unscaledFont(12));
        const QFontMetricsF metrics(painter.font());
        for (const double tick : linearTicks(0.0, m_maxY, kGridLines)) {
            painter.setPen(QPen(theme().grid, 1.0));
            painter.drawLine(QPointF(m_plot.left(), y(tick)), QPointF(m_plot.right(), y(tick)));
            painter.setPen(theme().muted);
            painter.drawText(QRectF(0, y(tick) - 10, kLinesLeft - 6, 20), int(Qt::AlignRight | Qt::AlignVCenter),
                             m_context.metric().text(tick));
        }
        double freeFrom = 0.0;
        for (int valueIndex = 0; valueIndex < m_across.values.size(); ++valueIndex) {
            const double width = metrics.horizontalAdvance(m_across.values[valueIndex]);
            painter.drawLine(QPointF(x(valueIndex), m_plot.bottom()), QPointF(x(valueIndex), m_plot.bottom() + 3));
            if (x(valueIndex) - width / 2 >= freeFrom) {
                painter.drawText(QRectF(x(valueIndex) - width / 2 - 2, m_plot.bottom() + 4, width + 4, 18),
                                 int(Qt::AlignCenter), m_across.values[valueIndex]);
                freeFrom = x(valueIndex) + width / 2 + 6;
            }
        }
        painter.drawText(QRectF(m_plot.left(), m_plot.bottom() + 22, m_plot.width(), 20),
                         int(Qt::AlignRight | Qt::AlignVCenter), m_across.name);
    }

    void drawLine(int series, const std::map<int, int>& line, SweepHitAreas& hitAreas) const
    {
        QPainter& painter = m_context.painter;
        QPolygonF path;
        QPolygonF band;
        for (const auto& [valueIndex, point] : line) {
            const gossip::SeedStats& spread = *spreadOf(point);
            path << QPointF(x(valueIndex), y(spread.mean));
            band << QPointF(x(valueIndex), y(spread.maximum));
        }
        for (auto each = line.rbegin(); each != line.rend(); ++each) {
            band << QPointF(x(each->first), y(spreadOf(each->second)->minimum));
        }
        const QPen pen = penOf(series);
        QColor pale = pen.color();
        pale.setAlphaF(0.16F);
        painter.setPen(Qt::NoPen);
        painter.setBrush(pale);
        painter.drawPolygon(band);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(pen);
        painter.drawPolyline(path);
        qsizetype i = 0;
        for (const auto& [valueIndex, point] : line) {
            const bool isHovered = point == m_context.hoveredPoint;
            const bool isBest = m_context.table.points[std::size_t(point)].isBest;
            painter.setBrush(pen.color());
            painter.setPen(isHovered || isBest ? QPen(isHovered ? theme().primary : theme().ink, 2.4)
                                               : QPen(Qt::NoPen));
            painter.drawEllipse(path[i], isHovered || isBest ? kLineDotRadius + 3 : kLineDotRadius,
                                isHovered || isBest ? kLineDotRadius + 3 : kLineDotRadius);
            QPainterPath area;
            area.addEllipse(path[i++], 3 * kLineDotRadius, 3 * kLineDotRadius);
            hitAreas.push_back({area, point});
        }
    }

    void drawLabels() const
    {
        QPainter& painter = m_context.painter;
        std::vector<int> series;
        std::vector<double> wanted;
        for (const auto& [valueIndex, line] : m_lines) {
            series.push_back(valueIndex);
            wanted.push_back(y(spreadOf(line.rbegin()->second)->mean));
        }
        const std::vector<double> places =
            placeLabels(wanted, kLineLabelGap, m_plot.top() + kLineLabelGap, m_plot.bottom());
        painter.setFont(unscaledFont(12));
        painter.setPen(theme().muted);
        painter.drawText(QRectF(m_plot.right() + 6, m_plot.top() - 20, m_context.size.width() - m_plot.right() - 6, 20),
                         int(Qt::AlignLeft | Qt::AlignVCenter),
                         QFontMetricsF(painter.font())
                             .elidedText(m_series->name, Qt::ElideRight, m_context.size.width() - m_plot.right() - 6));
        for (std::size_t i = 0; i < places.size(); ++i) {
            const double left = m_plot.right() + 6.0;
            painter.setPen(penOf(series[i]));
            painter.drawLine(QPointF(left, places[i]), QPointF(left + kLineSampleLength, places[i]));
            painter.setPen(theme().ink);
            painter.drawText(QRectF(left + kLineSampleLength + 6, places[i] - 10, kMaxSeriesLabelWidth, 20),
                             int(Qt::AlignLeft | Qt::AlignVCenter), nameOf(series[i]));
        }
    }

    [[nodiscard]] const std::optional<gossip::SeedStats>& spreadOf(int point) const
    {
        return m_context.table.points[std::size_t(point)].metrics[std::size_t(m_context.choice.metric)];
    }

    const SweepPaintContext& m_context;
    const SweepAxis& m_across;
    const SweepAxis* m_series;  ///< Null if there is only one line.
    std::map<int, std::map<int, int>> m_lines;
    double m_maxY = 0.0;
    QRectF m_plot;
};

}  // namespace

SweepHitAreas drawSweepLines(const SweepPaintContext& context)
{
    return SweepLinesPainter(context).draw();
}

}  // namespace gossip::ui

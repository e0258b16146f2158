// SPDX-License-Identifier: GPL-3.0-or-later
// Scatter plot of time against traffic, with accuracy as color. Settings on the Pareto front are enlarged and labeled.
#include "ui/compare/sweep_drawing.h"

#include "ui/common/theme/theme.h"
#include "ui/plot_layout/axis_steps.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>

namespace gossip::ui {

namespace {

enum FrontMetric { time, traffic, quality };

constexpr double kFrontLeft = 68.0;  // Margins around the plot, in pixels.
constexpr double kFrontTop = 52.0;
constexpr double kFrontFoot = 44.0;
constexpr double kRight = 24.0;
constexpr double kRangePadding = 0.15;  // Added on both sides, as a fraction of the value range.
constexpr double kMinSpan = 0.1;        // Minimum axis range, as a fraction of the largest value.
constexpr int kFrontTicks = 5;
constexpr double kDominatedDotRadius = 5.0;
constexpr double kFrontDotRadius = 9.0;

struct ParetoFrontTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::ParetoFrontTr)
};

class ParetoFrontPainter {
public:
    explicit ParetoFrontPainter(const SweepPaintContext& context)
        : m_context(context),
          m_plot(QPointF(kFrontLeft, kFrontTop),
                 QPointF(context.size.width() - kRight, context.size.height() - kFrontFoot)),
          m_range(sweepRange(context.table, quality))
    {
        for (const int metric : {time, traffic}) {
            if (const auto range = sweepRange(context.table, metric)) {  // The worst value is the largest.
                const double width = std::max(range->first - range->second, kMinSpan * range->first);
                m_low[metric] = std::max(0.0, range->second - kRangePadding * width);
                m_high[metric] = range->first + kRangePadding * width;
            }
        }
    }

    SweepHitAreas draw()
    {
        const double right = drawSweepScale(m_context, quality, 0.0);
        const std::vector<SweepChartMetric>& metrics = m_context.table.metrics;
        drawSweepTitle(m_context, metrics[traffic].name, right - 12.0 - kFrontLeft);
        m_context.painter.setFont(unscaledFont(12));
        m_context.painter.setPen(theme().muted);
        m_context.painter.drawText(
            QRectF(0, 22, m_context.size.width(), 20), int(Qt::AlignLeft | Qt::AlignVCenter),
            ParetoFrontTr::tr("Ringed: no other setting is better in time, traffic and accuracy at once."));
        m_context.painter.drawText(QRectF(0, 20, m_context.size.width(), 20), int(Qt::AlignRight | Qt::AlignVCenter),
                                   metrics[quality].name);
        drawGrid();
        SweepHitAreas hitAreas;
        for (const bool onFront : {false, true}) {
            for (std::size_t i = 0; i < m_context.table.points.size(); ++i) {
                if (m_context.table.points[i].isOnFront == onFront) {
                    drawDot(int(i), hitAreas);
                }
            }
        }
        for (const auto& [point, at] : m_named) {  // Labels are placed after all dots, so that they avoid them.
            drawLabel(*point, at);
        }
        return hitAreas;
    }

private:
    [[nodiscard]] QPointF mapToPlot(double timeS, double bytes) const
    {
        const auto share = [this](double value, FrontMetric metric) {
            return (value - m_low[metric]) / (m_high[metric] - m_low[metric]);
        };
        return {m_plot.left() + m_plot.width() * share(timeS, time),
                m_plot.bottom() - m_plot.height() * share(bytes, traffic)};
    }

    void drawGrid() const
    {
        QPainter& painter = m_context.painter;
        for (const double tick : linearTicks(m_low[traffic], m_high[traffic], kFrontTicks)) {
            const double y = mapToPlot(m_low[time], tick).y();
            painter.setPen(QPen(theme().grid, 1.0));
            painter.drawLine(QPointF(m_plot.left(), y), QPointF(m_plot.right(), y));
            painter.setPen(theme().muted);
            painter.drawText(QRectF(0, y - 10, kFrontLeft - 6, 20), int(Qt::AlignRight | Qt::AlignVCenter),
                             m_context.table.metrics[traffic].text(tick));
        }
        for (const double tick : linearTicks(m_low[time], m_high[time], kFrontTicks)) {
            const double x = mapToPlot(tick, m_low[traffic]).x();
            painter.drawLine(QPointF(x, m_plot.bottom()), QPointF(x, m_plot.bottom() + 3));
            painter.drawText(QRectF(x - 50, m_plot.bottom() + 4, 100, 18), int(Qt::AlignCenter),
                             m_context.table.metrics[time].text(tick));
        }
        painter.drawText(QRectF(m_plot.left(), m_plot.bottom() + 22, m_plot.width(), 20),
                         int(Qt::AlignRight | Qt::AlignVCenter), m_context.table.metrics[time].name);
    }

    void drawDot(int index, SweepHitAreas& hitAreas)
    {
        const SweepPoint& point = m_context.table.points[std::size_t(index)];
        const std::optional<double> timeS = sweepValue(point, time);
        const std::optional<double> bytes = sweepValue(point, traffic);
        const std::optional<double> accuracy = sweepValue(point, quality);
        if (!timeS || !bytes || !accuracy) {
            return;
        }
        const QPointF at = mapToPlot(*timeS, *bytes);
        const double radius = point.isOnFront ? kFrontDotRadius : kDominatedDotRadius;
        const bool isHovered = index == m_context.hoveredPoint;
        m_context.painter.setBrush(sweepColor(*accuracy, *m_range));
        m_context.painter.setPen(QPen(isHovered         ? theme().primary
                                      : point.isOnFront ? theme().ink
                                                        : theme().border,
                                      isHovered || point.isOnFront ? 2.4 : 1.0));
        m_context.painter.drawEllipse(at, radius, radius);
        QPainterPath area;
        area.addEllipse(at, radius + 4.0, radius + 4.0);
        hitAreas.push_back({area, index});
        m_occupied.push_back(area.boundingRect());
        if (point.isOnFront) {
            m_named.emplace_back(&point, at);
        }
    }

    /// Draws a setting's values next to its dot, if there is a free position.
    void drawLabel(const SweepPoint& point, const QPointF& at)
    {
        QStringList values;
        for (std::size_t axis = 0; axis < point.valueIndices.size(); ++axis) {
            if (point.valueIndices[axis] >= 0) {
                values << m_context.table.axes[axis].values[point.valueIndices[axis]];
            }
        }
        QPainter& painter = m_context.painter;
        painter.setFont(unscaledFont(12));
        const QString text = values.join(QStringLiteral(" · "));
        const double width = QFontMetricsF(painter.font()).horizontalAdvance(text) + 4.0;
        const QRectF all(QPointF(), m_context.size);
        for (const QPointF& corner :
             {QPointF(kFrontDotRadius + 6, -9), QPointF(-kFrontDotRadius - 6 - width, -9),
              QPointF(-width / 2, -kFrontDotRadius - 24), QPointF(-width / 2, kFrontDotRadius + 6)}) {
            const QRectF room(at + corner, QSizeF(width, 18));
            if (all.contains(room) && std::none_of(m_occupied.begin(), m_occupied.end(),
                                                   [&](const QRectF& other) { return other.intersects(room); })) {
                painter.setPen(theme().ink);
                painter.drawText(room, int(Qt::AlignLeft | Qt::AlignVCenter), text);
                return m_occupied.push_back(room);
            }
        }
    }

    const SweepPaintContext& m_context;
    QRectF m_plot;
    std::optional<std::pair<double, double>> m_range;
    double m_low[2] = {0.0, 0.0};
    double m_high[2] = {1.0, 1.0};
    std::vector<QRectF> m_occupied;
    std::vector<std::pair<const SweepPoint*, QPointF>> m_named;
};

}  // namespace

SweepHitAreas drawSweepParetoFront(const SweepPaintContext& context)
{
    return ParetoFrontPainter(context).draw();
}

}  // namespace gossip::ui

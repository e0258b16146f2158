// SPDX-License-Identifier: GPL-3.0-or-later
// Parallel coordinates plot. Each setting is a polyline through one vertical axis per swept key and per metric.
#include "ui/compare/sweep_drawing.h"

#include "ui/common/theme/theme.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>
#include <array>

namespace gossip::ui {

namespace {

constexpr double kSide = 70.0;  // Margins around the axes, in pixels.
constexpr double kParallelTop = 74.0;
constexpr double kParallelFoot = 30.0;
constexpr double kHitWidth = 8.0;
constexpr int kMaxMetricAxes = 3;
constexpr double kTickGap = 16.0;

struct ParallelCoordinatesTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::ParallelCoordinatesTr)
};

class ParallelCoordinatesPainter {
public:
    explicit ParallelCoordinatesPainter(const SweepPaintContext& context)
        : m_context(context),
          m_range(sweepRange(context.table, context.choice.metric))
    {
        m_metricCount = std::min(kMaxMetricAxes, int(context.table.metrics.size()));
        for (int metric = 0; metric < m_metricCount; ++metric) {
            m_ranges[std::size_t(metric)] = sweepRange(context.table, metric);
        }
        m_axisCount = int(context.table.axes.size()) + m_metricCount;
        m_plot = QRectF(QPointF(kSide, kParallelTop),
                        QPointF(context.size.width() - kSide, context.size.height() - kParallelFoot));
    }

    SweepHitAreas draw()
    {
        const double right = drawSweepScale(m_context, m_context.choice.metric, 0.0);
        drawSweepTitle(m_context, ParallelCoordinatesTr::tr("Colour: %1").arg(m_context.metric().name), right - 12.0);
        SweepHitAreas hitAreas;
        for (std::size_t i = 0; i < m_context.table.points.size(); ++i) {
            hitAreas.push_back(drawSetting(int(i)));
        }
        if (m_context.hoveredPoint >= 0) {
            drawSetting(m_context.hoveredPoint);  // Draw it again, on top of the others.
        }
        for (std::size_t axis = 0; axis < m_context.table.axes.size(); ++axis) {
            drawKeyAxis(int(axis));
        }
        for (int metric = 0; metric < m_metricCount; ++metric) {
            drawMetricAxis(metric);
        }
        return hitAreas;
    }

private:
    [[nodiscard]] double x(int axisIndex) const
    {
        return m_plot.left() + m_plot.width() * axisIndex / std::max(1, m_axisCount - 1);
    }
    [[nodiscard]] double y(double share) const { return m_plot.bottom() - m_plot.height() * share; }

    void drawAxis(int number, const QString& name) const
    {
        QPainter& painter = m_context.painter;
        painter.setPen(QPen(theme().border, 1.4));
        painter.drawLine(QPointF(x(number), m_plot.top()), QPointF(x(number), m_plot.bottom()));
        painter.setFont(unscaledFont(12, true));
        painter.setPen(theme().ink);
        const double room = m_plot.width() / std::max(1, m_axisCount - 1) - 10.0;
        const double width = std::min(room, 2.0 * kSide - 4.0);
        painter.drawText(QRectF(x(number) - width / 2, kParallelTop - 46, width, 40),
                         int(Qt::AlignHCenter | Qt::AlignBottom) | int(Qt::TextWordWrap), name);
        painter.setFont(unscaledFont(11));
        painter.setPen(theme().muted);
    }

    void drawTick(int number, double height, const QString& text) const
    {
        m_context.painter.drawLine(QPointF(x(number) - 3, height), QPointF(x(number) + 3, height));
        const QRectF room =
            number == 0 ? QRectF(0, height - 9, x(0) - 6, 18) : QRectF(x(number) + 6, height - 9, 120, 18);
        const int flags = int(number == 0 ? Qt::AlignRight : Qt::AlignLeft) | int(Qt::AlignVCenter);
        const QRectF taken = m_context.painter.boundingRect(room, flags, text);
        // Keeps lines from running through the label.
        m_context.painter.fillRect(taken.adjusted(-2, 0, 2, 0), theme().panel);
        m_context.painter.drawText(room, flags, text);
    }

    void drawKeyAxis(int axis) const
    {
        const SweepAxis& shown = m_context.table.axes[std::size_t(axis)];
        drawAxis(axis, shown.name);
        double freeBelow = m_context.size.height();
        for (int place = 0; place < shown.values.size(); ++place) {
            const double height = y(sweepAxisPosition(shown, place));
            if (height <= freeBelow) {
                drawTick(axis, height, shown.values[place]);
                freeBelow = height - kTickGap;
            }
        }
    }

    /// Draws the axis of a metric, with the best value at the top.
    void drawMetricAxis(int metric) const
    {
        const SweepChartMetric& shown = m_context.table.metrics[std::size_t(metric)];
        const int number = int(m_context.table.axes.size()) + metric;
        drawAxis(number, shown.name);
        if (const auto& range = m_ranges[std::size_t(metric)]) {
            drawTick(number, y(1.0), shown.text(range->second));
            if (range->first != range->second) {
                drawTick(number, y(0.0), shown.text(range->first));
            }
        } else {
            m_context.painter.drawText(
                QRectF(x(number) - kSide, m_plot.bottom() + 6, 2 * kSide, 18), int(Qt::AlignCenter),
                m_context.table.hasTargetMetrics ? ParallelCoordinatesTr::tr("not reached") : QStringLiteral("–"));
        }
    }

    /// Draws the polyline of a setting and returns its hit area.
    SweepHitArea drawSetting(int index) const
    {
        const SweepPoint& point = m_context.table.points[std::size_t(index)];
        QPainterPath path;
        const auto to = [&](int number, double share) {
            const QPointF at(x(number), y(share));
            path.elementCount() == 0 ? path.moveTo(at) : path.lineTo(at);
        };
        for (std::size_t axis = 0; axis < point.valueIndices.size(); ++axis) {
            if (point.valueIndices[axis] >= 0) {
                to(int(axis), sweepAxisPosition(m_context.table.axes[axis], point.valueIndices[axis]));
            }
        }
        for (int metric = 0; metric < m_metricCount; ++metric) {
            const auto& range = m_ranges[std::size_t(metric)];
            if (const std::optional<double> value = sweepValue(point, metric); value && range) {
                const double width = range->second - range->first;
                to(int(point.valueIndices.size()) + metric, width == 0.0 ? 1.0 : (*value - range->first) / width);
            }
        }
        const bool isHovered = index == m_context.hoveredPoint;
        const std::optional<double> value = sweepValue(point, m_context.choice.metric);
        const QColor color = value ? sweepColor(*value, *m_range) : theme().border;
        QPainter& painter = m_context.painter;
        const double width = isHovered ? 4.0 : point.isBest ? 3.4 : 1.8;
        painter.setBrush(Qt::NoBrush);
        if (value) {  // Add an outline, as the worst colors are close to the background.
            painter.setPen(QPen(theme().border, width + 1.2, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
            painter.drawPath(path);
        }
        painter.setPen(QPen(isHovered ? theme().ink : color, width, value ? Qt::SolidLine : Qt::DashLine, Qt::FlatCap,
                            Qt::RoundJoin));
        painter.drawPath(path);
        QPainterPathStroker reach;
        reach.setWidth(kHitWidth);
        return {reach.createStroke(path), index};
    }

    const SweepPaintContext& m_context;
    std::optional<std::pair<double, double>> m_range;
    std::array<std::optional<std::pair<double, double>>, kMaxMetricAxes> m_ranges;
    int m_metricCount = 0;
    int m_axisCount = 0;
    QRectF m_plot;
};

}  // namespace

SweepHitAreas drawSweepParallel(const SweepPaintContext& context)
{
    return ParallelCoordinatesPainter(context).draw();
}

}  // namespace gossip::ui

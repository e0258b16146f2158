// SPDX-License-Identifier: GPL-3.0-or-later
// Time against traffic, quality as colour: what nothing else beats in all three is large and has its name.
#include "ui/charts/sweep_drawing.h"

#include "ui/charts/axis_steps.h"
#include "ui/look/theme.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>

namespace gossip::ui {

namespace {

enum Figure { time, traffic, quality };

constexpr double kFrontLeft = 68.0;  // px around the plot
constexpr double kFrontTop = 52.0;
constexpr double kFoot = 44.0;
constexpr double kRight = 24.0;
constexpr double kSpare = 0.15;     // of the values' width, around them
constexpr double kLeastSpan = 0.1;  // least width beside the largest value
constexpr int kTicks = 5;
constexpr double kDot = 5.0;
constexpr double kLarge = 9.0;

struct FrontWords {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::SweepFront)
};

class Front {
public:
    explicit Front(const SweepCanvas& canvas)
        : m_canvas(canvas),
          m_plot(QPointF(kFrontLeft, kFrontTop), QPointF(canvas.size.width() - kRight, canvas.size.height() - kFoot)),
          m_range(sweepRange(canvas.table, quality))
    {
        for (const int figure : {time, traffic}) {
            if (const auto range = sweepRange(canvas.table, figure)) {  // the worst is the largest
                const double width = std::max(range->first - range->second, kLeastSpan * range->first);
                m_low[figure] = std::max(0.0, range->second - kSpare * width);
                m_high[figure] = range->first + kSpare * width;
            }
        }
    }

    SweepMarks draw()
    {
        const double right = drawSweepScale(m_canvas, quality, 0.0);
        const std::vector<SweepFigure>& figures = m_canvas.table.figures;
        drawSweepTitle(m_canvas, figures[traffic].name, right - 12.0 - kFrontLeft);
        m_canvas.painter.setFont(plainFont(12));
        m_canvas.painter.setPen(theme().muted);
        m_canvas.painter.drawText(
            QRectF(0, 22, m_canvas.size.width(), 20), int(Qt::AlignLeft | Qt::AlignVCenter),
            FrontWords::tr("Ringed: no other setting is better in time, traffic and accuracy at once."));
        m_canvas.painter.drawText(QRectF(0, 20, m_canvas.size.width(), 20), int(Qt::AlignRight | Qt::AlignVCenter),
                                  figures[quality].name);
        grid();
        SweepMarks marks;
        for (const bool onFront : {false, true}) {
            for (std::size_t i = 0; i < m_canvas.table.points.size(); ++i) {
                if (m_canvas.table.points[i].isOnFront == onFront) {
                    dot(int(i), marks);
                }
            }
        }
        for (const auto& [point, at] : m_named) {  // once all dots have their places
            name(*point, at);
        }
        return marks;
    }

private:
    [[nodiscard]] QPointF place(double timeS, double bytes) const
    {
        const auto share = [this](double value, Figure figure) {
            return (value - m_low[figure]) / (m_high[figure] - m_low[figure]);
        };
        return {m_plot.left() + m_plot.width() * share(timeS, time),
                m_plot.bottom() - m_plot.height() * share(bytes, traffic)};
    }

    void grid() const
    {
        QPainter& painter = m_canvas.painter;
        for (const double tick : linearTicks(m_low[traffic], m_high[traffic], kTicks)) {
            const double y = place(m_low[time], tick).y();
            painter.setPen(QPen(theme().grid, 1.0));
            painter.drawLine(QPointF(m_plot.left(), y), QPointF(m_plot.right(), y));
            painter.setPen(theme().muted);
            painter.drawText(QRectF(0, y - 10, kFrontLeft - 6, 20), int(Qt::AlignRight | Qt::AlignVCenter),
                             m_canvas.table.figures[traffic].text(tick));
        }
        for (const double tick : linearTicks(m_low[time], m_high[time], kTicks)) {
            const double x = place(tick, m_low[traffic]).x();
            painter.drawLine(QPointF(x, m_plot.bottom()), QPointF(x, m_plot.bottom() + 3));
            painter.drawText(QRectF(x - 50, m_plot.bottom() + 4, 100, 18), int(Qt::AlignCenter),
                             m_canvas.table.figures[time].text(tick));
        }
        painter.drawText(QRectF(m_plot.left(), m_plot.bottom() + 22, m_plot.width(), 20),
                         int(Qt::AlignRight | Qt::AlignVCenter), m_canvas.table.figures[time].name);
    }

    void dot(int index, SweepMarks& marks)
    {
        const SweepPoint& point = m_canvas.table.points[std::size_t(index)];
        const std::optional<double> timeS = sweepValue(point, time);
        const std::optional<double> bytes = sweepValue(point, traffic);
        const std::optional<double> accuracy = sweepValue(point, quality);
        if (!timeS || !bytes || !accuracy) {
            return;
        }
        const QPointF at = place(*timeS, *bytes);
        const double radius = point.isOnFront ? kLarge : kDot;
        const bool pointed = index == m_canvas.pointed;
        m_canvas.painter.setBrush(sweepColor(*accuracy, *m_range));
        m_canvas.painter.setPen(QPen(pointed           ? theme().primary
                                     : point.isOnFront ? theme().ink
                                                       : theme().border,
                                     pointed || point.isOnFront ? 2.4 : 1.0));
        m_canvas.painter.drawEllipse(at, radius, radius);
        QPainterPath area;
        area.addEllipse(at, radius + 4.0, radius + 4.0);
        marks.push_back({area, index});
        m_taken.push_back(area.boundingRect());
        if (point.isOnFront) {
            m_named.emplace_back(&point, at);
        }
    }

    /// What is set there, beside its dot if nothing else stands there.
    void name(const SweepPoint& point, const QPointF& at)
    {
        QStringList values;
        for (std::size_t axis = 0; axis < point.places.size(); ++axis) {
            if (point.places[axis] >= 0) {
                values << m_canvas.table.axes[axis].values[point.places[axis]];
            }
        }
        QPainter& painter = m_canvas.painter;
        painter.setFont(plainFont(12));
        const QString text = values.join(QStringLiteral(" · "));
        const double width = QFontMetricsF(painter.font()).horizontalAdvance(text) + 4.0;
        const QRectF all(QPointF(), m_canvas.size);
        for (const QPointF& corner : {QPointF(kLarge + 6, -9), QPointF(-kLarge - 6 - width, -9),
                                      QPointF(-width / 2, -kLarge - 24), QPointF(-width / 2, kLarge + 6)}) {
            const QRectF room(at + corner, QSizeF(width, 18));
            if (all.contains(room) && std::none_of(m_taken.begin(), m_taken.end(),
                                                   [&](const QRectF& other) { return other.intersects(room); })) {
                painter.setPen(theme().ink);
                painter.drawText(room, int(Qt::AlignLeft | Qt::AlignVCenter), text);
                return m_taken.push_back(room);
            }
        }
    }

    const SweepCanvas& m_canvas;
    QRectF m_plot;
    std::optional<std::pair<double, double>> m_range;
    double m_low[2] = {0.0, 0.0};
    double m_high[2] = {1.0, 1.0};
    std::vector<QRectF> m_taken;
    std::vector<std::pair<const SweepPoint*, QPointF>> m_named;
};

}  // namespace

SweepMarks drawSweepFront(const SweepCanvas& canvas)
{
    return Front(canvas).draw();
}

}  // namespace gossip::ui

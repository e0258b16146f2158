// SPDX-License-Identifier: GPL-3.0-or-later
// Every setting is a line through its values, one upright for each key that differs, and on to what came of it.
#include "ui/charts/sweep_drawing.h"

#include "ui/look/theme.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>
#include <array>

namespace gossip::ui {

namespace {

constexpr double kSide = 70.0;  // px around the uprights
constexpr double kParallelTop = 74.0;
constexpr double kParallelFoot = 30.0;
constexpr double kReach = 8.0;
constexpr int kMostFigures = 3;
constexpr double kTickGap = 16.0;

struct ParallelWords {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::SweepParallel)
};

class Parallel {
public:
    explicit Parallel(const SweepCanvas& canvas)
        : m_canvas(canvas),
          m_range(sweepRange(canvas.table, canvas.choice.figure))
    {
        m_figures = std::min(kMostFigures, int(canvas.table.figures.size()));
        for (int figure = 0; figure < m_figures; ++figure) {
            m_ranges[std::size_t(figure)] = sweepRange(canvas.table, figure);
        }
        m_uprights = int(canvas.table.axes.size()) + m_figures;
        m_plot = QRectF(QPointF(kSide, kParallelTop),
                        QPointF(canvas.size.width() - kSide, canvas.size.height() - kParallelFoot));
    }

    SweepMarks draw()
    {
        const double right = drawSweepScale(m_canvas, m_canvas.choice.figure, 0.0);
        drawSweepTitle(m_canvas, ParallelWords::tr("Colour: %1").arg(m_canvas.figure().name), right - 12.0);
        SweepMarks marks;
        for (std::size_t i = 0; i < m_canvas.table.points.size(); ++i) {
            marks.push_back(line(int(i)));
        }
        if (m_canvas.pointed >= 0) {
            line(m_canvas.pointed);  // above all others
        }
        for (std::size_t axis = 0; axis < m_canvas.table.axes.size(); ++axis) {
            key(int(axis));
        }
        for (int figure = 0; figure < m_figures; ++figure) {
            measured(figure);
        }
        return marks;
    }

private:
    [[nodiscard]] double x(int upright) const
    {
        return m_plot.left() + m_plot.width() * upright / std::max(1, m_uprights - 1);
    }
    [[nodiscard]] double y(double share) const { return m_plot.bottom() - m_plot.height() * share; }

    void upright(int number, const QString& name) const
    {
        QPainter& painter = m_canvas.painter;
        painter.setPen(QPen(theme().border, 1.4));
        painter.drawLine(QPointF(x(number), m_plot.top()), QPointF(x(number), m_plot.bottom()));
        painter.setFont(plainFont(12, true));
        painter.setPen(theme().ink);
        const double room = m_plot.width() / std::max(1, m_uprights - 1) - 10.0;
        const double width = std::min(room, 2.0 * kSide - 4.0);
        painter.drawText(QRectF(x(number) - width / 2, kParallelTop - 46, width, 40),
                         int(Qt::AlignHCenter | Qt::AlignBottom) | int(Qt::TextWordWrap), name);
        painter.setFont(plainFont(11));
        painter.setPen(theme().muted);
    }

    void tick(int number, double height, const QString& text) const
    {
        m_canvas.painter.drawLine(QPointF(x(number) - 3, height), QPointF(x(number) + 3, height));
        const QRectF room =
            number == 0 ? QRectF(0, height - 9, x(0) - 6, 18) : QRectF(x(number) + 6, height - 9, 120, 18);
        const int flags = int(number == 0 ? Qt::AlignRight : Qt::AlignLeft) | int(Qt::AlignVCenter);
        const QRectF taken = m_canvas.painter.boundingRect(room, flags, text);
        m_canvas.painter.fillRect(taken.adjusted(-2, 0, 2, 0), theme().panel);  // lines end beside it
        m_canvas.painter.drawText(room, flags, text);
    }

    void key(int axis) const
    {
        const SweepAxis& shown = m_canvas.table.axes[std::size_t(axis)];
        upright(axis, shown.name);
        double freeBelow = m_canvas.size.height();
        for (int place = 0; place < shown.values.size(); ++place) {
            const double height = y(sweepAxisShare(shown, place));
            if (height <= freeBelow) {
                tick(axis, height, shown.values[place]);
                freeBelow = height - kTickGap;
            }
        }
    }

    /// The better, the higher.
    void measured(int figure) const
    {
        const SweepFigure& shown = m_canvas.table.figures[std::size_t(figure)];
        const int number = int(m_canvas.table.axes.size()) + figure;
        upright(number, shown.name);
        if (const auto& range = m_ranges[std::size_t(figure)]) {
            tick(number, y(1.0), shown.text(range->second));
            if (range->first != range->second) {
                tick(number, y(0.0), shown.text(range->first));
            }
        } else {
            m_canvas.painter.drawText(QRectF(x(number) - kSide, m_plot.bottom() + 6, 2 * kSide, 18),
                                      int(Qt::AlignCenter), ParallelWords::tr("not reached"));
        }
    }

    /// Draws it, too.
    SweepMark line(int index) const
    {
        const SweepPoint& point = m_canvas.table.points[std::size_t(index)];
        QPainterPath path;
        const auto to = [&](int number, double share) {
            const QPointF at(x(number), y(share));
            path.elementCount() == 0 ? path.moveTo(at) : path.lineTo(at);
        };
        for (std::size_t axis = 0; axis < point.places.size(); ++axis) {
            if (point.places[axis] >= 0) {
                to(int(axis), sweepAxisShare(m_canvas.table.axes[axis], point.places[axis]));
            }
        }
        for (int figure = 0; figure < m_figures; ++figure) {
            const auto& range = m_ranges[std::size_t(figure)];
            if (const std::optional<double> value = sweepValue(point, figure); value && range) {
                const double width = range->second - range->first;
                to(int(point.places.size()) + figure, width == 0.0 ? 1.0 : (*value - range->first) / width);
            }
        }
        const bool pointed = index == m_canvas.pointed;
        const std::optional<double> value = sweepValue(point, m_canvas.choice.figure);
        const QColor color = value ? sweepColor(*value, *m_range) : theme().border;
        QPainter& painter = m_canvas.painter;
        const double width = pointed ? 4.0 : point.isBest ? 3.4 : 1.8;
        painter.setBrush(Qt::NoBrush);
        if (value) {  // an edge, since the worst have nearly the colour of the ground
            painter.setPen(QPen(theme().border, width + 1.2, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
            painter.drawPath(path);
        }
        painter.setPen(QPen(pointed ? theme().ink : color, width, value ? Qt::SolidLine : Qt::DashLine, Qt::FlatCap,
                            Qt::RoundJoin));
        painter.drawPath(path);
        QPainterPathStroker reach;
        reach.setWidth(kReach);
        return {reach.createStroke(path), index};
    }

    const SweepCanvas& m_canvas;
    std::optional<std::pair<double, double>> m_range;
    std::array<std::optional<std::pair<double, double>>, kMostFigures> m_ranges;
    int m_figures = 0;
    int m_uprights = 0;
    QRectF m_plot;
};

}  // namespace

SweepMarks drawSweepParallel(const SweepCanvas& canvas)
{
    return Parallel(canvas).draw();
}

}  // namespace gossip::ui

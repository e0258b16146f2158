// SPDX-License-Identifier: GPL-3.0-or-later
// A sweep over two keys: every cell is a setting, the stronger its colour the better.
#include "ui/charts/sweep_drawing.h"

#include "ui/look/theme.h"
#include "ui/models/confusion_model.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr double kMapTop = 30.0;  // px
constexpr double kMapFoot = 42.0;
constexpr double kAxisName = 20.0;
constexpr double kWidestNames = 170.0;
constexpr double kWidest = 340.0;
constexpr double kHighest = 160.0;
constexpr double kGap = 2.0;

struct MapWords {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::SweepMap)
};

class Map {
public:
    explicit Map(const SweepCanvas& canvas)
        : m_canvas(canvas),
          m_across(canvas.table.axes[std::size_t(canvas.choice.across)]),
          m_down(canvas.table.axes[std::size_t(canvas.choice.down)]),
          m_range(sweepRange(canvas.table, canvas.choice.figure)),
          m_points(std::size_t(m_down.values.size() * m_across.values.size()))
    {
        for (std::size_t i = 0; i < canvas.table.points.size(); ++i) {
            const std::vector<int>& places = canvas.table.points[i].places;
            const int column = places[std::size_t(canvas.choice.across)];
            const int row = places[std::size_t(canvas.choice.down)];
            if (row >= 0 && column >= 0) {
                pointsAt(row, column).push_back(int(i));
            }
        }
        const QFontMetricsF metrics(plainFont(12));
        double names = 0.0;
        for (const QString& name : m_down.values) {
            names = std::max(names, metrics.horizontalAdvance(name));
        }
        const double left = kAxisName + std::min(kWidestNames, names) + 10.0;
        m_cell = {std::min(kWidest, (canvas.size.width() - left) / double(m_across.values.size())),
                  std::min(kHighest, (canvas.size.height() - kMapTop - kMapFoot) / double(m_down.values.size()))};
        m_area = {left, kMapTop, m_cell.width() * double(m_across.values.size()),
                  m_cell.height() * double(m_down.values.size())};
    }

    SweepMarks draw()
    {
        drawSweepTitle(m_canvas, m_canvas.figure().name, drawSweepScale(m_canvas, m_canvas.choice.figure, 0.0) - 12.0);
        names();
        SweepMarks marks;
        for (int row = 0; row < m_down.values.size(); ++row) {
            for (int column = 0; column < m_across.values.size(); ++column) {
                const QRectF cell(m_area.left() + column * m_cell.width(), m_area.top() + row * m_cell.height(),
                                  m_cell.width() - kGap, m_cell.height() - kGap);
                const int point = bestSweepPoint(m_canvas.table, pointsAt(row, column), m_canvas.choice.figure);
                fill(cell, point);
                if (point >= 0) {
                    QPainterPath area;
                    area.addRect(cell);
                    marks.push_back({area, point});
                }
            }
        }
        frames(marks);
        return marks;
    }

private:
    /// Settings that share a cell, where more than two keys differ.
    [[nodiscard]] std::vector<int>& pointsAt(int row, int column)
    {
        return m_points[std::size_t(row) * std::size_t(m_across.values.size()) + std::size_t(column)];
    }

    void fill(const QRectF& cell, int point) const
    {
        QPainter& painter = m_canvas.painter;
        if (point < 0) {  // not there yet
            painter.setPen(QPen(theme().grid, 1.0));
            painter.setBrush(Qt::NoBrush);
            return painter.drawRect(cell.adjusted(0.5, 0.5, -0.5, -0.5));
        }
        const SweepPoint& shown = m_canvas.table.points[std::size_t(point)];
        const std::optional<double> value = sweepValue(shown, m_canvas.choice.figure);
        const QColor ground = value ? sweepColor(*value, *m_range) : theme().background;
        painter.fillRect(cell, ground);
        painter.setPen(value ? heatTextColor(ground) : theme().muted);
        painter.setFont(plainFont(value ? 15 : 12, value.has_value()));
        const std::optional<gossip::Spread>& some = shown.figures[std::size_t(m_canvas.choice.figure)];
        const QString text = value  ? m_canvas.figure().text(*value)
                             : some ? MapWords::tr("%1 of %2 seeds").arg(some->count).arg(shown.runs)
                                    : MapWords::tr("not reached");
        const QFontMetricsF metrics(painter.font());
        if (metrics.horizontalAdvance(text) > cell.width() - 4.0 || metrics.height() > cell.height()) {
            return;  // under the pointer it can be read
        }
        const bool hasRoom = shown.isBest && cell.height() > 2.5 * metrics.height();
        painter.drawText(hasRoom ? cell.adjusted(0, 0, 0, -0.4 * cell.height()) : cell, int(Qt::AlignCenter), text);
        if (hasRoom) {
            painter.setFont(plainFont(12));
            painter.drawText(cell.adjusted(0, 0.45 * cell.height(), 0, 0), int(Qt::AlignCenter),
                             //: in the cell of the setting that is best by the goal
                             MapWords::tr("best"));
        }
    }

    void frames(const SweepMarks& marks) const
    {
        m_canvas.painter.setBrush(Qt::NoBrush);
        for (const SweepMark& mark : marks) {
            const bool isBest = m_canvas.table.points[std::size_t(mark.point)].isBest;
            if (isBest || mark.point == m_canvas.pointed) {
                m_canvas.painter.setPen(QPen(mark.point == m_canvas.pointed ? theme().primary : theme().ink, 3.0));
                m_canvas.painter.drawRect(mark.area.boundingRect().adjusted(-1, -1, 1, 1));
            }
        }
    }

    void names() const
    {
        QPainter& painter = m_canvas.painter;
        painter.setFont(plainFont(12));
        const QFontMetricsF metrics(painter.font());
        painter.setPen(theme().ink);
        const double left = m_area.left() - kAxisName - 10.0;
        double freeFrom = 0.0;
        for (int row = 0; row < m_down.values.size(); ++row) {
            const double middle = m_area.top() + (row + 0.5) * m_cell.height();
            if (middle - metrics.height() / 2 >= freeFrom) {
                painter.drawText(QRectF(kAxisName, middle - 10, left, 20), int(Qt::AlignRight | Qt::AlignVCenter),
                                 metrics.elidedText(m_down.values[row], Qt::ElideMiddle, left));
                freeFrom = middle + metrics.height() / 2;
            }
        }
        freeFrom = 0.0;
        for (int column = 0; column < m_across.values.size(); ++column) {
            const double middle = m_area.left() + (column + 0.5) * m_cell.width();
            const double width = metrics.horizontalAdvance(m_across.values[column]);
            if (middle - width / 2 >= freeFrom) {
                painter.drawText(QRectF(middle - width / 2 - 2, m_area.bottom() + 2, width + 4, 18),
                                 int(Qt::AlignCenter), m_across.values[column]);
                freeFrom = middle + width / 2 + 6;
            }
        }
        painter.setPen(theme().muted);
        painter.drawText(QRectF(m_area.left(), m_area.bottom() + 20, m_area.width(), 20), int(Qt::AlignCenter),
                         metrics.elidedText(m_across.name, Qt::ElideRight, m_area.width()));
        painter.save();
        painter.translate(0, m_area.bottom());
        painter.rotate(-90);
        painter.drawText(QRectF(0, 0, m_area.height(), kAxisName), int(Qt::AlignCenter),
                         metrics.elidedText(m_down.name, Qt::ElideRight, m_area.height()));
        painter.restore();
    }

    const SweepCanvas& m_canvas;
    const SweepAxis& m_across;
    const SweepAxis& m_down;
    std::optional<std::pair<double, double>> m_range;
    std::vector<std::vector<int>> m_points;  ///< of each cell, row by row
    QSizeF m_cell;
    QRectF m_area;
};

}  // namespace

SweepMarks drawSweepMap(const SweepCanvas& canvas)
{
    return Map(canvas).draw();
}

}  // namespace gossip::ui

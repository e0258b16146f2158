// SPDX-License-Identifier: GPL-3.0-or-later
// Heat map of a sweep over two keys. Each cell is a setting, and a stronger color is a better result.
#include "ui/compare/sweep_drawing.h"

#include "ui/common/theme/theme.h"

#include <QCoreApplication>
#include <QFontMetricsF>

#include <algorithm>

namespace gossip::ui {

namespace {

constexpr double kMapTop = 30.0;  // Pixels.
constexpr double kMapFoot = 42.0;
constexpr double kAxisName = 20.0;
constexpr double kWidestNames = 170.0;
constexpr double kMaxMapCellWidth = 340.0;
constexpr double kMaxMapCellHeight = 160.0;
constexpr double kGap = 2.0;

struct SweepHeatMapTr {
    Q_DECLARE_TR_FUNCTIONS(gossip::ui::SweepHeatMapTr)
};

class SweepHeatMapPainter {
public:
    explicit SweepHeatMapPainter(const SweepPaintContext& context)
        : m_context(context),
          m_across(context.table.axes[std::size_t(context.choice.across)]),
          m_down(context.table.axes[std::size_t(context.choice.down)]),
          m_range(sweepRange(context.table, context.choice.metric)),
          m_points(std::size_t(m_down.values.size() * m_across.values.size()))
    {
        for (std::size_t i = 0; i < context.table.points.size(); ++i) {
            const std::vector<int>& places = context.table.points[i].valueIndices;
            const int column = places[std::size_t(context.choice.across)];
            const int row = places[std::size_t(context.choice.down)];
            if (row >= 0 && column >= 0) {
                pointsAt(row, column).push_back(int(i));
            }
        }
        const QFontMetricsF metrics(unscaledFont(12));
        double names = 0.0;
        for (const QString& name : m_down.values) {
            names = std::max(names, metrics.horizontalAdvance(name));
        }
        const double left = kAxisName + std::min(kWidestNames, names) + 10.0;
        m_cell = {
            std::min(kMaxMapCellWidth, (context.size.width() - left) / double(m_across.values.size())),
            std::min(kMaxMapCellHeight, (context.size.height() - kMapTop - kMapFoot) / double(m_down.values.size()))};
        m_area = {left, kMapTop, m_cell.width() * double(m_across.values.size()),
                  m_cell.height() * double(m_down.values.size())};
    }

    SweepHitAreas draw()
    {
        drawSweepTitle(m_context, m_context.metric().name,
                       drawSweepScale(m_context, m_context.choice.metric, 0.0) - 12.0);
        drawAxisLabels();
        SweepHitAreas hitAreas;
        for (int row = 0; row < m_down.values.size(); ++row) {
            for (int column = 0; column < m_across.values.size(); ++column) {
                const QRectF cell(m_area.left() + column * m_cell.width(), m_area.top() + row * m_cell.height(),
                                  m_cell.width() - kGap, m_cell.height() - kGap);
                const int point = bestSweepPoint(m_context.table, pointsAt(row, column), m_context.choice.metric);
                drawCell(cell, point);
                if (point >= 0) {
                    QPainterPath area;
                    area.addRect(cell);
                    hitAreas.push_back({area, point});
                }
            }
        }
        drawHighlights(hitAreas);
        return hitAreas;
    }

private:
    /// Returns the settings of a cell. There are several if more than two keys vary.
    [[nodiscard]] std::vector<int>& pointsAt(int row, int column)
    {
        return m_points[std::size_t(row) * std::size_t(m_across.values.size()) + std::size_t(column)];
    }

    void drawCell(const QRectF& cell, int point) const
    {
        QPainter& painter = m_context.painter;
        if (point < 0) {  // This setting has no result yet.
            painter.setPen(QPen(theme().grid, 1.0));
            painter.setBrush(Qt::NoBrush);
            return painter.drawRect(cell.adjusted(0.5, 0.5, -0.5, -0.5));
        }
        const SweepPoint& shown = m_context.table.points[std::size_t(point)];
        const std::optional<double> value = sweepValue(shown, m_context.choice.metric);
        const QColor background = value ? sweepColor(*value, *m_range) : theme().background;
        painter.fillRect(cell, background);
        painter.setPen(value ? heatTextColor(background) : theme().muted);
        painter.setFont(unscaledFont(value ? 15 : 12, value.has_value()));
        const std::optional<gossip::SeedStats>& some = shown.metrics[std::size_t(m_context.choice.metric)];
        const QString text = value                               ? m_context.metric().text(*value)
                             : !m_context.table.hasTargetMetrics ? QStringLiteral("–")
                             : some ? SweepHeatMapTr::tr("%1 of %2 seeds").arg(some->count).arg(shown.runs)
                                    : SweepHeatMapTr::tr("not reached");
        const QFontMetricsF metrics(painter.font());
        if (metrics.horizontalAdvance(text) > cell.width() - 4.0 || metrics.height() > cell.height()) {
            return;  // The text does not fit; hovering shows the value.
        }
        const bool hasRoom = shown.isBest && cell.height() > 2.5 * metrics.height();
        painter.drawText(hasRoom ? cell.adjusted(0, 0, 0, -0.4 * cell.height()) : cell, int(Qt::AlignCenter), text);
        if (hasRoom) {
            painter.setFont(unscaledFont(12));
            painter.drawText(cell.adjusted(0, 0.45 * cell.height(), 0, 0), int(Qt::AlignCenter),
                             //: in the cell of the setting that is best by the goal
                             SweepHeatMapTr::tr("best"));
        }
    }

    void drawHighlights(const SweepHitAreas& hitAreas) const
    {
        m_context.painter.setBrush(Qt::NoBrush);
        for (const SweepHitArea& mark : hitAreas) {
            const bool isBest = m_context.table.points[std::size_t(mark.point)].isBest;
            if (isBest || mark.point == m_context.hoveredPoint) {
                m_context.painter.setPen(
                    QPen(mark.point == m_context.hoveredPoint ? theme().primary : theme().ink, 3.0));
                m_context.painter.drawRect(mark.area.boundingRect().adjusted(-1, -1, 1, 1));
            }
        }
    }

    void drawAxisLabels() const
    {
        QPainter& painter = m_context.painter;
        painter.setFont(unscaledFont(12));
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

    const SweepPaintContext& m_context;
    const SweepAxis& m_across;
    const SweepAxis& m_down;
    std::optional<std::pair<double, double>> m_range;
    std::vector<std::vector<int>> m_points;  ///< The points of each cell, row by row.
    QSizeF m_cell;
    QRectF m_area;
};

}  // namespace

SweepHitAreas drawSweepHeatMap(const SweepPaintContext& context)
{
    return SweepHeatMapPainter(context).draw();
}

}  // namespace gossip::ui

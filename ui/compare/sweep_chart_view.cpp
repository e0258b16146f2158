// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/compare/sweep_chart_view.h"

#include "ui/common/theme/theme.h"

#include <QKeyEvent>
#include <QMouseEvent>

#include <algorithm>

namespace gossip::ui {

SweepChartView::SweepChartView(QWidget* parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("sweepPicture"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setMinimumSize(400, 240);
    updateOnThemeChange(this);
}

void SweepChartView::setTable(SweepTable table)
{
    m_table = std::move(table);
    m_hitAreas.clear();
    setHoveredPoint(m_hoveredPoint < int(m_table.points.size()) ? m_hoveredPoint : -1);
    update();
}

void SweepChartView::setChoice(const SweepChartOptions& choice)
{
    m_choice = choice;
    m_hitAreas.clear();
    setHoveredPoint(-1);
    update();
}

SweepHitAreas SweepChartView::paint(QPainter& painter, const QSizeF& size, int hoveredPoint) const
{
    if (m_table.points.empty() || m_table.axes.empty()) {
        return {};
    }
    painter.setRenderHint(QPainter::Antialiasing);
    const SweepPaintContext canvas{painter, size, m_table, m_choice, hoveredPoint};
    switch (m_choice.chart) {
    case SweepChart::map:
        return drawSweepHeatMap(canvas);
    case SweepChart::lines:
        return drawSweepLines(canvas);
    case SweepChart::front:
        return drawSweepParetoFront(canvas);
    case SweepChart::parallel:
        break;
    }
    return drawSweepParallel(canvas);
}

void SweepChartView::draw(QPainter& painter, const QSizeF& size) const
{
    paint(painter, size, -1);
}

void SweepChartView::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.scale(textScale(), textScale());
    m_hitAreas = paint(painter, QSizeF(size()) / textScale(), m_hoveredPoint);
}

QRectF SweepChartView::pointRect(int point) const
{
    const auto found = std::find_if(m_hitAreas.begin(), m_hitAreas.end(),
                                    [point](const SweepHitArea& mark) { return mark.point == point; });
    if (found == m_hitAreas.end()) {
        return {};
    }
    const QRectF area = found->area.boundingRect();
    return {area.topLeft() * textScale(), area.size() * textScale()};
}

int SweepChartView::pointAt(const QPointF& position) const
{
    const auto found = std::find_if(m_hitAreas.rbegin(), m_hitAreas.rend(), [&](const SweepHitArea& mark) {
        return mark.area.contains(position / textScale());
    });
    return found == m_hitAreas.rend() ? -1 : found->point;
}

void SweepChartView::setHoveredPoint(int index)
{
    if (index != m_hoveredPoint) {
        m_hoveredPoint = index;
        setCursor(index >= 0 ? Qt::PointingHandCursor : Qt::ArrowCursor);
        Q_EMIT pointHovered(index);
        update();
    }
}

void SweepChartView::mouseMoveEvent(QMouseEvent* event)
{
    setHoveredPoint(pointAt(event->position()));
}

void SweepChartView::leaveEvent(QEvent*)
{
    setHoveredPoint(-1);
}

void SweepChartView::mouseReleaseEvent(QMouseEvent* event)
{
    if (const int index = pointAt(event->position()); index >= 0 && event->button() == Qt::LeftButton) {
        Q_EMIT pointActivated(index);
    }
}

void SweepChartView::moveHover(int by)
{
    if (m_hitAreas.empty()) {
        return;
    }
    const auto now = std::find_if(m_hitAreas.begin(), m_hitAreas.end(),
                                  [this](const SweepHitArea& mark) { return mark.point == m_hoveredPoint; });
    const auto count = int(m_hitAreas.size());
    const int place = now == m_hitAreas.end() ? (by > 0 ? 0 : count - 1) : int(now - m_hitAreas.begin()) + by;
    setHoveredPoint(m_hitAreas[std::size_t(std::clamp(place, 0, count - 1))].point);
}

void SweepChartView::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
    case Qt::Key_Up:
        return moveHover(-1);
    case Qt::Key_Right:
    case Qt::Key_Down:
        return moveHover(1);
    case Qt::Key_Return:
    case Qt::Key_Enter:
        return m_hoveredPoint >= 0 ? Q_EMIT pointActivated(m_hoveredPoint) : QWidget::keyPressEvent(event);
    default:
        QWidget::keyPressEvent(event);
    }
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/threshold_chart.h"

#include "ui/common/format.h"
#include "ui/common/theme/theme.h"

#include <QLineF>
#include <QLocale>
#include <QMouseEvent>
#include <QPainter>

#include <array>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr double kThresholdPlotLeft = 44.0;  // Margins around the plot, in px.
constexpr double kThresholdPlotTop = 30.0;
constexpr double kThresholdPlotRight = 16.0;
constexpr double kThresholdPlotBottom = 40.0;
constexpr double kChartMargin = 6.0;
constexpr double kSelectedPointRadius = 6.0;
constexpr std::array kTickPercents{0, 1, 5, 10, 25, 50, 100};

/// Maps a rate to an axis position in 0–1. The square root keeps the small error rates of good models distinguishable.
double sqrtAxisPosition(double rate)
{
    return std::sqrt(rate);
}

}  // namespace

ThresholdChart::ThresholdChart(QWidget* parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("thresholdChart"));
    setMinimumSize(320, 150);
    setCursor(Qt::PointingHandCursor);
    updateOnThemeChange(this);
}

QSize ThresholdChart::sizeHint() const
{
    return {Px(560).rounded(), Px(190).rounded()};
}

void ThresholdChart::setInspection(const std::optional<gossip::Inspection>& inspection, std::size_t index)
{
    m_inspection = inspection;
    m_selectedIndex = index;
    update();
}

QRectF ThresholdChart::plot() const
{
    const QSizeF all = QSizeF(size()) / textScale();
    return {QPointF(kThresholdPlotLeft, kThresholdPlotTop),
            QPointF(all.width() - kThresholdPlotRight, all.height() - kThresholdPlotBottom)};
}

QPointF ThresholdChart::mapToPlot(const gossip::ThresholdPoint& point) const
{
    const QRectF area = plot();
    return {area.left() + area.width() * sqrtAxisPosition(m_inspection->falseAlarms(point).rate()),
            area.bottom() - area.height() * sqrtAxisPosition(m_inspection->misses(point).rate())};
}

QPointF ThresholdChart::positionOf(std::size_t index) const
{
    return mapToPlot(m_inspection->curve[index]) * textScale();
}

void ThresholdChart::pickNearest(const QPointF& where)
{
    if (!m_inspection) {
        return;
    }
    std::size_t nearest = 0;
    for (std::size_t i = 1; i < m_inspection->curve.size(); ++i) {
        if (QLineF(where, positionOf(i)).length() < QLineF(where, positionOf(nearest)).length()) {
            nearest = i;
        }
    }
    Q_EMIT pointPicked(int(nearest));
}

void ThresholdChart::mousePressEvent(QMouseEvent* event)
{
    pickNearest(event->position());
}

void ThresholdChart::mouseMoveEvent(QMouseEvent* event)  // Called only while a button is pressed.
{
    pickNearest(event->position());
}

void ThresholdChart::paintEvent(QPaintEvent*)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.scale(textScale(), textScale());
    drawAxes(painter);
    if (m_inspection) {
        drawCurve(painter);
    }
}

void ThresholdChart::drawAxes(QPainter& painter) const
{
    const QRectF area = plot();
    painter.setFont(unscaledFont(12));
    for (const int percent : kTickPercents) {
        const double x = area.left() + area.width() * sqrtAxisPosition(percent / 100.0);
        const double y = area.bottom() - area.height() * sqrtAxisPosition(percent / 100.0);
        painter.setPen(QPen(theme().grid, 1.0));
        painter.drawLine(QPointF(area.left(), y), QPointF(area.right(), y));
        painter.drawLine(QPointF(x, area.top()), QPointF(x, area.bottom()));
        painter.setPen(theme().muted);
        const QString text = QLocale().toString(percent);
        painter.drawText(QRectF(0, y - 10, kThresholdPlotLeft - kChartMargin, 20),
                         int(Qt::AlignRight | Qt::AlignVCenter), text);
        painter.drawText(QRectF(x - 30, area.bottom() + 3, 60, 16), int(Qt::AlignHCenter | Qt::AlignTop), text);
    }
    painter.drawText(QRectF(area.left(), area.bottom() + 19, area.width(), 18), int(Qt::AlignRight | Qt::AlignVCenter),
                     tr("False alarms [% of the good parts]"));
    painter.setPen(theme().ink);
    painter.setFont(unscaledFont(13, true));
    const int tested = m_inspection ? int(m_inspection->test.defects + m_inspection->test.good) : 0;
    painter.drawText(QRectF(kChartMargin, 2, area.right(), 20), int(Qt::AlignLeft | Qt::AlignVCenter),
                     withTestCount(tr("Missed defects [%]"), tested));
}

void ThresholdChart::drawCurve(QPainter& painter) const
{
    QPolygonF line;
    for (const gossip::ThresholdPoint& point : m_inspection->curve) {
        line << mapToPlot(point);
    }
    painter.setPen(QPen(theme().primary, 2.4, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin));
    painter.drawPolyline(line);
    const QPointF here = mapToPlot(m_inspection->curve[m_selectedIndex]);
    painter.setPen(QPen(theme().muted, 1.2, Qt::DashLine));
    painter.drawLine(here, QPointF(here.x(), plot().bottom()));
    painter.drawLine(here, QPointF(plot().left(), here.y()));
    painter.setPen(QPen(theme().ink, 2.0));
    painter.setBrush(theme().primary);
    painter.drawEllipse(here, kSelectedPointRadius, kSelectedPointRadius);
}

}  // namespace gossip::ui

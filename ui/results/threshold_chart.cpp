// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/results/threshold_chart.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/common/theme/theme.h"

#include <QLineF>
#include <QLocale>
#include <QMouseEvent>

namespace gossip::ui {

ThresholdChart::ThresholdChart(QWidget* parent) : PlotView(parent)
{
    setObjectName(QStringLiteral("thresholdChart"));
    setMinimumSize(320, 150);
    setCursor(Qt::PointingHandCursor);
    setMouseTracking(false);
    onLanguageChange(this, [this] { showCurve(); });
    showCurve();
}

QSize ThresholdChart::sizeHint() const
{
    return {Px(560).rounded(), Px(190).rounded()};
}

void ThresholdChart::setInspection(const std::optional<gossip::Inspection>& inspection, std::size_t index)
{
    m_inspection = inspection;
    m_selectedIndex = index;
    showCurve();
}

QPointF ThresholdChart::positionOf(std::size_t index) const
{
    const report::Point& point = std::get<report::LineFigure>(figure()).lines.front().points[index];
    return positionOfValue(point.x, point.y);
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

void ThresholdChart::showCurve()
{
    report::Axis axis{.isPercent = true, .scale = report::Axis::Scale::squareRoot};
    for (const int percent : {0, 1, 5, 10, 25, 50, 100}) {
        axis.ticks.push_back({percent / 100.0, literalText(QLocale().toString(percent))});
    }
    const int tested = m_inspection ? int(m_inspection->test.defects + m_inspection->test.good) : 0;
    report::LineFigure chart{literalText(withTestCount(tr("Missed defects [%]"), tested)),
                             axis,
                             axis,
                             {{{}, report::ColorRole::primary, {}}}};
    chart.x.title = literalText(tr("False alarms [% of the good parts]"));
    if (m_inspection) {
        std::vector<report::Point>& points = chart.lines.front().points;
        for (const gossip::ThresholdPoint& point : m_inspection->curve) {
            points.push_back({m_inspection->falseAlarms(point).rate(), m_inspection->misses(point).rate()});
        }
        chart.marks.push_back({points[m_selectedIndex].x, points[m_selectedIndex].y, report::Mark::Shape::ring});
    }
    setFigure(std::move(chart));
}

}  // namespace gossip::ui

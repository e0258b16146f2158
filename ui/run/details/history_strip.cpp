// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/details/history_strip.h"

#include "ui/common/theme/theme.h"

#include <algorithm>
#include <cmath>

namespace gossip::ui {

HistoryStrip::HistoryStrip(report::ColorRole color, std::optional<double> highest, QWidget* parent)
    : PlotView(parent),
      m_color(color),
      m_valueText([](double) { return QString(); }),
      m_highest(highest)
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

QSize HistoryStrip::sizeHint() const
{
    return {220, Px(112).rounded()};
}

QSize HistoryStrip::minimumSizeHint() const
{
    return {100, sizeHint().height()};
}

void HistoryStrip::setTexts(const QString& title, const QString& whatsThis, std::function<QString(double)> valueText)
{
    m_title = title;
    m_valueText = std::move(valueText);
    setAccessibleName(title);
    setWhatsThis(whatsThis);
    setToolTip(whatsThis);
    showPoints();
}

void HistoryStrip::setPoints(std::vector<QPointF> points, double toS)
{
    constexpr double kMinStripDurationS = 1.0;
    m_points = std::move(points);
    m_toS = std::max(kMinStripDurationS, toS);
    showPoints();
}

void HistoryStrip::setMarker(std::optional<double> timeS)
{
    m_markerS = timeS;
    showPoints();
}

std::optional<QPointF> HistoryStrip::shownPoint() const
{
    for (auto point = m_points.rbegin(); point != m_points.rend(); ++point) {
        if ((!m_markerS || point->x() <= *m_markerS) && !std::isnan(point->y())) {
            return *point;
        }
    }
    return std::nullopt;
}

QString HistoryStrip::shownValue() const
{
    const auto point = shownPoint();
    return point ? m_valueText(point->y()) : QStringLiteral("–");
}

void HistoryStrip::showPoints()
{
    report::LineFigure chart{.title = literalText(tr("%1: %2").arg(m_title, shownValue())),
                             .x = {.title = literalText(tr("Time [s]")), .minimum = 0.0, .maximum = m_toS},
                             .y = {.minimum = 0.0, .maximum = m_highest},
                             .lines = {{{}, m_color, {}}},
                             .cursor = m_markerS};
    for (const QPointF& point : m_points) {
        chart.lines.front().points.push_back({point.x(), point.y()});
    }
    if (const auto shown = shownPoint()) {
        chart.marks.push_back({.x = shown->x(), .y = shown->y(), .colorRole = m_color});
    }
    setFigure(std::move(chart));
    setAccessibleDescription(shownValue());
}

}  // namespace gossip::ui

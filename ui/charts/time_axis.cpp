// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/charts/time_axis.h"

#include "ui/charts/axis_steps.h"

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

constexpr double kShortestS = 10.0;      // range while little has happened
constexpr double kNarrowestS = 0.5;      // deepest zoom
constexpr double kStepsPerRange = 25.0;  // growth step: at most so small a part of the range
constexpr double kLabelWidth = 96.0;     // px

}  // namespace

TimeAxis::TimeAxis(QObject* parent) : QObject(parent), m_toS(kShortestS) {}

double TimeAxis::wholeS() const
{
    if (m_plannedS > 0.0 && m_newestS <= m_plannedS) {
        return m_plannedS;
    }
    if (m_newestS <= (m_over ? 0.0 : kShortestS)) {
        return kShortestS;
    }
    const double step = niceStep(m_newestS / kStepsPerRange);
    return std::ceil(m_newestS / step) * step;
}

void TimeAxis::setNewest(double timeS, bool over)
{
    m_newestS = timeS;
    m_over = over;
    if (m_following) {
        setRange(0.0, wholeS(), true);
    }
}

void TimeAxis::setPlanned(double untilS)
{
    m_plannedS = untilS;
    follow();
}

void TimeAxis::zoom(double factor, double aroundS)
{
    if (m_newestS <= 0.0) {
        return;  // there is nothing to look closer at
    }
    const double whole = wholeS();
    const double width = std::clamp((m_toS - m_fromS) * factor, kNarrowestS, whole);
    const double share = (aroundS - m_fromS) / (m_toS - m_fromS);
    const double from = std::clamp(aroundS - share * width, 0.0, whole - width);
    setRange(from, from + width, width >= whole);
}

void TimeAxis::pan(double byS)
{
    const double width = m_toS - m_fromS;
    const double from = std::clamp(m_fromS + byS, 0.0, std::max(0.0, wholeS() - width));
    setRange(from, from + width, width >= wholeS());
}

void TimeAxis::follow()
{
    setRange(0.0, wholeS(), true);
}

void TimeAxis::setHover(std::optional<double> timeS)
{
    if (m_hoverS == timeS) {
        return;
    }
    m_hoverS = timeS;
    Q_EMIT hoverChanged();
}

void TimeAxis::setMoment(std::optional<double> timeS)
{
    if (m_momentS == timeS) {
        return;
    }
    m_momentS = timeS;
    Q_EMIT hoverChanged();
}

double TimeAxis::labelWidth() const
{
    double widest = kLabelWidth;
    for (const auto& [who, width] : m_labelWidths) {
        widest = std::max(widest, width);
    }
    return widest;
}

void TimeAxis::requestLabelWidth(const QObject* who, double width)
{
    const double before = labelWidth();
    double& wish = m_labelWidths[who];
    wish = std::max(wish, width);
    if (labelWidth() != before) {
        Q_EMIT changed();
    }
}

void TimeAxis::dropLabelWidth(const QObject* who)
{
    const double before = labelWidth();
    m_labelWidths.erase(who);
    if (labelWidth() != before) {
        Q_EMIT changed();
    }
}

void TimeAxis::clear()
{
    m_newestS = 0.0;
    m_over = false;
    m_hoverS.reset();
    m_momentS.reset();
    follow();
}

void TimeAxis::setRange(double fromS, double toS, bool following)
{
    if (fromS == m_fromS && toS == m_toS && following == m_following) {
        return;
    }
    m_fromS = fromS;
    m_toS = toS;
    m_following = following;
    Q_EMIT changed();
}

}  // namespace gossip::ui

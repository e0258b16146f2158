// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/plot/time_axis.h"

#include "ui/plot_layout/axis_steps.h"

#include <algorithm>
#include <cmath>

namespace gossip::ui {
namespace {

constexpr double kInitialTimeRangeS = 10.0;  // The largest range at the beginning of a run.
constexpr double kMinTimeRangeS = 0.5;       // The range at maximum zoom.
// The growth step is the run time divided by this, rounded up to a 1-2-5 value.
constexpr double kStepsPerRange = 25.0;
constexpr double kMinEndLabelWidth = 96.0;  // px

}  // namespace

TimeAxis::TimeAxis(QObject* parent) : QObject(parent), m_toS(kInitialTimeRangeS) {}

double TimeAxis::fullRangeEndS() const
{
    if (m_plannedS > 0.0 && m_newestS <= m_plannedS) {
        return m_plannedS;
    }
    const double initialS =
        m_expectedS > 0.0 ? std::clamp(m_expectedS, kMinTimeRangeS, kInitialTimeRangeS) : kInitialTimeRangeS;
    if (m_newestS <= (m_over ? 0.0 : initialS)) {
        return initialS;
    }
    const double step = niceStep(m_newestS / kStepsPerRange);
    return std::ceil(m_newestS / step) * step;
}

void TimeAxis::setNewest(double timeS, bool over)
{
    m_newestS = timeS;
    m_over = over;
    if (m_following) {
        setRange(0.0, fullRangeEndS(), true);
    }
}

void TimeAxis::setPlannedDuration(double untilS)
{
    m_plannedS = untilS;
    follow();
}

void TimeAxis::setExpectedDuration(double durationS)
{
    m_expectedS = durationS;
    follow();
}

void TimeAxis::zoom(double factor, double aroundS)
{
    if (m_newestS <= 0.0) {
        return;  // There is no data to zoom into.
    }
    const double whole = fullRangeEndS();
    const double width = std::clamp((m_toS - m_fromS) * factor, std::min(kMinTimeRangeS, whole), whole);
    const double share = (aroundS - m_fromS) / (m_toS - m_fromS);
    const double from = std::clamp(aroundS - share * width, 0.0, whole - width);
    setRange(from, from + width, width >= whole);
}

void TimeAxis::pan(double byS)
{
    const double width = m_toS - m_fromS;
    const double from = std::clamp(m_fromS + byS, 0.0, std::max(0.0, fullRangeEndS() - width));
    setRange(from, from + width, width >= fullRangeEndS());
}

void TimeAxis::follow()
{
    setRange(0.0, fullRangeEndS(), true);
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
    double widest = kMinEndLabelWidth;
    for (const auto& [chart, width] : m_labelWidths) {
        widest = std::max(widest, width);
    }
    return widest;
}

void TimeAxis::requestLabelWidth(const QObject* chart, double width)
{
    const double before = labelWidth();
    double& requested = m_labelWidths[chart];
    requested = std::max(requested, width);
    if (labelWidth() != before) {
        Q_EMIT changed();
    }
}

void TimeAxis::dropLabelWidth(const QObject* chart)
{
    const double before = labelWidth();
    m_labelWidths.erase(chart);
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

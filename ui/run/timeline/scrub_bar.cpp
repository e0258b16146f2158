// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/timeline/scrub_bar.h"

#include "ui/common/format.h"
#include "ui/common/language.h"
#include "ui/run/timeline/timeline.h"

#include <QMouseEvent>
#include <QSignalBlocker>
#include <QSlider>

#include <algorithm>
#include <cmath>

namespace gossip::ui {

namespace {

constexpr int kScrubBarHeight = 18;               // px
constexpr int kScrubHandleWidth = 18;             // In px, including its border.
constexpr double kSliderUnitsPerSecond = 1000.0;  // The slider counts milliseconds.
constexpr double kMinKeySteps = 50.0;             // Key presses from end to end in a short run.

/// A slider that jumps to the clicked position instead of moving by a page.
class JumpSlider : public QSlider {
public:
    explicit JumpSlider(QWidget* parent) : QSlider(Qt::Horizontal, parent) {}

protected:
    void mousePressEvent(QMouseEvent* event) override
    {
        setSliderDown(true);
        jumpTo(event->position().x());
    }
    void mouseMoveEvent(QMouseEvent* event) override
    {
        if (isSliderDown()) {
            jumpTo(event->position().x());
        }
    }
    void mouseReleaseEvent(QMouseEvent*) override { setSliderDown(false); }

private:
    void jumpTo(double x)
    {
        const double share = (x - kScrubHandleWidth / 2.0) / std::max(1, width() - kScrubHandleWidth);
        setValue(int(std::lround(share * maximum())));
    }
};

}  // namespace

ScrubBar::ScrubBar(QWidget* parent) : QWidget(parent), m_slider(new JumpSlider(this))
{
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    m_slider->setObjectName(QStringLiteral("scrub"));
    m_slider->setFocusPolicy(Qt::TabFocus);
    m_slider->setEnabled(false);
    setFocusProxy(m_slider);
    connect(m_slider, &QSlider::valueChanged, this, &ScrubBar::onSliderChanged);
    onLanguageChange(this, [this] { retranslate(); });
    retranslate();
}

QSize ScrubBar::sizeHint() const
{
    return {400, kScrubBarHeight};
}

void ScrubBar::setRange(double newestS, double endS)
{
    m_newestS = newestS;
    m_endS = endS;
    const QSignalBlocker blocker(m_slider);
    m_slider->setEnabled(newestS > 0.0);
    m_slider->setRange(0, int(std::min(newestS * kSliderUnitsPerSecond, 2e9)));
    const int step = std::max(1, int(std::min(kSliderUnitsPerSecond, newestS * kSliderUnitsPerSecond / kMinKeySteps)));
    m_slider->setSingleStep(step);
    m_slider->setPageStep(10 * step);
    layOutSlider();
    setMoment(m_momentS);
}

void ScrubBar::setMoment(std::optional<double> timeS)
{
    m_momentS = timeS;
    const QSignalBlocker blocker(m_slider);
    m_slider->setValue(timeS ? int(std::min(*timeS * kSliderUnitsPerSecond, 2e9)) : m_slider->maximum());
    m_slider->setAccessibleDescription(timeS ? timeText(*timeS) : tr("live"));
}

void ScrubBar::onSliderChanged(int value)
{
    if (value >= m_slider->maximum()) {
        Q_EMIT livePicked();
    } else {
        Q_EMIT momentPicked(value / kSliderUnitsPerSecond);
    }
}

void ScrubBar::layOutSlider()
{
    // Align the center of the handle with the timeline's current time.
    const double trackWidth = width() - 2 * Timeline::kMargin;
    const double share = m_newestS / m_endS;
    m_slider->setGeometry(int(Timeline::kMargin) - kScrubHandleWidth / 2, 0,
                          int(std::lround(share * trackWidth)) + kScrubHandleWidth, height());
}

void ScrubBar::retranslate()
{
    m_slider->setAccessibleName(tr("Playback position"));
    m_slider->setToolTip(tr("Drag to rewind; press End to return to live"));
    m_slider->setWhatsThis(tr("Drag left to show the map, metrics and charts at an earlier time while the run "
                              "continues. Drag to the right end or press End to return to live."));
}

void ScrubBar::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    layOutSlider();
}

}  // namespace gossip::ui

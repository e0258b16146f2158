// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

#include <optional>

class QSlider;

namespace gossip::ui {

/// The slider below the timeline that scrubs back through the run. It spans from the start to the latest recorded time
/// on the timeline's scale, and its right end means "live". The arrow keys move by one second and the page keys by ten;
/// Home jumps to the start and EndFaults returns to live.
class ScrubBar : public QWidget {
    Q_OBJECT
public:
    explicit ScrubBar(QWidget* parent = nullptr);

    /// Sets the time range.
    /// \param newestS The latest recorded time, or 0 if nothing has been recorded.
    /// \param endS The end of the timeline above, which includes \p newestS.
    void setRange(double newestS, double endS);
    /// Sets the displayed time; nullopt means live.
    void setMoment(std::optional<double> timeS);
    [[nodiscard]] QSlider* slider() const { return m_slider; }
    [[nodiscard]] QSize sizeHint() const override;

Q_SIGNALS:
    void momentPicked(double timeS);
    void livePicked();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void layOutSlider();
    void onSliderChanged(int value);
    void retranslate();

    QSlider* m_slider;
    double m_newestS = 0.0;
    double m_endS = 60.0;
    std::optional<double> m_momentS;
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/value_slider.h"
#include "ui/run/timeline/scrub_bar.h"
#include "ui/run/timeline/timeline.h"

#include <gossip/spec/scenario.h>

#include <QFrame>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>

namespace gossip::ui {

/// The "Try faults" (障害を試す) strip: four buttons, three sliders and the timeline. It only emits requests; the owner
/// of the run executes them.
class FaultControls : public QFrame {
    Q_OBJECT
public:
    explicit FaultControls(QWidget* parent = nullptr);
    /// Shows the scenario's values on the sliders and its faults on the timeline.
    void setScenario(const gossip::Scenario& scenario);
    void apply(const gossip::RunUpdate& update);
    void setSelectedWorker(int worker);
    [[nodiscard]] Timeline* timeline() const { return m_timeline; }
    void setSlidersVisible(bool visible);
    void setFolded(bool folded);  ///< A folded strip hides its timeline.
    /// Replaces the controls with a note that the page shows the past time \p timeS, where no fault can be injected.
    /// nullopt returns to the live controls.
    void setMoment(std::optional<double> timeS);
    void setRestorable(bool restorable);     ///< Enables or disables the "Restore all" button.
    void setRunInProgress(bool inProgress);  ///< The fault buttons work only during a run.
    /// Sets the latest recorded time, up to which the user can scrub.
    void setRecordedUntil(double newestS);

    /// These three functions return the button captions, which describe what a click would do now.
    [[nodiscard]] QString crashText() const { return m_crash->text(); }
    [[nodiscard]] QString cutText() const { return m_cut->text(); }
    [[nodiscard]] QString restoreText() const { return m_restore->text(); }

Q_SIGNALS:
    void commandRequested(const gossip::Fault& command);
    void restoreRequested();
    void momentPicked(double timeS);
    void livePicked();
    void hintRequested(const QString& hint);

public Q_SLOTS:
    void toggleCrash();
    void toggleSlowdown();
    void togglePartition();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void layOut();
    QWidget* makePlaybackRow();
    void refreshPlaybackRow();
    void connectControls();
    void retranslate();
    void refreshButtons();
    [[nodiscard]] bool isSelectedDown() const;
    [[nodiscard]] bool isSelectedSlowed() const;

    gossip::Scenario m_scenario;
    gossip::RunStatus m_status;  ///< The latest status, without metric rows or message traces.
    /// The state of the recorded run. Unlike m_status, it is kept when the next scenario is set.
    gossip::RunState m_runState = gossip::RunState::running;
    double m_newestS = 0.0;  ///< The latest recorded time.
    int m_selected = 0;
    bool m_isRunInProgress = true;
    bool m_isPartitioned = false;
    QString m_buttonStateKey;  ///< Encodes the state for which the button captions were last set.
    QLabel* m_title;
    QPushButton* m_crash;
    QPushButton* m_slow;
    QPushButton* m_cut;
    QPushButton* m_restore;
    ValueSlider* m_probability;
    ValueSlider* m_latency;
    ValueSlider* m_loss;
    Timeline* m_timeline;
    ScrubBar* m_scrub;
    QLabel* m_scrubLabel;
    QStackedWidget* m_rows;  ///< Shows either the controls or the playback row.
    QLabel* m_playbackLabel;
    QLabel* m_playbackNote;
    QPushButton* m_toLive;
    std::optional<double> m_momentS;
};

}  // namespace gossip::ui

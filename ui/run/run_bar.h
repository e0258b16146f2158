// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/common/value_slider.h"
#include "ui/session/workspace.h"

#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QStackedWidget>
#include <QWidget>

#include <optional>

namespace gossip::ui {

/// The toolbar below the menu: start, pause, step and stop buttons, the scenario's title, the run's clock, and the data
/// loading progress.
class RunBar : public QWidget {
    Q_OBJECT
public:
    explicit RunBar(Workspace* workspace, QWidget* parent = nullptr);

    /// Starts a run, or resumes a paused one. This is the action of F5.
    void startOrResume();
    void pauseOrResume();
    /// Makes the start button lose its primary style while another primary button of \p window is visible, so that a
    /// page has only one primary action.
    void yieldToPrimaryButtonsOf(const QWidget* window);
    void setAdvanced(bool advanced);  ///< Advanced mode adds the step button and a note about the clock.

Q_SIGNALS:
    void resumeFromCheckpointRequested();  ///< The user wants to continue the stopped run.
    void resultsRequested();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void applyTheme();
    void refresh();
    void refreshStartButtonRole();
    void refreshTitle();
    void showClock();
    void updateClockNote();
    [[nodiscard]] QString remainingTimeText();

    Workspace* m_workspace;
    QPushButton* m_start;
    QPushButton* m_pause;
    QPushButton* m_step;
    QPushButton* m_stop;
    QPushButton* m_resumeFromCheckpoint;
    QPushButton* m_results;
    QLabel* m_title;
    ValueSlider* m_pace;  ///< Shown only for the simulated clock.
    QStackedWidget* m_right;
    QLabel* m_clock;
    QLabel* m_clockNote;
    QLabel* m_loading;
    QProgressBar* m_progress;
    QPushButton* m_cancel;
    bool m_advanced = false;
    std::optional<double> m_shownLeftS;               ///< The remaining time on display.
    QList<const QPushButton*> m_otherPrimaryButtons;  ///< These take precedence over the start button while visible.
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/session/experiment_controller.h"
#include "ui/session/race_controller.h"
#include "ui/session/workspace.h"

#include <QObject>
#include <QString>
#include <QWidget>

#include <functional>

namespace gossip::ui {

/// Tracks the run, race, sweep and study that must end before the window closes or other work starts. It asks the user
/// for confirmation and then stops them in an orderly way.
class OngoingWork : public QObject {
    Q_OBJECT
public:
    /// \param window  The parent of the confirmation dialogs.
    OngoingWork(Workspace* workspace, RaceController* race, ExperimentController* sweep, QWidget* window);
    void trackStudy(ExperimentController* study);  ///< Must be called before any other member.

    [[nodiscard]] bool isActive() const
    {
        return m_workspace->run()->isActive() || m_race->isActive() || m_sweep->isActive() || m_study->isActive();
    }
    /// Returns true if all work may be ended. The user is asked only if something would be lost.
    /// \param acceptText  The label of the confirming button.
    [[nodiscard]] bool confirmEnd(const QString& acceptText) const;
    void stopAll();  ///< If anything is active, ended() is emitted once its files are written.
    /// Calls \p then as soon as no run is active: immediately, or after the user has agreed to end the run. A race is
    /// not affected.
    void afterEndingRun(const QString& acceptText, const std::function<void()>& then);

Q_SIGNALS:
    void ended();

private:
    [[nodiscard]] bool ask(const QString& question, const QString& folder, const QString& acceptText,
                           const QString& rejectText) const;
    void onPhaseChanged();

    Workspace* m_workspace;
    RaceController* m_race;
    ExperimentController* m_sweep;
    ExperimentController* m_study = nullptr;
    QWidget* m_window;
    std::function<void()> m_afterRunEnds;  ///< Called once the run has ended.
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/session/workspace.h"

#include <QObject>
#include <QString>
#include <QWidget>

#include <functional>

namespace gossip::ui {

/// Tracks the run and the experiments that must end before the window closes or other work starts. It asks the user for
/// confirmation and then stops them in an orderly way.
class OngoingWork : public QObject {
    Q_OBJECT
public:
    /// \param window  The parent of the confirmation dialogs.
    OngoingWork(Workspace* workspace, QWidget* window);

    [[nodiscard]] bool isActive() const
    {
        return m_workspace->run()->isActive() || m_workspace->hasBlocker(Workspace::Blocker::experiment);
    }
    /// Returns true if all work may be ended. The user is asked only if something would be lost.
    /// \param acceptText  The label of the confirming button.
    [[nodiscard]] bool confirmEnd(const QString& acceptText) const;
    void stopAll();  ///< If anything is active, ended() is emitted once its files are written.
    /// Calls \p then as soon as no run is active: immediately, or after the user has agreed to end the run. Experiments
    /// are not affected.
    void afterEndingRun(const QString& acceptText, const std::function<void()>& then);

Q_SIGNALS:
    void ended();

private:
    [[nodiscard]] bool ask(const QString& question, const QString& folder, const QString& acceptText) const;
    void onPhaseChanged();

    Workspace* m_workspace;
    QWidget* m_window;
    std::function<void()> m_afterRunEnds;  ///< Called once the run has ended.
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/session/workspace.h"

#include <QLockFile>
#include <QObject>
#include <QString>
#include <QTimer>

#include <memory>
#include <optional>

namespace gossip::ui {

/// The state left by a window that ended without being closed normally.
struct RecoveryData {
    std::optional<gossip::Scenario> edited;  ///< The scenario, if it had unsaved changes.
    QString scenarioPath;                    ///< The file that `edited` was opened from; may be empty.
    QString runFolder;                       ///< The folder of an interrupted run, or empty.
    QString file;                            ///< The recovery file that this data was read from.
};

/// Returns the state of a run folder; an empty path yields `none`.
gossip::RunFolderState runFolderState(const QString& folder);
/// Returns true if the run was interrupted, whether or not it has a checkpoint to resume from.
bool wasInterrupted(gossip::RunFolderState state);

/// Crash recovery. Maintains a small file with the state that would be lost if the window terminated now, and finds
/// such files from windows that did. Each window has its own file, which is removed on a normal close.
class Recovery : public QObject {
    Q_OBJECT
public:
    explicit Recovery(Workspace* workspace, QObject* parent = nullptr);
    ~Recovery() override;

    /// Returns the most recent recovery data of a window that no longer exists. Files with nothing to recover are
    /// deleted.
    [[nodiscard]] std::optional<RecoveryData> find() const;
    /// Deletes the recovery file after the user has decided what to do with it.
    void discard(const RecoveryData& recovered);
    /// Writes the recovery file now. This also happens automatically one second after a change.
    void save();
    /// Writes the recovery file and keeps it after the window is destroyed. Used when the user cannot be asked.
    void keepOnExit();

private:
    Workspace* m_workspace;
    QString m_file;
    std::unique_ptr<QLockFile> m_lock;  ///< Held for the lifetime of this window.
    QTimer m_saveTimer;
    bool m_keepFile = false;
};

}  // namespace gossip::ui

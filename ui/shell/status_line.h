// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLabel>
#include <QPointer>
#include <QTimer>
#include <QWidget>

namespace gossip::ui {

class ExperimentController;
class RunHistory;
class Workspace;

/// The status line at the bottom of the window: the privacy note and warnings. Advanced mode adds the throughput and
/// the output folder.
class StatusLine : public QWidget {
    Q_OBJECT
public:
    StatusLine(RunHistory* history, const Workspace* workspace, QWidget* parent = nullptr);
    void setAdvanced(bool advanced);

private:
    void refresh();
    [[nodiscard]] QString speedText() const;
    [[nodiscard]] QString folder() const;  ///< The folder of the experiment or run that was active last.
    [[nodiscard]] QString folderText() const;

    RunHistory* m_history;
    const Workspace* m_workspace;
    QPointer<ExperimentController> m_experiment;  ///< The last active one, until another run is shown.
    QLabel* m_privacy;
    QLabel* m_speed;
    QLabel* m_notes;
    QLabel* m_folder;
    QTimer m_timer;
    bool m_isAdvanced = false;
};

}  // namespace gossip::ui

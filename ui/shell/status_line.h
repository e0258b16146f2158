// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QElapsedTimer>
#include <QLabel>
#include <QTimer>
#include <QWidget>

namespace gossip::ui {

class RunHistory;
class Workspace;

/// The status line at the bottom of the window: privacy note, throughput, frame rate, skipped samples and output
/// folder.
class StatusLine : public QWidget {
    Q_OBJECT
public:
    /// \param painted  The widget whose paint events are counted as frames.
    StatusLine(RunHistory* history, const Workspace* workspace, QWidget* painted, QWidget* parent = nullptr);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void refresh();
    [[nodiscard]] QString speedText() const;
    [[nodiscard]] QString folder() const;  ///< The folder of the active experiment, or otherwise of the run.
    [[nodiscard]] QString folderText() const;

    RunHistory* m_history;
    const Workspace* m_workspace;
    QWidget* m_painted;
    QLabel* m_privacy;
    QLabel* m_speed;
    QLabel* m_frames;
    QLabel* m_notes;
    QLabel* m_folder;
    QTimer m_timer;
    QElapsedTimer m_frameRateTimer;
    int m_paintCount = 0;
};

}  // namespace gossip::ui

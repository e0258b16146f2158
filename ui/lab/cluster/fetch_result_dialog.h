// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node_agent.h"
#include "ui/common/background_job.h"

#include <QDialog>
#include <QString>

#include <memory>

class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

class BlockView;

/// Fetches the model and the results per site of a cluster's last run in the background, and then shows them.
/// Ownership: the dialog deletes itself when it is closed, which cancels the transfer.
class FetchResultDialog : public QDialog {
    Q_OBJECT
public:
    /// \param folder  Receives the files. It must be new or empty.
    FetchResultDialog(std::shared_ptr<gossip::NodeAgent> agent, QString folder, QWidget* parent);

private:
    void showResult(const gossip::Result<gossip::ClusterResult>& result);
    void finish(const QString& message, bool success);

    QString m_folder;
    QLabel* m_status;
    QProgressBar* m_progress;
    BlockView* m_view;
    QPushButton* m_open;
    QPushButton* m_close;
    BackgroundJob m_job;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/backbone/pretrained.h"
#include "ui/common/background_job.h"

#include <QDialog>

#include <functional>
#include <stop_token>

class QLabel;
class QProgressBar;
class QPushButton;

namespace gossip::ui {

/// Shows the size, source and license note of a pretrained backbone, and downloads it or installs it from a file. The
/// dialog is accepted once the backbone is installed. Closing it cancels the download.
class BackboneDialog : public QDialog {
    Q_OBJECT
public:
    explicit BackboneDialog(QWidget* parent);  ///< Offers the default backbone.
    BackboneDialog(gossip::PretrainedBackbone backbone, QWidget* parent);

    void reject() override;

Q_SIGNALS:
    void progressed(double share);

private:
    using Installer = std::function<gossip::Result<void>(const std::stop_token&)>;

    QLayout* makeDetails();
    void layOut(QPushButton* cancel);
    void download();
    gossip::Result<void> runDownload(const std::stop_token& stop);
    void chooseFile();
    void start(Installer install, const QString& adviceOnFailure = {});
    void showProgress(double share);
    void showStatus(const QString& text, const char* role = "");

    const gossip::PretrainedBackbone m_backbone;
    QProgressBar* m_progress;
    QLabel* m_status;
    QPushButton* m_useFile;
    QPushButton* m_download;
    BackgroundJob m_job;  // Declared last, so that its task ends before the other members are destroyed.
};

}  // namespace gossip::ui

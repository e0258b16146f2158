// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/backbone_dialog.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/model/plain_label.h"
#include "ui/common/theme/role.h"

#include <QBoxLayout>
#include <QDir>
#include <QFileDialog>
#include <QGridLayout>
#include <QProgressBar>
#include <QPushButton>

#include <utility>

namespace gossip::ui {

BackboneDialog::BackboneDialog(QWidget* parent)
    : BackboneDialog(*gossip::findPretrainedBackbone(gossip::kDefaultBackbone), parent)
{}

BackboneDialog::BackboneDialog(gossip::PretrainedBackbone backbone, QWidget* parent)
    : QDialog(parent),
      m_backbone(std::move(backbone)),
      m_progress(new QProgressBar(this)),
      m_status(makePlainLabel(QString())),
      m_useFile(new QPushButton(tr("Use a file…"), this)),
      m_download(new QPushButton(tr("Download"), this))
{
    setWindowTitle(tr("Download the pretrained model"));
    m_status->setObjectName(QStringLiteral("backboneStatus"));
    m_status->hide();
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(tr("Download progress"));
    m_progress->hide();
    m_useFile->setToolTip(tr("Installs the model from a file that you downloaded on another PC. This needs no internet "
                             "access."));
    m_download->setToolTip(
        tr("Downloads the model, verifies its checksum and installs it. None of your data is sent."));
    m_download->setDefault(true);
    setRole(m_download, "primary");
    auto* cancel = new QPushButton(tr("Cancel"), this);
    cancel->setToolTip(tr("Stops the download and closes this dialog."));
    connect(m_useFile, &QPushButton::clicked, this, &BackboneDialog::chooseFile);
    connect(m_download, &QPushButton::clicked, this, &BackboneDialog::download);
    connect(cancel, &QPushButton::clicked, this, &BackboneDialog::reject);
    connect(&m_job, &BackgroundJob::busyChanged, this, [this](bool isBusy) {
        m_useFile->setEnabled(!isBusy);
        m_download->setEnabled(!isBusy);
        m_progress->setVisible(isBusy);
    });

    layOut(cancel);
    m_download->setFocus();
}

/// Returns a table of the backbone's size, source and license.
QLayout* BackboneDialog::makeDetails()
{
    const std::pair<QString, QString> rows[] = {
        {tr("Size"), byteCountText(m_backbone.bytes)},
        {tr("Source URL"), QString::fromStdString(gossip::downloadUrl(m_backbone))},
        {tr("License"), engineText(m_backbone.licenseNote)}};
    auto* details = new QGridLayout;
    details->setColumnStretch(1, 1);
    int row = 0;
    for (const auto& [name, value] : rows) {
        QLabel* heading = makeRoleLabel(QStringLiteral("muted"), this);
        heading->setWordWrap(false);
        heading->setText(name);
        details->addWidget(heading, row, 0, Qt::AlignTop);
        details->addWidget(makePlainLabel(value), row, 1);
        ++row;
    }
    return details;
}

void BackboneDialog::layOut(QPushButton* cancel)
{
    QLayout* details = makeDetails();
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(m_useFile);
    buttons->addStretch();
    buttons->addWidget(m_download);
    buttons->addWidget(cancel);
    auto* column = new QVBoxLayout(this);
    column->setSpacing(fontMetrics().height() * 2 / 3);
    column->addStrut(38 * fontMetrics().height());
    column->setSizeConstraint(QLayout::SetFixedSize);  // The dialog grows with its messages.
    column->addWidget(makePlainLabel(tr("%1 has already learned from over a million photos, so training needs far "
                                        "fewer of your images and finishes sooner.")
                                         .arg(QString::fromStdString(m_backbone.label))));
    column->addLayout(details);
    column->addWidget(makePlainLabel(tr("None of your data is sent. Without internet access, download the file on "
                                        "another PC and click “Use a file…”.")));
    column->addWidget(m_progress);
    column->addWidget(m_status);
    column->addLayout(buttons);
}

void BackboneDialog::reject()
{
    m_job.requestStop();
    QDialog::reject();
}

void BackboneDialog::download()
{
    showStatus(tr("Connecting…"));
    start(
        [this](const std::stop_token& stop) { return runDownload(stop); },
        tr("If this PC has no internet access, download the file from the source above on another PC, copy it here and "
           "click “Use a file…”."));
}

/// Runs on the background thread, and reports the progress whenever its percentage changes.
gossip::Result<void> BackboneDialog::runDownload(const std::stop_token& stop)
{
    int shownPercent = 0;
    return gossip::downloadBackbone(m_backbone, [&](double share) {
        const int percent = int(100.0 * share);
        if (percent != shownPercent) {
            shownPercent = percent;
            m_job.post([this, share] { showProgress(share); });
        }
        return !stop.stop_requested();
    });
}

void BackboneDialog::chooseFile()
{
    const QString path = QFileDialog::getOpenFileName(this, tr("Choose the downloaded model"), QDir::homePath(),
                                                      tr("Model weights (*.safetensors);;All files (*)"));
    if (!path.isEmpty()) {
        showStatus(tr("Checking the file…"));
        start([this, file = path.toStdString()](const auto&) { return gossip::installBackbone(m_backbone, file); });
    }
}

void BackboneDialog::start(Installer install, const QString& adviceOnFailure)
{
    m_progress->setRange(0, 0);
    const QString failure = m_job.startCancelable([this, install = std::move(install), adviceOnFailure](
                                                      const std::stop_token& stop) -> BackgroundJob::Completion {
        const gossip::Result<void> result = install(stop);
        return [this, stop, adviceOnFailure, result] {
            if (stop.stop_requested()) {
                m_status->hide();
            } else if (result) {
                accept();
            } else {
                showStatus((engineText(result.error()) + QLatin1String("\n\n") + adviceOnFailure).trimmed(), "error");
            }
        };
    });
    if (!failure.isEmpty()) {
        showStatus(failure, "error");
    }
}

void BackboneDialog::showProgress(double share)
{
    Q_EMIT progressed(share);
    m_progress->setRange(0, 100);
    m_progress->setValue(int(100.0 * share));
    const auto received = std::uint64_t(share * double(m_backbone.bytes));
    showStatus(
        tr("Downloaded %1 of %2").arg(byteCountText(received, m_backbone.bytes), byteCountText(m_backbone.bytes)));
}

void BackboneDialog::showStatus(const QString& text, const char* role)
{
    m_status->setText(text);
    setRole(m_status, role);
    m_status->show();
}

}  // namespace gossip::ui

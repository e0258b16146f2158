// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/common/forms/backbone_dialog.h"

#include "ui/common/display_text.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"

#include <QBoxLayout>
#include <QDir>
#include <QFileDialog>
#include <QGridLayout>
#include <QProgressBar>
#include <QPushButton>

#include <utility>

namespace gossip::ui {

namespace {

QLabel* makeSelectableLabel(const QString& text, QWidget* parent)
{
    QLabel* label = makeRoleLabel(QString(), parent);
    label->setTextFormat(Qt::PlainText);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setText(text);
    return label;
}

}  // namespace

BackboneDialog::BackboneDialog(QWidget* parent)
    : BackboneDialog(*gossip::findPretrainedBackbone(gossip::kDefaultBackbone), parent)
{}

BackboneDialog::BackboneDialog(gossip::PretrainedBackbone backbone, QWidget* parent)
    : QDialog(parent),
      m_backbone(std::move(backbone)),
      m_progress(new QProgressBar(this)),
      m_status(makeSelectableLabel(QString(), this)),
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

    auto* details = new QGridLayout;
    details->setColumnStretch(1, 1);
    for (const auto& [name, value] :
         {std::pair(tr("Size"), byteCountText(m_backbone.bytes)),
          std::pair(tr("Source URL"), QString::fromStdString(gossip::downloadUrl(m_backbone))),
          std::pair(tr("License"), engineText(m_backbone.licenseNote))}) {
        QLabel* heading = makeRoleLabel(QStringLiteral("muted"), this);
        heading->setWordWrap(false);
        heading->setText(name);
        const int row = details->count() / 2;
        details->addWidget(heading, row, 0, Qt::AlignTop);
        details->addWidget(makeSelectableLabel(value, this), row, 1);
    }
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(m_useFile);
    buttons->addStretch();
    buttons->addWidget(m_download);
    buttons->addWidget(cancel);
    auto* column = new QVBoxLayout(this);
    column->setSpacing(fontMetrics().height() * 2 / 3);
    column->addStrut(38 * fontMetrics().height());
    column->setSizeConstraint(QLayout::SetFixedSize);  // The dialog grows with its messages.
    column->addWidget(makeSelectableLabel(tr("%1 has already learned from over a million photos, so training needs far "
                                             "fewer of your images and finishes sooner.")
                                              .arg(QString::fromStdString(m_backbone.label)),
                                          this));
    column->addLayout(details);
    column->addWidget(makeSelectableLabel(tr("None of your data is sent. Without internet access, download the file on "
                                             "another PC and click “Use a file…”."),
                                          this));
    column->addWidget(m_progress);
    column->addWidget(m_status);
    column->addLayout(buttons);
    m_download->setFocus();
}

void BackboneDialog::reject()
{
    m_job.requestStop();
    QDialog::reject();
}

void BackboneDialog::download()
{
    showStatus(tr("Connecting…"), false);
    start(
        [this](const std::stop_token& stop) {
            int shown = 0;
            return gossip::downloadBackbone(m_backbone, [&](double share) {
                if (const int percent = int(100.0 * share); std::exchange(shown, percent) != percent) {
                    m_job.post([this, share] { showProgress(share); });
                }
                return !stop.stop_requested();
            });
        },
        tr("If this PC has no internet access, download the file from the source above on another PC, copy it here and "
           "click “Use a file…”."));
}

void BackboneDialog::chooseFile()
{
    const QString path = QFileDialog::getOpenFileName(this, tr("Choose the downloaded model"), QDir::homePath(),
                                                      tr("Model weights (*.safetensors);;All files (*)"));
    if (!path.isEmpty()) {
        showStatus(tr("Checking the file…"), false);
        start([this, file = path.toStdString()](const auto&) { return gossip::installBackbone(m_backbone, file); });
    }
}

void BackboneDialog::start(Installer install, const QString& adviceOnFailure)
{
    m_progress->setRange(0, 0);
    const QString failure = m_job.startCancelable([this, install = std::move(install), adviceOnFailure](
                                                      const std::stop_token& stop) -> BackgroundJob::Completion {
        return [this, stop, adviceOnFailure, result = install(stop)] {
            if (stop.stop_requested()) {
                m_status->hide();
            } else if (result) {
                accept();
            } else {
                showStatus((engineText(result.error()) + QLatin1String("\n\n") + adviceOnFailure).trimmed(), true);
            }
        };
    });
    if (!failure.isEmpty()) {
        showStatus(failure, true);
    }
}

void BackboneDialog::showProgress(double share)
{
    Q_EMIT progressed(share);
    m_progress->setRange(0, 100);
    m_progress->setValue(int(100.0 * share));
    const auto received = std::uint64_t(share * double(m_backbone.bytes));
    showStatus(
        tr("Downloaded %1 of %2").arg(byteCountText(received, m_backbone.bytes), byteCountText(m_backbone.bytes)),
        false);
}

void BackboneDialog::showStatus(const QString& text, bool isError)
{
    m_status->setText(text);
    setRole(m_status, isError ? "error" : "");
    m_status->show();
}

}  // namespace gossip::ui

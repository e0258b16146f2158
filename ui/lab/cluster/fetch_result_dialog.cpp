// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/cluster/fetch_result_dialog.h"

#include "engine/report/sites_result.h"
#include "ui/common/block_view.h"
#include "ui/common/engine_text.h"
#include "ui/common/label_and_panel.h"
#include "ui/common/theme/role.h"

#include <QBoxLayout>
#include <QDesktopServices>
#include <QDir>
#include <QFileInfo>
#include <QProgressBar>
#include <QPushButton>
#include <QUrl>

#include <stop_token>
#include <utility>

namespace gossip::ui {

FetchResultDialog::FetchResultDialog(std::shared_ptr<gossip::NodeAgent> agent, QString folder, QWidget* parent)
    : QDialog(parent),
      m_folder(std::move(folder)),
      m_status(makeRoleLabel(QString(), this)),
      m_progress(new QProgressBar(this)),
      m_view(new BlockView(BlockView::Style::panel)),
      m_open(new QPushButton(tr("Open the folder"), this)),
      m_close(new QPushButton(tr("Cancel"), this))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Result of the last run"));
    m_status->setObjectName(QStringLiteral("fetchStatus"));
    m_status->setTextFormat(Qt::PlainText);
    m_status->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_status->setText(tr("Fetching the result from the PCs…"));
    m_progress->setRange(0, 0);
    m_progress->setTextVisible(false);
    m_progress->setAccessibleName(m_status->text());
    m_view->hide();
    m_open->hide();
    m_close->setObjectName(QStringLiteral("closeFetch"));
    connect(m_open, &QPushButton::clicked, this, [this] { QDesktopServices::openUrl(QUrl::fromLocalFile(m_folder)); });
    connect(m_close, &QPushButton::clicked, this, &QDialog::reject);

    auto* page = new QWidget;
    auto* content = new QVBoxLayout(page);
    content->setContentsMargins(0, 0, 0, 0);
    content->addWidget(m_view);
    content->addStretch();
    auto* buttons = new QHBoxLayout;
    buttons->addStretch();
    buttons->addWidget(m_open);
    buttons->addWidget(m_close);
    auto* column = new QVBoxLayout(this);
    column->addWidget(m_status);
    column->addWidget(m_progress);
    column->addWidget(scrollable(page, this), 1);
    column->addLayout(buttons);
    resize(QSize(48, 22) * fontMetrics().height());

    const QString failure = m_job.startCancelable([this, agent = std::move(agent), path = m_folder.toStdString()](
                                                      const std::stop_token& stop) -> BackgroundJob::Completion {
        return [this, result = agent->fetchResult(path, [&stop] { return !stop.stop_requested(); })] {
            showResult(result);
        };
    });
    if (!failure.isEmpty()) {
        finish(failure, false);
    }
}

void FetchResultDialog::showResult(const gossip::Result<gossip::ClusterResult>& result)
{
    if (!result) {
        return finish(engineText(result.error()), false);
    }
    m_view->setBlocks(report::sitesResult(*result));
    m_view->show();
    const bool hasModel = QFileInfo::exists(m_folder + QLatin1String("/model.onnx"));
    finish((hasModel ? tr("The model of “%1” and its results per site are in %2.")
                     : tr("The results per site of “%1” are in %2. The model of this run stays on the PCs."))
               .arg(QString::fromStdString(result->scenarioName), QDir::toNativeSeparators(m_folder)),
           true);
}

void FetchResultDialog::finish(const QString& message, bool success)
{
    m_status->setText(message);
    setRole(m_status, success ? "" : "error");
    m_progress->hide();
    m_open->setVisible(success);
    m_close->setText(tr("Close"));
}

}  // namespace gossip::ui

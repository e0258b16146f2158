// SPDX-License-Identifier: GPL-3.0-or-later
// The part of MainWindow that imports user datasets and handles dropped files.
#include "ui/shell/main_window.h"

#include "ui/common/message_bar.h"
#include "ui/common/recent_files.h"
#include "ui/compare/finished_runs_page.h"
#include "ui/data/import/import_page.h"
#include "ui/data/import/import_session.h"
#include "ui/documents/ongoing_work.h"
#include "ui/documents/scenario_files.h"
#include "ui/learn/learn_page.h"

#include <QDropEvent>
#include <QMimeData>

#include <algorithm>

namespace gossip::ui {

QWidget* MainWindow::makeImport()
{
    m_importPage = new ImportPage(m_workspace, m_import);
    connect(m_importPage, &ImportPage::trainingRequested, this,
            [this] { m_work->afterEndingRun(tr("Stop and train"), [this] { m_workspace->start(); }); });
    connect(m_importPage, &ImportPage::studyRequested, this, &MainWindow::startStudy);
    connect(m_import, &ImportSession::changed, this, [this] {
        // The path alone does not say which of its subfolders were chosen, so such a choice is not reopened.
        if (const gossip::DatasetSpec& dataset = m_import->requested().dataset;
            m_import->isReady() && dataset.import.classes.empty()) {
            setLastWork(RecentKind::data, QString::fromStdString(dataset.path));
        }
    });
    connect(m_importPage, &ImportPage::scenarioFormRequested, this, [this] { showImport(false); });
    connect(m_files, &ScenarioFiles::dataOpened, this, [this](const QString& path, const QStringList& folders) {
        m_messageBar->hide();
        m_importPage->open(path, folders);
        showImport(true);
        setPage(Page::prepare);
    });
    return m_importPage;
}

/// Shows the import page with the edited scenario's user dataset. If it has none, the page keeps the last inspected
/// data or its instructions.
void MainWindow::showData()
{
    if (const gossip::Scenario& scenario = m_workspace->document()->scenario(); !scenario.dataset.path.empty()) {
        m_importPage->open(scenario);
    }
    showImport(true);
    setPage(Page::prepare);
}

void MainWindow::showImport(bool inFront)
{
    m_prepare->setCurrentIndex(inFront ? 1 : 0);
    setPage(page());
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event)
{
    const QList<QUrl> urls = event->mimeData()->urls();
    if (!urls.isEmpty() && std::all_of(urls.begin(), urls.end(), [](const QUrl& url) { return url.isLocalFile(); })) {
        event->acceptProposedAction();
    }
}

void MainWindow::dropEvent(QDropEvent* event)
{
    event->acceptProposedAction();
    QStringList paths;
    for (const QUrl& url : event->mimeData()->urls()) {
        paths << url.toLocalFile();
    }
    if ((paths.size() > 1 || m_finished->isVisible()) && FinishedRunsPage::containsRunFolder(paths)) {
        m_finished->addFolders(paths);
        return setPage(Page::compare);
    }
    if (m_learn->handleDrop(paths)) {
        return setPage(Page::learn);
    }
    m_files->openDropped(paths);
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
// The ways of own data, and of anything that is dropped, into the window.
#include "ui/window/main_window.h"

#include "ui/bridge/import_session.h"
#include "ui/panels/finished_runs_page.h"
#include "ui/panels/import_page.h"
#include "ui/panels/learn_page.h"
#include "ui/window/message_bar.h"
#include "ui/window/ongoing_work.h"
#include "ui/window/scenario_files.h"

#include <QDropEvent>
#include <QMimeData>

#include <algorithm>

namespace gossip::ui {

QWidget* MainWindow::makeImport()
{
    m_importPage = new ImportPage(m_lab, m_import);
    connect(m_importPage, &ImportPage::learnWanted, this,
            [this] { m_work->makeRoomForRun(tr("End it and learn"), [this] { m_lab->start(); }); });
    connect(m_importPage, &ImportPage::formWanted, this, [this] { showImport(false); });
    connect(m_files, &ScenarioFiles::dataOpened, this, [this](const QString& path, const QStringList& folders) {
        m_messages->hide();
        m_importPage->open(path, folders);
        showImport(true);
        setPage(Page::prepare);
    });
    return m_importPage;
}

/// The data of the scenario being edited; where it has none of its own, those that were looked at last, or what to do.
void MainWindow::showData()
{
    if (const gossip::Scenario& scenario = m_lab->document()->scenario(); !scenario.dataset.path.empty()) {
        m_importPage->open(scenario);
    }
    showImport(true);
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
    if ((paths.size() > 1 || m_finished->isVisible()) && FinishedRunsPage::holdRuns(paths)) {
        m_finished->add(paths);
        return compare(Comparison::finishedRuns);
    }
    if (m_learn->take(paths)) {
        return setPage(Page::learn);
    }
    m_files->openDropped(paths);
}

}  // namespace gossip::ui

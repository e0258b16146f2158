// SPDX-License-Identifier: GPL-3.0-or-later
// What the window does when a run has failed, and what it gives those who help.
#include "ui/window/main_window.h"

#include "ui/bridge/messages.h"
#include "ui/bridge/new_folder.h"
#include "ui/window/message_bar.h"
#include "ui/window/scenario_files.h"

#include <gossip/diagnostics.h>
#include <gossip/failure.h>

#include <QClipboard>
#include <QDir>
#include <QFileDialog>
#include <QGuiApplication>
#include <QLocale>
#include <QScrollArea>

namespace gossip::ui {

/// Who watches a run is led to what can be tried. \return whether the page Results, which says it, is in front
bool MainWindow::leadToFailure()
{
    if (!m_lab->run()->failure() || m_lock != nullptr) {
        return false;
    }
    if (page() == Page::run) {
        setPage(Page::results);
        static_cast<QScrollArea*>(m_pages->currentWidget())->ensureVisible(0, 0);
    }
    return page() == Page::results;
}

void MainWindow::tryRemedy(const gossip::Remedy& remedy)
{
    const QString folder = m_lab->run()->failure()->folder;
    switch (remedy.act) {
    case gossip::Remedy::Act::change: {
        ScenarioDocument& document = *m_lab->document();
        const auto changed = gossip::parseScenario(gossip::toJson(document.scenario()), remedy.settings);
        if (!changed) {  // somebody has edited it since
            return m_messages->say(engineText(changed.error()));
        }
        document.edit(*changed, {engineText(remedy.title), {}});
        m_lab->start();
        break;
    }
    case gossip::Remedy::Act::goOn:
        m_files->makeRoomFor(folder, [this, folder] { m_lab->goOn(folder); });
        break;
    case gossip::Remedy::Act::chooseFolder: {
        const QString other = QFileDialog::getExistingDirectory(this, tr("Where runs are written"), runsFolder());
        if (!other.isEmpty()) {
            setRunsFolder(other);
            m_lab->start();
        }
        break;
    }
    case gossip::Remedy::Act::findData:
        showData();
        setPage(Page::prepare);
    }
}

void MainWindow::copyDiagnostics()
{
    const RunSession& run = *m_lab->run();
    const QString shown = m_messages->isVisible() ? m_messages->sentence() : QString();
    const QString window = QStringLiteral("Qt %1, %2, %3 × %4")
                               .arg(QLatin1String(qVersion()), QLocale().name())
                               .arg(width())
                               .arg(height());
    QGuiApplication::clipboard()->setText(QString::fromStdString(gossip::diagnosticsText(
        {.folder = run.hasRun() ? QDir::toNativeSeparators(run.folder()).toStdString() : std::string(),
         .scenario = m_lab->scenario(),
         .window = window.toStdString(),
         .sentence = shown.toStdString()})));
    m_messages->offer(
        tr("Copied: versions, this PC, the settings and the newest messages. No pictures, and no folders. "
           "Paste it where you ask for help."),
        {});
}

}  // namespace gossip::ui

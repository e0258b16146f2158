// SPDX-License-Identifier: GPL-3.0-or-later
// The part of MainWindow that handles failed runs and copies diagnostics for support.
#include "ui/shell/main_window.h"

#include "ui/common/engine_text.h"
#include "ui/common/message_bar.h"
#include "ui/common/runs_folder.h"
#include "ui/documents/scenario_files.h"

#include <gossip/export/support_report.h>
#include <gossip/run/failure.h>
#include <gossip/scenario/parser.h>

#include <QClipboard>
#include <QDir>
#include <QFileDialog>
#include <QGuiApplication>
#include <QLocale>
#include <QScrollArea>

#include <optional>

namespace gossip::ui {

/// After a failure or warning with known remedies, switches from the Run page to the Results page, which lists them.
/// \return True if the Results page is now showing the failure.
bool MainWindow::showFailure()
{
    if (!m_workspace->run()->failure() || m_lock != nullptr) {
        return false;
    }
    if (page() == Page::run) {
        setPage(Page::results);
        static_cast<QScrollArea*>(m_pages->currentWidget())->ensureVisible(0, 0);
    }
    return page() == Page::results;
}

/// Like a failure, a warning goes to the message bar if the user is busy on another page.
void MainWindow::showFailureOrWarning()
{
    const std::optional<RunFailure>& failure = m_workspace->run()->failure();
    const bool isWarning = failure && failure->isWarning();
    if (isWarning && m_workspace->run()->summary()->outcome == gossip::RunState::stopped) {
        return;  // A user who stops a run early may want to resume it. The Run page mentions the warning.
    }
    if (!showFailure() && isWarning && page() != Page::run) {
        m_messageBar->showPrompt(engineText(failure->what),
                                 {{tr("Show suggestions"), [this] { setPage(Page::results); }}});
    }
}

void MainWindow::tryRemedy(const gossip::Remedy& remedy)
{
    const QString folder = m_workspace->run()->failure()->folder;
    switch (remedy.action) {
    case gossip::Remedy::Action::change: {
        ScenarioDocument& document = *m_workspace->document();
        const auto changed = gossip::parseScenario(gossip::toJson(document.scenario()), remedy.settings);
        if (!changed) {  // The scenario was edited after the failure.
            return m_messageBar->showError(engineText(changed.error()));
        }
        document.edit(*changed, {engineText(remedy.title), {}});
        m_workspace->start();
        break;
    }
    case gossip::Remedy::Action::resume:
        m_files->prepareToOpen(folder, [this, folder] { m_workspace->resumeFromCheckpoint(folder); });
        break;
    case gossip::Remedy::Action::chooseFolder: {
        const QString other = QFileDialog::getExistingDirectory(this, tr("Choose a folder for results"), runsFolder());
        if (!other.isEmpty()) {
            setRunsFolder(other);
            m_workspace->start();
        }
        break;
    }
    case gossip::Remedy::Action::findData:
        showData();
    }
}

void MainWindow::copyDiagnostics()
{
    const RunSession& run = *m_workspace->run();
    const QString shown = m_messageBar->isVisible() ? m_messageBar->message() : QString();
    const QString window = QStringLiteral("Qt %1, %2, %3 × %4")
                               .arg(QLatin1String(qVersion()), QLocale().name())
                               .arg(width())
                               .arg(height());
    QGuiApplication::clipboard()->setText(QString::fromStdString(gossip::supportReportText(
        {.folder = run.hasRun() ? QDir::toNativeSeparators(run.folder()).toStdString() : std::string(),
         .scenario = m_workspace->scenario(),
         .window = window.toStdString(),
         .message = shown.toStdString()})));
    m_messageBar->showPrompt(tr("Copied the versions, system details, settings and latest messages, without images or "
                                "paths. Paste them into your support request."),
                             {});
}

}  // namespace gossip::ui

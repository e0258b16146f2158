// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/run_messages.h"

#include "engine/run/folder/run_files.h"
#include "ui/common/engine_text.h"
#include "ui/common/runs_folder.h"
#include "ui/shell/window_sessions.h"

#include <QDir>
#include <QFileDialog>

namespace gossip::ui {

RunMessages::RunMessages(WindowSessions& sessions, MessageBar& bar) : QObject(&bar), m_sessions(sessions), m_bar(bar)
{
    const RunSession* control = &sessions.lab.control();
    connect(control, &RunSession::failed, this, &RunMessages::showFailure);
    connect(control, &RunSession::failureChanged, this, &RunMessages::showWarning);
    // An interrupted run may have left half a line in a table, which RunSession reports with failed() after ended().
    // The offer is queued so that it comes last and replaces that message.
    connect(control, &RunSession::ended, this, &RunMessages::offerToResume, Qt::QueuedConnection);
    connect(control, &RunSession::phaseChanged, this, [this](RunSession::Phase phase) {
        if (phase == RunSession::Phase::loading) {
            m_bar.hide();
        }
    });
}

void RunMessages::showFailure(const QString& message)
{
    const std::optional<RunFailure>& failure = m_sessions.lab.control().failure();
    if (!failure) {
        return m_bar.showError(message);
    }
    if (failure->isWarning()) {  // A warning does not explain the error, but must not be lost to it.
        return m_bar.showError(engineText(failure->what) + u' ' + message);
    }
    if (failure->isInRule() && m_sessions.lab.rules().isUsed()) {
        return;  // The Lab shows it beside the editor.
    }
    m_bar.showError(engineText(failure->what));
    addRemedies();
}

/// A run that was stopped early is not expected to have learned, and lessons provoke bad results on purpose.
void RunMessages::showWarning()
{
    const RunSession& control = m_sessions.lab.control();
    if (!control.failure()) {
        m_bar.hide();  // The remedies belong to a run that is no longer shown.
        return;
    }
    if (!control.failure()->isWarning()) {
        return;
    }
    const bool wasStopped = control.mainRun().summary->outcome == RunState::stopped;
    if (!wasStopped && !m_sessions.lessons.isActive()) {
        m_bar.showNotice(engineText(control.failure()->what));
        addRemedies();
    }
}

void RunMessages::addRemedies()
{
    constexpr int kMaxButtons = 2;
    int count = 0;
    for (const Remedy& remedy : m_sessions.lab.control().failure()->remedies) {
        // A button starts the run anew, which neither resumes it nor finds its data.
        const bool isOffered = remedy.action == Remedy::Action::change || remedy.action == Remedy::Action::chooseFolder;
        if (isOffered && count < kMaxButtons) {
            ++count;
            QPushButton* button = m_bar.addButton(engineText(remedy.title), [this, remedy] { tryRemedy(remedy); });
            button->setToolTip(engineText(remedy.reason));
        }
    }
}

void RunMessages::tryRemedy(const Remedy& remedy)
{
    LabSession& lab = m_sessions.lab;
    if (remedy.action == Remedy::Action::chooseFolder) {
        const QString folder = QFileDialog::getExistingDirectory(&m_bar, engineText(remedy.title), runsFolder());
        if (folder.isEmpty()) {
            return;
        }
        setRunsFolder(folder);
    }
    const Result<ScenarioDocument> changed = lab.settings().document().with(remedy.settings);
    if (!changed) {  // The settings were edited after the failure.
        return m_bar.showError(engineText(changed.error()));
    }
    lab.settings().setDocument(*changed);
    lab.start();
}

void RunMessages::offerToResume()
{
    const RunSession& control = m_sessions.lab.control();
    const SourceRun& run = control.mainRun();
    const bool isFromFolder = run.engine == nullptr;
    if (control.isActive() || !isFromFolder || run.scenario.clock == Clock::distributed) {
        return;
    }
    const QString folder = run.folder;
    if (runFolderState(folder.toStdString()) != RunFolderState::interrupted) {
        return;
    }
    m_bar.showNotice(tr("The run in %1 was interrupted. It can resume from its last checkpoint.")
                         .arg(QDir::toNativeSeparators(folder)));
    m_bar.addButton(tr("Resume the run"), [this, folder, document = control.source().document()] {
        m_sessions.loadIntoLab(document);
        m_sessions.lab.control().resumeFromCheckpoint(folder, document);
    });
}

}  // namespace gossip::ui

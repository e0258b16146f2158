// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/sources/saved_source.h"

#include "ui/lab/session/sources/run_replay.h"

#include <QDir>

#include <utility>

namespace gossip::ui {

Summary interruptedSummary()
{
    Summary summary;
    summary.outcome = RunState::failed;
    summary.reason = {QT_TRANSLATE_NOOP("engine", "The run was interrupted."), {}};
    return summary;
}

SavedSource::SavedSource(const QString& folder) : RunSource(ScenarioDocument())
{
    m_runs.push_back({.folder = folder});
}

Result<void> SavedSource::load(const std::stop_token&, const ProgressCallback&)
{
    SourceRun& run = m_runs.front();
    GOSSIP_TRY_ASSIGN(m_files, readRunFolder(QDir::toNativeSeparators(run.folder).toStdString()));
    m_document = m_files.document;
    run.scenario = m_files.scenario;
    m_readWarnings = m_files.readWarnings;
    m_summary = m_files.summary.value_or(interruptedSummary());
    return {};
}

void SavedSource::replayHistory(const std::function<void()>& deliver)
{
    RunReplay replay(std::move(m_files), m_summary.outcome);
    while (replay.next(m_runs.front().latest)) {
        deliver();
    }
}

void SavedSource::finish()
{
    m_runs.front().summary = m_summary;
}

}  // namespace gossip::ui

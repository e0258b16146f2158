// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/sources/local_source.h"

#include "ui/lab/session/sources/run_replay.h"

#include <utility>

namespace gossip::ui {

LocalSource::LocalSource(DatasetLoader& loader, const LaunchRequest& request)
    : LaunchedSource(loader, request),
      m_folder(reserveFolder())
{}

LocalSource::LocalSource(DatasetLoader& loader, const LaunchRequest& request, QString folder)
    : LaunchedSource(loader, request),
      m_folder(std::move(folder)),
      m_isResumed(true)
{}

Result<void> LocalSource::launch(const std::stop_token&)
{
    RunOptions options = optionsFor(m_document.scenario(), m_folder);
    options.resume = m_isResumed;
    return launchLocally(m_document.scenario(), options, m_folder);
}

/// The first update of a resumed run holds all its earlier records and events. They are taken out of that update and
/// delivered step by step, so that the views get the status of each time.
void LocalSource::replayHistory(const std::function<void()>& deliver)
{
    if (!m_isResumed || m_hasReplayedHistory) {
        return;
    }
    m_hasReplayedHistory = true;
    SourceRun& run = m_runs.front();
    RunUpdate present = std::exchange(run.latest, {});
    RunFiles past;
    past.scenario = run.scenario;
    past.records = std::exchange(present.delta.records, {});
    past.events = std::exchange(present.delta.events, {});
    RunReplay replay(std::move(past), RunState::running);
    while (replay.next(run.latest)) {
        deliver();
    }
    run.latest = std::move(present);
}

}  // namespace gossip::ui

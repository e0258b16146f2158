// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/sources/run_source.h"

#include <algorithm>
#include <utility>

namespace gossip::ui {

std::vector<int> timelineWorkers(const Scenario& scenario)
{
    constexpr int kMaxRows = 8;
    const int workerCount = effectiveWorkerCount(scenario);
    const int rowCount = std::min(workerCount, kMaxRows);
    std::vector<int> workers;
    for (int row = 0; row < rowCount; ++row) {
        workers.push_back(row * workerCount / rowCount);
    }
    return workers;
}

RunSource::RunSource(ScenarioDocument document) : m_document(std::move(document)) {}

Result<void> RunSource::load(const std::stop_token&, const ProgressCallback&)
{
    return {};
}

void RunSource::abandon() {}

void RunSource::begin()
{
    for (const SourceRun& run : m_runs) {
        // The default horizon is infinite, so this lifts the hold at time 0.
        run.engine->setHorizon(RunOptions().horizonS);
    }
}

bool RunSource::drain()
{
    // This is checked before draining, so that no update can follow the final drain.
    const bool haveAllEnded = std::ranges::all_of(m_runs, [](const SourceRun& run) { return run.engine->hasEnded(); });
    for (SourceRun& run : m_runs) {
        run.engine->drain(run.latest);
    }
    return haveAllEnded;
}

void RunSource::replayHistory(const std::function<void()>&) {}

void RunSource::finish()
{
    for (SourceRun& run : m_runs) {
        run.summary = run.engine->wait();  // This does not block, because the run has ended.
    }
}

void RunSource::releaseTemporaryRuns() {}

void RunSource::submit(const RunAction& command)
{
    for (const SourceRun& run : m_runs) {
        command(*run.engine, run.latest.status);
    }
}

/// Unlike the other commands, this and setSingleStepping() are called in every phase. They may therefore meet a run
/// without an engine: a saved one, or one that releaseTemporaryRuns() has let go.
void RunSource::setPace(double timesRealTime)
{
    for (const SourceRun& run : m_runs) {
        if (run.engine) {
            run.engine->setPace(timesRealTime);
        }
    }
}

void RunSource::setSingleStepping(bool isOn)
{
    if (const std::shared_ptr<Run>& engine = m_runs.front().engine) {
        engine->setSingleStepping(isOn);
    }
}

void RunSource::requestStop()
{
    for (const SourceRun& run : m_runs) {
        run.engine->requestStop();
    }
}

void RunSource::leave()
{
    for (const SourceRun& run : m_runs) {
        run.engine->leave();
    }
}

}  // namespace gossip::ui

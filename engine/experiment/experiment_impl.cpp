// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/experiment_impl.h"

#include "core/elapsed.h"
#include "core/files.h"
#include "experiment/halving.h"
#include "experiment/specification.h"
#include "experiment/trial_directory.h"
#include "run/run_setup.h"
#include "run_store/run_folder.h"

#include <gossip/core/process.h>
#include <gossip/run/time_left.h>

#include <filesystem>
#include <system_error>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using Steady = std::chrono::steady_clock;

constexpr int kAuxiliaryThreadsPerRun = 6;  // The threads of a run that do not train.
constexpr double kMinEstimateDelayS = 2.0;  // The first moments are a poor basis for an estimate.

/// Returns the cost of a run as a fraction of a full-length run.
double workOf(const ExperimentPlan& plan, const Trial& run)
{
    return plan.kind == SweepKind::halving ? sweep::roundFraction(run.round) : 1.0;
}

}  // namespace

/// Creates and locks a new folder or, when resuming, locks one that holds this sweep or some of its runs.
Result<void> Experiment::Impl::acquireFolder()
{
    const fs::path folder(m_options.folder);
    const std::string file = (folder / "sweep.json").string();
    std::error_code ignored;  // Taking the lock reports a more useful error.
    if (!m_options.resume || !(fs::exists(file, ignored) || fs::exists(folder / "runs", ignored))) {
        Result<io::LockedFolder> made = io::createLockedFolder(m_options.folder);
        GOSSIP_TRY(made);
        m_lock.emplace(std::move(made->lock));
        return platform::writeFileAtomically(file, sweepJson(*plan(), m_options.folder));
    }
    Result<platform::FolderLock> lock = platform::FolderLock::acquire(m_options.folder);
    GOSSIP_TRY(lock);
    m_lock.emplace(std::move(*lock));
    const auto before = platform::readFile(file, scenario::kMaxDocumentBytes);
    if (!before) {
        return platform::writeFileAtomically(file, sweepJson(*plan(), m_options.folder));
    }
    const auto there = sweep::readSpecification(*before, m_options.folder, {});
    if (!there || there->resolved.dump() != plan()->specification) {
        return error(GOSSIP_TEXT("%1 holds a sweep with another specification; choose another folder"),
                     {m_options.folder});
    }
    return {};
}

/// Loads the rows of the ended runs from index \p first on, and queues the other runs of this shard.
Result<void> Experiment::Impl::loadRowsAndQueueRuns(std::size_t first)
{
    const std::shared_ptr<const ExperimentPlan> all = plan();
    Result<std::vector<TrialResult>> found =
        m_options.resume ? sweep::readFinishedRows(*all, first, m_options.folder) : std::vector<TrialResult>();
    GOSSIP_TRY(found);
    const Lock lock(m_mutex);
    for (const TrialResult& row : *found) {
        sweep::TrialDirectory(m_options.folder, all->runs[row.run])
            .cleanUp(all->keepsFolders);  // The process may have been killed before it cleaned up.
        m_rows[row.run] = row;
    }
    for (const std::size_t run : runsOfShard(*all, m_options.shard, m_options.shards)) {
        if (run < first) {
            continue;
        }
        if (m_rows.contains(run)) {
            ++m_ended;
            m_totalWork -= workOf(*all, all->runs[run]);
        } else {
            m_waiting.push_back(run);
        }
    }
    return {};
}

/// Checks that the first queued run fits its data, before hours are spent. A complete sweep needs no data.
Result<void> Experiment::Impl::checkFirstRun()
{
    std::optional<std::size_t> first;
    {
        const Lock lock(m_mutex);
        first = m_waiting.empty() ? std::nullopt : std::optional(m_waiting.front());
    }
    if (!first) {
        return {};
    }
    const Result<Scenario> scenario = trialScenario(*plan(), plan()->runs[*first]);
    const Result<DatasetPtr> data = scenario ? m_datasetCache.get(*scenario) : scenario.error();
    GOSSIP_TRY(data);
    const Result<RunSetup> setup = prepareRun(*scenario, *data, m_threads);
    return setup ? checkThreadsAvailable(m_options.workers * (m_threads + kAuxiliaryThreadsPerRun)) : setup.error();
}

Result<void> Experiment::Impl::prepare()
{
    if (m_options.resume) {
        GOSSIP_TRY(acquireFolder());
    }
    GOSSIP_TRY(loadRowsAndQueueRuns(0));
    GOSSIP_TRY(checkFirstRun());
    const std::shared_ptr<const ExperimentPlan> all = plan();
    // With halving, later rounds count toward the total from the start.
    const bool isHalving = all->kind == SweepKind::halving;
    const Lock lock(m_mutex);
    m_shardRunCount = isHalving ? all->totalRuns : m_ended + m_waiting.size();
    m_totalWork += isHalving ? sweep::workOfAllRounds(all->runs.size(), all->seeds.size()) : double(m_shardRunCount);
    return {};
}

void Experiment::Impl::requestStop()
{
    m_isStopRequested = true;
    const Lock lock(m_mutex);
    m_changed.notifyAll();
}

void Experiment::Impl::setPaused(bool paused)
{
    const Lock lock(m_mutex);
    if (paused && !m_isPaused) {
        m_pausedAt = Steady::now();
    } else if (!paused && m_isPaused) {
        m_began += Steady::now() - m_pausedAt;
    }
    m_isPaused = paused;
    m_changed.notifyAll();
}

void Experiment::Impl::controlLoop()
{
    writeTable();
    do {
        std::vector<std::jthread> workerThreads;
        for (int i = 0; i < m_options.workers; ++i) {
            workerThreads.emplace_back([this] { workerLoop(); });
        }
    } while (addRound());
    writeTable();
    m_outcome.plan = *plan();
    m_outcome.rows = rows();
    m_outcome.isComplete = sweep::isComplete(m_outcome.plan, m_outcome.rows);
    m_lock.reset();
    const Lock lock(m_mutex);
    m_outcome.problems = m_problems;
    m_outcome.failure = m_failure;
    m_hasEnded = true;
    m_changed.notifyAll();
}

/// With successive halving, queues the next round based on the results so far. Returns false if nothing is left to do.
bool Experiment::Impl::addRound()
{
    const std::shared_ptr<const ExperimentPlan> before = plan();
    {
        const Lock lock(m_mutex);
        if (m_isStopRequested || m_failure || !m_problems.empty()) {
            return false;
        }
    }
    auto longer = std::make_shared<ExperimentPlan>(*before);
    if (!sweep::addRound(*longer, rows())) {
        return false;
    }
    {
        const Lock lock(m_mutex);
        m_plan = std::move(longer);
    }
    if (Result<void> taken = loadRowsAndQueueRuns(before->runs.size()); !taken) {
        fail(taken.error());
    }
    return true;
}

/// Executes queued runs one after another.
void Experiment::Impl::workerLoop()
{
    while (const std::optional<std::size_t> run = takeNextRun()) {
        executeRun(*run);
        const Lock lock(m_mutex);
        m_active.erase(*run);
    }
}

std::optional<std::size_t> Experiment::Impl::takeNextRun()
{
    const Lock lock(m_mutex);
    while (m_isPaused && !m_isStopRequested) {
        m_changed.wait(m_mutex);
    }
    if (m_isStopRequested || m_failure || m_waiting.empty()) {
        return std::nullopt;
    }
    const std::size_t run = m_waiting.front();
    m_waiting.pop_front();
    m_active[run].name = m_plan->runs[run].name;
    return run;
}

void Experiment::Impl::executeRun(std::size_t run)
{
    const std::shared_ptr<const ExperimentPlan> all = plan();
    const Result<Scenario> scenario = trialScenario(*all, all->runs[run]);
    const Result<DatasetPtr> data = scenario ? m_datasetCache.get(*scenario) : scenario.error();
    if (!data) {
        return recordProblem(run, data.error());
    }
    Result<std::unique_ptr<Run>> running =
        sweep::TrialDirectory(m_options.folder, all->runs[run]).start(*scenario, *data, m_threads);
    if (!running) {
        return recordProblem(run, running.error());
    }
    driveRun(run, **running);
    const Summary summary = (*running)->wait();
    running->reset();
    recordResult(run, *scenario, summary);
}

void Experiment::Impl::driveRun(std::size_t run, Run& running)
{
    sweep::runToEnd(running, [&](const RunUpdate& update) {
        const Lock lock(m_mutex);
        m_active[run].timeS = update.status.timeS;
        m_active[run].progress = shareDone(running.scenario().stop, update.status);
        const bool mustPause = m_isPaused && !m_isStopRequested;
        if (mustPause && running.scenario().clock == Clock::live) {
            running.pause();
        }
        while (m_isPaused && !m_isStopRequested) {
            m_changed.wait(m_mutex);
        }
        if (mustPause && running.scenario().clock == Clock::live) {
            running.resume();
        }
        if (m_isStopRequested || m_failure) {
            running.requestStop();
        }
    });
}

/// Reads the row from the run's summary.json, exactly as a resumed sweep would.
void Experiment::Impl::recordResult(std::size_t run, const Scenario& scenario, const Summary& summary)
{
    if (summary.stoppedBy == "error") {
        return fail(Error{summary.reason});
    }
    const std::shared_ptr<const ExperimentPlan> all = plan();
    const sweep::TrialDirectory place(m_options.folder, all->runs[run]);
    const Result<std::optional<TrialResult>> row = place.readRow(scenario);
    if (!row) {
        return fail(row.error());
    }
    if (!*row) {
        return;  // The run was stopped by the user.
    }
    place.cleanUp(all->keepsFolders);
    {
        const Lock lock(m_mutex);
        m_rows[run] = **row;
        m_rows[run].run = run;
        m_workDone += workOf(*all, all->runs[run]);
        ++m_ended;
    }
    writeTable();
}

void Experiment::Impl::recordProblem(std::size_t run, const Error& reason)
{
    const Lock lock(m_mutex);
    if (!m_isStopRequested) {  // A stop request also aborts loading, which is not a problem of the run.
        m_problems.push_back({m_plan->runs[run].name, reason.message});
    }
}

void Experiment::Impl::fail(const Error& reason)
{
    const Lock lock(m_mutex);
    m_failure = m_failure ? m_failure : reason;
    m_changed.notifyAll();
}

void Experiment::Impl::writeTable()
{
    const Lock lock(m_tableMutex);
    const std::string file = (fs::path(m_options.folder) / "sweep.csv").string();
    if (Result<void> written = platform::writeFileAtomically(file, sweepCsv(*plan(), rows())); !written) {
        fail(written.error());
    }
}

ExperimentProgress Experiment::Impl::progress() const
{
    const Lock lock(m_mutex);
    ExperimentProgress now;
    now.ended = m_ended;
    now.total = m_shardRunCount;
    double done = m_workDone;
    for (const auto& [run, active] : m_active) {
        now.active.push_back(active);
        done += active.progress * workOf(*m_plan, m_plan->runs[run]);
    }
    if (const double passedS = secondsSince(m_began); passedS > kMinEstimateDelayS && done > 0.0) {
        now.secondsLeft = passedS * std::max(0.0, m_totalWork - done) / done;
    }
    return now;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/experiment_impl.h"

#include "core/files.h"
#include "experiment/comparison.h"
#include "experiment/experiment_folder.h"
#include "experiment/halving.h"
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

/// Returns how many runs like \p setup can execute in parallel, given all of its threads.
int automaticWorkers(const RunSetup& setup, std::size_t runs)
{
    constexpr double kMemoryMargin = 4.0;  // Messages in flight and checkpoints take memory too.
    const double available = platform::systemMemory().available;
    const double needed = kMemoryMargin * runMemoryBytes(setup, setup.scenario.workers.count);
    const double fitting = available > 0.0 && needed > 0.0 ? available / needed : double(runs);
    const double most = std::min({double(setup.threads), double(runs), fitting});
    return setup.scenario.clock == Clock::simulated ? std::max(1, int(most)) : 1;
}

}  // namespace

/// Locks a folder that holds this experiment or some of its runs, and adopts the plan in it.
Result<void> Experiment::Impl::lockExistingFolder()
{
    Result<platform::FolderLock> held = platform::FolderLock::acquire(m_options.folder);
    GOSSIP_TRY(held);
    m_lock.emplace(std::move(*held));
    if (!experimentKindOf(m_options.folder)) {
        return {};
    }
    Result<ExperimentPlan> there = sweep::readPlan(m_options.folder);
    const Result<ExperimentPlan> wanted = there ? sweep::withMeasuredSettings(*plan(), there->firstScenario) : there;
    if (!wanted || wanted->specification != there->specification) {
        return error(GOSSIP_TEXT("%1 holds an experiment with other settings; choose another folder"),
                     {m_options.folder});
    }
    const Lock lock(m_mutex);
    m_plan = std::make_shared<const ExperimentPlan>(std::move(*there));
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
    const int threads = m_options.threads > 0 ? m_options.threads : platform::coreCount();
    const Result<RunSetup> setup = prepareRun(*scenario, *data, std::max(1, threads / std::max(1, m_options.workers)));
    GOSSIP_TRY(setup);
    Result<ExperimentPlan> measured = sweep::withMeasuredSettings(*plan(), setup->scenario);
    GOSSIP_TRY(measured);
    const Lock lock(m_mutex);
    m_plan = std::make_shared<const ExperimentPlan>(std::move(*measured));
    m_workers = m_options.workers > 0 ? m_options.workers : automaticWorkers(*setup, m_waiting.size());
    m_threads = std::max(1, threads / m_workers);
    return checkThreadsAvailable(m_workers * (m_threads + kAuxiliaryThreadsPerRun));
}

Result<void> Experiment::Impl::prepare()
{
    const fs::path folder(m_options.folder);
    const bool hasPlan = experimentKindOf(m_options.folder).has_value();
    std::error_code ignored;  // Taking the lock reports a more useful error.
    if (m_options.resume && (hasPlan || fs::exists(folder / "runs", ignored))) {
        GOSSIP_TRY(lockExistingFolder());
    }
    GOSSIP_TRY(loadRowsAndQueueRuns(0));
    GOSSIP_TRY(checkFirstRun());
    if (!m_lock) {
        Result<io::LockedFolder> made = io::createLockedFolder(m_options.folder);
        GOSSIP_TRY(made);
        m_lock.emplace(std::move(made->lock));
    }
    if (!hasPlan) {
        GOSSIP_TRY(platform::writeFileAtomically((folder / sweep::kPlanFile).string(),
                                                 experimentJson(*plan(), m_options.folder)));
    }
    const std::shared_ptr<const ExperimentPlan> all = plan();
    // Later rounds count toward the total from the start.
    const bool isHalving = all->kind == SweepKind::halving;
    const Lock lock(m_mutex);
    m_shardRunCount = m_options.shards == 1 ? all->totalRuns : m_ended + m_waiting.size();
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
    writeResults();
    do {
        std::vector<std::jthread> workerThreads;
        for (int i = 0; i < m_workers; ++i) {
            workerThreads.emplace_back([this] { workerLoop(); });
        }
    } while (addRound());
    writeResults();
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

/// Queues the next round based on the results so far. Returns false if nothing is left to do.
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
        sweep::TrialDirectory(m_options.folder, all->runs[run])
            .start(*scenario, *data, m_threads, all->experiment == ExperimentKind::study);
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
    writeResults();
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

void Experiment::Impl::writeResults()
{
    const Lock lock(m_tableMutex);
    ExperimentOutcome outcome;
    outcome.rows = rows();
    outcome.plan = *plan();  // Read second, so that it has every run of the rows.
    outcome.isComplete = sweep::isComplete(outcome.plan, outcome.rows);
    if (Result<void> written = sweep::writeResultFiles(outcome, m_options.folder); !written) {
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
    if (const double passedS =
            std::chrono::duration<double>((m_isPaused ? m_pausedAt : Steady::now()) - m_began).count();
        passedS > kMinEstimateDelayS && done > 0.0) {
        now.secondsLeft = passedS * std::max(0.0, m_totalWork - done) / done;
    }
    return now;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/experiment_impl.h"

#include "data/fingerprint.h"
#include "experiment/experiment_folder.h"
#include "experiment/planning.h"
#include "experiment/trial_directory.h"
#include "experiment/trial_metrics.h"
#include "run/run_setup.h"
#include "run_store/run_folder.h"

#include <gossip/core/process.h>
#include <gossip/metrics/derived_metrics.h>
#include <gossip/run/time_left.h>

#include <filesystem>
#include <set>
#include <system_error>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using Steady = std::chrono::steady_clock;

constexpr int kAuxiliaryThreadsPerRun = 6;  // The threads of a run that do not train.
constexpr double kMinEstimateDelayS = 2.0;  // The first moments are a poor basis for an estimate.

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
    Result<ExperimentPlan> there = experiment::readPlan(m_options.folder);
    const Result<ExperimentPlan> wanted =
        there ? experiment::withMeasuredSettings(*plan(), there->firstScenario) : there;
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
        m_options.resume ? experiment::readFinishedRows(*all, first, m_options.folder) : std::vector<TrialResult>();
    GOSSIP_TRY(found);
    const Lock lock(m_mutex);
    for (const TrialResult& row : *found) {
        // The process may have been killed before it cleaned up.
        experiment::TrialDirectory(m_options.folder, *all, row.run).cleanUp();
        m_rows[row.run] = row;
    }
    for (const std::size_t run : runsOfShard(*all, m_options.shard, m_options.shards)) {
        if (run < first) {
            continue;
        }
        if (m_rows.contains(run)) {
            ++m_ended;
            ++m_endedBeforeResume;
        } else {
            m_waiting.push_back(run);
        }
    }
    return {};
}

/// Compares each data source with the first ended run that used it, because runs on different data are not comparable.
Result<void> Experiment::Impl::checkDataUnchanged()
{
    const std::shared_ptr<const ExperimentPlan> all = plan();
    std::set<std::pair<std::string, std::string>> checked;
    for (const TrialResult& row : rows()) {
        const Result<Scenario> scenario = trialScenario(*all, all->runs[row.run]);
        GOSSIP_TRY(scenario);
        if (row.data.empty() || !checked.emplace(scenario->dataset.id, scenario->dataset.path).second) {
            continue;
        }
        const Result<DatasetPtr> dataset = m_datasetCache.get(*scenario);
        GOSSIP_TRY(dataset);
        if (*dataset && data::DatasetFingerprint(**dataset).str() != row.data) {
            return error(
                GOSSIP_TEXT(
                    "The data have changed since the runs in %1 were made; restore them or choose another folder"),
                {m_options.folder});
        }
    }
    return {};
}

/// Checks that the first queued run fits its data, before hours are spent, and settles what depends on this computer.
/// A complete experiment needs no data.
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
    GOSSIP_TRY(checkDataUnchanged());
    const Result<Scenario> scenario = trialScenario(*plan(), plan()->runs[*first]);
    const Result<DatasetPtr> data = scenario ? m_datasetCache.get(*scenario) : scenario.error();
    GOSSIP_TRY(data);
    const int threads = m_options.threads > 0 ? m_options.threads : platform::coreCount();
    const Result<RunSetup> setup = prepareRun(*scenario, *data, std::max(1, threads / std::max(1, m_options.workers)));
    GOSSIP_TRY(setup);
    Result<ExperimentPlan> measured = experiment::withMeasuredSettings(*plan(), setup->scenario);
    GOSSIP_TRY(measured);
    const Lock lock(m_mutex);
    m_plan = std::make_shared<const ExperimentPlan>(std::move(*measured));
    m_workers = m_options.workers > 0 ? m_options.workers : automaticWorkers(*setup, m_shardRunCount - m_ended);
    m_threads = std::max(1, threads / m_workers);
    return checkThreadsAvailable(m_workers * (m_threads + kAuxiliaryThreadsPerRun));
}

Result<void> Experiment::Impl::prepare()
{
    const bool hasPlan = experimentKindOf(m_options.folder).has_value();
    const auto attachments = plan()->attachments;  // The plan may be replaced by one that lacks them.
    const auto attach = [&] {
        return attachments ? experiment::writeAttachments(*attachments, m_options.folder) : Result<void>();
    };
    std::error_code ignored;  // Taking the lock reports a more useful error.
    if (m_options.resume && (hasPlan || fs::exists(fs::path(m_options.folder) / "runs", ignored))) {
        GOSSIP_TRY(lockExistingFolder());
        GOSSIP_TRY(attach());  // Choosing the next round may need them.
    }
    {
        // Later rounds count toward the total from the start, except in a shard, which may not get to them.
        const Lock lock(m_mutex);
        m_shardRunCount =
            m_options.shards == 1 ? m_plan->totalRuns : runsOfShard(*m_plan, m_options.shard, m_options.shards).size();
    }
    GOSSIP_TRY(loadRowsAndQueueRuns(0));
    for (Result<bool> hasGrown = true; *hasGrown;) {  // Skips the rounds that ended before a resume.
        hasGrown = addRound();
        GOSSIP_TRY(hasGrown);
    }
    GOSSIP_TRY(checkFirstRun());
    if (!m_lock) {
        Result<io::LockedFolder> made = io::createLockedFolder(m_options.folder);
        GOSSIP_TRY(made);
        m_lock.emplace(std::move(made->lock));
    }
    {
        const Lock lock(m_mutex);
        m_began = Steady::now();  // Loading the data says nothing about the time left.
    }
    GOSSIP_TRY(hasPlan ? Result<void>() : experiment::writePlan(*plan(), m_options.folder));
    return attach();
}

void Experiment::Impl::requestStop()
{
    m_isStopRequested = true;
}

void Experiment::Impl::controlLoop()
{
    writeResults();
    Result<bool> hasMore = true;
    while (hasMore && *hasMore) {
        std::vector<std::jthread> workerThreads;
        for (int i = 0; i < m_workers; ++i) {
            workerThreads.emplace_back([this] { workerLoop(); });
        }
        workerThreads.clear();
        hasMore = addRound();
    }
    if (!hasMore) {
        fail(hasMore.error());
    }
    if (const Result<void> written = experiment::writeComparisonFile(outcome(), m_options.folder); !written) {
        fail(written.error());
    }
    m_outcome = outcome();
    m_lock.reset();
    const Lock lock(m_mutex);
    m_hasEnded = true;
    m_changed.notifyAll();
}

/// Queues the next round if all runs so far have ended. Returns false if there is none to queue.
Result<bool> Experiment::Impl::addRound()
{
    ExperimentOutcome now = outcome();
    const std::size_t first = now.plan.runs.size();
    if (m_isStopRequested || now.failure || now.rows.size() < first) {
        return false;
    }
    if (Result<bool> added = experiment::addTunedRound(now.plan, now.rows, m_options.folder); !added || !*added) {
        return added;
    }
    {
        const Lock lock(m_mutex);
        m_plan = std::make_shared<const ExperimentPlan>(std::move(now.plan));
        m_shardRunCount = runsOfShard(*m_plan, m_options.shard, m_options.shards).size();
    }
    GOSSIP_TRY(loadRowsAndQueueRuns(first));
    return true;
}

void Experiment::Impl::workerLoop()
{
    while (const std::optional<std::size_t> run = takeNextRun()) {
        executeRun(*run);
    }
}

std::optional<std::size_t> Experiment::Impl::takeNextRun()
{
    const Lock lock(m_mutex);
    if (m_isStopRequested || m_failure || m_waiting.empty()) {
        return std::nullopt;
    }
    const std::size_t run = m_waiting.front();
    m_waiting.pop_front();
    return run;
}

/// Returns null after recording the problem if the run cannot start.
std::unique_ptr<Run> Experiment::Impl::startRun(std::size_t run)
{
    const std::shared_ptr<const ExperimentPlan> all = plan();
    const Result<Scenario> scenario = trialScenario(*all, all->runs[run]);
    const Result<DatasetPtr> data = scenario ? m_datasetCache.get(*scenario) : scenario.error();
    Result<std::unique_ptr<Run>> running =
        data ? experiment::TrialDirectory(m_options.folder, *all, run).start(*scenario, *data, m_threads)
             : data.error();
    if (!running) {
        recordProblem(run, running.error());
        return nullptr;
    }
    const Lock lock(m_mutex);
    m_active[run] = experiment::emptyRow(*all, run, TrialResult::State::running);
    return std::move(*running);
}

void Experiment::Impl::executeRun(std::size_t run)
{
    std::unique_ptr<Run> started = startRun(run);
    if (!started) {
        return;
    }
    TargetAccuracyMonitor target(started->scenario());
    const auto onProgress = [&](Run& running, const RunUpdate& update) {
        bool mustStop = m_isStopRequested;
        {
            const Lock lock(m_mutex);
            TrialResult& row = m_active[run];
            experiment::addRecords(row, update.delta.records, running.scenario().evaluation.metric, target);
            row.timeS = update.status.timeS;
            row.steps = update.status.steps;
            row.messages = update.status.messagesSent;
            row.bytesSent = double(update.status.bytesSent);
            row.progress = shareDone(running.scenario().stop, update.status);
            mustStop = mustStop || m_failure.has_value();
        }
        if (mustStop) {
            running.requestStop();
        }
    };
    recordResult(run, experiment::runToEnd(std::move(started), onProgress));
}

/// Reads the row from the run's folder, exactly as a resumed experiment would.
void Experiment::Impl::recordResult(std::size_t run, const Summary& summary)
{
    const std::shared_ptr<const ExperimentPlan> all = plan();
    const experiment::TrialDirectory place(m_options.folder, *all, run);
    const Result<Scenario> scenario =
        summary.stoppedBy == "error" ? Error{summary.reason} : trialScenario(*all, all->runs[run]);
    const Result<std::optional<TrialResult>> row = scenario ? place.readRow(*scenario) : scenario.error();
    if (!row) {
        fail(row.error());
    }
    if (!row || !*row) {
        const Lock lock(m_mutex);
        m_active[run].state = TrialResult::State::ended;
        m_active[run].outcome = RunState::stopped;
        return;
    }
    place.cleanUp();
    {
        const Lock lock(m_mutex);
        m_active.erase(run);
        m_rows[run] = **row;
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
}

ExperimentOutcome Experiment::Impl::outcome() const
{
    ExperimentOutcome now;
    now.rows = rows();
    now.plan = *plan();  // Read second, so that it has every run of the rows.
    now.isComplete = now.rows.size() == now.plan.totalRuns;
    const Lock lock(m_mutex);
    now.problems = m_problems;
    now.failure = m_failure;
    return now;
}

void Experiment::Impl::writeResults()
{
    const Lock lock(m_tableMutex);
    if (Result<void> written = experiment::writeResultFiles(outcome(), m_options.folder); !written) {
        fail(written.error());
    }
}

ExperimentProgress Experiment::Impl::progress() const
{
    const Lock lock(m_mutex);
    ExperimentProgress now;
    now.ended = m_ended;
    now.total = m_shardRunCount;
    auto done = double(m_ended);
    for (const auto& [run, active] : m_active) {
        now.active.push_back(active);
        done += active.progress;
    }
    const auto total = double(m_shardRunCount);
    now.fraction = total > 0.0 ? std::min(1.0, done / total) : 1.0;
    const double doneSinceStart = done - double(m_endedBeforeResume);
    const std::chrono::duration<double> passed = Steady::now() - m_began;
    if (passed.count() > kMinEstimateDelayS && doneSinceStart > 0.0) {
        now.secondsLeft = passed.count() * std::max(0.0, total - done) / doneSinceStart;
    }
    return now;
}

}  // namespace gossip

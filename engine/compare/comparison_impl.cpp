// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/comparison_impl.h"

#include "engine/compare/claims.h"
#include "engine/compare/comparison_folder.h"
#include "engine/compare/plan/planning.h"
#include "engine/compare/search/search.h"
#include "engine/compare/trial_directory.h"
#include "engine/compare/trial_metrics.h"
#include "engine/core/platform/process.h"
#include "engine/learning/data/fingerprint.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/run_setup.h"
#include "engine/run/time_left.h"

#include <filesystem>
#include <set>
#include <system_error>

namespace gossip {

namespace {

namespace fs = std::filesystem;
using Steady = std::chrono::steady_clock;

constexpr int kAuxiliaryThreadsPerRun = 6;  // The threads of a run that do not train.
constexpr double kMinEstimateDelayS = 2.0;  // The first moments are a poor basis for an estimate.
constexpr std::chrono::milliseconds kClaimRetryInterval{250};

/// Returns how many runs like \p setup can execute in parallel, given all of its threads.
int automaticParallelRuns(const RunSetup& setup, std::size_t runs)
{
    constexpr double kMemoryMargin = 4.0;  // Checkpoints and the protocol's own arrays take memory too.
    if (setup.scenario.clock != Clock::simulated) {
        return 1;
    }
    double most = std::min(double(setup.threads), double(runs));
    const double available = platform::systemMemory().available;
    const double needed = kMemoryMargin * runMemoryBytes(setup, setup.scenario.workers.count);
    if (available > 0.0 && needed > 0.0) {
        most = std::min(most, available / needed);
    }
    return std::max(1, int(most));
}

std::string settingsApartFromSeeds(const ComparisonPlan& plan)
{
    auto document = Json::parse(plan.specification);
    document.erase("seeds");
    return document.dump();
}

}  // namespace

/// Writes the plan into the folder, or adopts the one that is there.
/// \param wanted  The plan as it was given, before anything was measured.
Result<void> Comparison::Impl::joinFolder(const ComparisonPlan& wanted)
{
    const std::string& folder = m_options.folder;
    GOSSIP_TRY(compare::createSharedFolder(folder));
    GOSSIP_TRY_ASSIGN(const platform::FolderLock held, compare::lockSharedFiles(folder));
    if (isComparisonFolder(folder)) {
        return adoptPlan(wanted);
    }
    return compare::writePlan(*plan(), folder);
}

/// Continues with the plan in the folder. It must equal \p wanted, except that a resumed comparison may add seeds.
Result<void> Comparison::Impl::adoptPlan(const ComparisonPlan& wanted)
{
    GOSSIP_TRY(compare::checkCanContinue(m_options.folder));
    const Error otherSettings =
        error(GOSSIP_TEXT("%1 holds a comparison with other settings; choose another folder"), {m_options.folder});
    Result<ComparisonPlan> stored = compare::readPlan(m_options.folder);
    if (!stored) {
        return otherSettings;
    }
    const Result<ComparisonPlan> measured = compare::withMeasuredSettings(wanted, stored->firstScenario);
    if (!measured) {
        return otherSettings;
    }
    const bool differsOnlyInSeeds =
        measured->seeds != stored->seeds && settingsApartFromSeeds(*measured) == settingsApartFromSeeds(*stored);
    if (differsOnlyInSeeds) {
        if (!m_options.resume) {
            return error(
                GOSSIP_TEXT(
                    "%1 holds this comparison with other seeds; add yours with --resume, or choose another folder"),
                {m_options.folder});
        }
        stored = withMoreSeeds(*stored, wanted.seeds);
        GOSSIP_TRY(stored);
        m_hasNewSeeds = true;
    } else if (measured->specification != stored->specification) {
        return otherSettings;
    }
    const Lock lock(m_mutex);
    m_plan = std::make_shared<const ComparisonPlan>(std::move(*stored));
    return {};
}

/// Queues the runs from index \p first on.
void Comparison::Impl::queueRuns(std::size_t first)
{
    const Lock lock(m_mutex);
    for (std::size_t run = first; run < m_plan->runs.size(); ++run) {
        m_waiting.push_back(run);
    }
}

/// Reads the row of a run from its folder, whichever process wrote it. Returns false if the run has not ended.
Result<bool> Comparison::Impl::loadRow(std::size_t run)
{
    const std::shared_ptr<const ComparisonPlan> all = plan();
    GOSSIP_TRY_ASSIGN(const std::optional<TrialResult> row, m_rowReader.read(*all, run, m_options.folder));
    if (!row) {
        return false;
    }
    compare::TrialDirectory(m_options.folder, *all, run).cleanUp();
    const Lock lock(m_mutex);
    std::erase(m_waiting, run);
    m_active.erase(run);
    m_rows[run] = *row;
    return true;
}

/// Loads the rows of the queued runs that another or an earlier process has ended.
Result<void> Comparison::Impl::loadRowsOfOthers()
{
    const std::shared_ptr<const ComparisonPlan> all = plan();
    for (const std::size_t run : waitingRuns()) {
        // Most runs have not begun, and this is much faster than working out their scenarios.
        std::error_code ignored;
        if (fs::exists(trialFolder(m_options.folder, all->runs[run]), ignored)) {
            GOSSIP_TRY(loadRow(run));
        }
    }
    return {};
}

/// Like loadRowsOfOthers(), but also adds the rounds that follow from the rows.
Result<void> Comparison::Impl::catchUp()
{
    GOSSIP_TRY(loadRowsOfOthers());
    while (addRound()) {
        GOSSIP_TRY(loadRowsOfOthers());
    }
    return {};
}

/// Compares each data source with the first ended run that used it, because runs on different data are not comparable.
Result<void> Comparison::Impl::checkDataUnchanged()
{
    const std::shared_ptr<const ComparisonPlan> all = plan();
    std::set<std::pair<std::string, std::string>> checked;
    for (const TrialResult& row : rows()) {
        GOSSIP_TRY_ASSIGN(const Scenario scenario, trialScenario(*all, all->runs[row.run]));
        if (row.data.empty() || !checked.emplace(scenario.dataset.id, scenario.dataset.path).second) {
            continue;
        }
        GOSSIP_TRY_ASSIGN(const DatasetPtr dataset, m_datasetCache.get(scenario));
        if (dataset && data::DatasetFingerprint(*dataset).str() != row.data) {
            return error(
                GOSSIP_TEXT(
                    "The data have changed since the runs in %1 were made; restore them or choose another folder"),
                {m_options.folder});
        }
    }
    return {};
}

/// Checks that the first queued run fits its data, before hours are spent, and settles what depends on this computer.
Result<void> Comparison::Impl::checkFirstRun()
{
    const std::vector<std::size_t> waiting = waitingRuns();
    // A complete comparison is resumed without loading its data; see ComparisonOptions::resume.
    if (waiting.empty() && m_options.resume) {
        return {};
    }
    GOSSIP_TRY(checkDataUnchanged());
    if (waiting.empty()) {
        return {};
    }
    GOSSIP_TRY_ASSIGN(const Scenario scenario, trialScenario(*plan(), plan()->runs[waiting.front()]));
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, m_datasetCache.get(scenario));
    const int threads = m_options.threads > 0 ? m_options.threads : platform::coreCount();
    // If parallelRuns is 0, this setup gets all threads, which automaticParallelRuns() then divides among the runs.
    const int threadsPerRun = std::max(1, threads / std::max(1, m_options.parallelRuns));
    GOSSIP_TRY_ASSIGN(const RunSetup setup, prepareRun(scenario, data, threadsPerRun));
    GOSSIP_TRY_ASSIGN(ComparisonPlan measured, compare::withMeasuredSettings(*plan(), setup.scenario));
    const Lock lock(m_mutex);
    m_plan = std::make_shared<const ComparisonPlan>(std::move(measured));
    m_parallelRuns = m_options.parallelRuns;
    if (m_parallelRuns == 0) {
        m_parallelRuns = automaticParallelRuns(setup, m_plan->totalRuns - m_rows.size());
    }
    m_threads = std::max(1, threads / m_parallelRuns);
    return checkThreadsAvailable(m_parallelRuns * (m_threads + kAuxiliaryThreadsPerRun));
}

Result<void> Comparison::Impl::prepare()
{
    const std::shared_ptr<const ComparisonPlan> wanted = plan();
    const bool hasPlan = isComparisonFolder(m_options.folder);
    if (hasPlan) {
        GOSSIP_TRY(joinFolder(*wanted));
    }
    queueRuns(0);
    if (hasPlan) {
        const Lock folderLock(m_folderMutex);
        GOSSIP_TRY(catchUp());
    }
    GOSSIP_TRY(checkFirstRun());
    if (!hasPlan) {  // A new folder is created only now, so that a refused comparison leaves none behind.
        GOSSIP_TRY(joinFolder(*wanted));
    }
    if (m_hasNewSeeds) {
        GOSSIP_TRY_ASSIGN(const platform::FolderLock held, compare::lockSharedFiles(m_options.folder));
        GOSSIP_TRY(compare::writePlan(*plan(), m_options.folder));
    }
    const Lock lock(m_mutex);
    m_endedBeforeResume = m_rows.size();
    m_began = Steady::now();  // Loading the data says nothing about the time left.
    return {};
}

void Comparison::Impl::requestStop()
{
    m_stop.request_stop();
}

void Comparison::Impl::controlLoop()
{
    failOn(writeResults(Moment::atStart));
    while (mayStartRuns()) {
        const std::vector<std::size_t> before = waitingRuns();
        std::vector<std::jthread> workerThreads;
        for (int i = 0; i < m_parallelRuns; ++i) {
            workerThreads.emplace_back([this] { workerLoop(); });
        }
        workerThreads.clear();  // This waits for the threads to end.
        {
            const Lock folderLock(m_folderMutex);
            failOn(catchUp());
        }
        if (waitingRuns() == before) {  // Other processes have claimed all that is left.
            std::this_thread::sleep_for(kClaimRetryInterval);
        }
    }
    failOn(writeResults(Moment::atEnd));
    m_outcome = outcome();
    const Lock lock(m_mutex);
    m_hasEnded = true;
    m_changed.notifyAll();
}

/// Queues the next round if all runs so far have ended. Returns false if there is none to queue.
bool Comparison::Impl::addRound()
{
    ComparisonOutcome now = outcome();
    const std::size_t first = now.plan.runs.size();
    if (!now.plan.searches || now.failure || now.rows.size() < first) {
        return false;
    }
    // Even without a further round, the plan gains its last recommendations.
    const bool hasNewRound = compare::addSearchRound(now.plan, now.rows);
    {
        const Lock lock(m_mutex);
        m_plan = std::make_shared<const ComparisonPlan>(std::move(now.plan));
    }
    queueRuns(first);
    return hasNewRound;
}

void Comparison::Impl::workerLoop()
{
    while (const std::optional<Claim> claim = claimNextRun()) {
        executeRun(claim->run);
    }
}

/// Returns nullopt if no run is free, or if none may be started any more.
std::optional<Comparison::Impl::Claim> Comparison::Impl::claimNextRun()
{
    const Lock folderLock(m_folderMutex);
    for (const std::size_t run : waitingRuns()) {
        if (!mayStartRuns()) {
            break;
        }
        auto claim = compare::claimRun(m_options.folder, plan()->runs[run]);
        if (!claim) {
            fail(claim.error());
            continue;
        }
        const bool isTaken = !claim->has_value();
        if (isTaken) {
            continue;
        }
        // The previous holder of the claim may have finished the run.
        const Result<bool> hasRow = loadRow(run);
        if (!hasRow) {
            fail(hasRow.error());
        } else if (!*hasRow) {
            const Lock lock(m_mutex);
            std::erase(m_waiting, run);
            return Claim{run, std::move(**claim)};
        }
    }
    return std::nullopt;
}

Result<std::unique_ptr<Run>> Comparison::Impl::startRun(std::size_t run)
{
    const std::shared_ptr<const ComparisonPlan> all = plan();
    GOSSIP_TRY_ASSIGN(const Scenario scenario, trialScenario(*all, all->runs[run]));
    GOSSIP_TRY_ASSIGN(const DatasetPtr data, m_datasetCache.get(scenario));
    const compare::TrialDirectory directory(m_options.folder, *all, run);
    Result<std::unique_ptr<Run>> running = directory.start(scenario, data, m_threads);
    if (running) {
        const Lock lock(m_mutex);
        m_active[run] = compare::emptyRow(*all, run, TrialResult::State::running);
    }
    return running;
}

void Comparison::Impl::executeRun(std::size_t run)
{
    Result<std::unique_ptr<Run>> started = startRun(run);
    if (!started) {
        recordProblem(run, started.error());
        return;
    }
    TargetAccuracyMonitor target((*started)->scenario());
    const auto onProgress = [&](Run& running, const RunUpdate& update) {
        recordProgress(run, running, update, target);
    };
    recordResult(run, compare::runToEnd(std::move(*started), onProgress, m_stop.get_token()));
}

/// Updates the row of an active run, and stops the run if the comparison has failed.
void Comparison::Impl::recordProgress(std::size_t run, Run& running, const RunUpdate& update,
                                      TargetAccuracyMonitor& target)
{
    bool mustStop = false;
    {
        const Lock lock(m_mutex);
        TrialResult& row = m_active[run];
        compare::addRecords(row, update.delta.records, running.scenario().evaluation.metric, target);
        row.timeS = update.status.timeS;
        row.steps = update.status.steps;
        row.messages = update.status.messagesSent;
        row.bytesSent = double(update.status.bytesSent);
        row.progress = shareDone(running.scenario().stop, update.status);
        mustStop = m_failure.has_value();
    }
    if (mustStop) {
        running.requestStop();
    }
}

/// Reads the row from the run's folder, exactly as a resumed comparison would.
void Comparison::Impl::recordResult(std::size_t run, const Summary& summary)
{
    // A run that ends with an error, such as a full disk, fails the whole comparison. A run that diverges has a row
    // like any other, and one that the user has stopped has none yet.
    Result<bool> hasRow = Error{summary.reason};
    if (summary.stoppedBy != StoppedBy::error) {
        const Lock folderLock(m_folderMutex);
        hasRow = loadRow(run);
    }
    if (!hasRow) {
        fail(hasRow.error());
    }
    if (!hasRow || !*hasRow) {
        recordInterruption(run);
        return;
    }
    failOn(writeResults(Moment::afterRun));
}

/// Keeps a run that has ended without a row among the active ones, marked as stopped.
void Comparison::Impl::recordInterruption(std::size_t run)
{
    const Lock lock(m_mutex);
    m_active[run].state = TrialResult::State::ended;
    m_active[run].outcome = RunState::stopped;
}

void Comparison::Impl::recordProblem(std::size_t run, const Error& reason)
{
    const Lock lock(m_mutex);
    if (!m_stop.stop_requested()) {  // A stop request also aborts loading, which is not a problem of the run.
        m_problems.push_back({m_plan->runs[run].name, reason.message});
    }
}

/// Ends the comparison after the active runs have stopped. Only the first reason is kept.
void Comparison::Impl::fail(const Error& reason)
{
    const Lock lock(m_mutex);
    if (!m_failure) {
        m_failure = reason;
    }
}

ComparisonOutcome Comparison::Impl::outcome() const
{
    ComparisonOutcome now;
    now.rows = rows();
    now.plan = *plan();  // Read second, so that it has every run of the rows.
    const bool hasAllRounds = std::ranges::count(now.plan.recommended, std::optional<TunedValues>()) == 0;
    now.isComplete = hasAllRounds && now.rows.size() == now.plan.totalRuns;
    const Lock lock(m_mutex);
    now.problems = m_problems;
    now.failure = m_failure;
    return now;
}

/// Reads the other processes' rows under the lock, so that no table replaces one that has more rows.
Result<void> Comparison::Impl::writeResults(Moment moment)
{
    const Lock folderLock(m_folderMutex);
    GOSSIP_TRY_ASSIGN(const platform::FolderLock held, compare::lockSharedFiles(m_options.folder));
    if (moment == Moment::afterRun) {
        GOSSIP_TRY(loadRowsOfOthers());
    } else {
        GOSSIP_TRY(catchUp());
    }
    const ComparisonOutcome now = outcome();
    GOSSIP_TRY(compare::writeResultFiles(now, m_options.folder));
    if (moment == Moment::atEnd) {
        GOSSIP_TRY(compare::writeFinalFiles(now, m_options.folder));
    }
    return {};
}

void Comparison::Impl::failOn(const Result<void>& result)
{
    if (!result) {
        fail(result.error());
    }
}

ComparisonProgress Comparison::Impl::progress() const
{
    const Lock lock(m_mutex);
    ComparisonProgress now;
    now.ended = m_rows.size();
    now.total = m_plan->totalRuns;
    auto done = double(now.ended);
    for (const auto& [run, active] : m_active) {
        now.active.push_back(active);
        done += active.progress;
    }
    const auto total = double(now.total);
    now.fraction = total > 0.0 ? std::min(1.0, done / total) : 1.0;
    const double doneSinceStart = done - double(m_endedBeforeResume);
    const std::chrono::duration<double> passed = Steady::now() - m_began;
    if (passed.count() > kMinEstimateDelayS && doneSinceStart > 0.0) {
        now.secondsLeft = passed.count() * std::max(0.0, total - done) / doneSinceStart;
    }
    return now;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/comparison.h"
#include "engine/compare/dataset_cache.h"
#include "engine/compare/trial_directory.h"
#include "engine/core/mutex.h"
#include "engine/core/platform/folder_lock.h"
#include "engine/core/platform/system_info.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/run.h"

#include <algorithm>
#include <chrono>
#include <map>
#include <stop_token>
#include <thread>
#include <utility>

namespace gossip {

/// Executes the remaining runs of a comparison. One control thread steps through the rounds. For each round it starts
/// m_parallelRuns threads, each of which claims and executes one run after another.
/// A row is the TrialResult of a run, and plan/planning.h explains rounds. A run that cannot start is a "problem", and
/// the others go on. A "failure" stops them all.
struct Comparison::Impl {
    Impl(ComparisonPlan wanted, DataLoader load, ComparisonOptions given)
        : m_options(std::move(given)),
          m_datasetCache(std::move(load)),
          m_plan(std::make_shared<const ComparisonPlan>(std::move(wanted)))
    {}
    ~Impl() { requestStop(); }

    // --- Preparing the folder and catching up with it ---
    Result<void> prepare();
    Result<void> joinFolder(const ComparisonPlan& wanted);
    Result<void> adoptPlan(const ComparisonPlan& wanted);
    void queueRuns(std::size_t first);
    [[nodiscard]] std::vector<std::size_t> waitingRuns() const
    {
        const Lock lock(m_mutex);
        return m_waiting;
    }
    Result<bool> loadRow(std::size_t run) GOSSIP_REQUIRES(m_folderMutex);
    Result<void> loadRowsOfOthers() GOSSIP_REQUIRES(m_folderMutex);
    Result<void> catchUp() GOSSIP_REQUIRES(m_folderMutex);
    Result<void> checkDataUnchanged();
    Result<void> checkFirstRun();
    void startControlThread()
    {
        m_controlThread = std::jthread([this] { controlLoop(); });
    }
    void requestStop();

    // --- Executing runs ---
    void controlLoop();
    bool addRound();
    void workerLoop();
    /// The right to execute a run, which lasts as long as the lock.
    struct Claim {
        std::size_t run;
        platform::FolderLock lock;
    };
    std::optional<Claim> claimNextRun();
    [[nodiscard]] bool mayStartRuns() const
    {
        const Lock lock(m_mutex);
        return !m_stop.stop_requested() && !m_failure && !m_waiting.empty();
    }
    Result<std::unique_ptr<Run>> startRun(std::size_t run);
    void executeRun(std::size_t run);
    void recordProgress(std::size_t run, Run& running, const RunUpdate& update, TargetAccuracyMonitor& target);

    // --- Results and failures ---
    void recordResult(std::size_t run, const Summary& summary);
    void recordInterruption(std::size_t run);
    void recordProblem(std::size_t run, const Error& reason);
    void fail(const Error& reason);
    [[nodiscard]] ComparisonOutcome outcome() const;
    /// When results are written. Only the control thread, which writes at the start and the end, may add rounds.
    enum class Moment { afterRun, atStart, atEnd };
    Result<void> writeResults(Moment moment);
    void failOn(const Result<void>& result);
    [[nodiscard]] std::shared_ptr<const ComparisonPlan> plan() const
    {
        const Lock lock(m_mutex);
        return m_plan;
    }
    [[nodiscard]] std::vector<TrialResult> rows() const
    {
        const Lock lock(m_mutex);
        std::vector<TrialResult> all;
        for (const auto& [run, row] : m_rows) {
            all.push_back(row);
        }
        return all;
    }
    [[nodiscard]] ComparisonProgress progress() const;

    const ComparisonOptions m_options;
    int m_parallelRuns = 1;      // This and m_threads are set before the control thread starts.
    int m_threads = 1;           // Training threads per run.
    bool m_hasNewSeeds = false;  // True if the plan in the folder is to be replaced.
    compare::DatasetCache m_datasetCache;
    std::stop_source m_stop;

    Mutex m_folderMutex;  // Serializes claims, reading rows and writing tables. It is taken before m_mutex.
    compare::RowReader m_rowReader GOSSIP_GUARDED_BY(m_folderMutex);
    mutable Mutex m_mutex;
    ConditionVariable m_changed;
    std::shared_ptr<const ComparisonPlan> m_plan GOSSIP_GUARDED_BY(m_mutex);  // Replaced as a whole for each new round.
    std::map<std::size_t, TrialResult> m_rows GOSSIP_GUARDED_BY(m_mutex);
    std::vector<std::size_t> m_waiting GOSSIP_GUARDED_BY(m_mutex);  // Includes the runs that others have claimed.
    std::map<std::size_t, TrialResult> m_active GOSSIP_GUARDED_BY(m_mutex);
    std::vector<ComparisonProblem> m_problems GOSSIP_GUARDED_BY(m_mutex);
    std::optional<Error> m_failure GOSSIP_GUARDED_BY(m_mutex);
    std::size_t m_endedBeforeResume GOSSIP_GUARDED_BY(m_mutex) = 0;
    bool m_hasEnded GOSSIP_GUARDED_BY(m_mutex) = false;
    std::chrono::steady_clock::time_point m_began GOSSIP_GUARDED_BY(m_mutex);
    ComparisonOutcome m_outcome;   // Written by the control thread before it sets m_hasEnded.
    std::jthread m_controlThread;  // Declared last, so that it is joined before the other members are destroyed.
};

}  // namespace gossip

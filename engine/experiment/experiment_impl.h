// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/folder_lock.h"
#include "core/system_info.h"
#include "experiment/dataset_cache.h"

#include <gossip/core/mutex.h>
#include <gossip/experiment/experiment.h>
#include <gossip/run/run.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <deque>
#include <map>
#include <thread>
#include <utility>

namespace gossip {

/// Executes the remaining runs of an experiment. One control thread steps through the rounds. For each round it starts
/// m_workers threads, each of which executes one run after another.
struct Experiment::Impl {
    Impl(ExperimentPlan wanted, DataLoader load, ExperimentOptions given)
        : m_options(std::move(given)),
          m_datasetCache(std::move(load)),
          m_plan(std::make_shared<const ExperimentPlan>(std::move(wanted)))
    {}
    ~Impl() { requestStop(); }

    Result<void> prepare();
    Result<void> lockExistingFolder();
    Result<void> loadRowsAndQueueRuns(std::size_t first);
    Result<void> checkDataUnchanged();
    Result<void> checkFirstRun();
    void startControlThread()
    {
        m_controlThread = std::jthread([this] { controlLoop(); });
    }
    void requestStop();

    void controlLoop();
    Result<bool> addRound();
    void workerLoop();
    std::optional<std::size_t> takeNextRun();
    std::unique_ptr<Run> startRun(std::size_t run);
    void executeRun(std::size_t run);
    void recordResult(std::size_t run, const Summary& summary);
    void recordProblem(std::size_t run, const Error& reason);
    void fail(const Error& reason);
    [[nodiscard]] ExperimentOutcome outcome() const;
    void writeResults();
    [[nodiscard]] std::shared_ptr<const ExperimentPlan> plan() const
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
    [[nodiscard]] ExperimentProgress progress() const;

    const ExperimentOptions m_options;
    int m_workers = 1;  // Runs in parallel. This and m_threads are set before the control thread starts.
    int m_threads = 1;  // Training threads per run.
    experiment::DatasetCache m_datasetCache;
    std::optional<platform::FolderLock> m_lock;  // Locks the experiment's folder; each run locks its own folder.
    std::atomic<bool> m_isStopRequested{false};

    Mutex m_tableMutex;  // Serializes writes of the result files.
    mutable Mutex m_mutex;
    ConditionVariable m_changed;
    std::shared_ptr<const ExperimentPlan> m_plan GOSSIP_GUARDED_BY(m_mutex);  // Replaced as a whole for each new round.
    std::map<std::size_t, TrialResult> m_rows GOSSIP_GUARDED_BY(m_mutex);
    std::deque<std::size_t> m_waiting GOSSIP_GUARDED_BY(m_mutex);
    std::map<std::size_t, TrialResult> m_active GOSSIP_GUARDED_BY(m_mutex);
    std::vector<ExperimentProblem> m_problems GOSSIP_GUARDED_BY(m_mutex);
    std::optional<Error> m_failure GOSSIP_GUARDED_BY(m_mutex);
    std::size_t m_shardRunCount GOSSIP_GUARDED_BY(m_mutex) = 0;
    std::size_t m_ended GOSSIP_GUARDED_BY(m_mutex) = 0;  // Number of this shard's runs that have ended.
    std::size_t m_endedBeforeResume GOSSIP_GUARDED_BY(m_mutex) = 0;
    bool m_hasEnded GOSSIP_GUARDED_BY(m_mutex) = false;
    std::chrono::steady_clock::time_point m_began GOSSIP_GUARDED_BY(m_mutex);
    ExperimentOutcome m_outcome;   // Written by the control thread before it sets m_hasEnded.
    std::jthread m_controlThread;  // Declared last, so that it is joined before the other members are destroyed.
};

}  // namespace gossip

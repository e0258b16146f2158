// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/inspection.h>
#include <gossip/mutex.h>
#include <gossip/run.h>

#include "cluster/scheduler.h"
#include "cluster/weight_sums.h"
#include "distributed/part.h"
#include "exporters/onnx.h"
#include "exporters/run_folder.h"
#include "run/checkpoint.h"
#include "run/feed.h"
#include "run/recorder.h"
#include "run/setup.h"

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <variant>
#include <vector>

namespace gossip {

/// One run: the cluster, its scheduler, and the conductor's thread, which records, evaluates and writes in between.
struct Run::Impl {
    /// \param checkpoint  null: from the beginning
    Impl(RunSetup prepared, std::unique_ptr<exporters::RunFolder> folder, const RunOptions& options,
         Checkpoint* checkpoint);
    ~Impl();
    /// As the run saved itself, standing still. \param folder  null: nothing is written
    static Result<std::unique_ptr<Impl>> loaded(Checkpoint& checkpoint, const Scenario& wanted, DatasetPtr dataset,
                                                std::unique_ptr<exporters::RunFolder> folder,
                                                const RunOptions& options);
    static Result<std::unique_ptr<Impl>> resumed(const Scenario& wanted, DatasetPtr dataset, const RunOptions& options);

    static std::optional<PcShare> shareIn(const RunOptions& options);

    void begin(bool resumed);
    void conduct(bool resumed);
    Result<void> writeEvents();
    Result<void> saveState();
    double keepToHorizon();
    void leave();
    /// For the whole run, on however many PCs. \return its number; 0: not taken
    std::uint64_t order(distributed::Instruction what);
    void obey(const distributed::Order& order);
    void obey(distributed::Flow flow);
    [[nodiscard]] bool hasReachedTarget() const;
    [[nodiscard]] bool isOver(const MetricsRow& end) const;
    Result<void> takeUp(const Checkpoint& checkpoint);
    void conclude(const Result<void>& recorded);
    Result<void> writeResults();
    Result<void> writeModel(const std::string& name, ModelChoice choice, const InspectionRule& rule);
    void describeEnd(const Result<void>& recorded);
    [[nodiscard]] std::vector<std::string> classNames() const;
    void logRun(const std::string& kind, const std::string& detail = {});
    [[nodiscard]] Result<FlatArray> parametersOf(ModelChoice choice) const;
    [[nodiscard]] Result<exporters::TrainedModel> modelOf(ModelChoice choice, const InspectionRule& rule) const;
    [[nodiscard]] Result<Evaluation> evaluate(ModelChoice choice, const EvaluateOptions& options) const;
    [[nodiscard]] std::optional<Inspection> inspection() const;
    [[nodiscard]] RunState stateNow() const;
    [[nodiscard]] std::vector<Fault> timeline() const;
    void setTimeline(std::vector<Fault> faults);

    std::shared_ptr<distributed::Part> m_part;  // null on one PC
    RunSetup m_setup;
    std::unique_ptr<exporters::RunFolder> m_folder;
    Feed m_feed;
    WeightSums m_ledger;
    std::unique_ptr<Scheduler> m_scheduler;
    ClusterView& m_cluster;
    Recorder m_recorder;
    Checkpointer m_checkpointer;
    bool m_keepsState;
    std::vector<std::uint64_t> m_savedOrders;  // see Part::attach()

    mutable Mutex m_timelineMutex;  // nothing else is locked meanwhile
    std::vector<Fault> m_timeline
        GUARDED_BY(m_timelineMutex);  // as planned, also what is over; the scenario's until somebody changed it

    mutable Mutex m_mutex;
    Condition m_changed;                          // any of what it guards
    double m_horizonS GUARDED_BY(m_mutex);        // the clock goes no further
    double m_settledS GUARDED_BY(m_mutex) = 0.0;  // all that was due by then is done and recorded
    bool m_hasEnded GUARDED_BY(m_mutex) = false;
    Summary m_summary;  // written by the conductor before m_hasEnded
    std::atomic<bool> m_stopWanted{false};
    std::atomic<std::uint64_t> m_commands{0};
    std::jthread m_conductor;  // last: joined before what it uses dies
};

}  // namespace gossip

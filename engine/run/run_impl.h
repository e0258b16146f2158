// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/learning/model_files/onnx_writer.h"
#include "engine/learning/scores/inspection.h"
#include "engine/run/checkpoint.h"
#include "engine/run/clocks/scheduler.h"
#include "engine/run/folder/run_folder.h"
#include "engine/run/recorder.h"
#include "engine/run/run.h"
#include "engine/run/run_coordinator.h"
#include "engine/run/run_setup.h"
#include "engine/run/scored_model.h"
#include "engine/run/update_queue.h"
#include "engine/run/workers/lost_weight_ledger.h"

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <variant>
#include <vector>

namespace gossip {

/// The implementation of Run: the cluster, its scheduler, and the control thread that records, evaluates and writes
/// results.
struct Run::Impl {
    /// \param checkpoint  Null to start from the beginning.
    Impl(RunSetup prepared, std::unique_ptr<io::RunFolder> folder, const RunOptions& options, Checkpoint* checkpoint);
    ~Impl();
    /// Restores a run from a checkpoint without starting it.
    /// \param folder  If null, nothing is written.
    static Result<std::unique_ptr<Impl>> fromCheckpoint(Checkpoint& checkpoint, const Scenario& wanted,
                                                        DatasetPtr dataset, std::unique_ptr<io::RunFolder> folder,
                                                        const RunOptions& options);
    static Result<std::unique_ptr<Impl>> resumeFromFolder(const Scenario& wanted, DatasetPtr dataset,
                                                          const RunOptions& options);

    static std::optional<NodeShare> localShareOf(const RunOptions& options);

    void launch(bool resumed);
    void controlLoop(bool resumed);
    Result<void> writeEvents();
    Result<void> saveState();
    /// Saves or loads the part of a checkpoint that follows the scheduler's.
    /// \param commandIds  The commands that a run on several PCs has applied.
    void serialize(Archive& archive, std::vector<std::uint64_t>& commandIds);
    double waitAtHorizon();
    void leave();
    /// Issues an instruction to the whole run, across all of its processes.
    void submit(RunCommand command);
    void apply(double atS, const RunCommand& command);
    void apply(FlowCommand flow);
    [[nodiscard]] bool hasReachedTarget() const;
    [[nodiscard]] bool meetsStopLimits(const MetricsRow& end) const;
    Result<void> restoreHistory(const Checkpoint& checkpoint);
    void finalize(const Result<void>& recorded);
    void exchangeTestCounts(const ScoredModel* exported);
    [[nodiscard]] std::optional<ClusterResult> clusterResult() const;
    Result<void> writeResults(const std::optional<Inspection>& inspected);
    Result<void> writeModel(const std::string& name, ModelChoice choice, const InspectionRule& rule);
    void setOutcome(const Result<void>& recorded);
    [[nodiscard]] bool hasOutputModelDiverged() const;
    [[nodiscard]] int countDivergedWorkers() const;
    [[nodiscard]] bool hasDiverged() const;
    void accountForTransfers();
    void addWarnings();
    [[nodiscard]] std::optional<FlatArray> finalOutputModel() const;
    [[nodiscard]] FlatArray averageOf(const std::vector<int>& workers) const;
    [[nodiscard]] std::optional<int> goodClass() const;
    [[nodiscard]] std::vector<std::string> classNames() const;
    void logRun(EventKind kind, const std::string& detail = {});
    [[nodiscard]] Result<FlatArray> parametersOf(ModelChoice choice) const;
    [[nodiscard]] Result<io::TrainedModel> modelOf(ModelChoice choice, const InspectionRule& rule) const;
    [[nodiscard]] Result<Evaluation> evaluate(ModelChoice choice, const EvaluateOptions& options) const;
    [[nodiscard]] RunState stateNow() const;

    std::shared_ptr<RunCoordinator> m_coordinator;  // Null unless the run is distributed.
    RunSetup m_setup;
    std::unique_ptr<io::RunFolder> m_folder;
    UpdateQueue m_updates;
    LostWeightLedger m_ledger;
    std::unique_ptr<Scheduler> m_scheduler;
    ClusterView& m_cluster;
    Recorder m_recorder;
    Checkpointer m_checkpointer;
    bool m_keepsState;
    bool m_writesPredictions;
    bool m_writesLocalModels;
    bool m_writesBackbone;
    std::vector<std::uint64_t> m_savedCommandIds;  // See RunCoordinator::attach().

    mutable Mutex m_mutex;
    ConditionVariable m_changed;                         // Notified when any field guarded by m_mutex changes.
    double m_horizonS GOSSIP_GUARDED_BY(m_mutex);        // The clock does not advance beyond this time.
    double m_settledS GOSSIP_GUARDED_BY(m_mutex) = 0.0;  // Everything due by this time has been handled and recorded.
    bool m_hasEnded GOSSIP_GUARDED_BY(m_mutex) = false;
    // On several PCs: the result of the final averaging, and the sites' tests of it.
    std::optional<FlatArray> m_commonModel GOSSIP_GUARDED_BY(m_mutex);
    std::optional<ClusterResult> m_clusterResult GOSSIP_GUARDED_BY(m_mutex);
    Summary m_summary;  // Written by the control thread before it sets m_hasEnded.
    std::atomic<bool> m_stopRequested{false};
    std::jthread m_controlThread;  // Declared last, so that it is joined before the other members are destroyed.
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/run/checkpoint/checkpoint.h"
#include "engine/run/clocks/scheduler.h"
#include "engine/run/metrics/intervention_history.h"
#include "engine/run/recorder.h"
#include "engine/run/run.h"
#include "engine/run/run_command.h"
#include "engine/run/run_models.h"
#include "engine/run/summarize.h"
#include "engine/run/update_queue.h"
#include "engine/run/workers/lost_weight_ledger.h"

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace gossip {

/// Everything that a run has produced by its end.
struct RunEnding {
    History history;
    FinalModels models;
    std::vector<std::pair<std::string, std::string>> otherFiles = {};  ///< The names and contents of further results.
};

/// Connects the scheduler, the recorder and the folder of one process's workers. It has no thread of its own: the
/// control thread of a Run takes it through its stages, and on several PCs talks to the others between them.
class RunEngine {
public:
    /// Prepares a new run, or restores one from its folder, without starting it. Fails as Run::start() does.
    /// \param share, placement  On the distributed clock: what this process holds, and where the other workers are.
    static Result<std::unique_ptr<RunEngine>> create(const Scenario& scenario, DatasetPtr dataset,
                                                     const RunOptions& options,
                                                     const std::optional<NodeShare>& share = {},
                                                     const Placement& placement = {});

    // --- The stages, in their order. Only the control thread may call them. ---

    void begin();
    /// Lets the run proceed for a moment, after which the caller polls recorder(). On the simulated clock, it blocks
    /// while the run is at its horizon.
    /// \return False if the run has ended or can no longer be recorded.
    bool advance();
    /// Returns why the run should end before its limits, if it should: at its target, or for a search.
    [[nodiscard]] std::optional<StopCause> earlyEnd() const;
    /// Writes the new events, and returns true if a checkpoint is due. After halt(), that is the last checkpoint.
    bool prepareCheckpoint();
    /// \param commandIds  On the distributed clock: the commands whose effects are part of the state.
    [[nodiscard]] std::string captureState(std::vector<std::uint64_t> commandIds = {});
    /// Starts writing the result of captureState(). Call both only after prepareCheckpoint() has returned true.
    void writeCheckpoint(std::string bytes);
    /// Waits for the steps in flight, and freezes the end time, however long the last evaluations take.
    void halt();
    /// Takes the final record and scores the final models.
    [[nodiscard]] RunEnding conclude(const std::optional<RemoteSnapshot>& remote = {});
    /// Writes the results, releases the folder and makes wait() return.
    void finish(RunEnding ending);
    /// Takes the place of the remaining stages after one has thrown. The workers may be in the middle of a change, so
    /// nothing more is saved, and the run can be resumed from its last checkpoint as if it had been killed.
    /// The exception is an error in the user's rule, which is a result of the run and gets a summary.json.
    void fail(const Error& why);
    [[nodiscard]] Recorder& recorder() { return m_recorder; }

    // --- Any thread may call the rest. Run describes the members of the same names. ---

    /// \param atS  See PostedInterventionCommand::atS.
    void apply(const RunCommand& command, std::optional<double> atS = {});
    /// Makes the run count as stopped, and its final evaluation brief, even if it is already ending by itself.
    void markAsStopped() { m_stopRequested = true; }
    bool runUntil(double untilS);
    void setHorizon(double untilS);
    void keepEvaluating(int worker) { m_recorder.keepEvaluating(worker); }
    const Summary& wait();
    [[nodiscard]] bool hasEnded() const;
    [[nodiscard]] RunState state() const;

    [[nodiscard]] const RunSetup& setup() const { return m_setup; }
    [[nodiscard]] Scheduler& scheduler() { return *m_scheduler; }
    [[nodiscard]] UpdateQueue& updates() { return m_updates; }
    [[nodiscard]] const LostWeightLedger& ledger() const { return m_ledger; }
    [[nodiscard]] RunModels& models() { return m_models; }
    /// Returns the ids that were given to captureState() for the checkpoint from which this run has resumed.
    [[nodiscard]] const std::vector<std::uint64_t>& savedCommandIds() const { return m_savedCommandIds; }

private:
    /// \param checkpoint  Null to start from the beginning.
    RunEngine(RunSetup prepared, std::unique_ptr<RunFolder> folder, const RunOptions& options,
              const Placement& placement, Checkpoint* checkpoint);
    /// Does the work of create() for RunOptions::resume.
    static Result<std::unique_ptr<RunEngine>> restore(const Scenario& scenario, DatasetPtr dataset,
                                                      const RunOptions& options, const std::optional<NodeShare>& share,
                                                      const Placement& placement);
    /// Saves or loads the part of a checkpoint that follows the scheduler's.
    void serialize(Archive& archive, std::vector<std::uint64_t>& commandIds);
    Result<void> restoreHistory(const Checkpoint& checkpoint);
    [[nodiscard]] bool isFinishedInFolder() const;
    [[nodiscard]] bool meetsStopLimits(const MetricsRow& end) const;
    double waitAtHorizon();
    [[nodiscard]] EndReason finalEndReason(const FinalModels& models) const;
    void addCommunicationTo(History& history) const;
    void applyFlow(FlowCommand flow);
    void stopLocally();
    void releaseFolderAndWaiters();
    void logRun(EventKind kind, const std::string& detail = {});
    void logEnd();  ///< Logs how the run ended, according to m_summary.
    /// Stores the error of \p written in m_failure, which ends the run, unless there has been an earlier one.
    void keepFirstFailure(const Result<void>& written);
    Result<void> writeEvents();
    Result<void> writeManualInterventions();
    Result<void> writeResults(const RunEnding& ending);

    const RunOptions m_options;
    const RunSetup m_setup;
    std::unique_ptr<RunFolder> m_folder;
    InterventionHistory m_interventionHistory{m_setup.scenario};
    int m_writtenManualChanges = 0;  // How many of the user's changes scenario.json contains.
    UpdateQueue m_updates;
    LostWeightLedger m_ledger;
    std::unique_ptr<Scheduler> m_scheduler;
    GroupView& m_group;
    Recorder m_recorder;
    Checkpointer m_checkpointer;
    RunModels m_models{m_setup, m_group, m_recorder};
    std::vector<std::uint64_t> m_savedCommandIds;
    std::optional<Error> m_failure;
    bool m_isHalted = false;
    bool m_hasLastCheckpoint = false;

    mutable Mutex m_mutex;
    ConditionVariable m_changed;                         // Notified when any field guarded by m_mutex changes.
    double m_horizonS GOSSIP_GUARDED_BY(m_mutex);        // The clock does not advance beyond this time.
    double m_settledS GOSSIP_GUARDED_BY(m_mutex) = 0.0;  // Everything due by this time has been handled and recorded.
    bool m_hasEnded GOSSIP_GUARDED_BY(m_mutex) = false;
    Summary m_summary;  // Written by the control thread before it sets m_hasEnded.
    // Set by markAsStopped(). It cuts the final evaluation short, and it also tells a user's stop from a reached
    // target, which are both EndReason::requested to the scheduler.
    std::atomic<bool> m_stopRequested{false};
};

/// Describes the exception that is being handled, which is usually a lack of memory or of threads.
Error errorOfCurrentException();

}  // namespace gossip

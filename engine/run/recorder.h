// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/clocks/scheduler.h"
#include "engine/run/evaluation/evaluation_schedule.h"
#include "engine/run/evaluation/record_scorer.h"
#include "engine/run/folder/run_folder.h"
#include "engine/run/metrics/consensus_rate.h"
#include "engine/run/metrics/target_tracker.h"
#include "engine/run/remote_snapshot.h"
#include "engine/run/update_queue.h"

#include <algorithm>
#include <atomic>
#include <deque>
#include <utility>

namespace gossip {

/// Measures a running worker group. It takes a record every `recording.every_s` and at each evaluation, and publishes
/// the records in time order to the UpdateQueue and the run folder. The EvaluationSchedule says when to evaluate, and
/// the RecordScorer does it. On the live clock, evaluations run as jobs alongside the workers' steps, one at a time;
/// one that falls due meanwhile is skipped. The simulated clock waits for each evaluation.
///
/// Threading: used by the thread that calls Scheduler::advance(), which must call poll() after each advance.
class Recorder {
public:
    /// \param folder  If null, nothing is written.
    Recorder(const RunSetup& setup, Scheduler& scheduler, UpdateQueue& updates, RunFolder* folder,
             const RunOptions& options);

    /// Takes the record at time 0. Call it before the worker group starts.
    void recordStart();
    /// What poll() does with an evaluation that is due. Only a run on several PCs does not always start it: it
    /// postpones the evaluation until the other nodes have replied, and skips it if an observer (Placement::kObserver)
    /// evaluates all models.
    enum class DueEvaluation { start, postpone, skip };
    [[nodiscard]] bool isEvaluationDue(double nowS) const;
    /// Takes any record that is due and publishes those that are finished.
    /// \param remote  For an evaluation: what is known about the workers in other processes.
    void poll(DueEvaluation action = DueEvaluation::start, const std::optional<RemoteSnapshot>& remote = {});
    /// Returns the time of the next record, in seconds of the run's clock.
    [[nodiscard]] double nextS() const { return std::min(m_nextRecordS, m_schedule.nextS()); }
    /// Returns true if all records have been published. The state may be saved only then, and only within
    /// Scheduler::runQuiesced().
    [[nodiscard]] bool isFlushed() const { return m_pending.empty(); }
    /// Publishes all pending records, blocking until their evaluations are done.
    void flush() { publish(true); }
    /// Loading replaces recordStart() in a resumed run, and must be followed by resume().
    void serialize(Archive& archive);
    /// Continues after \p past, the records up to the checkpoint, of which there must be at least one.
    void resume(const std::vector<Record>& past);
    /// Takes the final record, with an evaluation on all samples, and blocks until it is done. The worker group must
    /// have ended. That can take many seconds, so once \p isStopped is true, the evaluation covers only a part of the
    /// samples and workers; see FinalModels::isBrief.
    /// \return The record, and the models that it scores, with their probabilities.
    std::pair<Record, FinalModels> finish(const std::optional<FlatArray>& outputModel,
                                          const std::optional<RemoteSnapshot>& remote,
                                          const std::atomic<bool>& isStopped);
    /// Returns the latest published record, or an empty one, for a run that cannot take a final record.
    [[nodiscard]] Record takeLastRecord() { return std::move(m_lastRecord).value_or(Record()); }
    /// Returns the first write error, or success if everything so far was written.
    [[nodiscard]] const Result<void>& writeStatus() const { return m_writeStatus; }
    /// See Run::keepEvaluating(). May be called from any thread.
    void keepEvaluating(int worker) { m_scorer.keepEvaluating(worker); }

    /// Returns the row of the latest published record, or an empty one.
    [[nodiscard]] MetricsRow latestMetrics() const { return m_lastRecord ? m_lastRecord->metrics : MetricsRow(); }
    [[nodiscard]] const metrics::TargetTracker& target() const { return m_target; }
    [[nodiscard]] const metrics::ConsensusRate& consensusRate() const { return m_consensusRate; }
    /// Returns true if evaluations include the validation set. May be called from any thread, like the next.
    [[nodiscard]] bool usesValidation() const { return m_scorer.usesValidation(); }
    [[nodiscard]] const KeptModels& kept() const { return m_kept; }
    [[nodiscard]] double evaluationCpuSeconds() const { return m_evaluationCpuSeconds; }

private:
    [[nodiscard]] GroupSnapshot snapshotAt(double nowS);
    [[nodiscard]] bool isDistributed() const { return m_scenario.clock == Clock::distributed; }
    void takeRecord(double nowS, EvaluationScope scope, const std::optional<RemoteSnapshot>& remote = {},
                    std::optional<FlatArray> finalOutput = {});
    void takeFinalRecord(double nowS, const std::optional<FlatArray>& outputModel,
                         const std::optional<RemoteSnapshot>& remote, const std::atomic<bool>& isStopped);
    void publish(bool wait);
    void write(const Record& record, bool evaluated);

    const Scenario& m_scenario;
    GroupView& m_group;
    Scheduler& m_scheduler;
    const bool m_hasModels;  ///< False for the workloads without data.
    UpdateQueue& m_updates;
    RunFolder* m_folder;
    metrics::TargetTracker m_target;
    metrics::ConsensusRate m_consensusRate;
    EvaluationSchedule m_schedule;
    KeptModels m_kept;
    RecordScorer m_scorer;
    std::deque<PendingRecord> m_pending;
    double m_nextRecordS = 0.0;
    double m_evaluationCpuSeconds = 0.0;
    std::optional<Record> m_lastRecord;
    double m_lastRecordS = -1.0;  ///< Time of the latest record taken.
    MetricsRow m_lastScores;      ///< The latest published row that has scores.
    Result<void> m_writeStatus;
};

}  // namespace gossip

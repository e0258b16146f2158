// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/clocks/scheduler.h"
#include "engine/run/evaluation_job.h"
#include "engine/run/folder/run_folder.h"
#include "engine/run/last_complete_model.h"
#include "engine/run/metrics/consensus_rate.h"
#include "engine/run/metrics/sample_chooser.h"
#include "engine/run/metrics/target_tracker.h"
#include "engine/run/remote_snapshot.h"
#include "engine/run/run_setup.h"
#include "engine/run/scored_model.h"
#include "engine/run/update_queue.h"
#include "engine/run/worker_sample.h"

#include <algorithm>
#include <atomic>
#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <utility>

namespace gossip {

/// Measures a running worker group. It takes a record every `recording.every_s` and at each evaluation, and publishes
/// the records in time order to the UpdateQueue and the run folder. On the live clock, evaluations run as jobs
/// alongside the workers' steps, one at a time, each followed by an equally long break; an evaluation that falls due
/// meanwhile is skipped. By default they also keep within kMaxEvaluationShare of the threads' time. The simulated clock
/// waits for each evaluation. A SampleChooser picks the samples of an evaluation. If the time to the target hinges on
/// its result, the local models are evaluated again on all samples.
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
    [[nodiscard]] double nextS() const { return std::min(m_nextRecordS, m_nextEvaluationS); }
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
    void keepEvaluating(int worker);

    /// Returns the row of the latest published record, or an empty one.
    [[nodiscard]] MetricsRow latestMetrics() const { return m_lastRecord ? m_lastRecord->metrics : MetricsRow(); }
    [[nodiscard]] const metrics::TargetTracker& target() const { return m_target; }
    [[nodiscard]] const metrics::ConsensusRate& consensusRate() const { return m_consensusRate; }
    /// Returns true if evaluations include the validation set. May be called from any thread.
    [[nodiscard]] bool usesValidation() const { return m_usesValidation; }
    /// The output model with the best validation score so far, or the latest of equally good ones.
    struct BestModel {
        double score = 0.0;
        FlatArray parameters;
    };
    /// Returns null before the first evaluation and without a validation set. May be called from any thread.
    [[nodiscard]] std::shared_ptr<const BestModel> best() const;
    /// Returns true if the latest validation score was worse than an earlier one.
    [[nodiscard]] bool isPastBest() const;
    [[nodiscard]] const LastCompleteModel& lastComplete() const { return m_lastComplete; }
    [[nodiscard]] double evaluationCpuSeconds() const { return m_evaluationCpuSeconds; }

private:
    /// Which samples and workers the evaluation of a record covers.
    enum class Scope {
        none,    ///< The record has no evaluation.
        subset,  ///< During the run: `evaluation.samples` samples, and a sample of the workers.
        brief,   ///< The final evaluation of a stopped run: a few times as many samples, of equal weight.
        whole    ///< The usual final evaluation, on all samples.
    };
    /// The indices in an EvaluationJob of one model on the test set and on the validation set.
    struct PlannedModel {
        int worker = ModelChoice::kOutput;
        std::optional<std::size_t> test = {};
        std::optional<std::size_t> validation = {};
    };
    using ModelPlanner = std::function<PlannedModel(int worker, const FlatArray& model)>;
    /// A record that awaits its evaluation.
    struct PendingRecord {
        Record record;
        Scope scope = Scope::none;
        std::shared_ptr<EvaluationJob> job;  ///< Null if the record needs no evaluation.
        bool isComplete = true;              ///< See GroupSnapshot::isComplete.
        double snapshotCpuS = 0.0;           ///< The CPU time that copying, averaging and comparing the models took.
        WorkerSample sample;
        std::vector<PlannedModel> workers;  ///< The models of `sample`.
        std::vector<PlannedModel> watched;  ///< Further workers, whose scores enter only their own rows.
        std::vector<PlannedModel> latest;   ///< The latest models of `sample`; see MetricsRow::latestScore.
        std::optional<PlannedModel> output;
        std::vector<PlannedModel> beforeLoss;      ///< Only in the final record; see LastCompleteModel::candidates().
        std::optional<std::size_t> bestCandidate;  ///< The output model on the validation samples.
        ChosenSamplesPtr testSamples;
        ChosenSamplesPtr validationSamples;
        PlannedModel survey;  ///< See SampleChooser.
        /// Set once the local models are evaluated again on all samples: what the first evaluation took.
        std::optional<double> estimateCpuS;

        [[nodiscard]] bool isFinal() const { return scope == Scope::brief || scope == Scope::whole; }
        [[nodiscard]] ScoredModel resultOf(const PlannedModel& planned) const;  ///< The job must be done.
    };
    [[nodiscard]] GroupSnapshot snapshotAt(double nowS);
    [[nodiscard]] bool isDistributed() const { return m_scenario.clock == Clock::distributed; }
    [[nodiscard]] bool onlyValidates(const PendingRecord& pending) const
    {
        return m_testsOnlyAtEnd && !pending.isFinal();
    }
    void takeRecord(double nowS, Scope scope, const std::optional<RemoteSnapshot>& remote = {},
                    std::optional<FlatArray> finalOutput = {});
    [[nodiscard]] bool canEndBriefly() const;
    void takeFinalRecord(double nowS, const std::optional<FlatArray>& outputModel,
                         const std::optional<RemoteSnapshot>& remote, const std::atomic<bool>& isStopped);
    void scheduleEvaluation(const MetricsRow& latest);
    [[nodiscard]] PlannedModel planModel(int worker, FlatArray parameters, PendingRecord& pending) const;
    void planOutputModel(const GroupSnapshot& snapshot, PendingRecord& pending) const;
    void planWorkers(const GroupSnapshot& snapshot, PendingRecord& pending) const;
    [[nodiscard]] static std::vector<PlannedModel> planSample(const std::vector<int>& living,
                                                              const std::vector<FlatArray>& models,
                                                              const WorkerSample& sample, const ModelPlanner& plan);
    void planWatchedWorkers(const GroupSnapshot& snapshot, PendingRecord& pending) const;
    void planSamples(PendingRecord& pending) const;
    void planSurvey(PendingRecord& pending) const;
    [[nodiscard]] bool repeatIfTargetHingesOn(PendingRecord& pending);
    void launch(const std::shared_ptr<EvaluationJob>& job, double intervalS);
    void enterIntoRow(const PlannedModel& planned, PendingRecord& pending) const;
    [[nodiscard]] std::vector<ScoredModel> enterWorkerScores(PendingRecord& pending) const;
    [[nodiscard]] std::optional<double> meanScore(const PendingRecord& pending, const std::vector<PlannedModel>& models,
                                                  std::optional<std::size_t> PlannedModel::*split) const;
    void complete(PendingRecord& pending);
    [[nodiscard]] std::map<std::uint32_t, int> answersOnExamples(const Evaluation& evaluation) const;
    void keepIfBest(const EvaluationJob& job, std::size_t model);
    BeforeLoss chooseModelBeforeLoss(const PendingRecord& pending);
    void leaveTimeForTraining(const PendingRecord& finished);
    void publish(bool wait);
    void write(const Record& record, bool evaluated);

    const Scenario& m_scenario;
    GroupView& m_group;
    Scheduler& m_scheduler;
    std::shared_ptr<const nn::Net> m_net;
    std::shared_ptr<const TrainingData> m_data;
    UpdateQueue& m_updates;
    RunFolder* m_folder;
    metrics::TargetTracker m_target;
    metrics::ConsensusRate m_consensusRate;
    std::deque<PendingRecord> m_pending;
    double m_nextRecordS = 0.0;
    double m_nextEvaluationS = 0.0;
    double m_cooldownUntilS = 0.0;  ///< On the live clock, no evaluation starts before this time.
    double m_evaluationCpuSeconds = 0.0;
    double m_lastCostS = 0.0;  ///< The cost of the latest evaluation; see affordableIntervalS().
    FinalModels m_finalModels;
    LastCompleteModel m_lastComplete;
    const std::vector<std::uint32_t> m_examples;  ///< See exampleSamples().
    std::optional<SampleChooser> m_testSamples;   ///< Unset for workloads without data, like the next.
    std::optional<SampleChooser> m_validationSamples;
    std::uint64_t m_evaluations = 0;  ///< The number that have been completed.
    int m_targetChecks = 0;           ///< How often repeatIfTargetHingesOn() has repeated one.
    const bool m_usesValidation;
    const bool m_testsOnlyAtEnd;           ///< See RunOptions.
    const bool m_servesSearch;             ///< See RunOptions::search.
    const bool m_testsLatestModels;        ///< See RunOptions.
    const std::size_t m_maxScoredWorkers;  ///< The limit for sampleWorkers() during the run.
    const int m_mapSide;                   ///< DecisionMap::side, or 0 if the run draws no maps.
    double m_lastValidationScore = 0.0;    ///< The latest validation score of the output model.
    mutable Mutex m_bestMutex;
    std::shared_ptr<const BestModel> m_best GOSSIP_GUARDED_BY(m_bestMutex);
    mutable Mutex m_watchedMutex;
    std::set<int> m_watchedWorkers GOSSIP_GUARDED_BY(m_watchedMutex);  ///< See keepEvaluating().
    std::optional<Record> m_lastRecord;
    double m_lastRecordS = -1.0;  ///< Time of the latest record taken.
    MetricsRow m_lastScores;      ///< The latest published row that has scores.
    Result<void> m_writeStatus;
};

}  // namespace gossip

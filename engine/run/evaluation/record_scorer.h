// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/clocks/scheduler.h"
#include "engine/run/evaluation/kept_models.h"
#include "engine/run/evaluation/pending_record.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/run/run_setup.h"

#include <functional>
#include <map>
#include <set>
#include <utility>

namespace gossip {

/// Evaluates the models of a snapshot, and enters their scores into its record. A SampleChooser picks the samples. If
/// the time to the target hinges on the result, the local models are evaluated again on all samples.
///
/// Threading: used by the Recorder's thread, except where a member says otherwise.
class RecordScorer {
public:
    /// \param kept  Gets the candidates for the best model, and must outlive this object.
    RecordScorer(const RunSetup& setup, Scheduler& scheduler, const RunOptions& options, KeptModels& kept);

    /// Gives \p pending the job that evaluates \p snapshot, as far as its scope says.
    /// \param finalOutput  For the final record: the model that the run exports.
    void plan(const GroupSnapshot& snapshot, std::optional<FlatArray> finalOutput, PendingRecord& pending) const;
    /// Lets the scheduler's threads work on \p job, which should be done well within \p intervalS.
    void launch(const std::shared_ptr<EvaluationJob>& job, double intervalS);
    /// Replaces the finished job of \p pending, and returns true, if the target would otherwise count on a few samples.
    [[nodiscard]] bool repeatIfTargetHingesOn(PendingRecord& pending, const TargetAccuracyMonitor& target);
    /// Enters the results of the finished job of \p pending into its record.
    void complete(PendingRecord& pending);
    /// Returns the models that the final record scores, once complete() has had it.
    [[nodiscard]] FinalModels takeFinalModels() { return std::move(m_finalModels); }

    /// Returns true if a stopped run would save time by a final evaluation with EvaluationScope::brief.
    [[nodiscard]] bool canEndBriefly() const;
    /// See Run::keepEvaluating(). May be called from any thread, like the next.
    void keepEvaluating(int worker);
    [[nodiscard]] bool usesValidation() const { return m_usesValidation; }

    void serialize(Archive& archive);

private:
    using ModelPlanner = std::function<PlannedModel(int worker, const FlatArray& model)>;

    [[nodiscard]] bool onlyValidates(const PendingRecord& pending) const
    {
        return m_testsOnlyAtEnd && !pending.isFinal();
    }
    [[nodiscard]] PlannedModel planModel(int worker, FlatArray parameters, PendingRecord& pending) const;
    void planOutputModel(const GroupSnapshot& snapshot, PendingRecord& pending) const;
    void planWorkers(const GroupSnapshot& snapshot, PendingRecord& pending) const;
    [[nodiscard]] static std::vector<PlannedModel> planSample(const std::vector<int>& living,
                                                              const std::vector<FlatArray>& models,
                                                              const WorkerSample& sample, const ModelPlanner& plan);
    void planWatchedWorkers(const GroupSnapshot& snapshot, PendingRecord& pending) const;
    void planSamples(PendingRecord& pending) const;
    void planSurvey(PendingRecord& pending) const;
    void enterIntoRow(const PlannedModel& planned, PendingRecord& pending) const;
    [[nodiscard]] std::vector<ScoredModel> enterWorkerScores(PendingRecord& pending) const;
    [[nodiscard]] std::optional<double> meanScore(const PendingRecord& pending, const std::vector<PlannedModel>& models,
                                                  std::optional<std::size_t> PlannedModel::*split) const;
    [[nodiscard]] std::map<std::uint32_t, int> answersOnExamples(const Evaluation& evaluation) const;
    void planExportCandidates(PendingRecord& pending) const;
    void chooseExport(const PendingRecord& pending, FinalModels& models);

    const Scenario& m_scenario;
    Scheduler& m_scheduler;
    KeptModels& m_kept;
    std::shared_ptr<const nn::Net> m_net;
    std::shared_ptr<const TrainingData> m_data;
    const std::vector<std::uint32_t> m_examples;  ///< See exampleSamples().
    std::optional<SampleChooser> m_testSamples;   ///< Unset for workloads without data, like the next.
    std::optional<SampleChooser> m_validationSamples;
    std::uint64_t m_evaluations = 0;  ///< The number that have been completed.
    FinalModels m_finalModels;
    const bool m_usesValidation;
    const bool m_testsOnlyAtEnd;  ///< See RunOptions, like the next.
    const bool m_testsLatestModels;
    const std::size_t m_maxScoredWorkers;  ///< The limit for sampleWorkers() during the run.
    const int m_mapSide;                   ///< DecisionMap::side, or 0 if the run draws no maps.
    mutable Mutex m_watchedMutex;
    std::set<int> m_watchedWorkers GOSSIP_GUARDED_BY(m_watchedMutex);  ///< See keepEvaluating().
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/evaluation_job.h"
#include "engine/run/metrics/records.h"
#include "engine/run/metrics/sample_chooser.h"
#include "engine/run/scored_model.h"
#include "engine/run/worker_sample.h"

#include <memory>
#include <optional>
#include <vector>

namespace gossip {

/// Which samples and workers the evaluation of a record covers.
enum class EvaluationScope {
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

/// A model that could be the default export, with its indices in an EvaluationJob.
struct ExportCandidate {
    KeptModel kind = KeptModel::mean;
    std::optional<std::size_t> choice = {};  ///< See EvaluationJob::addForChoice().
    std::optional<std::size_t> test = {};    ///< It is only reported, and must not decide.
};

/// A record that awaits its evaluation.
struct PendingRecord {
    Record record;
    EvaluationScope scope = EvaluationScope::none;
    std::shared_ptr<EvaluationJob> job;  ///< Null if the record needs no evaluation.
    bool isComplete = true;              ///< See GroupSnapshot::isComplete.
    double snapshotCpuS = 0.0;           ///< The CPU time that copying, averaging and comparing the models took.
    WorkerSample sample;
    std::vector<PlannedModel> workers;  ///< The models of `sample`.
    std::vector<PlannedModel> watched;  ///< Further workers, whose scores enter only their own rows.
    std::vector<PlannedModel> latest;   ///< The latest models of `sample`; see MetricsRow::latestScore.
    std::optional<PlannedModel> output;
    /// Only in the final record: LastCompleteModel::candidates(), the best model and the output model, in this order.
    std::vector<ExportCandidate> candidates;
    std::optional<std::size_t> bestCandidate;  ///< The output model on the validation samples.
    ChosenSamplesPtr testSamples;
    ChosenSamplesPtr validationSamples;
    PlannedModel survey;  ///< See SampleChooser.
    /// Set once the local models are evaluated again on all samples: what the first evaluation took.
    std::optional<double> estimateCpuS;

    [[nodiscard]] bool isFinal() const { return scope == EvaluationScope::brief || scope == EvaluationScope::whole; }
    [[nodiscard]] ScoredModel resultOf(const PlannedModel& planned) const;  ///< The job must be done.
};

}  // namespace gossip

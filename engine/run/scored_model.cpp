// SPDX-License-Identifier: GPL-3.0-or-later
#include "run/scored_model.h"

#include <gossip/metrics/inspection.h>
#include <gossip/metrics/learning_check.h>
#include <gossip/metrics/primary_metric.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>

namespace gossip {

namespace {

SplitPredictions splitPredictionsOf(const Evaluation& evaluation, const LabeledSamples& split,
                                    std::optional<int> goodClass)
{
    SplitPredictions answers{split.labels, std::vector<std::uint16_t>(split.count()),
                             std::vector<double>(goodClass ? split.count() : 0)};
    const std::size_t classes = evaluation.confusion.size();
    for (std::size_t row = 0; row < evaluation.sampleIndices.size(); ++row) {
        const auto probabilities = std::span(evaluation.probabilities).subspan(row * classes, classes);
        const std::uint32_t sample = evaluation.sampleIndices[row];
        answers.predicted[sample] = std::uint16_t(std::ranges::max_element(probabilities) - probabilities.begin());
        if (goodClass) {
            answers.defectScores[sample] = defectScore(probabilities, *goodClass);
        }
    }
    return answers;
}

}  // namespace

std::optional<double> meanScore(const std::vector<ScoredModel>& models, Evaluation ScoredModel::*split, Metric metric)
{
    double sum = 0.0;
    std::size_t workers = 0;
    for (const ScoredModel& model : models) {
        if (const Evaluation& own = model.*split; !own.confusion.empty()) {
            sum += scoreOf(own, metric) * double(model.workers.size());
            workers += model.workers.size();
        }
    }
    return workers == 0 ? std::nullopt : std::optional(sum / double(workers));
}

bool hasLearned(const ScoredModel& model, const Dataset& data, std::optional<int> goodClass)
{
    if (!failedToLearn(model.test.confusion)) {
        return true;
    }
    const auto inspected = goodClass ? computeInspection(data, *goodClass, model.test, model.validation) : std::nullopt;
    return inspected && separatesDefects(*inspected);
}

std::vector<ClassCounts> testCountsOf(const ScoredModel& model, const Dataset& data, std::optional<int> goodClass)
{
    const SplitPredictions answers = splitPredictionsOf(model.test, data.test, goodClass);
    std::vector<ClassCounts> counts(data.classNames.size());
    for (std::size_t sample = 0; sample < data.test.count(); ++sample) {
        ClassCounts& own = counts[data.test.labels[sample]];
        ++own.tested;
        own.correct += answers.predicted[sample] == data.test.labels[sample] ? 1 : 0;
        // The model in use judges by its threshold, and may reject a piece whose most probable class is the good one.
        own.calledGood += goodClass && answers.defectScores[sample] < InspectionRule().threshold ? 1 : 0;
    }
    return counts;
}

std::vector<ModelPredictions> predictionsOf(const std::vector<ScoredModel>& models, const Dataset& data,
                                            std::optional<int> goodClass)
{
    std::vector<ModelPredictions> all;
    for (const ScoredModel& model : models) {
        for (const int worker : model.workers) {
            all.push_back({worker, splitPredictionsOf(model.test, data.test, goodClass),
                           splitPredictionsOf(model.validation, data.validation, goodClass)});
        }
    }
    std::ranges::sort(all, {}, &ModelPredictions::worker);
    return all;
}

}  // namespace gossip

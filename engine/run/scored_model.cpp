// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/scored_model.h"

#include "engine/learning/scores/class_scores.h"
#include "engine/learning/scores/inspection.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <span>

namespace gossip {

namespace {

SplitPredictions splitPredictionsOf(const Evaluation& evaluation, const LabeledSamples& split,
                                    std::optional<int> goodClass)
{
    SplitPredictions answers;
    if (evaluation.detection) {
        for (const PartAnswer& part : evaluation.detection->parts) {
            answers.labels.push_back(std::uint16_t(part.truth));
            answers.predicted.push_back(std::uint16_t(part.predicted));
            answers.defectScores.push_back(1.0 / (1.0 + std::exp(-part.score)));
        }
        return answers;
    }
    answers.labels = split.labels;
    answers.predicted.resize(split.count());
    if (goodClass) {
        answers.defectScores.resize(split.count());
    }
    const std::size_t classes = evaluation.confusion.size();
    for (std::size_t row = 0; row < evaluation.sampleIndices.size(); ++row) {
        const auto probabilities = std::span(evaluation.probabilities).subspan(row * classes, classes);
        const std::uint32_t sample = evaluation.sampleIndices[row];
        answers.predicted[sample] = std::uint16_t(std::ranges::max_element(probabilities) - probabilities.begin());
        if (goodClass) {
            answers.defectScores[sample] = defectProbability(probabilities, *goodClass);
        }
    }
    return answers;
}

}  // namespace

const ScoredModel* FinalModels::exported() const
{
    if (output) {
        return &*output;
    }
    return local.empty() ? nullptr : &local.front();
}

std::vector<ClassScore> classScoresOf(const FinalModels& models, const std::vector<std::string>& classNames)
{
    assert(models.exported() != nullptr);
    std::vector<ClassScore> scores = classScores(models.exported()->test.confusion, classNames);
    for (std::size_t k = 0; k < scores.size(); ++k) {
        std::uint64_t correct = 0;
        std::uint64_t answers = 0;
        for (const ScoredModel& model : models.local) {
            if (model.isScored) {
                correct += model.test.confusion[k][k];
                answers += scores[k].samples;
            }
        }
        if (answers > 0) {
            scores[k].localRecall = double(correct) / double(answers);
        }
    }
    return scores;
}

std::vector<ModelPredictions> predictionsOf(const FinalModels& models, const Dataset& data,
                                            std::optional<int> goodClass)
{
    std::vector<ModelPredictions> all;
    const auto add = [&](const ScoredModel& model) {
        all.push_back({model.worker, splitPredictionsOf(model.test, data.test, goodClass),
                       splitPredictionsOf(model.validation, data.validation, goodClass)});
    };
    if (models.output) {
        add(*models.output);
    }
    for (const ScoredModel& model : models.local) {
        if (model.isScored) {
            add(model);
        }
    }
    return all;
}

}  // namespace gossip

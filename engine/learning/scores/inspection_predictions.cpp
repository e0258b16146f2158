// SPDX-License-Identifier: GPL-3.0-or-later
// Per-image analysis of predictions: misclassifications and accuracy per site.
#include "engine/learning/scores/detection.h"
#include "engine/learning/scores/evaluation.h"
#include "engine/learning/scores/inspection.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

/// A view of the predictions of one evaluation, indexed by row in evaluation order.
class PredictionView {
public:
    explicit PredictionView(const Evaluation& evaluation) : m_evaluation(evaluation)
    {
        if (!evaluation.sampleIndices.empty()) {
            m_classes = evaluation.probabilities.size() / evaluation.sampleIndices.size();
        }
    }
    /// Returns the class with the highest probability.
    [[nodiscard]] int predictedClass(std::size_t row) const
    {
        const auto first = m_evaluation.probabilities.begin() + std::ptrdiff_t(row * m_classes);
        return int(std::max_element(first, first + std::ptrdiff_t(m_classes)) - first);
    }
    [[nodiscard]] float probability(std::size_t row, int classIndex) const
    {
        return m_evaluation.probabilities[row * m_classes + std::size_t(classIndex)];
    }

private:
    const Evaluation& m_evaluation;
    std::size_t m_classes = 0;
};

std::vector<SiteScore> siteDetectionRates(const Detection& detection, const Dataset& dataset)
{
    std::vector<std::vector<PartAnswer>> defects(dataset.groupNames.size());
    for (const PartAnswer& part : detection.parts) {
        if (part.truth != detection.goodClass) {
            defects[dataset.test.groups[part.sample]].push_back(part);
        }
    }
    std::vector<SiteScore> scores;
    for (std::size_t site = 0; site < defects.size(); ++site) {
        if (!defects[site].empty()) {
            const double rate = detectionRateOf(defects[site], detection.goodClass);
            scores.push_back({dataset.groupNames[site], rate, defects[site].size()});
        }
    }
    return scores;
}

/// Returns the answer for each sample or, with a threshold, for each part.
std::vector<Mistake> answersOf(const Evaluation& evaluation, const LabeledSamples& images)
{
    std::vector<Mistake> answers;
    if (evaluation.detection) {
        for (const PartAnswer& part : evaluation.detection->parts) {
            answers.push_back({part.sample, part.truth, part.predicted});
        }
        return answers;
    }
    const PredictionView predictions(evaluation);
    for (std::size_t row = 0; row < evaluation.sampleIndices.size(); ++row) {
        const std::uint32_t image = evaluation.sampleIndices[row];
        answers.push_back({image, images.labels[image], predictions.predictedClass(row)});
    }
    return answers;
}

}  // namespace

std::vector<SiteScore> siteScores(const Evaluation& evaluation, const Dataset& dataset, Metric metric)
{
    const LabeledSamples& test = dataset.test;
    const bool hasOneUnnamedSite = dataset.fold && dataset.fold->sites.size() == 1;
    if (test.groups.size() < test.count() || hasOneUnnamedSite) {
        return {};
    }
    if (evaluation.detection) {
        return siteDetectionRates(*evaluation.detection, dataset);
    }
    std::vector<std::vector<std::size_t>> rowsOfSite(dataset.groupNames.size());
    for (std::size_t row = 0; row < evaluation.sampleIndices.size(); ++row) {
        rowsOfSite[test.groups[evaluation.sampleIndices[row]]].push_back(row);
    }
    const PredictionView predictions(evaluation);
    const std::size_t classes = evaluation.confusion.size();
    std::vector<SiteScore> scores;
    for (std::size_t site = 0; site < rowsOfSite.size(); ++site) {
        if (rowsOfSite[site].empty()) {
            continue;
        }
        std::vector confusion(classes, std::vector<std::uint64_t>(classes));
        for (const std::size_t row : rowsOfSite[site]) {
            const std::size_t truth = test.labels[evaluation.sampleIndices[row]];
            const auto predicted = std::size_t(predictions.predictedClass(row));
            ++confusion[truth][predicted];
        }
        scores.push_back({dataset.groupNames[site], scoreOf(confusion, metric), rowsOfSite[site].size()});
    }
    return scores;
}

std::vector<ConfidentMistake> mistakesByConfidence(const Evaluation& evaluation, const LabeledSamples& images)
{
    const PredictionView predictions(evaluation);
    std::vector<std::size_t> rowOfImage(images.count());
    for (std::size_t row = 0; row < evaluation.sampleIndices.size(); ++row) {
        rowOfImage[evaluation.sampleIndices[row]] = row;
    }
    std::vector<ConfidentMistake> found;
    for (const Mistake& answer : answersOf(evaluation, images)) {
        const float probability = predictions.probability(rowOfImage[answer.image], answer.predicted);
        if (answer.predicted != answer.truth && std::isfinite(probability)) {
            found.push_back({answer, probability});
        }
    }
    std::stable_sort(found.begin(), found.end(),
                     [](const auto& a, const auto& b) { return a.probability > b.probability; });
    return found;
}

}  // namespace gossip

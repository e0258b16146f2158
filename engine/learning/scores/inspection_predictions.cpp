// SPDX-License-Identifier: GPL-3.0-or-later
// Per-image analysis of predictions: misclassifications and accuracy per site.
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

}  // namespace

std::vector<SiteScore> siteScores(const Evaluation& evaluation, const Dataset& dataset, Metric metric)
{
    const LabeledSamples& test = dataset.test;
    if (test.groups.size() < test.count()) {
        return {};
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
    std::vector<ConfidentMistake> found;
    for (std::size_t row = 0; row < evaluation.sampleIndices.size(); ++row) {
        const std::uint32_t image = evaluation.sampleIndices[row];
        const int truth = images.labels[image];
        const int predicted = predictions.predictedClass(row);
        const float probability = predictions.probability(row, predicted);
        if (predicted != truth && std::isfinite(probability)) {
            found.push_back({{image, truth, predicted}, probability});
        }
    }
    std::stable_sort(found.begin(), found.end(),
                     [](const auto& a, const auto& b) { return a.probability > b.probability; });
    return found;
}

}  // namespace gossip

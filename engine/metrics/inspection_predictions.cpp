// SPDX-License-Identifier: GPL-3.0-or-later
// Per-image analysis of predictions: misclassifications, accuracy per site, and the paired comparison of two models.
#include <gossip/metrics/inspection.h>

#include <gossip/metrics/primary_metric.h>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace gossip {

namespace {

/// A view of the predictions of one evaluation, indexed by row in evaluation order.
class PredictionView {
public:
    explicit PredictionView(const Evaluation& evaluation)
        : m_evaluation(evaluation),
          m_classes(
              evaluation.sampleIndices.empty() ? 0 : evaluation.probabilities.size() / evaluation.sampleIndices.size())
    {}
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
    std::size_t m_classes;
};

}  // namespace

McNemarResult mcNemarTest(std::uint64_t onlyFirst, std::uint64_t onlySecond)
{
    // Under the null hypothesis, each of the n images favors either model with probability 1/2.
    const std::uint64_t n = onlyFirst + onlySecond;
    const std::uint64_t fewer = std::min(onlyFirst, onlySecond);
    double logarithm = -double(n) * std::numbers::ln2;  // Log of the binomial probability of exactly k.
    double sum = 0.0;
    for (std::uint64_t k = 0; k <= fewer; ++k) {
        sum += std::exp(logarithm);
        logarithm += std::log(double(n - k)) - std::log(double(k + 1));
    }
    return {onlyFirst, onlySecond, std::min(1.0, 2.0 * sum)};
}

McNemarResult mcNemarTest(const Evaluation& first, const Evaluation& second, const LabeledSamples& images)
{
    const PredictionView ofFirst(first);
    const PredictionView ofSecond(second);
    // All evaluations visit the images in the same order.
    const std::size_t common = std::min(first.sampleIndices.size(), second.sampleIndices.size());
    std::uint64_t onlyFirst = 0;
    std::uint64_t onlySecond = 0;
    for (std::size_t row = 0; row < common; ++row) {
        const int truth = images.labels[first.sampleIndices[row]];
        const bool firstIsRight = ofFirst.predictedClass(row) == truth;
        const bool secondIsRight = ofSecond.predictedClass(row) == truth;
        onlyFirst += firstIsRight && !secondIsRight ? 1 : 0;
        onlySecond += secondIsRight && !firstIsRight ? 1 : 0;
    }
    return mcNemarTest(onlyFirst, onlySecond);
}

LocalizedText describeMcNemarResult(const McNemarResult& models, const std::string& first, const std::string& second)
{
    const std::string ofFirst = std::to_string(models.onlyFirst);
    const std::string ofSecond = std::to_string(models.onlySecond);
    if (!models.isSignificant()) {
        return {GOSSIP_TEXT("The difference is not statistically significant: only %1 is correct on %2 samples, and "
                            "only %3 on %4."),
                {first, ofFirst, second, ofSecond}};
    }
    const bool firstIsBetter = models.onlyFirst > models.onlySecond;
    return {GOSSIP_TEXT("%1 is significantly better than %3: only %1 is correct on %2 samples, and only %3 on %4."),
            {firstIsBetter ? first : second, firstIsBetter ? ofFirst : ofSecond, firstIsBetter ? second : first,
             firstIsBetter ? ofSecond : ofFirst}};
}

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
            ++confusion[test.labels[evaluation.sampleIndices[row]]][std::size_t(predictions.predictedClass(row))];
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
        if (const float probability = predictions.probability(row, predicted);
            predicted != truth && std::isfinite(probability)) {
            found.push_back({{image, truth, predicted}, probability});
        }
    }
    std::stable_sort(found.begin(), found.end(),
                     [](const auto& a, const auto& b) { return a.probability > b.probability; });
    return found;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/metrics/primary_metric.h>

#include <gossip/metrics/inspection.h>

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <utility>

namespace gossip {

namespace {

/// Returns the correct answers and the samples of each class that has samples.
std::vector<Proportion> recallCounts(const std::vector<std::vector<std::uint64_t>>& confusion)
{
    std::vector<Proportion> recalls;
    for (std::size_t k = 0; k < confusion.size(); ++k) {
        const std::uint64_t samples = std::accumulate(confusion[k].begin(), confusion[k].end(), std::uint64_t{0});
        if (samples > 0) {
            recalls.push_back(
                {std::min(confusion[k].at(k), samples), samples});  // A hostile file can overflow the sum.
        }
    }
    return recalls;
}

Proportion pooledCounts(const std::vector<Proportion>& recalls)
{
    Proportion all{0, 0};
    for (const Proportion& recall : recalls) {
        all.count += recall.count;
        all.total += recall.total;
    }
    return all;
}

/// Returns an interval for the mean score of several models on the same samples, whose per-class results are unknown.
/// It uses the largest variance that the class sizes allow: for balanced accuracy, that of classes that are all as
/// small as the smallest.
ConfidenceInterval separateModelsInterval(double value, const std::vector<Proportion>& recalls, Metric metric)
{
    const double samples =
        metric == Metric::balancedAccuracy
            ? double(recalls.size()) * double(std::ranges::min(recalls, {}, &Proportion::total).total)
            : double(pooledCounts(recalls).total);
    return wilsonInterval(value, samples);
}

}  // namespace

const char* metricName(Metric metric)
{
    return metric == Metric::balancedAccuracy ? GOSSIP_TEXT("balanced accuracy") : GOSSIP_TEXT("accuracy");
}

const char* metricTitle(Metric metric)
{
    return metric == Metric::balancedAccuracy ? GOSSIP_TEXT("Balanced accuracy") : GOSSIP_TEXT("Accuracy");
}

double scoreOf(const Evaluation& evaluation, Metric metric)
{
    return metric == Metric::balancedAccuracy ? evaluation.balancedAccuracy : evaluation.accuracy;
}

std::optional<double> scoreOf(const MetricsRow& row, Metric metric)
{
    return metric == Metric::balancedAccuracy ? row.balancedAccuracy : row.testAccuracy;
}

std::optional<double> scoreOf(const WorkerRow& row, Metric metric)
{
    return metric == Metric::balancedAccuracy ? row.balancedAccuracy : row.testAccuracy;
}

std::optional<double> scoreOf(const GroupRow& row, Metric metric)
{
    return metric == Metric::balancedAccuracy ? row.balancedAccuracy : std::optional(row.testAccuracy);
}

std::optional<double> meanLocalScore(const MetricsRow& row, Metric metric)
{
    return metric == Metric::balancedAccuracy ? row.workerBalancedAccuracyMean : row.workerAccuracyMean;
}

std::optional<double> lowestLocalScore(const MetricsRow& row, Metric metric)
{
    return metric == Metric::balancedAccuracy ? row.workerBalancedAccuracyMin : row.workerAccuracyMin;
}

double scoreOf(const std::vector<std::vector<std::uint64_t>>& confusion, Metric metric)
{
    const std::vector<Proportion> recalls = recallCounts(confusion);
    if (recalls.empty()) {
        return 0.0;
    }
    if (metric == Metric::accuracy) {
        return pooledCounts(recalls).rate();
    }
    double sum = 0.0;
    for (const Proportion& recall : recalls) {
        sum += recall.rate();
    }
    return sum / double(recalls.size());
}

ConfidenceInterval scoreInterval(const std::vector<std::vector<std::uint64_t>>& confusion, Metric metric)
{
    const std::vector<Proportion> recalls = recallCounts(confusion);
    if (metric == Metric::accuracy) {
        return confidenceIntervalOf(pooledCounts(recalls));
    }
    std::vector<std::pair<double, double>> counts;
    for (const Proportion& recall : recalls) {
        counts.emplace_back(double(recall.count), double(recall.total));
    }
    return meanOfRatesInterval(counts);
}

std::optional<RunScore> finalScore(const Scenario& scenario, const Summary& summary)
{
    RunScore score;
    score.metric = scenario.evaluation.metric;
    // Failed runs and those of versions up to 0.2 have no score, but their last record may have an evaluation.
    const std::optional<double> value = summary.score ? summary.score : attainableAccuracy(summary.final, score.metric);
    if (!value) {
        return std::nullopt;
    }
    score.value = *value;
    score.isOfSeparateModels = !summary.final.averagedModelAttainable && !summary.final.groups.empty();
    if (!score.isOfSeparateModels) {
        score.otherValue = scoreOf(summary.final.metrics, score.otherMetric());
    }
    if (summary.evaluation) {
        const std::vector<Proportion> recalls = recallCounts(summary.evaluation->confusion);
        score.samples = pooledCounts(recalls).total;
        if (score.samples > 0) {
            score.interval = score.isOfSeparateModels ? separateModelsInterval(score.value, recalls, score.metric)
                                                      : scoreInterval(summary.evaluation->confusion, score.metric);
        }
    }
    return score;
}

}  // namespace gossip

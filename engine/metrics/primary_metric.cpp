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

ConfidenceInterval meanScoreInterval(double mean, const std::vector<std::vector<std::uint64_t>>& confusion,
                                     Metric metric)
{
    const std::vector<Proportion> recalls = recallCounts(confusion);
    if (metric == Metric::accuracy || recalls.empty()) {
        return wilsonInterval(mean, double(pooledCounts(recalls).total));
    }
    return wilsonInterval(mean,
                          double(recalls.size()) * double(std::ranges::min(recalls, {}, &Proportion::total).total));
}

std::optional<RunScore> finalScore(const Scenario& scenario, const Summary& summary)
{
    RunScore score;
    score.metric = scenario.evaluation.metric;
    // Failed runs have no score, but their last record may have an evaluation.
    const std::optional<double> value = summary.score ? summary.score : attainableAccuracy(summary.final, score.metric);
    if (!value) {
        return std::nullopt;
    }
    score.value = *value;
    score.isOfSeparateModels = !summary.final.averagedModelAttainable && !summary.final.groups.empty();
    if (!summary.evaluation) {
        return score;
    }
    const auto& confusion = summary.evaluation->confusion;
    score.samples = pooledCounts(recallCounts(confusion)).total;
    if (score.samples > 0 && score.isOfSeparateModels) {
        score.interval = meanScoreInterval(score.value, confusion, score.metric);
    } else if (score.samples > 0) {
        score.interval = scoreInterval(confusion, score.metric);
        score.otherValue = scoreOf(confusion, score.otherMetric());
    }
    return score;
}

}  // namespace gossip

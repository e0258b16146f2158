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

std::optional<double> averagedScore(const MetricsRow& row, Metric metric)
{
    return metric == Metric::balancedAccuracy ? row.averagedBalancedAccuracy : row.averagedAccuracy;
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
    const MetricsRow& last = summary.final.metrics;
    RunScore score;
    score.metric = scenario.evaluation.metric;
    const std::optional<double> value = scoreOf(last, score.metric);
    if (!value) {
        return std::nullopt;
    }
    score.value = *value;
    score.lowest = lowestLocalScore(last, score.metric);
    score.averaged = averagedScore(last, score.metric);
    score.otherValue = scoreOf(last, score.otherMetric());
    // A mean over models varies from sample to sample at most as much as one model with the same recalls does.
    std::vector<std::pair<double, double>> counts;
    for (const ClassScore& each : summary.classes) {
        if (!each.localRecall || each.samples == 0) {
            continue;
        }
        counts.emplace_back(std::clamp(*each.localRecall, 0.0, 1.0) * double(each.samples), double(each.samples));
        score.samples += each.samples;
        if (!score.worstClass || each.localRecall < score.worstClass->localRecall) {
            score.worstClass = each;
        }
    }
    if (score.samples > 0) {
        score.interval = score.metric == Metric::accuracy ? wilsonInterval(score.value, double(score.samples))
                                                          : meanOfRatesInterval(counts);
    }
    return score;
}

}  // namespace gossip

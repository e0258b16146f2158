// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/primary_metric.h"

#include "engine/core/spec/import_spec.h"

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <utility>

namespace gossip {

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

std::optional<RunScore> finalScore(const Scenario& scenario, const Summary& summary)
{
    const MetricsRow& last = summary.final.metrics;
    RunScore score;
    score.metric = scenario.evaluation.metric;
    const std::optional<double> value = scoreOf(last, score.metric);
    if (!value || summary.isCutShort()) {
        return std::nullopt;
    }
    score.value = *value;
    score.lowest = lowestLocalScore(last, score.metric);
    score.averaged = averagedScore(last, score.metric);
    score.otherValue = scoreOf(last, score.otherMetric());
    // A mean over models varies from sample to sample at most as much as one model with the same recalls does.
    std::vector<std::pair<double, double>> counts;  // Per class: the correct answers and the samples.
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
    if (score.samples == 0) {
        return score;
    }
    if (score.metric == Metric::accuracy) {
        score.interval = wilsonInterval(score.value, double(score.samples));
    } else {
        score.interval = meanOfRatesInterval(counts);
    }
    return score;
}

InspectionErrors inspectionErrorsOf(const Scenario& scenario, const Summary& summary)
{
    if (!summary.evaluation) {
        return {};
    }
    std::vector<std::string> names(summary.classes.size());
    std::ranges::transform(summary.classes, names.begin(), &ClassScore::name);
    const std::optional<int> good = findGoodClass(names, scenario.dataset.import->goodClass);
    return countInspectionErrors(classCountsOf(summary.evaluation->confusion, good), good);
}

}  // namespace gossip

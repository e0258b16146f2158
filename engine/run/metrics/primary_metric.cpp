// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/primary_metric.h"

#include "engine/core/spec/import_spec.h"

#include <algorithm>
#include <cstddef>
#include <numeric>
#include <utility>

namespace gossip {

namespace {

template <class Value>
Value choiceFor(Metric metric, Value accuracy, Value balancedAccuracy, Value detectionRate)
{
    switch (metric) {
    case Metric::balancedAccuracy:
        return balancedAccuracy;
    case Metric::detectionRate:
        return detectionRate;
    case Metric::accuracy:
        break;
    }
    return accuracy;
}

}  // namespace

const char* metricName(Metric metric)
{
    return choiceFor<const char*>(metric, GOSSIP_TEXT("accuracy"), GOSSIP_TEXT("balanced accuracy"),
                                  GOSSIP_TEXT("detection rate"));
}

const char* metricTitle(Metric metric)
{
    return choiceFor<const char*>(metric, GOSSIP_TEXT("Accuracy"), GOSSIP_TEXT("Balanced accuracy"),
                                  GOSSIP_TEXT("Detection rate"));
}

double scoreOf(const Evaluation& evaluation, Metric metric)
{
    const double detectionRate = evaluation.detection ? evaluation.detection->rate : 0.0;
    return choiceFor(metric, evaluation.accuracy, evaluation.balancedAccuracy, detectionRate);
}

std::optional<double> scoreOf(const MetricsRow& row, Metric metric)
{
    return choiceFor(metric, row.testAccuracy, row.balancedAccuracy, row.detectionRate);
}

std::optional<double> scoreOf(const WorkerRow& row, Metric metric)
{
    return choiceFor(metric, row.testAccuracy, row.balancedAccuracy, row.detectionRate);
}

std::optional<double> averagedScore(const MetricsRow& row, Metric metric)
{
    return choiceFor(metric, row.averagedAccuracy, row.averagedBalancedAccuracy, row.averagedDetectionRate);
}

std::optional<double> lowestLocalScore(const MetricsRow& row, Metric metric)
{
    return choiceFor(metric, row.workerAccuracyMin, row.workerBalancedAccuracyMin, row.workerDetectionRateMin);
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
    if (score.metric == Metric::detectionRate) {  // It does not ask which kind a defect is.
        if (const std::optional<Proportion> misses = inspectionErrorsOf(scenario, summary).misses) {
            score.samples = misses->total;
            score.interval = wilsonInterval(score.value, independentDefectsOf(summary, *misses));
        }
        return score;
    }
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

double independentDefectsOf(const Summary& summary, const Proportion& misses)
{
    if (!summary.evaluation || !summary.evaluation->detection) {
        return double(misses.total);
    }
    return double(std::clamp<std::uint64_t>(summary.evaluation->detection->independentDefects, 1, misses.total));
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

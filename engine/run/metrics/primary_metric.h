// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/scores/inspection.h"
#include "engine/learning/scores/statistics.h"
#include "engine/run/metrics/records.h"

#include <cstdint>
#include <optional>
#include <vector>

/// A run has one primary metric, `evaluation.metric`. The window, the command line and the files take its name, values
/// and interval from here, so that they agree. A score is a value of that metric, from 0 to 1. All functions are pure.
namespace gossip {

/// Returns the name for use within a sentence, such as "balanced accuracy". It is marked for translation.
const char* metricName(Metric metric);
/// Like metricName(), for the start of a heading.
const char* metricTitle(Metric metric);

/// These return the score of one model or, for a row that covers several workers, the mean over their local models. The
/// result is unset if the row has no evaluation.
double scoreOf(const Evaluation& evaluation, Metric metric);
std::optional<double> scoreOf(const MetricsRow& row, Metric metric);
std::optional<double> scoreOf(const WorkerRow& row, Metric metric);

/// These return the score of the output model and the lowest score of a local model, if they were measured.
std::optional<double> averagedScore(const MetricsRow& row, Metric metric);
std::optional<double> lowestLocalScore(const MetricsRow& row, Metric metric);

/// The result of a run on the test set.
struct RunScore {
    Metric metric = Metric::accuracy;
    double value = 0.0;              ///< The mean over the local models, before the final averaging.
    std::optional<double> lowest;    ///< The score of the worst local model.
    std::optional<double> averaged;  ///< The score of the output model. Unset if the workers train alone.
    /// The number of test samples, or of defects for the detection rate. It is 0 if it is not known.
    std::uint64_t samples = 0;
    /// The 95 % interval of `value` on other samples from the same source. Set if `samples` is known.
    std::optional<ConfidenceInterval> interval;
    std::optional<ClassScore> worstClass;  ///< The class with the lowest ClassScore::localRecall.
    std::optional<double> otherValue;      ///< Like `value`, in the metric that is not the primary one.

    [[nodiscard]] Metric otherMetric() const
    {
        return metric == Metric::accuracy ? Metric::balancedAccuracy : Metric::accuracy;
    }
};

/// Returns the result of a run that has ended, or nullopt if it did not end with an evaluation.
std::optional<RunScore> finalScore(const Scenario& scenario, const Summary& summary);

/// Returns the sample size for an interval of the \p misses of a run; see Detection::independentDefects.
double independentDefectsOf(const Summary& summary, const Proportion& misses);

/// Returns the misses and false alarms that follow from the confusion matrix of the final model, if there is one.
InspectionErrors inspectionErrorsOf(const Scenario& scenario, const Summary& summary);

}  // namespace gossip

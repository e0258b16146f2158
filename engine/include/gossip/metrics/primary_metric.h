// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/records.h>
#include <gossip/metrics/statistics.h>
#include <gossip/spec/scenario.h>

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

/// These return the score of one model. The result is unset if the row has no evaluation.
double scoreOf(const Evaluation& evaluation, Metric metric);
std::optional<double> scoreOf(const MetricsRow& row, Metric metric);
std::optional<double> scoreOf(const WorkerRow& row, Metric metric);
std::optional<double> scoreOf(const GroupRow& row, Metric metric);

/// These return the mean and the lowest score of the workers' local models. They are unset as scoreOf() is.
std::optional<double> meanLocalScore(const MetricsRow& row, Metric metric);
std::optional<double> lowestLocalScore(const MetricsRow& row, Metric metric);

/// Returns the score that follows from a confusion matrix, indexed by true and then predicted class. Classes without
/// samples do not count, and a matrix without samples scores 0.
double scoreOf(const std::vector<std::vector<std::uint64_t>>& confusion, Metric metric);

/// Returns the 95 % interval for the score on other samples from the same source. For balanced accuracy it follows from
/// the per-class counts, so that a small class widens it however many samples the others have.
ConfidenceInterval scoreInterval(const std::vector<std::vector<std::uint64_t>>& confusion, Metric metric);

/// Returns the 95 % interval for \p mean, the mean score of several models on the same samples. It uses the largest
/// variance that the class sizes allow: for balanced accuracy, that of classes that are all as small as the smallest.
/// \param confusion  That of any model on these samples. Only its class sizes are used.
ConfidenceInterval meanScoreInterval(double mean, const std::vector<std::vector<std::uint64_t>>& confusion,
                                     Metric metric);

/// The result of a run on the test set.
struct RunScore {
    Metric metric = Metric::accuracy;
    double value = 0.0;
    /// True if the workers ended without a common model, so that `value` is a mean over their separate models.
    bool isOfSeparateModels = false;
    std::uint64_t samples = 0;                   ///< The number of test samples; 0 if it is not known.
    std::optional<ConfidenceInterval> interval;  ///< Set if `samples` is known.
    /// The same model's value in the metric that is not the primary one. Unset for separate models, and if it was
    /// not measured on the same samples.
    std::optional<double> otherValue;

    [[nodiscard]] Metric otherMetric() const
    {
        return metric == Metric::accuracy ? Metric::balancedAccuracy : Metric::accuracy;
    }
};

/// Returns the result of a run that has ended, or nullopt if it did not end with an evaluation.
std::optional<RunScore> finalScore(const Scenario& scenario, const Summary& summary);

}  // namespace gossip

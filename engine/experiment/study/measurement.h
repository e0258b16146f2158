// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/metrics/inspection.h>
#include <gossip/metrics/statistics.h>
#include <gossip/run_store/predictions.h>
#include <gossip/spec/scenario.h>

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

/// Measures rates on the common test set of a study or comparison, together with their dependence on each test sample.
/// That tells how much of a result, or of a difference between two arms, could be due to the choice of the test
/// samples.
namespace gossip::study {

/// Without prices, all models are compared at the threshold that rejects this share of the good test pieces.
inline constexpr double kCommonFalseAlarmRate = 0.05;

/// A rate, as a weighted mean over the test samples. Both vectors have one entry per test sample.
struct Measurement {
    double value = 0.0;
    std::vector<double> weights;  ///< They sum to 1.
    /// Each sample's contribution to the value, up to a constant for its class.
    std::vector<double> contributions;
};
using MeasurementsBySeed = std::map<std::uint64_t, Measurement>;

Measurement measureScore(const SplitPredictions& test, Metric metric);

struct InspectionMeasurements {
    Measurement misses;
    Measurement falseAlarms;
};

/// Returns true if the split has both good pieces and defects.
bool hasGoodAndDefects(const SplitPredictions& split, int goodClass);
/// Requires hasGoodAndDefects(), like the next three functions.
InspectionMeasurements measureAtThreshold(const SplitPredictions& test, int goodClass, double threshold);
/// Reads the miss rate from the model's ROC curve at kCommonFalseAlarmRate.
InspectionMeasurements measureAtCommonFalseAlarmRate(const SplitPredictions& test, int goodClass);
double thresholdAtCommonFalseAlarmRate(const SplitPredictions& split, int goodClass);
double cheapestThreshold(const SplitPredictions& split, int goodClass, const ProductionAssumptions& prices);

/// Returns the rate on the test samples of those classes whose entry in \p counts is not 0, or nullopt if there are
/// none.
std::optional<double> rateOnClasses(const Measurement& rate, const std::vector<std::uint16_t>& labels,
                                    const std::vector<std::uint64_t>& counts);

/// Adds \p factor times \p part to \p sum, which may be empty.
void addScaled(Measurement& sum, const Measurement& part, double factor);

/// Returns the mean over the seeds with an interval that also covers the choice of the test samples.
/// \param labels  The classes of the test samples.
Estimate estimateOverSeeds(const MeasurementsBySeed& rates, const std::vector<std::uint16_t>& labels);
/// Returns \p first minus \p second, paired by seed and by test sample. Both must have the same seeds.
Difference differenceOverSeeds(const MeasurementsBySeed& first, const MeasurementsBySeed& second,
                               const std::vector<std::uint16_t>& labels);

}  // namespace gossip::study

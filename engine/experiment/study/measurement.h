// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/scores/statistics.h"
#include "engine/run/folder/predictions.h"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

/// Measures rates on the common test set of a study or comparison, together with their dependence on each test sample.
/// That tells how much of a result, or of a difference between two arms, could be due to the choice of the test
/// samples. In all functions, \p classes has the class of each sample, and \p parts has its part or is empty if every
/// sample is a part of its own.
namespace gossip::study {

/// A rate, as a weighted mean over the test samples. Both vectors have one entry per test sample.
struct Measurement {
    double value = 0.0;
    std::vector<double> weights;        ///< They sum to 1.
    std::vector<double> contributions;  ///< They sum to the value.
};
using MeasurementsBySeed = std::map<std::uint64_t, Measurement>;

/// For each sample, a value from 0 to 1, or nullopt if the sample takes no part in the test.
using SampleValues = std::vector<std::optional<double>>;

/// Returns the weighted mean of the classes' mean values. Some class with a positive weight must have a value.
/// \param classWeights  If empty, all classes count equally.
Measurement meanOverClasses(const SampleValues& values, const std::vector<std::uint16_t>& classes,
                            const std::vector<double>& classWeights = {});

Measurement measureScore(const SplitPredictions& test, Metric metric);

/// Adds \p factor times \p part to \p sum, which may be empty.
void addScaled(Measurement& sum, const Measurement& part, double factor);

/// Returns Kish's effective sample size: the number of equally weighted parts that would be as precise as \p rate.
double effectiveParts(const Measurement& rate, const std::vector<std::uint32_t>& parts);

/// Returns the mean over the seeds with an interval that also covers the choice of the test parts.
Estimate estimateOverSeeds(const MeasurementsBySeed& rates, const std::vector<std::uint16_t>& classes,
                           const std::vector<std::uint32_t>& parts = {});
/// Returns \p first minus \p second, paired by seed and by test sample. Both must have the same seeds and weights.
Difference differenceOverSeeds(const MeasurementsBySeed& first, const MeasurementsBySeed& second,
                               const std::vector<std::uint16_t>& classes, const std::vector<std::uint32_t>& parts = {});

SeedValues valuesOf(const MeasurementsBySeed& rates);

}  // namespace gossip::study

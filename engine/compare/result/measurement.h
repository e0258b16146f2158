// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/scores/statistics.h"
#include "engine/run/folder/predictions.h"

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

/// Measures rates on the common test set of a comparison, together with their dependence on each test sample.
/// That tells how much of a result, or of a difference between two variants, could be due to the choice of the test
/// samples. In all functions, \p classes has the class of each sample.
namespace gossip::compare {

/// A rate, as a weighted mean over the test samples. Both vectors have one entry per test sample.
struct Measurement {
    double value = 0.0;
    std::vector<double> weights;        ///< They sum to 1.
    std::vector<double> contributions;  ///< They sum to the value.
};
using MeasurementsBySeed = std::map<std::uint64_t, Measurement>;

/// Returns the accuracy or the balanced accuracy of the predictions in \p test.
Measurement measureScore(const SplitPredictions& test, Metric metric, int goodClass = 0);

/// Adds \p factor times \p part to \p sum, which may be empty.
void addScaled(Measurement& sum, const Measurement& part, double factor);

/// Returns the mean over the seeds with an interval that also covers the choice of the test samples.
Estimate estimateOverSeeds(const MeasurementsBySeed& rates, const std::vector<std::uint16_t>& classes);
/// Returns \p first minus \p second, paired by seed and by test sample. Both must have the same seeds and weights.
Difference differenceOverSeeds(const MeasurementsBySeed& first, const MeasurementsBySeed& second,
                               const std::vector<std::uint16_t>& classes);

}  // namespace gossip::compare

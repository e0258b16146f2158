// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"
#include "engine/learning/scores/evaluation.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

/// Sets a model's threshold to a rate of false alarms, and counts what it then misses. All functions are pure.
namespace gossip {

/// Returns the score that a new good sample exceeds with the probability \p rate, or 0 without good samples. If they
/// are too few for that rate, it is the highest of them.
double scoreExceededBy(double rate, std::vector<double> goodScores);

/// Returns the InspectionRule::threshold that rejects the scores above \p score. It lies slightly higher, because many
/// good rows of a table can have exactly that score.
double thresholdAbove(double score);

struct DetectionSettings {
    int goodClass = 0;
    double falseAlarmRate = 0.0;
    std::size_t sites = 1;  ///< If there are several, each of LabeledSamples::groups gets a threshold of its own.
};

/// \param samples  The indices in \p split that were evaluated.
/// \param logits  One row for each of \p samples, with one value per class.
Detection detect(const DetectionSettings& settings, const LabeledSamples& split, std::span<const std::uint32_t> samples,
                 std::span<const float> logits);

/// Returns the share of the defective \p parts that are rejected, or 0 if there are none.
double detectionRateOf(std::span<const PartAnswer> parts, int goodClass);

/// Gives \p evaluation the \p detection, and replaces its answers by those at the threshold.
/// \param mistakes  How many of them to list.
void applyDetection(Evaluation& evaluation, Detection detection, std::size_t mistakes);

}  // namespace gossip

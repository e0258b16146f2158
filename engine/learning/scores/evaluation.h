// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "engine/learning/scores/statistics.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// How well one model does on a set of samples. Scores and rates range from 0 to 1. All functions are pure.
namespace gossip {

/// One-vs-rest precision and recall of one class.
struct ClassScore {
    std::string name;
    std::uint64_t samples = 0;
    std::optional<double> precision;
    std::optional<double> recall;
    /// In a Summary: the mean recall of the local models. The other rates are those of Summary::evaluation.
    std::optional<double> localRecall = {};
};

/// A misclassified test image.
struct Mistake {
    std::uint32_t image = 0;  ///< Index in the test set.
    int truth = 0;            ///< The true class.
    int predicted = 0;        ///< The predicted class.

    bool operator==(const Mistake&) const = default;
};

/// The result of evaluating one model on test images.
struct Evaluation {
    double loss = 0.0;  ///< Mean cross-entropy, in nats.
    double accuracy = 0.0;
    std::vector<std::vector<std::uint64_t>> confusion;  ///< [true class][predicted class]
    std::vector<Mistake> mistakes = {};                 ///< Up to the requested number, in evaluation order.
    double balancedAccuracy = 0.0;          ///< Mean of the per-class recalls, over the classes that occurred.
    std::vector<float> probabilities = {};  ///< If requested: a row-major matrix of evaluated samples × classes.
    /// If requested: the sample that each row of `probabilities` belongs to.
    std::vector<std::uint32_t> sampleIndices = {};
};

/// Returns the score that follows from a confusion matrix, indexed by true and then predicted class. Classes without
/// samples do not count, and a matrix without samples scores 0.
double scoreOf(const std::vector<std::vector<std::uint64_t>>& confusion, Metric metric);

}  // namespace gossip

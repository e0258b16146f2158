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

/// A model's answer for one part, which is that for its worst view.
struct PartAnswer {
    std::uint32_t sample = 0;  ///< The index of that view in its split.
    int truth = 0;             ///< The part is defective if any of its views is.
    int predicted = 0;         ///< The good class or, above the threshold, the most probable defect.
    double score = 0.0;        ///< See defectScore().
};

/// How a model does when its threshold is set to a rate of false alarms; see detection.h.
struct Detection {
    double rate = 0.0;  ///< The share of the defective parts that are rejected, or 0 if there are none.
    int goodClass = 0;
    /// The number of defects without those that show the same piece or lot as another. Intervals rest on it.
    std::uint64_t independentDefects = 0;
    std::vector<std::optional<double>> thresholds = {};  ///< By site. A site without a good part has none.
    std::vector<PartAnswer> parts = {};                  ///< Those of the sites with a threshold, in a fixed order.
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
    /// Set for Metric::detectionRate. The accuracies, the confusion matrix and the mistakes are then those of its
    /// parts.
    std::optional<Detection> detection = {};
};

/// Returns the score that follows from a confusion matrix, indexed by true and then predicted class. Classes without
/// samples do not count, and a matrix without samples scores 0. The metric must be one of the two accuracies.
double scoreOf(const std::vector<std::vector<std::uint64_t>>& confusion, Metric metric);

}  // namespace gossip

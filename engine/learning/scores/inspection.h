// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"
#include "engine/learning/scores/evaluation.h"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// Visual inspection on a production line. One class is good and all others are defects. A miss is a defect that
/// passes, and a false alarm is a good piece that is rejected. Rates range from 0 to 1.
namespace gossip {

/// The decision rule that accompanies an inspection model.
struct InspectionRule {
    std::string goodClass;
    /// A piece is rejected if its defectScore() is at least this value. See Calibration. Without it, a piece is
    /// rejected unless the good class is the most probable.
    std::optional<double> threshold = {};
};

/// Returns the index of the defect-free class: the class called \p named, in any spelling (see findClassName()), or, if
/// \p named is empty, the class whose name says most clearly that its pieces have no defect, as OK, ok_front, 良品 or
/// no-anomaly do. Returns nullopt unless there is exactly one such class.
std::optional<int> findGoodClass(const std::vector<std::string>& classNames, const std::string& named);

/// Returns the sum of the probabilities of all other classes than the good one. Returns 1 if the sum is not finite, so
/// that the piece is inspected manually.
/// \param probabilities  One value per class.
double defectProbability(std::span<const float> probabilities, int goodClass);

/// Returns the score that the user sees and that thresholds apply to: the log-odds of a defect of any kind. Unlike a
/// probability, it does not saturate.
/// \param logits  One value per class.
double defectScore(std::span<const float> logits, int goodClass);

/// A number of occurrences out of a total.
struct Proportion {
    std::uint64_t count = 0;
    std::uint64_t total = 1;

    [[nodiscard]] double rate() const { return double(count) / double(total); }
    bool operator==(const Proportion&) const = default;
};

/// How a model classified the test samples of one class.
struct ClassCounts {
    std::uint64_t tested = 0;
    std::uint64_t correct = 0;
    std::uint64_t calledGood = 0;  ///< Predicted as the good class; 0 if there is none.

    bool operator==(const ClassCounts&) const = default;
};

/// Returns one entry per row of a square confusion matrix, which is indexed by true and then predicted class.
std::vector<ClassCounts> classCountsOf(const std::vector<std::vector<std::uint64_t>>& confusion,
                                       std::optional<int> goodClass);

/// The two errors of an inspection. Both are unset without a good class.
struct InspectionErrors {
    std::optional<Proportion> misses;       ///< Unset if no defect was tested.
    std::optional<Proportion> falseAlarms;  ///< Unset if no good piece was tested.
};

/// Counts the misses and false alarms of a run, on one PC or at one site. A defect that is taken for another kind of
/// defect is no miss.
InspectionErrors countInspectionErrors(std::span<const ClassCounts> counts, std::optional<int> goodClass);

/// The score of a model on the test images from one site.
struct SiteScore {
    std::string site;
    double value = 0.0;  ///< For balanced accuracy, the mean over the classes that the site's test images have.
    std::uint64_t samples = 0;
};
/// Returns the score of every site that has evaluated test images, or an empty vector if the dataset does not record
/// sites.
/// \param evaluation  Must include probabilities.
std::vector<SiteScore> siteScores(const Evaluation& evaluation, const Dataset& dataset, Metric metric);

/// A misclassification with the probability that the model gave to the predicted class.
struct ConfidentMistake {
    Mistake mistake;
    float probability = 0.0F;
};
/// Returns all misclassifications in order of decreasing confidence. \p evaluation must include probabilities.
std::vector<ConfidentMistake> mistakesByConfidence(const Evaluation& evaluation, const LabeledSamples& images);

}  // namespace gossip

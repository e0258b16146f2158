// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/scores/evaluation.h"
#include "engine/learning/scores/statistics.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Evaluates a model for visual inspection on a production line. One class is good and all others are defects. A piece
/// whose defect score reaches the threshold is rejected and inspected again. A miss is a defect that passes, and a
/// false alarm is a good piece that is rejected. Rates and scores range from 0 to 1.
namespace gossip {

/// The decision rule that accompanies an inspection model.
struct InspectionRule {
    std::string goodClass;
    double threshold = 0.5;    ///< A piece is rejected if its defectScore() is at least this value.
    bool isSetByHand = false;  ///< True if the user has replaced the threshold that a study chose.
};

/// Returns the index of the defect-free class: the class called \p named, in any spelling (see findClassName()), or, if
/// \p named is empty, the class whose name says most clearly that its pieces have no defect, as OK, ok_front, 良品 or
/// no-anomaly do. Returns nullopt unless there is exactly one such class.
std::optional<int> findGoodClass(const std::vector<std::string>& classNames, const std::string& named);

/// Returns the model's confidence that a piece is defective: the sum of the probabilities of all other classes than the
/// good one. Returns 1 if the sum is not finite, so that the piece is inspected manually.
/// \param probabilities  One value per class.
double defectScore(std::span<const float> probabilities, int goodClass);

/// A number of occurrences out of a total.
struct Proportion {
    std::uint64_t count = 0;
    std::uint64_t total = 1;

    [[nodiscard]] double rate() const { return double(count) / double(total); }
    bool operator==(const Proportion&) const = default;
};

/// Returns the 95 % Wilson score interval for a proportion.
ConfidenceInterval wilsonInterval(const Proportion& proportion);
/// Returns the exact one-sided 95 % upper confidence bound for a rate when no occurrence was observed in the given
/// number of trials.
double zeroCountUpperBound(std::uint64_t total);
/// Returns a 95 % confidence interval for a rate: wilsonInterval(), or [0, zeroCountUpperBound()] if the count is zero.
ConfidenceInterval confidenceIntervalOf(const Proportion& proportion);
/// Returns how many trials without any occurrence are needed to show with 95 % confidence that the true rate is below
/// \p rate.
std::uint64_t zeroCountSampleSize(double rate);

/// The numbers of pieces by their true class.
struct PieceCounts {
    std::uint64_t defects = 0;
    std::uint64_t good = 0;
    bool operator==(const PieceCounts&) const = default;
};

/// The numbers of misclassified pieces.
struct InspectionErrors {
    std::uint64_t misses = 0;
    std::uint64_t falseAlarms = 0;
    bool operator==(const InspectionErrors&) const = default;
};

/// The errors that result from one threshold.
struct ThresholdPoint {
    double threshold = 0.5;
    InspectionErrors selection;  ///< On the pieces used to select the threshold.
    InspectionErrors test;       ///< On the test set. Equal to `selection` if there is no validation set.
    bool operator==(const ThresholdPoint&) const = default;
};

/// The trade-off between misses and false alarms of one model. The test set contains at least one defect and one good
/// piece.
struct Inspection {
    std::string goodClass;
    PieceCounts test;
    /// Unset if there is no validation set or it is too small to select a threshold.
    std::optional<PieceCounts> validation;
    /// The operating points in order of increasing threshold: all that are optimal for some ratio of prices, the one at
    /// 0.5, and others in between. There are at most about 150.
    std::vector<ThresholdPoint> curve;
    /// Index in `curve` of the threshold selected on the validation set, or else of 0.5.
    std::size_t selectedIndex = 0;

    [[nodiscard]] const ThresholdPoint& point() const { return curve[selectedIndex]; }
    /// Returns the pieces used to select the threshold: the validation set if there is one, otherwise the test set.
    [[nodiscard]] const PieceCounts& selectionPieces() const { return validation ? *validation : test; }
    [[nodiscard]] Proportion misses(const ThresholdPoint& at) const { return {at.test.misses, test.defects}; }
    [[nodiscard]] Proportion falseAlarms(const ThresholdPoint& at) const { return {at.test.falseAlarms, test.good}; }
    [[nodiscard]] InspectionRule rule() const { return {goodClass, point().threshold}; }
};

/// The minimum number of defects and of good pieces for selecting a threshold. Rates measured on fewer pieces are
/// reported with a caveat.
inline constexpr std::uint64_t kMinPiecesPerClass = 30;
/// Returns true if there are at least kMinPiecesPerClass defects and as many good pieces.
[[nodiscard]] inline bool hasEnoughPieces(const PieceCounts& pieces)
{
    return pieces.defects >= kMinPiecesPerClass && pieces.good >= kMinPiecesPerClass;
}

/// Computes the threshold curve of a model and selects a threshold.
/// \param test, validation  Evaluations that include probabilities. \p validation may be empty.
/// \return nullopt if the test set has no defect or no good piece.
std::optional<Inspection> computeInspection(const Dataset& data, int goodClass, const Evaluation& test,
                                            const Evaluation& validation = {});

/// The user's assumptions about a production line.
struct ProductionAssumptions {
    double defectsPerThousand = 0.0;  ///< If 0, the defect rate of the evaluated pieces is used.
    double missPrice = 0.0;           ///< Cost of one defect that passes.
    double falseAlarmPrice = 0.0;     ///< Cost of inspecting one good piece again.
    double partsPerMonth = 0.0;
    std::optional<double> todaysMonthlyCost = {};  ///< What inspection costs per month today.
    std::optional<double> todaysMissRate = {};     ///< The share of defects that pass today's inspection.
    std::string currency = "JPY";                  ///< Free text.

    [[nodiscard]] bool hasPrices() const { return missPrice > 0.0 || falseAlarmPrice > 0.0; }
    /// Returns true if no number is given.
    [[nodiscard]] bool isBlank() const { return *this == ProductionAssumptions{.currency = currency}; }
    bool operator==(const ProductionAssumptions&) const = default;
};

/// Returns the name that follows an amount in a sentence. Only that of the yen is translatable.
TextArgument currencyName(const std::string& currency);

/// Returns what missed defects and false alarms cost per year, or nullopt unless the number of parts, the defect rate
/// and a price are given.
std::optional<double> yearlyCost(const ProductionAssumptions& assumptions, double missRate, double falseAlarmRate);
/// Returns what today's inspection and the defects that it misses cost per year, or nullopt unless both are known.
std::optional<double> todaysYearlyCost(const ProductionAssumptions& assumptions);

/// The expected outcome per 1,000 pieces on a production line.
struct ProductionForecast {
    double defects = 0.0;
    double missed = 0.0;
    double falseAlarms = 0.0;
    double cost = 0.0;  ///< Cost of the misses and false alarms, in the currency of the prices.

    /// Returns the number of rejected pieces.
    [[nodiscard]] double rejected() const { return defects - missed + falseAlarms; }
};
/// Extrapolates the errors measured on the \p evaluated pieces to 1,000 pieces on a production line.
ProductionForecast forecastProduction(const PieceCounts& evaluated, const InspectionErrors& errors,
                                      const ProductionAssumptions& assumptions);

/// Returns the index in `curve` with the lowest cost on the pieces used for selection. Without prices, it minimizes the
/// sum of the miss rate and the false alarm rate. Ties go to the point with fewer misses.
std::size_t lowestCostIndex(const Inspection& inspection, const ProductionAssumptions& assumptions);

/// Returns sentences for the user on what can and cannot be concluded at the selected threshold, given the sample
/// sizes.
std::vector<LocalizedText> inspectionConclusions(const Inspection& inspection);

/// Reads the inspection results from summary.json in a run directory. Returns nullopt if the run has no good class or
/// has not ended.
std::optional<Inspection> readInspection(const std::string& folder);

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

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/experiment/study/measurement.h"
#include "engine/experiment/study/study.h"
#include "engine/experiment/study/study_samples.h"
#include "engine/learning/scores/defect_scores.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace gossip::study {

/// The two tests: a site's own parts, and the other sites' parts.
enum class Parts { own, other };

/// The site that a lone model belongs to, or nullopt for a model that all sites share.
using Owner = std::optional<std::size_t>;

/// Returns the owner of the model that \p site uses in \p arm.
inline Owner ownerOf(StudyArm arm, std::size_t site)
{
    return arm == StudyArm::local ? Owner(site) : std::nullopt;
}

/// The answers of a model to the test samples, with its decision rule.
struct TestedModel {
    SplitPredictions answers;
    double threshold = InspectionRule().threshold;
};

/// For each test sample, the share of the sites that get it wrong.
using ErrorsBySeed = std::map<std::uint64_t, SampleValues>;

/// Turns the answers of models into a study's numbers, as resources/docs/comparisons.md defines them. It is immutable,
/// and the data and samples must outlive it. All answers must be for these samples.
class Scorer {
public:
    Scorer(const StudyData& data, const StudySamples& samples, const ProductionAssumptions& prices = {});

    /// Returns true if the test has good parts and defects or, without a good class, any sample. The functions that
    /// score a test require this.
    [[nodiscard]] bool canTest(Parts parts) const { return classesIn(parts) >= (m_data.goodClass ? 2U : 1U); }
    /// Returns the share of the miss rate in the score, which is all that thresholds take from the prices.
    [[nodiscard]] double missWeight() const { return m_weights.empty() ? 0.0 : m_weights[1]; }
    [[nodiscard]] double margin() const;
    [[nodiscard]] double chanceScore() const;

    /// Returns the cheapest threshold on the owner's validation samples, or nullopt if they are too few or there is no
    /// good class.
    [[nodiscard]] std::optional<double> chooseThreshold(const SplitPredictions& validation, Owner owner) const;
    /// Returns the mean error rate of the classes on the owner's validation samples, or 1 if these have only one class.
    [[nodiscard]] double validationError(const SplitPredictions& validation, Owner owner) const;

    /// \param models  One per site, or one for all.
    [[nodiscard]] SampleValues errorsOf(const std::vector<TestedModel>& models, Parts parts) const;
    [[nodiscard]] TestResult resultOf(const ErrorsBySeed& errors) const;
    /// Returns the score of \p first minus that of \p second.
    [[nodiscard]] Estimate gainOf(const ErrorsBySeed& first, const ErrorsBySeed& second) const;
    /// Returns the same with an interval that covers only the seeds.
    [[nodiscard]] Estimate gainOverSeedsOnly(const ErrorsBySeed& first, const ErrorsBySeed& second) const;

    /// Counts the errors of a model on the owner's test samples.
    [[nodiscard]] StudySiteResult countErrors(const SplitPredictions& test, double threshold, Owner owner) const;
    /// Returns the defect scores of the owner's samples in \p split. Requires a good class.
    [[nodiscard]] DefectScores ownScores(const SplitPredictions& answers, const SplitSamples& split, Owner owner) const;
    /// Returns the site whose lone model is clearly worse than guessing on the other sites' samples, if there is one.
    /// Given only the shared model, it returns the site on whose samples that model is clearly worse than guessing.
    [[nodiscard]] Owner disagreeingSite(const std::vector<TestedModel>& models) const;

private:
    void divideUnsitedSamples(std::size_t label);
    [[nodiscard]] double shareOf(std::size_t site, Parts parts, const SplitSamples& split, std::size_t sample) const;
    [[nodiscard]] bool isOwn(Owner owner, const SplitSamples& split, std::size_t sample) const;
    [[nodiscard]] bool isWrong(const SplitPredictions& answers, std::size_t sample, double threshold) const;
    [[nodiscard]] std::uint16_t scoredClass(std::uint16_t label) const;
    [[nodiscard]] std::size_t classesIn(Parts parts) const;
    [[nodiscard]] std::optional<Measurement> balancedError(const SplitPredictions& answers, double threshold,
                                                           const std::function<bool(std::size_t)>& isIncluded) const;
    [[nodiscard]] MeasurementsBySeed ratesOf(const ErrorsBySeed& errors, const std::vector<double>& weights) const;

    const StudyData& m_data;
    const StudySamples& m_samples;
    std::vector<std::uint16_t> m_testClasses;  // The scoredClass() of each test sample.
    // The weights of the false alarm rate and the miss rate, which sum to 1. Empty without a good class.
    std::vector<double> m_weights;
    std::optional<double> m_worstYearlyCost;  // The cost of being always wrong.
    // How a sample without a site is divided among the sites in each test, by its class and then by site.
    std::vector<std::vector<double>> m_ownShares;
    std::vector<std::vector<double>> m_otherShares;
};

}  // namespace gossip::study

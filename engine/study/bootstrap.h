// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/study/study.h"

#include <array>
#include <functional>

namespace gossip::study {

// The arithmetic from out-of-fold outputs to the verdict. The intervals come from a paired Bayesian bootstrap over
// parts (Rubin, Annals of Statistics 9, 1981). Each site draws its own replicates, so only sums travel. All functions
// are pure.

/// The least reduction of the error for which training together is worth the effort.
inline constexpr double kWorthwhileGain = 0.05;

/// A model's answer to each test sample of a site: the log-odds of a defect or, without a good class, the class.
using Outputs = std::vector<double>;

/// The answers of all models at one site. Each list has one entry per test sample.
struct SiteOutputs {
    std::vector<std::uint16_t> labels;
    std::vector<std::uint32_t> parts;  ///< Counted from 0.
    std::vector<int> folds;
    std::vector<Outputs> local;  ///< By the site that trained the model. Those that were not tested here are empty.
    Outputs gossip;              ///< Empty for a single site.
    Outputs centralized;         ///< Empty on several PCs.

    /// Returns the outputs of a model of all sites, which every study has. They stand in for the arms that it lacks.
    [[nodiscard]] const Outputs& together() const { return centralized.empty() ? gossip : centralized; }
};

/// The weighted errors of each arm and then the weight that was tested, by replicate and class. All kinds of defect
/// count as one class, and the first replicate is the plain count. It is empty if nothing was tested.
/// The layout of `values` is [replicate][class][local, gossip, centralized, tested].
struct TestSums {
    std::vector<double> values;
    std::uint32_t parts = 0;
};

/// What one site contributes to the result of a study.
struct SiteStatistics {
    TestSums own;      ///< Of the site's models on its own parts.
    TestSums lenient;  ///< The same at 20 % false alarms.
    TestSums unseen;   ///< Of the other sites' models, on the kinds that those sites lack.
    std::array<SiteCurve, kStudyArms.size()> arms;

    void serialize(Archive& archive);
};

/// Returns the false-alarm rate that a site gets for \p rate. At least two good samples must reach the threshold,
/// because intervals that rest on one are too narrow.
double actualFalseAlarmRate(double rate, std::size_t goodSamples);
/// Returns the score above which that share of new good samples is expected, or 0 without good samples.
double thresholdFor(double rate, const std::vector<double>& goodScores);

/// Computes the bootstrap sums and the curves of \p site. They are empty unless StudyData::hasThreshold().
/// \param seed  Must stay secret, because the weights would let others solve the sums for single parts.
/// \param shouldContinue  Is called on several threads. Once it has returned false, the sums are incomplete.
SiteStatistics computeSiteStatistics(
    const Study& study, std::size_t site, const SiteOutputs& outputs, std::uint64_t seed,
    const std::function<bool()>& shouldContinue = [] { return true; });

/// Sets the results and the verdict. Returns false if the untrusted \p statistics do not fit the study's data.
bool conclude(Study& study, const std::vector<SiteStatistics>& statistics);

}  // namespace gossip::study

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/result.h>
#include <gossip/data/dataset.h>
#include <gossip/experiment/experiment_plan.h>
#include <gossip/metrics/inspection.h>
#include <gossip/metrics/statistics.h>
#include <gossip/spec/scenario.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// A study answers one question: on these data, is training together by gossip worth it? It is an experiment that
/// trains each site alone, by gossip and centralized. engine/docs/comparisons.md defines every number. Rates and scores
/// range from 0 to 1.
namespace gossip {

enum class StudyArm { local, gossip, centralized };
inline constexpr std::array kStudyArms = {StudyArm::local, StudyArm::gossip, StudyArm::centralized};

/// The data of a study. It is stored in the study's folder, which can therefore be read without the data.
struct StudyData {
    bool isTable = false;
    bool hasSimulatedSites = false;  ///< True if the data name no sites and were divided among the workers.
    std::vector<std::string> sites;
    std::vector<std::string> classes;
    std::optional<int> goodClass;                      ///< Index into `classes`.
    std::vector<std::vector<std::uint64_t>> training;  ///< Numbers of samples, by site and then class.
    std::vector<std::uint64_t> validation;             ///< Numbers of samples by class.
    std::vector<std::uint64_t> test;
    std::vector<LocalizedText> warnings;  ///< Doubts about the data that the import raised.
};

/// Returns \p scenario as a study trains it: on the simulated clock, with one worker per site, with a validation set,
/// and to the end of its budget. Load the data for planStudy() with the result.
Scenario studyScenario(Scenario scenario);

/// Plans a study for Experiment::start(). Fails if the scenario does not train or does not fit the data.
/// \param scenario  A result of studyScenario().
/// \param seeds  If empty, three seeds are used.
Result<ExperimentPlan> planStudy(const Scenario& scenario, const DatasetPtr& data,
                                 const std::vector<LocalizedText>& dataWarnings, std::vector<std::uint64_t> seeds = {});

/// The results of one arm on the common test set, as means over the seeds. For StudyArm::local they are also means over
/// the sites.
struct StudyArmResult {
    enum class Status { learned, notLearned, diverged };
    Status status = Status::learned;   ///< A diverged arm has no other results than its settings and folder.
    Estimate score;                    ///< In the study's metric.
    std::vector<double> scoreBySite;   ///< Of the model that each site ends up with.
    std::optional<Estimate> missRate;  ///< Set if Study::hasMissRates, like the next two.
    Estimate falseAlarmRate;           ///< It has no interval where it is the same for all arms by construction.
    std::vector<double> missRateBySite;
    /// The miss rate or, without one, the score on only those classes that a site has in its training data, averaged
    /// over the sites. Unset if every site has every class.
    std::optional<double> onKnownClasses;
    std::optional<Estimate> yearlyCost;  ///< Set if the prices suffice.
    double seconds = 0.0;                ///< Simulated, including the final averaging or the upload.
    double bytesSent = 0.0;              ///< Likewise.
    Scenario scenario;                   ///< The effective settings, with the first seed.
    std::string runFolder;               ///< The run with the first seed.
    std::vector<std::string> runNames;   ///< The folders below runs/ that the results come from, one per seed.
    /// The rule for the model in `runFolder` at the study's operating point. Unset for StudyArm::local.
    std::optional<InspectionRule> rule;
};

enum class StudyRecommendation { gossip, local, centralized, inconclusive, notLearned };

/// A study as far as it has run.
struct Study {
    Scenario scenario;  ///< As it was before the tuning, so that the study can be repeated from it.
    StudyData data;
    ProductionAssumptions prices;
    bool isComplete = false;
    bool isTuned = false;               ///< False until every learning rate has been tried, or without validation data.
    std::vector<double> learningRates;  ///< The grid that every arm is tuned on.
    std::vector<std::uint64_t> seeds;   ///< The seeds that all arms have finished. If empty, there are no results yet.
    std::size_t plannedSeeds = 0;
    std::array<StudyArmResult, kStudyArms.size()> arms;
    /// Differences in the score. Holm's correction covers the three.
    Difference gossipOverLocal;
    Difference centralizedOverGossip;
    Difference centralizedOverLocal;
    bool hasMissRates = false;  ///< True if the test set has good pieces and defects.
    /// The miss rate of gossip minus that of the sites alone.
    std::optional<Difference> missRateChange;
    bool usesCheapestThreshold = false;               ///< If false, miss rates are compared at equal false alarm rates.
    std::vector<LocalizedText> initialModelWarnings;  ///< What the runs found out about `model.init`.
    StudyRecommendation recommendation = StudyRecommendation::inconclusive;

    [[nodiscard]] const StudyArmResult& arm(StudyArm which) const { return arms[std::size_t(which)]; }
};

/// Returns true if the first of two methods is significantly better than the second.
inline bool isClearGain(const Difference& difference)
{
    return difference.isSignificant && difference.mean > 0.0;
}

/// Applies the rule that engine/docs/comparisons.md describes to the arms and differences of \p study.
StudyRecommendation recommend(const Study& study);

/// Reads a study folder, which may be incomplete or being written, and computes the results. Blocks for up to a few
/// seconds.
/// \param prices  If unset, the prices that are stored in the folder are used.
Result<Study> readStudy(const std::string& folder, const std::optional<ProductionAssumptions>& prices = {});

/// Stores \p prices in a study folder, rewrites its study.json and returns the study at these prices.
Result<Study> setStudyPrices(const std::string& folder, const ProductionAssumptions& prices);

/// Returns the contents of study.json.
std::string studyJson(const Study& study);

}  // namespace gossip

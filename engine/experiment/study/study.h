// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/experiment/experiment_plan.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/scores/inspection.h"
#include "engine/learning/scores/statistics.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// A study answers one question: on these data, is training together by gossip worth it? It is an experiment that
/// trains each site alone, by gossip and centralized. resources/docs/comparisons.md defines every number. Rates and
/// scores range from 0 to 1, and a higher score is better.
namespace gossip {

enum class StudyArm { local, gossip, centralized };
inline constexpr std::array kStudyArms = {StudyArm::local, StudyArm::gossip, StudyArm::centralized};

/// What the import has to say about the data of a study.
struct DataDoubts {
    std::vector<LocalizedText> toFix = {};     ///< Suspected leaks, and open questions that have no safe answer.
    std::vector<LocalizedText> warnings = {};  ///< The most harmful first.
    bool isSynthetic = false;
};

/// The data of a study. It is stored in the study's folder, which can therefore be read without the data.
struct StudyData {
    bool isTable = false;
    bool hasSimulatedSites = false;      ///< True if the data name no sites and were divided among the workers.
    bool hasUnsitedTestSamples = false;  ///< True if test samples count as a site's own because of their class.
    /// True if each site is a PC that has kept its data. All-reduce then stands in for StudyArm::centralized.
    bool isOnSeveralPcs = false;
    std::vector<std::string> sites;
    std::vector<std::string> classes;
    std::optional<int> goodClass;                      ///< Index into `classes`.
    std::vector<std::vector<std::uint64_t>> training;  ///< Numbers of samples, by site and then class.
    std::vector<std::uint64_t> validation;             ///< Numbers of samples by class.
    std::vector<std::uint64_t> test;
    std::uint64_t testParts = 0;
    DataDoubts doubts;

    /// Returns how many models \p arm trains with each seed.
    [[nodiscard]] std::size_t modelCount(StudyArm arm) const { return arm == StudyArm::local ? sites.size() : 1; }
};

/// Returns \p scenario as a study trains it: on the simulated clock, with one worker per site, with a validation set,
/// and to the end of its budget. Load the data for planStudy() with the result.
Scenario studyScenario(Scenario scenario);

inline constexpr std::size_t kStudySeeds = 5;

/// Plans a study for Experiment::start(). Fails if the scenario does not train or does not fit the data.
/// \param scenario  A result of studyScenario().
/// \param seeds  If empty, kStudySeeds seeds are used.
Result<ExperimentPlan> planStudy(const Scenario& scenario, const DatasetPtr& data, const DataDoubts& doubts,
                                 std::vector<std::uint64_t> seeds = {});

/// The result of one arm in one test: means over the seeds, with 95 % intervals over the seeds and the test parts.
struct TestResult {
    /// With a good class, 1 minus the weighted mean of the two rates below; otherwise the balanced accuracy.
    Estimate score;
    std::optional<Estimate> missed = {};  ///< Set if there is a good class, like the next one.
    std::optional<Estimate> falseAlarms = {};
    std::optional<Estimate> yearlyCost = {};  ///< Set if the prices suffice.
};

/// The result of a site's model on that site's own test samples, with the first seed.
struct StudySiteResult {
    Proportion errors;       ///< Missed defects or, without a good class, misclassified samples. The total may be 0.
    Proportion falseAlarms;  ///< The total is 0 without a good class.
};

/// Where a scored model comes from.
struct StudyModelSource {
    std::string run;         ///< The name of its folder below runs/.
    double threshold = 0.5;  ///< It has no meaning without a good class.
};

struct StudyArmResult {
    bool hasDiverged = false;  ///< If so, the arm has no results.
    TestResult own;
    std::optional<TestResult> other;  ///< Unset if the sites are simulated or the test could not be made.
    std::vector<StudySiteResult> bySite;
    double bytesSent = 0.0;                ///< Including the final averaging or the upload.
    std::vector<double> learningRates;     ///< As tuned: one per site for StudyArm::local, and otherwise one.
    std::vector<StudyModelSource> models;  ///< By seed and then, for StudyArm::local, by site.
};

enum class StudyVerdict { checkData, notUsable, together, togetherIfDefectsSpread, alone, open };

/// A study as far as it has run. It is a plain value, which study.json holds completely.
struct Study {
    Scenario scenario;  ///< As it was before the tuning, so that the study can be repeated from it.
    StudyData data;
    ProductionAssumptions prices;
    std::vector<std::uint64_t> seeds;  ///< The seeds that all arms have finished. If empty, there are no results yet.
    std::size_t plannedSeeds = 0;
    bool isComplete = false;
    /// False if some model uses 50 % because it has too few good or defective validation samples.
    bool hasTunedThresholds = false;
    /// False if they were chosen at prices that weigh the errors differently. On one PC they always follow the prices.
    bool thresholdsFitPrices = true;
    std::array<StudyArmResult, kStudyArms.size()> arms;

    // The rest are differences of scores and what follows from them.
    Estimate ownGain;  ///< Together minus alone. Its count is 0 if either has diverged.
    std::optional<Estimate> otherGain;
    Estimate centralizedLead;  ///< Centralized minus together, on own parts.
    double margin = 0.0;       ///< The smallest gain that matters.
    double chanceScore = 0.0;  ///< The score of the best answer that ignores the sample.
    StudyVerdict verdict = StudyVerdict::open;
    bool isCentralizedUsable = false;
    /// For an open verdict: about how many more test defects (or samples, without a good class) would decide it. It is
    /// unset if more of them would not help.
    std::optional<std::uint64_t> samplesToDecide;
    std::optional<std::size_t> disagreeingSite;  ///< A site whose labels seem to contradict those of the others.
    /// Indices of a few test samples (defects, if there is a good class), with the first seed: those that a site gets
    /// wrong alone and right together, in the test that decides the verdict, and those that are still wrong together.
    std::vector<std::size_t> foundOnlyTogether;
    std::vector<std::size_t> stillMissed;

    [[nodiscard]] const StudyArmResult& arm(StudyArm which) const { return arms[std::size_t(which)]; }
    [[nodiscard]] bool isProvisional() const { return seeds.size() < kStudySeeds; }
};

/// Returns the arm whose models the verdict says to use, or nullopt if it names none.
std::optional<StudyArm> recommendedArm(const Study& study);

/// Returns the arm whose models are exported unless the user chooses: the recommended one or, where the sites are
/// simulated and the verdict is open, the centralized one.
std::optional<StudyArm> armToExport(const Study& study);

/// Fails if \p prices are given only in part, because the missing numbers would have to be invented.
Result<void> checkStudyPrices(const ProductionAssumptions& prices);

/// Returns true if \p folder holds a study on several PCs. It is no experiment; NodeAgent::runStudy() resumes it.
bool isStudyOnPcs(const std::string& folder);

/// Reads a study folder, which may be incomplete or being written, and computes the results. Blocks for up to a few
/// seconds.
/// \param prices  If unset, the prices that are stored in the folder are used.
Result<Study> readStudy(const std::string& folder, const std::optional<ProductionAssumptions>& prices = {});

/// Stores \p prices in a study folder, rewrites its study.json and returns the study at these prices.
Result<Study> setStudyPrices(const std::string& folder, const ProductionAssumptions& prices);

/// Returns the contents of study.json.
std::string studyJson(const Study& study);
Result<Study> parseStudyJson(const std::string& text);

/// A test image: C × H × W pixels, planar.
struct StudyImage {
    ImageShape shape;
    std::vector<std::uint8_t> pixels;
};

/// The images of Study::foundOnlyTogether and Study::stillMissed. There are none for a table.
struct StudyImages {
    std::vector<StudyImage> foundOnlyTogether;
    std::vector<StudyImage> stillMissed;
};

/// Returns the images of \p study from its \p data, which must be the data that it was made with.
StudyImages studyImages(const Study& study, const Dataset& data);
/// Returns them from the small copies in the study's folder. There are none if these cannot be read.
StudyImages readStudyImages(const Study& study, const std::string& folder);

}  // namespace gossip

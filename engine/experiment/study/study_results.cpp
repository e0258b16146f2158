// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/study.h>

#include "core/files.h"
#include "experiment/study/study_folder.h"
#include "experiment/study/verdict.h"
#include "run_store/summary_json.h"

#include <gossip/run_store/prices_file.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

using study::Parts;

constexpr std::size_t kShownSamples = 3;

std::string studyFilePath(const std::string& folder, const char* name)
{
    return (std::filesystem::path(folder) / name).string();
}

Result<ProductionAssumptions> storedPrices(const std::string& folder)
{
    const std::string path = studyFilePath(folder, "prices.json");
    std::error_code ignored;
    return std::filesystem::exists(path, ignored) ? readPricesFile(path) : ProductionAssumptions();
}

/// Returns true if the answers of \p models give the score that their run has reported.
bool agreeWithRow(const std::vector<ModelPredictions>& models, const TrialResult& row, Metric metric)
{
    study::Measurement score;
    for (const ModelPredictions& model : models) {
        study::addScaled(score, study::measureScore(model.test, metric), 1.0 / double(models.size()));
    }
    const std::optional<double> stated = models.front().worker < 0 ? row.averagedScore : row.score;
    // Rounding can break a tie between two classes differently for one sample.
    return stated && std::abs(score.value - *stated) < 1.5 * std::ranges::max(score.weights);
}

/// Computes a Study from the runs in its folder.
class StudyReader {
public:
    StudyReader(const ExperimentOutcome& outcome, const study::StudyFolder& folder, const ProductionAssumptions& prices)
        : m_outcome(outcome),
          m_folder(folder),
          m_scorer(folder.data, folder.samples, prices),
          m_hasOtherTest(!folder.data.hasSimulatedSites && m_scorer.canTest(Parts::other))
    {
        m_study.scenario = comparisonScenario(outcome.plan);
        m_study.data = folder.data;
        m_study.prices = prices;
        m_study.plannedSeeds = outcome.plan.seeds.size();
        m_study.isComplete = outcome.isComplete;
        m_study.hasTunedThresholds = true;
        m_study.margin = m_scorer.margin();
        m_study.chanceScore = m_scorer.chanceScore();
    }

    Result<Study> read()
    {
        const Result<study::TunedRates> rates = study::tunedRates(m_folder, m_outcome.plan, m_outcome.rows);
        GOSSIP_TRY(rates);
        for (const StudyArm arm : kStudyArms) {
            m_study.arms[std::size_t(arm)].learningRates = (*rates)[std::size_t(arm)];
        }
        for (const std::uint64_t seed : m_outcome.plan.seeds) {
            if (!std::ranges::all_of(kStudyArms, [&](StudyArm arm) { return !rowsOf(arm, seed).empty(); })) {
                break;
            }
            m_study.seeds.push_back(seed);
        }
        if (m_study.seeds.empty()) {
            m_study.verdict = study::verdictOf(m_study);
            return std::move(m_study);
        }
        for (const StudyArm arm : kStudyArms) {
            GOSSIP_TRY(readArm(arm));
        }
        conclude();
        return std::move(m_study);
    }

private:
    /// Returns the run of each model of an arm, or nothing unless all of them have ended.
    [[nodiscard]] std::vector<const TrialResult*> rowsOf(StudyArm arm, std::uint64_t seed) const
    {
        std::vector<const TrialResult*> rows;
        for (const double rate : m_study.arm(arm).learningRates) {
            const auto row = std::ranges::find_if(m_outcome.rows, [&](const TrialResult& each) {
                const Trial& run = m_outcome.plan.runs[each.run];
                return StudyArm(run.arm) == arm && run.seed == seed && run.learningRate.value_or(rate) == rate;
            });
            if (row == m_outcome.rows.end()) {
                return {};
            }
            rows.push_back(&*row);
        }
        return rows;
    }

    Result<void> readArm(StudyArm arm)
    {
        StudyArmResult& result = m_study.arms[std::size_t(arm)];
        result.hasDiverged = std::ranges::any_of(m_study.seeds, [&](std::uint64_t seed) {
            return std::ranges::count(rowsOf(arm, seed), RunState::failed, &TrialResult::outcome) > 0;
        });
        if (result.hasDiverged) {
            return {};
        }
        for (const std::uint64_t seed : m_study.seeds) {
            const Result<std::vector<study::TestedModel>> models = readModels(arm, seed);
            GOSSIP_TRY(models);
            for (const Parts parts : {Parts::own, Parts::other}) {
                m_errors[{arm, parts}][seed] = m_scorer.errorsOf(*models, parts);
            }
            if (seed == m_study.seeds.front()) {
                describeFirstSeed(arm, *models);
            }
            const std::string run = m_folder.runFolder(result.models.back().run);
            const std::optional<io::SummaryFile> file = io::readSummaryFile(run);
            if (!file) {
                return study::foreignRunError(run);
            }
            result.bytesSent +=
                double(file->summary.totalBytes() + file->summary.finalAveraging.bytes) / double(m_study.seeds.size());
        }
        result.own = m_scorer.resultOf(m_errors[{arm, Parts::own}]);
        if (m_hasOtherTest) {
            result.other = m_scorer.resultOf(m_errors[{arm, Parts::other}]);
        }
        return {};
    }

    /// Reads the models of an arm with one seed, and chooses and records their thresholds.
    Result<std::vector<study::TestedModel>> readModels(StudyArm arm, std::uint64_t seed)
    {
        const std::vector<const TrialResult*> rows = rowsOf(arm, seed);
        const std::vector<study::Owner> owners = m_folder.owners(arm);
        std::map<std::string, std::vector<ModelPredictions>> byRun;  // Several sites may use the same run.
        std::vector<study::TestedModel> models;
        for (std::size_t i = 0; i < rows.size(); ++i) {
            const std::string& run = rows[i]->name;
            if (!byRun.contains(run)) {
                Result<std::vector<ModelPredictions>> all = m_folder.readModels(run, arm);
                GOSSIP_TRY(all);
                if (!agreeWithRow(*all, *rows[i], m_study.scenario.evaluation.metric)) {
                    return study::foreignRunError(m_folder.runFolder(run));
                }
                byRun[run] = std::move(*all);
            }
            const std::optional<double> tuned = m_scorer.chooseThreshold(byRun[run][i].validation, owners[i]);
            m_study.hasTunedThresholds = m_study.hasTunedThresholds && tuned.has_value();
            models.push_back({std::move(byRun[run][i].test), tuned.value_or(InspectionRule().threshold)});
            m_study.arms[std::size_t(arm)].models.push_back({run, models.back().threshold});
        }
        return models;
    }

    void describeFirstSeed(StudyArm arm, const std::vector<study::TestedModel>& models)
    {
        for (std::size_t site = 0; site < m_study.data.sites.size(); ++site) {
            const study::TestedModel& model = models[arm == StudyArm::local ? site : 0];
            m_study.arms[std::size_t(arm)].bySite.push_back(m_scorer.countErrors(model.answers, model.threshold, site));
        }
        if (arm == StudyArm::local) {
            m_study.disagreeingSite = m_scorer.disagreeingSite(models);
        }
        if (arm == StudyArm::gossip) {  // Its run warns about the initial model and about messages that got lost.
            const std::vector<LocalizedText>& ofRun = rowsOf(arm, m_study.seeds.front()).front()->warnings;
            std::vector<LocalizedText>& warnings = m_study.data.doubts.warnings;
            warnings.insert(warnings.begin(), ofRun.begin(), ofRun.end());
        }
    }

    /// Returns an empty estimate if either arm has diverged.
    [[nodiscard]] Estimate gainOf(StudyArm first, StudyArm second, Parts parts) const
    {
        return m_study.arm(first).hasDiverged || m_study.arm(second).hasDiverged
                   ? Estimate()
                   : m_scorer.gainOf(m_errors.at({first, parts}), m_errors.at({second, parts}));
    }

    void conclude()
    {
        m_study.ownGain = gainOf(StudyArm::gossip, StudyArm::local, Parts::own);
        m_study.centralizedLead = gainOf(StudyArm::centralized, StudyArm::gossip, Parts::own);
        const bool isCompared = m_study.ownGain.count > 0;
        if (isCompared && m_hasOtherTest) {
            m_study.otherGain = gainOf(StudyArm::gossip, StudyArm::local, Parts::other);
        }
        m_study.isCentralizedUsable = study::isUsable(m_study, StudyArm::centralized);
        m_study.verdict = study::verdictOf(m_study);
        if (isCompared && m_study.verdict == StudyVerdict::open) {
            const Estimate overSeeds = m_scorer.gainOverSeedsOnly(m_errors[{StudyArm::gossip, Parts::own}],
                                                                  m_errors[{StudyArm::local, Parts::own}]);
            m_study.samplesToDecide = study::samplesToDecide(m_study, overSeeds);
        }
        if (isCompared) {
            chooseShownSamples(m_study.verdict == StudyVerdict::togetherIfDefectsSpread ? Parts::other : Parts::own);
        }
    }

    void chooseShownSamples(Parts parts)
    {
        const study::SampleValues& alone = m_errors[{StudyArm::local, parts}][m_study.seeds.front()];
        const study::SampleValues& together = m_errors[{StudyArm::gossip, parts}][m_study.seeds.front()];
        for (const std::size_t sample : study::picturedSamples(m_study.data, m_folder.samples.test)) {
            const bool isMissed = together[sample] > 0.0;
            std::vector<std::size_t>& shown = isMissed ? m_study.stillMissed : m_study.foundOnlyTogether;
            if ((isMissed || alone[sample] > 0.0) && shown.size() < kShownSamples) {
                shown.push_back(sample);
            }
        }
    }

    const ExperimentOutcome& m_outcome;
    const study::StudyFolder& m_folder;
    const study::Scorer m_scorer;
    const bool m_hasOtherTest;
    std::map<std::pair<StudyArm, Parts>, study::ErrorsBySeed> m_errors;
    Study m_study;
};

Result<Study> computeStudy(const ExperimentOutcome& outcome, const std::string& path,
                           const std::optional<ProductionAssumptions>& prices)
{
    const Result<study::StudyFolder> folder = study::StudyFolder::open(path, outcome.plan);
    GOSSIP_TRY(folder);
    const Result<ProductionAssumptions> used = prices ? *prices : storedPrices(path);
    GOSSIP_TRY(used);
    return StudyReader(outcome, *folder, *used).read();
}

Result<void> storeStudyJson(const Study& study, const std::string& folder)
{
    return platform::writeFileAtomically(studyFilePath(folder, "study.json"), studyJson(study));
}

}  // namespace

Result<Study> readStudy(const std::string& folder, const std::optional<ProductionAssumptions>& prices)
{
    GOSSIP_TRY(checkStudyPrices(prices.value_or(ProductionAssumptions())));
    const Result<ExperimentOutcome> outcome = readExperimentFolder(folder);
    GOSSIP_TRY(outcome);
    return computeStudy(*outcome, folder, prices);
}

Result<Study> setStudyPrices(const std::string& folder, const ProductionAssumptions& prices)
{
    Result<Study> study = readStudy(folder, prices);
    GOSSIP_TRY(study);
    GOSSIP_TRY(platform::writeFileAtomically(studyFilePath(folder, "prices.json"), pricesJson(prices)));
    GOSSIP_TRY(storeStudyJson(*study, folder));
    return study;
}

Result<void> study::writeStudyFile(const ExperimentOutcome& outcome, const std::string& folder)
{
    const Result<Study> study = computeStudy(outcome, folder, {});
    GOSSIP_TRY(study);
    return storeStudyJson(*study, folder);
}

}  // namespace gossip

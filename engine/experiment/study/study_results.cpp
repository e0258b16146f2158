// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/files.h"
#include "engine/experiment/study/conclusion.h"
#include "engine/experiment/study/site_study.h"
#include "engine/experiment/study/study.h"
#include "engine/experiment/study/study_folder.h"
#include "engine/run/folder/prices_file.h"
#include "engine/run/folder/summary_json.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

Result<ProductionAssumptions> storedPrices(const std::string& folder)
{
    const std::string path = folder + "/prices.json";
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
          m_conclusion(m_study, m_scorer, !folder.data.hasSimulatedSites)
    {
        m_study.scenario = comparisonScenario(outcome.plan);
        m_study.data = folder.data;
        m_study.prices = prices;
        m_study.plannedSeeds = outcome.plan.seeds.size();
        m_study.isComplete = outcome.isComplete;
        m_study.hasTunedThresholds = true;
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
        for (const StudyArm arm : kStudyArms) {
            GOSSIP_TRY(readArm(arm));
        }
        m_conclusion.conclude(study::samplesToCopy(m_study.data, m_folder.samples.test));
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
            m_conclusion.addModels(arm, seed, *models);
            // This run warns about the initial model and about messages that got lost.
            if (arm == StudyArm::gossip && seed == m_study.seeds.front()) {
                const std::vector<LocalizedText>& ofRun = rowsOf(arm, seed).front()->warnings;
                std::vector<LocalizedText>& warnings = m_study.data.doubts.warnings;
                warnings.insert(warnings.begin(), ofRun.begin(), ofRun.end());
            }
            const std::string run = m_folder.runFolder(result.models.back().run);
            const std::optional<io::SummaryFile> file = io::readSummaryFile(run);
            if (!file) {
                return study::foreignRunError(run);
            }
            result.bytesSent +=
                double(file->summary.totalBytes() + file->summary.finalAveraging.bytes) / double(m_study.seeds.size());
        }
        return {};
    }

    /// Reads the models of an arm with one seed, and chooses and records their thresholds.
    Result<std::vector<study::TestedModel>> readModels(StudyArm arm, std::uint64_t seed)
    {
        const std::vector<const TrialResult*> rows = rowsOf(arm, seed);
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
            const std::optional<double> tuned =
                m_scorer.chooseThreshold(byRun[run][i].validation, study::ownerOf(arm, i));
            m_study.hasTunedThresholds = m_study.hasTunedThresholds && tuned.has_value();
            models.push_back({std::move(byRun[run][i].test), tuned.value_or(InspectionRule().threshold)});
            m_study.arms[std::size_t(arm)].models.push_back({run, models.back().threshold});
        }
        return models;
    }

    const ExperimentOutcome& m_outcome;
    const study::StudyFolder& m_folder;
    const study::Scorer m_scorer;
    Study m_study;
    study::Conclusion m_conclusion;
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

Result<Study> computeSiteStudy(const std::string& folder, const std::optional<ProductionAssumptions>& prices)
{
    const Result<study::SiteStudy> sites = study::readSiteStudy(folder);
    GOSSIP_TRY(sites);
    const Result<ProductionAssumptions> used = prices ? *prices : storedPrices(folder);
    GOSSIP_TRY(used);
    if (std::optional<Study> computed = study::studyOf(*sites, *used)) {
        return std::move(*computed);
    }
    return error(GOSSIP_TEXT("%1 does not hold a study on several PCs, or it is damaged."), {folder});
}

}  // namespace

Result<Study> readStudy(const std::string& folder, const std::optional<ProductionAssumptions>& prices)
{
    GOSSIP_TRY(checkStudyPrices(prices.value_or(ProductionAssumptions())));
    if (isStudyOnPcs(folder)) {
        return computeSiteStudy(folder, prices);
    }
    const Result<ExperimentOutcome> outcome = readExperimentFolder(folder);
    GOSSIP_TRY(outcome);
    return computeStudy(*outcome, folder, prices);
}

Result<Study> setStudyPrices(const std::string& folder, const ProductionAssumptions& prices)
{
    Result<Study> study = readStudy(folder, prices);
    GOSSIP_TRY(study);
    GOSSIP_TRY(platform::writeFileAtomically(folder + "/prices.json", pricesJson(prices)));
    GOSSIP_TRY(platform::writeFileAtomically(folder + "/study.json", studyJson(*study)));
    return study;
}

Result<void> study::writeStudyFile(const ExperimentOutcome& outcome, const std::string& folder)
{
    const Result<Study> study = computeStudy(outcome, folder, {});
    GOSSIP_TRY(study);
    return platform::writeFileAtomically(folder + "/study.json", studyJson(*study));
}

}  // namespace gossip

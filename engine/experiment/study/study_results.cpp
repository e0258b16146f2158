// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/study/study_results.h"

#include "core/files.h"
#include "experiment/study/measurement.h"
#include "experiment/study/study_data.h"
#include "run_store/summary_json.h"

#include <gossip/experiment/study.h>
#include <gossip/metrics/learning_check.h>
#include <gossip/metrics/primary_metric.h>
#include <gossip/protocols/protocol.h>
#include <gossip/run_store/predictions.h>
#include <gossip/run_store/prices_file.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <numeric>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

/// These are the same for every run of a study, because all start from the same model and use the same data.
std::vector<LocalizedText> initialModelWarnings(const Scenario& scenario, const Summary& summary)
{
    std::vector<LocalizedText> texts;
    for (const RunWarning warning : {RunWarning::seenTestImages, RunWarning::droppedClasses, RunWarning::classOrder}) {
        if (summary.hasWarning(warning)) {
            texts.push_back(describeWarning(warning, scenario, summary));
        }
    }
    return texts;
}

using study::addScaled;
using study::MeasurementsBySeed;

/// A smaller lead of centralized training, even if it is significant, does not justify moving the data.
constexpr double kMinCentralizedLead = 0.02;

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

/// Returns true if some site has no training sample of a class that is tested.
bool lacksClasses(const StudyData& data)
{
    return std::ranges::any_of(data.training, [&data](const std::vector<std::uint64_t>& counts) {
        return !std::ranges::equal(counts, data.test,
                                   [](auto trained, auto tested) { return trained > 0 || tested == 0; });
    });
}

bool hasClassSizes(const std::vector<std::uint16_t>& labels, std::vector<std::uint64_t> sizes)
{
    for (const std::uint16_t label : labels) {
        if (label >= sizes.size() || sizes[label]-- == 0) {
            return false;
        }
    }
    return std::ranges::all_of(sizes, [](std::uint64_t left) { return left == 0; });
}

/// The rates of one arm, each averaged over the sites.
struct ArmMeasurements {
    MeasurementsBySeed score;
    MeasurementsBySeed misses;
    MeasurementsBySeed falseAlarms;
    std::vector<double> onKnownClasses;  ///< One value per seed and site.
};

/// Computes a Study from the runs in its folder.
class StudyReader {
public:
    StudyReader(const ExperimentOutcome& outcome, std::string folder) : m_outcome(outcome), m_folder(std::move(folder))
    {
        for (const TrialResult& row : outcome.rows) {
            m_outcomes[row.run] = row.outcome;
        }
    }

    Result<Study> read(const ProductionAssumptions& prices)
    {
        const ExperimentPlan& plan = m_outcome.plan;
        const std::vector<ChosenTrials> chosen = chosenTrials(plan, m_outcome.rows);
        std::optional<StudyData> data = study::parseData(plan.description);
        if (plan.experiment != ExperimentKind::study || chosen.size() != kStudyArms.size() || !data) {
            return error(GOSSIP_TEXT("%1 does not hold a study; choose the folder of a study."), {m_folder});
        }
        m_study.scenario = comparisonScenario(plan);
        m_study.data = std::move(*data);
        m_study.prices = prices;
        m_study.isComplete = m_outcome.isComplete;
        m_study.isTuned = !plan.learningRates.empty() && chosen.front().isTuned;
        m_study.learningRates = plan.learningRates;
        m_study.plannedSeeds = plan.seeds.size();
        findFinishedSeeds(chosen);
        if (!m_study.seeds.empty()) {
            for (std::size_t arm = 0; arm < chosen.size(); ++arm) {
                GOSSIP_TRY(readArm(arm, chosen[arm]));
            }
            compareArms();
        }
        return std::move(m_study);
    }

private:
    void findFinishedSeeds(const std::vector<ChosenTrials>& chosen)
    {
        for (const std::uint64_t seed : m_outcome.plan.seeds) {
            const auto isFinished = [&](std::size_t run) {
                return m_outcome.plan.runs[run].seed == seed && m_outcomes.contains(run);
            };
            if (std::ranges::all_of(chosen,
                                    [&](const auto& arm) { return std::ranges::any_of(arm.runs, isFinished); })) {
                m_study.seeds.push_back(seed);
            }
        }
    }

    Result<void> readArm(std::size_t arm, const ChosenTrials& chosen)
    {
        StudyArmResult& result = m_study.arms[arm];
        std::vector<Trial> trials;
        for (const std::size_t run : chosen.runs) {
            const Trial& trial = m_outcome.plan.runs[run];
            if (std::ranges::count(m_study.seeds, trial.seed) > 0) {
                trials.push_back(trial);
                result.runNames.push_back(trial.name);
                if (m_outcomes.at(run) == RunState::failed) {
                    result.status = StudyArmResult::Status::diverged;
                }
            }
        }
        Result<Scenario> scenario = trialScenario(m_outcome.plan, trials.front());
        GOSSIP_TRY(scenario);
        result.scenario = std::move(*scenario);
        applyProtocolOverrides(result.scenario);
        result.runFolder = trialFolder(m_folder, trials.front());
        if (result.status == StudyArmResult::Status::diverged) {
            return {};
        }
        std::size_t notLearned = 0;
        for (const Trial& trial : trials) {
            const std::string folder = trialFolder(m_folder, trial);
            const std::optional<io::SummaryFile> file = io::readSummaryFile(folder);
            Result<std::vector<ModelPredictions>> models = readPredictions(folder);
            GOSSIP_TRY(models);
            // The sites use the model that they form together at the end or, if they cannot, their own.
            const bool isShared =
                models->front().worker < 0 && file && !file->summary.hasWarning(RunWarning::partialAveraging);
            std::erase_if(*models,
                          [isShared](const ModelPredictions& model) { return isShared == (model.worker >= 0); });
            if (!file || models->empty() || !fitsStudy(*models) ||
                !measureModels(arm, trial.seed, *models, file->summary)) {
                return error(GOSSIP_TEXT("The results in %1 do not belong to this study; delete that folder and resume "
                                         "the study."),
                             {folder});
            }
            m_study.initialModelWarnings = initialModelWarnings(result.scenario, file->summary);
            notLearned += file->summary.hasWarning(RunWarning::notLearned) ? 1 : 0;
            result.seconds +=
                (file->summary.totalSeconds() + file->summary.finalAveraging.seconds) / double(trials.size());
            result.bytesSent +=
                double(file->summary.totalBytes() + file->summary.finalAveraging.bytes) / double(trials.size());
        }
        if (2 * notLearned > trials.size()) {
            result.status = StudyArmResult::Status::notLearned;
        }
        estimateArm(m_measurements[arm], result);
        return {};
    }

    /// Checks that the run has the expected models and the same test set as the others. The first run also decides on
    /// the operating point.
    bool fitsStudy(const std::vector<ModelPredictions>& models)
    {
        const ModelPredictions& first = models.front();
        const std::optional<int>& good = m_study.data.goodClass;
        const bool hasMissRates = good && study::hasGoodAndDefects(first.test, *good);
        const bool canValidate = good && study::hasGoodAndDefects(first.validation, *good);
        if (m_testLabels.empty()) {
            m_testLabels = first.test.labels;
            m_study.hasMissRates = hasMissRates;
            m_canValidate = canValidate;
            m_study.usesCheapestThreshold = hasMissRates && canValidate && m_study.prices.hasPrices();
        }
        return first.test.labels == m_testLabels && hasClassSizes(m_testLabels, m_study.data.test) &&
               hasMissRates == m_study.hasMissRates && canValidate == m_canValidate &&
               (models.size() == 1 || models.size() == m_study.data.sites.size());
    }

    /// Adds the rates of one run. Returns false if its predictions contradict the score in its \p summary.
    bool measureModels(std::size_t arm, std::uint64_t seed, const std::vector<ModelPredictions>& models,
                       const Summary& summary)
    {
        StudyArmResult& result = m_study.arms[arm];
        ArmMeasurements& measured = m_measurements[arm];
        const double share = 1.0 / double(models.size());
        const auto seeds = double(m_study.seeds.size());
        const std::size_t sites = m_study.data.sites.size();
        result.scoreBySite.resize(sites);
        result.missRateBySite.resize(m_study.hasMissRates ? sites : 0);
        for (std::size_t model = 0; model < models.size(); ++model) {
            const study::Measurement score =
                study::measureScore(models[model].test, m_study.scenario.evaluation.metric);
            addScaled(measured.score[seed], score, share);
            study::InspectionMeasurements rates;
            if (m_study.hasMissRates) {
                rates = measureInspection(models[model]);
                addScaled(measured.misses[seed], rates.misses, share);
                addScaled(measured.falseAlarms[seed], rates.falseAlarms, share);
            }
            for (std::size_t site = 0; site < sites; ++site) {
                if (models.size() > 1 && site != model) {
                    continue;  // That site ends up with another model.
                }
                result.scoreBySite[site] += score.value / seeds;
                if (m_study.hasMissRates) {
                    result.missRateBySite[site] += rates.misses.value / seeds;
                }
                if (const auto known = study::rateOnClasses(m_study.hasMissRates ? rates.misses : score, m_testLabels,
                                                            m_study.data.training[site])) {
                    measured.onKnownClasses.push_back(*known);
                }
            }
        }
        if (m_study.hasMissRates && StudyArm(arm) != StudyArm::local && seed == m_study.seeds.front()) {
            result.rule = {m_study.data.classes[std::size_t(*m_study.data.goodClass)], thresholdOf(models.front())};
        }
        // Rounding can break a tie between two classes differently for one sample.
        const study::Measurement& score = measured.score[seed];
        const std::optional<double> stated =
            models.front().worker < 0 ? averagedScore(summary.final.metrics, m_study.scenario.evaluation.metric)
                                      : summary.score;
        return std::abs(score.value - stated.value_or(-1.0)) < 1.5 * std::ranges::max(score.weights);
    }

    [[nodiscard]] double thresholdOf(const ModelPredictions& model) const
    {
        const int good = *m_study.data.goodClass;
        if (m_study.usesCheapestThreshold) {
            return study::cheapestThreshold(model.validation, good, m_study.prices);
        }
        return m_canValidate ? study::thresholdAtCommonFalseAlarmRate(model.validation, good)
                             : InspectionRule().threshold;
    }

    [[nodiscard]] study::InspectionMeasurements measureInspection(const ModelPredictions& model) const
    {
        const int good = *m_study.data.goodClass;
        return m_study.usesCheapestThreshold ? study::measureAtThreshold(model.test, good, thresholdOf(model))
                                             : study::measureAtCommonFalseAlarmRate(model.test, good);
    }

    void estimateArm(const ArmMeasurements& measured, StudyArmResult& result) const
    {
        result.score = study::estimateOverSeeds(measured.score, m_testLabels);
        if (const std::vector<double>& known = measured.onKnownClasses; !known.empty() && lacksClasses(m_study.data)) {
            result.onKnownClasses = std::accumulate(known.begin(), known.end(), 0.0) / double(known.size());
        }
        if (m_study.hasMissRates) {
            result.missRate = study::estimateOverSeeds(measured.misses, m_testLabels);
            result.falseAlarmRate = study::estimateOverSeeds(measured.falseAlarms, m_testLabels);
            if (!m_study.usesCheapestThreshold) {
                result.falseAlarmRate.interval.reset();
            }
            result.yearlyCost = estimateCost(measured);
        }
    }

    /// The cost is a weighted error rate times the cost of being always wrong.
    [[nodiscard]] std::optional<Estimate> estimateCost(const ArmMeasurements& measured) const
    {
        const double worst = yearlyCost(m_study.prices, 1.0, 1.0).value_or(0.0);
        if (worst <= 0.0) {
            return std::nullopt;
        }
        const double shareOfMisses = *yearlyCost(m_study.prices, 1.0, 0.0) / worst;
        MeasurementsBySeed rates;
        for (const std::uint64_t seed : m_study.seeds) {
            addScaled(rates[seed], measured.misses.at(seed), shareOfMisses);
            addScaled(rates[seed], measured.falseAlarms.at(seed), 1.0 - shareOfMisses);
        }
        Estimate cost = study::estimateOverSeeds(rates, m_testLabels);
        cost.mean *= worst;
        if (cost.interval) {
            cost.interval = {cost.interval->low * worst, cost.interval->high * worst};
        }
        return cost;
    }

    void compareArms()
    {
        const auto compare = [this](MeasurementsBySeed ArmMeasurements::*rate, StudyArm first, StudyArm second) {
            const MeasurementsBySeed& minuend = m_measurements[std::size_t(first)].*rate;
            const MeasurementsBySeed& subtrahend = m_measurements[std::size_t(second)].*rate;
            return minuend.empty() || subtrahend.empty()
                       ? Difference()
                       : study::differenceOverSeeds(minuend, subtrahend, m_testLabels);
        };
        std::vector<Difference> scores{compare(&ArmMeasurements::score, StudyArm::gossip, StudyArm::local),
                                       compare(&ArmMeasurements::score, StudyArm::centralized, StudyArm::gossip),
                                       compare(&ArmMeasurements::score, StudyArm::centralized, StudyArm::local)};
        applyHolmCorrection(scores);
        m_study.gossipOverLocal = scores[0];
        m_study.centralizedOverGossip = scores[1];
        m_study.centralizedOverLocal = scores[2];
        if (m_study.hasMissRates) {
            m_study.missRateChange = compare(&ArmMeasurements::misses, StudyArm::gossip, StudyArm::local);
        }
        m_study.recommendation = recommend(m_study);
    }

    const ExperimentOutcome& m_outcome;
    std::string m_folder;
    std::map<std::size_t, RunState> m_outcomes;  // Of the runs that have ended, by their index in the plan.
    Study m_study;
    std::array<ArmMeasurements, kStudyArms.size()> m_measurements;
    std::vector<std::uint16_t> m_testLabels;
    bool m_canValidate = false;  // True if the validation set has good pieces and defects.
};

Result<void> storeStudyJson(const Study& study, const std::string& folder)
{
    return platform::writeFileAtomically(studyFilePath(folder, "study.json"), studyJson(study));
}

}  // namespace

StudyRecommendation recommend(const Study& study)
{
    using Status = StudyArmResult::Status;
    const auto hasLearned = [&study](StudyArm arm) { return study.arm(arm).status == Status::learned; };
    if (study.isComplete && std::ranges::none_of(kStudyArms, hasLearned)) {
        return StudyRecommendation::notLearned;
    }
    if (int(study.seeds.size()) < kMinSeedsForClaim) {
        return StudyRecommendation::inconclusive;
    }
    const bool centralizedBeatsLocal = hasLearned(StudyArm::centralized) && isClearGain(study.centralizedOverLocal);
    const bool centralizedBeatsGossip =
        study.arm(StudyArm::gossip).status == Status::diverged ||
        (isClearGain(study.centralizedOverGossip) && study.centralizedOverGossip.mean >= kMinCentralizedLead);
    if (centralizedBeatsLocal && centralizedBeatsGossip) {
        return StudyRecommendation::centralized;
    }
    const bool gossipMissesMore = study.missRateChange && isClearGain(*study.missRateChange);
    if (hasLearned(StudyArm::gossip) && isClearGain(study.gossipOverLocal) && !gossipMissesMore) {
        return StudyRecommendation::gossip;
    }
    const bool gossipMissesFewer = study.missRateChange && study.missRateChange->isSignificant && !gossipMissesMore;
    if (hasLearned(StudyArm::local) && hasLearned(StudyArm::gossip) && !centralizedBeatsLocal && !gossipMissesFewer &&
        study.gossipOverLocal.interval->low <= 0.0) {
        return StudyRecommendation::local;
    }
    return StudyRecommendation::inconclusive;
}

Result<Study> readStudy(const std::string& folder, const std::optional<ProductionAssumptions>& prices)
{
    const Result<ExperimentOutcome> outcome = readExperimentFolder(folder);
    GOSSIP_TRY(outcome);
    const Result<ProductionAssumptions> used = prices ? *prices : storedPrices(folder);
    GOSSIP_TRY(used);
    return StudyReader(*outcome, folder).read(*used);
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
    const Result<ProductionAssumptions> prices = storedPrices(folder);
    GOSSIP_TRY(prices);
    const Result<Study> study = StudyReader(outcome, folder).read(*prices);
    GOSSIP_TRY(study);
    return storeStudyJson(*study, folder);
}

}  // namespace gossip

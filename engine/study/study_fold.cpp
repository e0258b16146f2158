// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study_fold.h"

#include "engine/core/platform/process.h"
#include "engine/core/spec/import_spec.h"
#include "engine/scenario/measured_network.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <filesystem>
#include <future>
#include <memory>

namespace gossip {

namespace {

/// Returns \p scenario with the division into sites that its study had, since the Lab may have chosen another split.
Scenario withSitesOfStudy(Scenario scenario, const Dataset& data)
{
    const auto isSiteOfData = [&data](const auto& group) {
        return std::ranges::count(data.groupNames, group.first) > 0;
    };
    const Groups& groups = scenario.workers.groups;
    PartitionSpec& partition = scenario.dataset.partition;
    if (groups.size() < 2 || !std::ranges::all_of(groups, isSiteOfData)) {
        partition = {};
    } else if (!isDividedBySites(scenario)) {
        partition.kind = partition.classes.empty() ? PartitionKind::sites : PartitionKind::groups;
    }
    return studyScenario(std::move(scenario));
}

/// A repeated study keeps the answers of the earlier one beside its corrections.
Result<PredictedSamples> answersBeforeCorrections(const ImportSpec& import)
{
    if (import.corrections.empty()) {
        return PredictedSamples();
    }
    const std::string folder = std::filesystem::path(import.corrections).parent_path().string();
    return study::readPredictedSamples(folder + study::kEarlierPredictionsFile);
}

}  // namespace

Scenario firstFoldScenario(const Scenario& scenario, std::optional<double> falseAlarmRate)
{
    const Scenario studied = studyScenario(scenario);
    const bool hasSites = isDividedBySites(studied) && studied.workers.count > 1;
    Scenario fold = hasSites ? studied : study::armScenario(studied, StudyArm::centralized, false);
    fold.title = scenario.title;
    fold.description = {};
    fold.dataset.split.fold = 1;
    fold.evaluation = {.samples = 0, .goal = 0.0, .metric = Metric::balancedAccuracy};
    if (falseAlarmRate) {
        fold.evaluation.metric = Metric::detectionRate;
        fold.evaluation.falseAlarmRate = *falseAlarmRate;
    }
    if (fold.stop.steps > 0) {
        constexpr double kEvaluations = 50.0;
        fold.evaluation.everyS = secondsOfSteps(fold) / kEvaluations;
    }
    return fold;
}

std::optional<Scenario> firstFoldScenario(const Study& study)
{
    if (study.data.isOnSeveralNodes() || study.data.scoredDefects() == 0.0) {
        return std::nullopt;
    }
    const Scenario fold =
        firstFoldScenario(study.scenario, study.data.goodClass ? std::optional(study.falseAlarmRate) : std::nullopt);
    if (!study.network) {
        return fold;
    }
    MeasuredNetwork network = study.network->measured;
    network.stepMs = study.network->stepMs;  // At that pace, the Lab's workers need not skip messages either.
    const Result<ScenarioDocument> onNetwork = ScenarioDocument(fold).with(settingsFor(network, fold));
    return onNetwork ? onNetwork->scenario() : fold;
}

double secondsOfSteps(const Scenario& fold)
{
    return double(fold.stop.steps) / fold.workers.count * fold.workers.stepMs / 1000.0;
}

Result<DatasetPtr> study::foldDataset(const Scenario& scenario, const DatasetPtr& data,
                                      const std::function<bool()>& shouldContinue)
{
    const SplitSpec& split = scenario.dataset.split;
    GOSSIP_TRY_ASSIGN(const PredictedSamples before, answersBeforeCorrections(*scenario.dataset.import));
    const Folds::KeptFolds kept = keptFolds(before.samples, *data);
    GOSSIP_TRY_ASSIGN(Folds folds, Folds::make(withSitesOfStudy(scenario, *data), data, exactStatistics, kept));
    if (split.fold > folds.description().folds) {
        return error(GOSSIP_TEXT(
            "dataset.split.fold: these data bring their own test set, which is the only fold. Set it to 1."));
    }
    const int fold = split.fold - 1;
    if (split.validationShare > 0.0) {
        folds.holdOutValidation(fold, split.validationShare, split.seed);
    }
    if (const std::shared_ptr<Gaussians>& gaussians = folds.gaussians()) {
        if (!gaussians->findPrototypes(std::array{fold}, shouldContinue) ||
            !gaussians->prepare(StudyArm::gossip, fold, threadBudget(), shouldContinue)) {
            return stoppedError();
        }
    }
    const auto set = std::make_shared<Dataset>(*folds.trainingSet(fold));
    if (folds.gaussians() && folds.description().sites.size() > 1) {
        const auto fitAlone = [folds, fold] {
            folds.gaussians()->prepare(StudyArm::local, fold, threadBudget(), [] { return true; });
            return folds.trainingSet(fold, StudyArm::local);
        };
        set->fold->withoutPooling = std::async(std::launch::deferred, fitAlone).share();
    }
    return DatasetPtr(set);
}

study::Folds::KeptFolds study::keptFolds(std::span<const PredictedSample> earlier, const Dataset& data)
{
    Folds::KeptFolds kept;
    for (const PredictedSample& each : earlier) {
        // Folds are kept by the contents of the samples, which built-in data do not have.
        if (each.fold >= 0 && data.isFromUser()) {
            kept.emplace(each.content, each.fold);
        }
    }
    return kept;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/study_folder.h"

#include <algorithm>
#include <filesystem>
#include <limits>
#include <utility>

namespace gossip::study {

Result<StudyFolder> StudyFolder::open(const std::string& folder, const ExperimentPlan& plan)
{
    const std::optional<StudyData> described = parseData(plan.description);
    if (plan.experiment != ExperimentKind::study || plan.arms.size() != kStudyArms.size() || !described) {
        return error(GOSSIP_TEXT("%1 does not hold a study; choose the folder of a study."), {folder});
    }
    return open(folder, *described);
}

Result<StudyFolder> StudyFolder::open(const std::string& folder, const StudyData& described)
{
    std::optional<StudySamples> read = readSamples(folder, described);
    if (!read || !Scorer(described, *read).canTest(Parts::own)) {
        return error(GOSSIP_TEXT("The list of samples in %1 is missing or damaged; run the study again."), {folder});
    }
    return StudyFolder{folder, described, std::move(*read)};
}

std::string StudyFolder::runFolder(const std::string& run) const
{
    return (std::filesystem::path(path) / "runs" / run).string();
}

Result<std::vector<ModelPredictions>> StudyFolder::readModels(const std::string& run, StudyArm arm) const
{
    Result<std::vector<ModelPredictions>> models = readPredictions(runFolder(run));
    GOSSIP_TRY(models);
    const ModelPredictions& first = models->front();
    const bool isShared = first.worker < 0 || models->size() == 1;
    const bool fitsArm = arm == StudyArm::local ? !isShared && models->size() == data.sites.size() : isShared;
    if (!fitsArm || first.test.labels != samples.test.labels || first.validation.labels != samples.validation.labels ||
        (data.goodClass && first.test.defectScores.empty())) {
        return foreignRunError(runFolder(run));
    }
    models->resize(data.modelCount(arm));  // The models before the final averaging do not count.
    return models;
}

Error foreignRunError(const std::string& runFolder)
{
    return error(GOSSIP_TEXT("The results in %1 do not belong to this study; delete that folder and resume the study."),
                 {runFolder});
}

Result<TunedRates> tunedRates(const StudyFolder& folder, const ExperimentPlan& plan,
                              const std::vector<TrialResult>& rows)
{
    const double firstRate = plan.runs.front().learningRate.value_or(plan.firstScenario.training.learningRate);
    TunedRates rates;
    std::vector<std::vector<double>> lowestErrors;
    for (const StudyArm arm : kStudyArms) {
        rates.emplace_back(folder.data.modelCount(arm), firstRate);
        lowestErrors.emplace_back(rates.back().size(), std::numeric_limits<double>::infinity());
    }
    if (!chosenTrials(plan, rows).front().isTuned) {
        return rates;
    }
    const Scorer scorer(folder.data, folder.samples);
    for (const TrialResult& row : rows) {
        const Trial& run = plan.runs[row.run];
        if (run.round > 0 || row.outcome == RunState::failed) {
            continue;
        }
        const Result<std::vector<ModelPredictions>> models = folder.readModels(run.name, StudyArm(run.arm));
        GOSSIP_TRY(models);
        for (std::size_t i = 0; i < models->size(); ++i) {
            const double errorRate = scorer.validationError((*models)[i].validation, ownerOf(StudyArm(run.arm), i));
            if (errorRate < lowestErrors[run.arm][i]) {
                lowestErrors[run.arm][i] = errorRate;
                rates[run.arm][i] = *run.learningRate;
            }
        }
    }
    return rates;
}

}  // namespace gossip::study

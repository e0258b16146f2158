// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/experiment/study/study_model.h"

#include "engine/core/json/json_document.h"
#include "engine/core/text/utf8.h"
#include "engine/experiment/study/site_study.h"
#include "engine/experiment/study/study_folder.h"
#include "engine/run/folder/run_folder.h"

#include <algorithm>
#include <filesystem>
#include <set>
#include <string_view>

namespace gossip {

namespace {

constexpr std::size_t kSliderSteps = 100;
constexpr std::size_t kMaxSiteNameInFile = 40;

/// A lone model gets no cost, because its site's share of the volume is unknown.
OperatingPoint operatingPoint(const StudyModel& model, double threshold, Proportion missed, Proportion falseAlarms,
                              const ProductionAssumptions& prices)
{
    OperatingPoint point{threshold, missed, falseAlarms, {}};
    if (!model.site && missed.total > 0 && falseAlarms.total > 0) {
        point.yearlyCost = yearlyCost(prices, missed.rate(), falseAlarms.rate());
    }
    return point;
}

void addOperatingPoints(StudyModel& model, const DefectScores& scores, double chosen,
                        const ProductionAssumptions& prices)
{
    const std::vector<double> all = scores.thresholds();
    std::set<double> thresholds{chosen, InspectionRule().threshold};
    for (std::size_t step = 0; step <= kSliderSteps; ++step) {
        thresholds.insert(all[step * (all.size() - 1) / kSliderSteps]);
    }
    const PieceCounts pieces = scores.pieces();
    for (const double threshold : thresholds) {
        const InspectionErrors errors = scores.errorsAt(threshold);
        if (threshold == chosen) {
            model.chosenIndex = model.curve.size();
        }
        model.curve.push_back(operatingPoint(model, threshold, {errors.misses, pieces.defects},
                                             {errors.falseAlarms, pieces.good}, prices));
    }
}

Result<InspectionRule> decisionRuleOf(const Study& study, const StudyModel& model, std::optional<double> byHand)
{
    if (byHand && !(*byHand >= 0.0 && *byHand <= 1.0)) {
        return scenario::outOfRange("threshold", *byHand, 0.0, 1.0);
    }
    if (!study.data.goodClass) {
        return InspectionRule();
    }
    return InspectionRule{study.data.classes[std::size_t(*study.data.goodClass)],
                          byHand.value_or(model.curve[model.chosenIndex].threshold), byHand.has_value()};
}

/// A name that had to be changed gets the site's number, so that two sites do not end up with the same file.
std::string siteNameForFile(const std::string& site, std::size_t index)
{
    std::string name = truncateForDisplay(site, kMaxSiteNameInFile);
    std::ranges::replace_if(
        name, [](char each) { return std::string_view("/\\:*?\"<>|").find(each) != std::string_view::npos; }, '_');
    return name == site ? name : name + "-" + std::to_string(index + 1);
}

/// The sites have counted the errors at the study's threshold only, so each curve has one point.
Result<std::vector<StudyModel>> modelsFromSites(const Study& study, const std::string& folder, StudyArm arm)
{
    const StudyArmResult& result = study.arm(arm);
    std::vector<StudyModel> models(study.data.modelCount(arm));
    for (std::size_t i = 0; i < models.size(); ++i) {
        StudyModel& model = models[i];
        model.arm = arm;
        model.site = study::ownerOf(arm, i);
        model.path = study::siteModelPath(folder, result.models[i].run, model.site);
        if (std::error_code ignored; !std::filesystem::exists(model.path, ignored)) {
            return error(GOSSIP_TEXT("This model has stayed in the run folders of the nodes. Models that were trained "
                                     "alone leave them only if every site sets policy.share_lone_model."));
        }
        StudySiteResult sum{{0, 0}, {0, 0}};
        for (std::size_t site = 0; site < result.bySite.size(); ++site) {
            if (model.site.value_or(site) == site) {
                const auto& [errors, falseAlarms] = result.bySite[site];
                sum.errors = {sum.errors.count + errors.count, sum.errors.total + errors.total};
                sum.falseAlarms = {sum.falseAlarms.count + falseAlarms.count,
                                   sum.falseAlarms.total + falseAlarms.total};
            }
        }
        model.errors = sum.errors;
        if (study.data.goodClass) {
            model.curve = {
                operatingPoint(model, result.models[i].threshold, sum.errors, sum.falseAlarms, study.prices)};
        }
    }
    return models;
}

}  // namespace

Result<std::vector<StudyModel>> readStudyModels(const Study& study, const std::string& folder, StudyArm arm)
{
    const std::vector<StudyModelSource>& sources = study.arm(arm).models;
    if (sources.size() < study.data.modelCount(arm)) {
        return error(GOSSIP_TEXT("This model does not exist, because its training has not finished or has diverged."));
    }
    if (study.data.isOnSeveralPcs) {
        return modelsFromSites(study, folder, arm);
    }
    const Result<study::StudyFolder> files = study::StudyFolder::open(folder, study.data);
    GOSSIP_TRY(files);
    const study::Scorer scorer(files->data, files->samples);
    std::vector<StudyModel> models(study.data.modelCount(arm));
    for (std::size_t i = 0; i < models.size(); ++i) {
        const Result<std::vector<ModelPredictions>> answers = files->readModels(sources[i].run, arm);
        GOSSIP_TRY(answers);
        const SplitPredictions& test = (*answers)[i].test;
        StudyModel& model = models[i];
        model.arm = arm;
        model.site = study::ownerOf(arm, i);
        model.path = files->runFolder(sources[i].run) + "/" + (model.site ? io::localModelFile(int(i)) : "model.onnx");
        model.errors = scorer.countErrors(test, sources[i].threshold, model.site).errors;
        if (study.data.goodClass) {
            addOperatingPoints(model, scorer.ownScores(test, files->samples.test, model.site), sources[i].threshold,
                               study.prices);
        }
    }
    return models;
}

Result<ModelFilePtr> loadStudyModel(const Study& study, const StudyModel& model, std::optional<double> thresholdByHand)
{
    const Result<InspectionRule> rule = decisionRuleOf(study, model, thresholdByHand);
    GOSSIP_TRY(rule);
    return ModelFile::read(model.path, *rule);
}

Result<std::string> exportStudyModel(const Study& study, const StudyModel& model, const std::string& file,
                                     std::optional<double> thresholdByHand)
{
    const Result<InspectionRule> rule = decisionRuleOf(study, model, thresholdByHand);
    GOSSIP_TRY(rule);
    std::filesystem::path path(file);
    if (model.site) {
        const std::string site = siteNameForFile(study.data.sites[*model.site], *model.site);
        path.replace_filename(path.stem().string() + "-" + site + path.extension().string());
    }
    GOSSIP_TRY(ModelFile::convert(model.path, path.string(), *rule));
    return path.string();
}

}  // namespace gossip

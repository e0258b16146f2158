// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study_model.h"

#include "engine/core/spec/import_spec.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/learning/scores/detection.h"
#include "engine/study/bootstrap.h"
#include "engine/study/study_folder.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <cmath>
#include <filesystem>

namespace gossip {

namespace {

const SiteCurve& curveOfModel(const Study& study, const StudyModel& model)
{
    return *study.curveOf(model.arm, model.site);
}

/// Returns true if the model has a threshold on this node, and its file exists.
bool isModelAvailable(const Study& study, const std::string& folder, const StudyModel& model)
{
    const StudyData& data = study.data;
    if (study.curveOf(model.arm, model.site) == nullptr || !data.isOnThisNode(model.site) ||
        !data.hasThreshold(model.site)) {
        return false;
    }
    if (data.goodClass && curveOfModel(study, model).thresholdSamples == 0) {
        return false;
    }
    const std::string path = study::modelPath(folder, {model.arm, study.exportedFold()}, model.site);
    std::error_code unreadable;
    return std::filesystem::exists(path, unreadable);
}

}  // namespace

std::vector<StudyModel> studyModels(const Study& study, const std::string& folder)
{
    std::vector<StudyModel> models;
    for (const StudyArm arm : kStudyArms) {
        for (std::size_t site = 0; site < study.data.sites.size(); ++site) {
            const StudyModel model{.arm = arm, .site = site, .point = study.defaultPoint()};
            if (isModelAvailable(study, folder, model)) {
                models.push_back(model);
            }
        }
    }
    std::stable_partition(models.begin(), models.end(),
                          [&study](const StudyModel& model) { return model.arm == study.mainArm(); });
    return models;
}

double thresholdOf(const Study& study, const StudyModel& model)
{
    return thresholdAbove(curveOfModel(study, model).curve[model.point].threshold);
}

double falseAlarmRateOf(const Study& study, const StudyModel& model)
{
    return study::actualFalseAlarmRate(study.falseAlarmRates()[model.point],
                                       curveOfModel(study, model).thresholdSamples);
}

ConfidenceInterval expectedFalseAlarms(const Study& study, const StudyModel& model)
{
    const std::uint64_t samples = curveOfModel(study, model).thresholdSamples;
    const double rate = falseAlarmRateOf(study, model);
    // The images of one part tend to pass or fail together, so the n samples that have set the threshold are counted
    // in parts. The rate of such a threshold is a share of n + 1; see study::thresholdFor().
    const double parts = study.data.sites[model.site].testParts[std::size_t(*study.data.goodClass)];
    return wilsonInterval(rate, double(samples) * parts / study.data.goodSamples(model.site) + 1.0);
}

ConfidenceInterval expectedMisses(const Study& study, const StudyModel& model)
{
    return wilsonInterval(curveOfModel(study, model).curve[model.point].error,
                          study.data.defectsAmong(study.data.sites[model.site].testParts));
}

Result<TrainedModel> loadStudyModel(const Study& study, const std::string& folder, const StudyModel& model)
{
    const study::Training training{model.arm, study.exportedFold()};
    Result<TrainedModel> trained = study::readFoldModel(study, folder, training, model.site);
    GOSSIP_TRY(trained);
    GOSSIP_TRY(embedBackbone(*trained, study::modelPath(folder, training, model.site)));
    const StudyData& data = study.data;
    trained->goodClass = data.goodClass ? data.classes[std::size_t(*data.goodClass)] : kNone;
    const std::string& site = data.sites[model.site].name;
    if (!trained->sites().empty()) {
        GOSSIP_TRY(selectSite(*trained, site));  // This gives it the site's prototypes.
    }
    // The last selectSite() sets the threshold.
    trained->calibration = {.isSetByHand = model.point != study.defaultPoint(), .site = site};
    // The model warns of a part with fewer views than this. A site that takes fewer views than the others would
    // otherwise get that warning for every part.
    trained->views.count = int(std::min(std::uint32_t(trained->views.count), data.sites[model.site].views));
    const bool servesAllSites = model.arm != StudyArm::local && trained->gaussian() == nullptr;
    for (const StudyModel& each : studyModels(study, folder)) {
        const bool isSameModel = each.arm == model.arm && (servesAllSites || each.site == model.site);
        if (isSameModel) {
            const SiteCurve& result = curveOfModel(study, each);
            const double threshold = thresholdOf(study, {each.arm, each.site, model.point});
            trained->calibration->sites.push_back(
                {data.sites[each.site].name, threshold, result.scaling, result.heatScale});
        }
    }
    GOSSIP_TRY(selectSite(*trained, site));
    return trained;
}

}  // namespace gossip

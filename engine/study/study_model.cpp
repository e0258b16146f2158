// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/study_model.h"

#include "engine/learning/model_files/onnx_reader.h"
#include "engine/study/bootstrap.h"
#include "engine/study/study_folder.h"
#include "engine/study/study_training.h"

#include <algorithm>
#include <cmath>
#include <filesystem>

namespace gossip {

std::vector<StudyModel> studyModels(const Study& study, const std::string& folder)
{
    std::vector<StudyModel> models;
    for (const StudyArm arm : kStudyArms) {
        for (std::size_t site = 0; study.arm(arm) && site < study.data.sites.size(); ++site) {
            const bool isSet = study.data.isOnThisPc(site) && study.data.hasThreshold(site) &&
                               (!study.data.goodClass || study.arm(arm)->bySite[site].thresholdSamples > 0);
            if (std::error_code unreadable;
                isSet &&
                std::filesystem::exists(study::modelPath(folder, {arm, study.exportedFold()}, site), unreadable)) {
                models.push_back({arm, site, study.ownStop()});
            }
        }
    }
    std::ranges::stable_sort(models, {}, [&study](const StudyModel& model) { return model.arm != study.mainArm(); });
    return models;
}

double thresholdOf(const Study& study, const StudyModel& model)
{
    constexpr double kAboveTies = 1e-4;  // Many good rows of a table can have exactly the score of the threshold.
    return study.arm(model.arm)->bySite[model.site].curve[model.stop].threshold + kAboveTies;
}

double falseAlarmRateOf(const Study& study, const StudyModel& model)
{
    return study::actualFalseAlarmRate(study.stops()[model.stop],
                                       study.arm(model.arm)->bySite[model.site].thresholdSamples);
}

ConfidenceInterval expectedFalseAlarms(const Study& study, const StudyModel& model)
{
    const std::uint64_t samples = study.arm(model.arm)->bySite[model.site].thresholdSamples;
    const double rate = falseAlarmRateOf(study, model);
    // The images of one part tend to pass or fail together.
    const double parts = study.data.sites[model.site].testParts[std::size_t(*study.data.goodClass)];
    return wilsonInterval(rate, double(samples) * parts / study.data.goodSamples(model.site) + 1.0);
}

Result<TrainedModel> loadStudyModel(const Study& study, const std::string& folder, const StudyModel& model)
{
    const study::Training training{model.arm, study.exportedFold()};
    Result<TrainedModel> trained = study::readFoldModel(study, folder, training, model.site);
    GOSSIP_TRY(trained);
    GOSSIP_TRY(embedBackbone(*trained, study::modelPath(folder, training, model.site)));
    const StudyData& data = study.data;
    trained->inspection = {data.goodClass ? data.classes[std::size_t(*data.goodClass)] : kNone, 0.0,
                           model.stop != study.ownStop()};
    trained->views.count = int(std::min(std::uint32_t(trained->views.count), data.sites[model.site].views));
    trained->sites.clear();
    for (const StudyModel& each : studyModels(study, folder)) {
        if (each.arm == model.arm && (each.arm != StudyArm::local || each.site == model.site)) {
            trained->sites.push_back({data.sites[each.site].name, thresholdOf(study, {each.arm, each.site, model.stop}),
                                      study.arm(each.arm)->bySite[each.site].scaling,
                                      study.arm(each.arm)->bySite[each.site].heatScale});
        }
    }
    GOSSIP_TRY(selectSite(*trained, data.sites[model.site].name));
    return trained;
}

}  // namespace gossip

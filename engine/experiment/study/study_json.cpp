// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/study.h>
#include <gossip/scenario/effective_settings.h>

#include "experiment/study/study_data.h"
#include "spec/enum_names.h"

#include <gossip/experiment/study_page.h>
#include <gossip/run_store/prices_file.h>
#include <gossip/scenario/model_label.h>
#include <gossip/scenario/parser.h>

#include <nlohmann/json.hpp>

#include <array>

namespace gossip {

namespace {

using StudyJson = nlohmann::ordered_json;

// Each list is in the order of its enumeration.
constexpr std::array kStudyArmIds = {"local", "gossip", "centralized"};
constexpr std::array kStudyStatusIds = {"learned", "not-learned", "diverged"};
constexpr std::array kRecommendationIds = {"gossip", "local", "centralized", "inconclusive", "not-learned"};

StudyJson studyItemJson(const Estimate& estimate)
{
    return {{"mean", estimate.mean},
            {"low", estimate.interval ? StudyJson(estimate.interval->low) : StudyJson()},
            {"high", estimate.interval ? StudyJson(estimate.interval->high) : StudyJson()},
            {"seeds", estimate.count}};
}

StudyJson studyItemJson(const Difference& difference)
{
    if (difference.count == 0) {
        return {};
    }
    StudyJson json = studyItemJson(static_cast<const Estimate&>(difference));
    json["p_value"] = difference.interval ? StudyJson(difference.pValue) : StudyJson();
    json["significant"] = difference.isSignificant;
    return json;
}

template <class Value>
StudyJson studyItemJson(const std::optional<Value>& value)
{
    return value ? studyItemJson(*value) : StudyJson();
}

StudyJson bySiteJson(const Study& study, const std::vector<double>& values)
{
    StudyJson json = StudyJson::object();
    for (std::size_t site = 0; site < values.size(); ++site) {
        json[study.data.sites[site]] = values[site];
    }
    return json;
}

StudyJson studyArmJson(const Study& study, const StudyArmResult& arm)
{
    StudyJson json{{"status", kStudyStatusIds[std::size_t(arm.status)]}};
    if (arm.status != StudyArmResult::Status::diverged) {
        json["score"] = studyItemJson(arm.score);
        json["by_site"] = bySiteJson(study, arm.scoreBySite);
        json["miss_rate"] = studyItemJson(arm.missRate);
        json["miss_rate_by_site"] = bySiteJson(study, arm.missRateBySite);
        json["false_alarm_rate"] = arm.missRate ? studyItemJson(arm.falseAlarmRate) : StudyJson();
        json["on_known_classes"] = arm.onKnownClasses ? StudyJson(*arm.onKnownClasses) : StudyJson();
        json["cost_per_year"] = studyItemJson(arm.yearlyCost);
        json["time_s"] = arm.seconds;
        json["bytes_sent"] = std::uint64_t(arm.bytesSent + 0.5);
    }
    const StudyJson scenario = StudyJson::parse(toEffectiveJson(arm.scenario));
    json["settings"] = {{"protocol", scenario["protocol"]},
                        {"model", scenario["model"]},
                        {"training", scenario["training"]},
                        {"stop", scenario["stop"]}};
    json["runs"] = arm.runNames;
    return json;
}

StudyJson sentencesJson(const std::vector<LocalizedText>& sentences)
{
    StudyJson json = StudyJson::array();
    for (const LocalizedText& sentence : sentences) {
        json.push_back(sentence.str());
    }
    return json;
}

}  // namespace

std::string studyJson(const Study& study)
{
    const StudyPage page = studyPage(study);
    const std::optional<double> today = todaysYearlyCost(study.prices);
    StudyJson json{{"schema_version", 1},
                   {"name", study.scenario.name},
                   {"is_complete", study.isComplete},
                   {"metric", nameOf(study.scenario.evaluation.metric)},
                   {"model", modelLabel(study.scenario.model).str()},
                   {"seeds", study.seeds},
                   {"sites", study.data.sites},
                   {"simulated_sites", study.data.hasSimulatedSites},
                   {"recommendation", kRecommendationIds[std::size_t(study.recommendation)]},
                   {"headline", page.headline.str()},
                   {"sentences", sentencesJson(page.recommendation)},
                   {"warnings", sentencesJson(page.warnings)},
                   {"notes", sentencesJson(page.notes)},
                   {"arms", StudyJson::object()}};
    for (std::size_t arm = 0; arm < study.arms.size() && !study.seeds.empty(); ++arm) {
        json["arms"][kStudyArmIds[arm]] = studyArmJson(study, study.arms[arm]);
    }
    json["differences"] = {{"gossip_minus_local", studyItemJson(study.gossipOverLocal)},
                           {"centralized_minus_gossip", studyItemJson(study.centralizedOverGossip)},
                           {"centralized_minus_local", studyItemJson(study.centralizedOverLocal)},
                           {"miss_rate_gossip_minus_local", studyItemJson(study.missRateChange)}};
    json["operating_point"] = !study.hasMissRates           ? StudyJson()
                              : study.usesCheapestThreshold ? StudyJson("cheapest")
                                                            : StudyJson("equal-false-alarms");
    json["learning_rates"] = study.learningRates;
    json["is_tuned"] = study.isTuned;
    json["prices"] = StudyJson::parse(pricesJson(study.prices));
    json["cost_per_year_today"] = today ? StudyJson(*today) : StudyJson();
    json["data"] = StudyJson::parse(study::dataJson(study.data));
    json["data"]["warnings"] = sentencesJson(study.data.warnings);
    return json.dump(2, ' ', false, StudyJson::error_handler_t::replace) + "\n";
}

}  // namespace gossip

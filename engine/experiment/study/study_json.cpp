// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/json_archive.h"
#include "engine/core/json/json_document.h"
#include "engine/core/spec/data_path.h"
#include "engine/experiment/study/site_study.h"
#include "engine/experiment/study/study.h"
#include "engine/experiment/study/study_folder.h"
#include "engine/experiment/study/study_page.h"
#include "engine/run/folder/prices_file.h"
#include "engine/run/scenario/parser.h"

#include <algorithm>
#include <array>
#include <utility>

namespace gossip {

template <>
struct EnumNames<StudyVerdict> {
    static constexpr std::array<std::pair<StudyVerdict, const char*>, 6> kAll{
        {{StudyVerdict::checkData, "check-data"},
         {StudyVerdict::notUsable, "not-usable"},
         {StudyVerdict::together, "together"},
         {StudyVerdict::togetherIfDefectsSpread, "together-if-defects-spread"},
         {StudyVerdict::alone, "alone"},
         {StudyVerdict::open, "open"}}};
};

namespace {

using io::JsonArchive;

constexpr std::array kStudyArmIds = {"local", "gossip", "centralized"};  // In the order of StudyArm.

void argumentFields(JsonArchive& json, TextArgument& argument)
{
    json.field("text", argument.text);
    json.field("translatable", argument.isTranslatable);
    json.optionalField("arguments", argument.arguments, argumentFields);
}

/// The template and its arguments are stored, so that the text can be shown in any language.
void localizedTextFields(JsonArchive& json, LocalizedText& text)
{
    json.field("text", text.text);
    json.field("arguments", text.arguments, argumentFields);
}

void studyDataFields(JsonArchive& json, StudyData& data)
{
    json.field("is_table", data.isTable);
    json.field("simulated_sites", data.hasSimulatedSites);
    json.field("unsited_test_samples", data.hasUnsitedTestSamples);
    json.optionalField("several_pcs", data.isOnSeveralPcs);
    json.field("sites", data.sites);
    json.field("classes", data.classes);
    json.field("good_class", data.goodClass);
    json.field("training", data.training);
    json.field("validation", data.validation);
    json.field("test", data.test);
    json.field("test_parts", data.testParts);
    json.field("to_fix", data.doubts.toFix, localizedTextFields);
    json.field("warnings", data.doubts.warnings, localizedTextFields);
    json.field("is_synthetic", data.doubts.isSynthetic);

    const auto coversClasses = [&data](const auto& counts) { return counts.size() == data.classes.size(); };
    json.require("sites", data.sites.size() > 1 && data.training.size() == data.sites.size());
    json.require("good_class", std::size_t(data.goodClass.value_or(0)) < data.classes.size());
    json.require("classes", std::ranges::all_of(data.training, coversClasses) && coversClasses(data.validation) &&
                                coversClasses(data.test));
}

void estimateFields(JsonArchive& json, Estimate& estimate)
{
    std::optional<double> low;
    std::optional<double> high;
    if (estimate.interval) {
        low = estimate.interval->low;
        high = estimate.interval->high;
    }
    json.field("mean", estimate.mean);
    json.field("low", low);
    json.field("high", high);
    json.field("seeds", estimate.count);
    if (low && high) {
        estimate.interval = ConfidenceInterval{*low, *high};
    }
}

void testResultFields(JsonArchive& json, TestResult& result)
{
    json.field("score", result.score, estimateFields);
    json.optionalField("missed", result.missed, estimateFields);
    json.optionalField("false_alarms", result.falseAlarms, estimateFields);
    json.optionalField("cost_per_year", result.yearlyCost, estimateFields);
    json.require("false_alarms", result.missed.has_value() == result.falseAlarms.has_value());
}

void siteResultFields(JsonArchive& json, StudySiteResult& result)
{
    json.field("errors", result.errors.count);
    json.field("tested", result.errors.total);
    json.field("false_alarms", result.falseAlarms.count);
    json.field("good_tested", result.falseAlarms.total);
}

void studyArmFields(JsonArchive& json, StudyArmResult& arm, const Study& study)
{
    json.field("diverged", arm.hasDiverged);
    json.field("learning_rates", arm.learningRates);
    if (arm.hasDiverged || study.seeds.empty()) {
        return;
    }
    json.field("own", arm.own, testResultFields);
    json.field("other", arm.other, testResultFields);
    json.require("own", arm.own.missed.has_value() == study.data.goodClass.has_value());
    json.field("by_site", arm, [&sites = study.data.sites](JsonArchive& bySite, StudyArmResult& result) {
        result.bySite.resize(sites.size());
        for (std::size_t site = 0; site < sites.size(); ++site) {
            bySite.field(sites[site].c_str(), result.bySite[site], siteResultFields);
        }
    });
    json.field("bytes_sent", arm.bytesSent);
    json.field("models", arm.models, [](JsonArchive& entry, StudyModelSource& model) {
        entry.field("run", model.run);
        entry.field("threshold", model.threshold);
    });
}

/// Lists all fields but the scenario and the prices, which have formats of their own.
void studyFields(JsonArchive& json, Study& study)
{
    json.field("recommendation", study.verdict);
    json.field("is_complete", study.isComplete);
    json.field("seeds", study.seeds);
    json.field("planned_seeds", study.plannedSeeds);
    json.field("data", study.data, studyDataFields);
    json.field("arms", study, [](JsonArchive& arms, Study& whole) {
        for (std::size_t i = 0; i < whole.arms.size(); ++i) {
            arms.field(kStudyArmIds[i], whole.arms[i],
                       [&whole](JsonArchive& entry, StudyArmResult& arm) { studyArmFields(entry, arm, whole); });
        }
    });
    json.field("own_gain", study.ownGain, estimateFields);
    json.field("other_gain", study.otherGain, estimateFields);
    json.field("centralized_lead", study.centralizedLead, estimateFields);
    json.field("margin", study.margin);
    json.field("chance_score", study.chanceScore);
    json.field("tuned_thresholds", study.hasTunedThresholds);
    json.field("thresholds_fit_prices", study.thresholdsFitPrices);
    json.field("centralized_usable", study.isCentralizedUsable);
    json.field("samples_to_decide", study.samplesToDecide);
    json.field("disagreeing_site", study.disagreeingSite);
    json.require("disagreeing_site", study.disagreeingSite.value_or(0) < study.data.sites.size());
    json.field("found_only_together", study.foundOnlyTogether);
    json.field("still_missed", study.stillMissed);
}

void siteRunFields(JsonArchive& json, study::SiteRun& run)
{
    auto arm = std::size_t(run.arm);
    json.field("id", run.id);
    json.field("arm", arm);
    json.require("arm", arm < kStudyArms.size());
    run.arm = kStudyArms[arm % kStudyArms.size()];
    json.field("seed", run.seed);
    json.field("learning_rate", run.learningRate);
    json.field("diverged", run.hasDiverged);
    json.field("cross_tested", run.isCrossTested);
    json.field("tuned_thresholds", run.hasTunedThresholds);
    json.field("bytes_sent", run.bytesSent);
    json.field("thresholds", run.thresholds);
    json.field("validation_errors", run.validationErrors);
}

void siteStudyFields(JsonArchive& json, study::SiteStudy& sites)
{
    json.field("run_name", sites.runName);
    json.field("data", sites.data, studyDataFields);
    json.field("seeds", sites.seeds);
    json.field("runs", sites.runs, siteRunFields);
    json.field("counted_seeds", sites.countedSeeds);
    json.field("counts", sites.counts);
    json.field("own_site", sites.ownSite);
    json.field("own_order", sites.ownOrder);
    json.field("copied", sites.copied);

    const std::size_t count = sites.data.sites.size();
    json.require("data", sites.data.isOnSeveralPcs && count <= std::size_t(kMaxMembers));
    json.require("seeds", !sites.seeds.empty() && sites.seeds.size() <= kMaxSeeds);
    json.require("counted_seeds", sites.countedSeeds <= sites.seeds.size());
    json.require("counts", sites.counts.size() == (sites.countedSeeds > 0 ? count : 0));
    json.require("runs", !sites.runs.empty() && std::ranges::all_of(sites.runs, [count](const study::SiteRun& run) {
                     return run.thresholds.size() == count && run.validationErrors.size() == count;
                 }));
}

std::string archivedText(const JsonArchive& json, int indent = 2)
{
    // Names come from file names, so invalid UTF-8 is replaced instead of rejected.
    return json.output().dump(indent, ' ', false, JsonArchive::Output::error_handler_t::replace) + "\n";
}

}  // namespace

std::string study::dataJson(StudyData data)
{
    JsonArchive json;
    studyDataFields(json, data);
    return archivedText(json);
}

std::optional<StudyData> study::parseData(const std::string& text)
{
    const JsonArchive::Input input = JsonArchive::Input::parse(text, nullptr, false);
    JsonArchive json(input);
    StudyData data;
    studyDataFields(json, data);
    return json.invalidKey().empty() ? std::optional(std::move(data)) : std::nullopt;
}

std::string study::siteStudyJson(SiteStudy sites)
{
    JsonArchive json;
    siteStudyFields(json, sites);
    return archivedText(json, -1);  // Indentation would give every count a line.
}

std::optional<study::SiteStudy> study::parseSiteStudy(const std::string& text)
{
    const JsonArchive::Input input = JsonArchive::Input::parse(text, nullptr, false);
    JsonArchive json(input);
    SiteStudy sites;
    siteStudyFields(json, sites);
    return json.invalidKey().empty() ? std::optional(std::move(sites)) : std::nullopt;
}

std::string studyJson(const Study& study)
{
    JsonArchive json;
    json.derived("schema_version", 2);
    json.derived("headline", studyPage(study).headline.str());
    Study fields = study;
    studyFields(json, fields);
    json.derived("prices", JsonArchive::Output::parse(pricesJson(study.prices)));
    json.derived("scenario", JsonArchive::Output::parse(toJson(withoutFolders(study.scenario))));
    return archivedText(json);
}

Result<Study> parseStudyJson(const std::string& text)
{
    Result<scenario::Json> ordered = scenario::parseStrictJson(text);  // It limits the size and the depth.
    GOSSIP_TRY(ordered);
    const JsonArchive::Input input = JsonArchive::Input::parse(text, nullptr, false);
    JsonArchive json(input);
    Study study;
    studyFields(json, study);
    if (!json.invalidKey().empty()) {
        return error(GOSSIP_TEXT("%1 is damaged: %2"), {"study.json", json.invalidKey()});
    }
    const Result<ProductionAssumptions> prices = parsePrices((*ordered)["prices"].dump(), "study.json");
    GOSSIP_TRY(prices);
    const Result<Scenario> parsed = parseScenario((*ordered)["scenario"].dump());
    GOSSIP_TRY(parsed);
    study.prices = *prices;
    study.scenario = *parsed;
    return study;
}

}  // namespace gossip

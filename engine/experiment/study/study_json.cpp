// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/json_archive.h"
#include "engine/core/json/json_document.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/spec/enum_names.h"
#include "engine/experiment/study/prices.h"
#include "engine/experiment/study/study_folder.h"
#include "engine/experiment/study/study_page.h"
#include "engine/learning/nn/table_data.h"
#include "engine/run/scenario/parser.h"

#include <array>

namespace gossip {

template <>
struct EnumNames<StudyVerdict> {
    static constexpr std::array<std::pair<StudyVerdict, const char*>, 7> kAll{
        {{StudyVerdict::checkData, "check-data"},
         {StudyVerdict::notUsable, "not-usable"},
         {StudyVerdict::together, "together"},
         {StudyVerdict::togetherForUnseenKinds, "together-for-unseen-kinds"},
         {StudyVerdict::alone, "alone"},
         {StudyVerdict::open, "open"},
         {StudyVerdict::singleSite, "single-site"}}};
};

namespace {

using io::JsonArchive;

constexpr int kStudySchema = 3;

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
    json.field("several_pcs", data.isOnSeveralPcs);
    json.field("shares_lone_models", data.sharesLoneModels);
    json.field("folds", data.folds);
    json.field("classes", data.classes);
    json.field("good_class", data.goodClass);
    json.field("sites", data.sites, [](JsonArchive& entry, SiteCounts& site) {
        entry.field("name", site.name);
        entry.field("fingerprint", site.fingerprint);
        entry.field("test_samples", site.testSamples);
        entry.field("test_parts", site.testParts);
        entry.field("training_parts", site.trainingParts);
    });
    json.field("source_bytes", data.sourceBytes);
    json.field("to_fix", data.doubts.toFix, localizedTextFields);
    json.field("warnings", data.doubts.warnings, localizedTextFields);
    json.field("likely_cause", data.doubts.likelyCause, localizedTextFields);
    json.field("is_synthetic", data.doubts.isSynthetic);
}

void estimateFields(JsonArchive& json, Estimate& estimate)
{
    estimate.interval = estimate.interval.value_or(ConfidenceInterval());
    json.field("mean", estimate.mean);
    json.field("low", estimate.interval->low);
    json.field("high", estimate.interval->high);
}

void studyArmFields(JsonArchive& json, StudyArmResult& arm, const char* errorKey)
{
    const auto testFields = [errorKey](JsonArchive& test, Estimate& value) {
        test.field(errorKey, value, estimateFields);
    };
    json.field("own", arm.own, testFields);
    json.field("unseen", arm.unseen, testFields);
    json.field("by_site", arm.bySite, [errorKey](JsonArchive& entry, SiteCurve& site) {
        entry.field("curve", site.curve, [errorKey](JsonArchive& stop, OperatingPoint& point) {
            stop.field("false_alarms", point.falseAlarms);
            stop.field(errorKey, point.error);
            stop.field("threshold", point.threshold);
        });
        entry.field("threshold_samples", site.thresholdSamples);
        entry.optionalField("mean", site.scaling.mean);
        entry.optionalField("deviation", site.scaling.deviation);
    });
}

void studyFields(JsonArchive& json, Study& study)
{
    json.field("recommendation", study.verdict);
    json.field("false_alarm_rate", study.falseAlarmRate);
    json.field("data", study.data, studyDataFields);
    if (study.hasSites()) {
        json.field("own_gain", study.ownGain, estimateFields);
        json.field("unseen_gain", study.unseenGain, estimateFields);
    }
    json.field("arms", study, [](JsonArchive& arms, Study& whole) {
        for (std::size_t i = 0; i < whole.arms.size(); ++i) {
            arms.optionalField(kStudyArmIds[i], whole.arms[i], [&whole](JsonArchive& entry, StudyArmResult& arm) {
                studyArmFields(entry, arm, whole.data.goodClass ? "missed" : "balanced_error");
            });
        }
    });
    json.field("bytes_sent", study.bytesSent);
}

}  // namespace

std::string studyJson(Study study)
{
    JsonArchive json;
    json.derived("schema_version", kStudySchema);
    json.derived("headline", studyPage(study).headline.str());
    json.derived("is_complete", study.isComplete());
    studyFields(json, study);
    json.derived("stops", study.stops());
    json.derived("prices", JsonArchive::Output::parse(pricesJson(study.prices)));
    json.derived("scenario", JsonArchive::Output::parse(toJson(withoutFolders(study.scenario))));
    // Names come from file names, so invalid UTF-8 is replaced instead of rejected.
    return json.output().dump(2, ' ', false, JsonArchive::Output::error_handler_t::replace) + "\n";
}

Result<Study> parseStudyJson(const std::string& text)
{
    const auto isShallow = [](int depth, auto, auto&) { return depth < 32; };  // Nested texts are read recursively.
    const JsonArchive::Input input = JsonArchive::Input::parse(text, isShallow, false);
    JsonArchive json(input);
    if (const JsonArchive::Input& version = json.input("schema_version");
        version.is_number() && version < kStudySchema) {
        return retiredFormatError("study.json");
    }
    Study study;
    studyFields(json, study);
    json.require("arms", study.isConsistent());
    if (!json.invalidKey().empty()) {
        return error(GOSSIP_TEXT("%1 is damaged: %2"), {"study.json", json.invalidKey()});
    }
    return study;
}

}  // namespace gossip

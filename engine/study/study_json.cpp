// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/json/json_archive.h"
#include "engine/core/spec/data_path.h"
#include "engine/core/spec/enum_names.h"
#include "engine/scenario/parser.h"
#include "engine/study/prices.h"
#include "engine/study/study_folder.h"
#include "engine/study/study_headline.h"
#include "engine/study/study_migrations.h"

#include <array>

namespace gossip {

template <>
struct EnumNames<StudyVerdict> {
    static constexpr std::array<std::pair<StudyVerdict, const char*>, 8> kAll{
        {{StudyVerdict::checkData, "check-data"},
         {StudyVerdict::missesUnknown, "misses-unknown"},
         {StudyVerdict::notUsable, "not-usable"},
         {StudyVerdict::together, "together"},
         {StudyVerdict::togetherForUnseenKinds, "together-for-unseen-kinds"},
         {StudyVerdict::local, "alone"},
         {StudyVerdict::open, "open"},
         {StudyVerdict::singleSite, "single-site"}}};
};

namespace {

// Each of the following functions both reads and writes its fields, depending on the JsonArchive.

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
    json.field("own_site", data.ownSite);
    json.field("shares_lone_models", data.sharesLocalModels);
    json.field("folds", data.folds);
    json.field("classes", data.classes);
    json.field("good_class", data.goodClass);
    json.field("sites", data.sites, [](JsonArchive& entry, SiteCounts& site) {
        entry.field("name", site.name);
        entry.field("fingerprint", site.fingerprint);
        entry.field("test_samples", site.testSamples);
        entry.field("test_parts", site.testParts);
        entry.field("training_parts", site.trainingParts);
        entry.field("views", site.views);
    });
    json.optionalField("missing_sites", data.missingSites);
    json.field("source_bytes", data.sourceBytes);
    json.field("to_fix", data.warnings.toFix, localizedTextFields);
    json.field("warnings", data.warnings.general, localizedTextFields);
    json.field("assumptions", data.warnings.assumptions, localizedTextFields);
    json.field("shortcut", data.warnings.shortcut, localizedTextFields);
    json.field("shrinking", data.warnings.shrinking, localizedTextFields);
    json.optionalField("has_spare_detail", data.warnings.hasSpareDetail);
    json.field("is_synthetic", data.warnings.isSynthetic);
    json.field("labels_changed", data.warnings.corrections.changed);
    json.field("samples_left_out", data.warnings.corrections.leftOut);
    json.field("images_added", data.warnings.corrections.added);
}

void estimateFields(JsonArchive& json, Estimate& estimate)
{
    estimate.interval = estimate.interval.value_or(ConfidenceInterval());
    json.field("mean", estimate.mean);
    json.field("low", estimate.interval->low);
    json.field("high", estimate.interval->high);
}

/// \param errorKey  See studyArmFields().
void siteCurveFields(JsonArchive& json, SiteCurve& site, const char* errorKey)
{
    json.field("curve", site.curve, [errorKey](JsonArchive& entry, OperatingPoint& point) {
        entry.field("false_alarms", point.falseAlarms);
        if (errorKey != nullptr) {
            entry.field(errorKey, point.error);
        }
        entry.field("threshold", point.threshold);
    });
    json.field("mistakes", site.mistakes);
    json.field("threshold_samples", site.thresholdSamples);
    json.optionalField("mean", site.scaling.mean);
    json.optionalField("deviation", site.scaling.deviation);
    json.field("heat_gain", site.heatScale.gain);
    json.field("heat_offset", site.heatScale.offset);
    json.optionalField("products", site.scaling.byProduct, [](JsonArchive& product, auto& scaling) {
        product.field("mean", scaling.mean);
        product.field("deviation", scaling.deviation);
    });
}

/// \param errorKey  Null if the errors are unknown. They are then left out, so that no script reads them as 0.
void studyArmFields(JsonArchive& json, StudyArmResult& arm, const char* errorKey)
{
    const auto testFields = [errorKey](JsonArchive& test, Estimate& value) {
        test.field(errorKey, value, estimateFields);
    };
    if (errorKey != nullptr) {
        json.field("own", arm.own, testFields);
        json.field("unseen", arm.unseen, testFields);
    }
    json.field("by_site", arm.bySite,
               [errorKey](JsonArchive& entry, SiteCurve& site) { siteCurveFields(entry, site, errorKey); });
}

void repeatFields(JsonArchive& json, RepeatComparison& repeat)
{
    const auto countFields = [](JsonArchive& entry, RepeatComparison::Counts& counts) {
        entry.field("defects", counts.defects);
        entry.field("missed", counts.missed);
        entry.field("good", counts.good);
        entry.field("false_alarms", counts.falseAlarms);
    };
    json.field("before", repeat.before, countFields);
    json.field("after", repeat.after, countFields);
}

void measuredTrafficFields(JsonArchive& json, std::optional<MeasuredTraffic>& measured)
{
    if (json.isReading() && !json.input("measured_bytes").is_null()) {
        measured.emplace();
    }
    if (measured) {
        json.field("measured_bytes", measured->bytes);
        json.optionalField("heartbeat_bytes", measured->heartbeatBytes);
    }
}

void studyFields(JsonArchive& json, Study& study)
{
    json.optionalField("made_with_version", study.version);
    json.field("recommendation", study.verdict);
    json.field("false_alarm_rate", study.falseAlarmRate);
    json.field("data", study.data, studyDataFields);
    // The data decide which fields follow, so they are read first. They are untrusted, and must be checked before use.
    const bool hasDefects = study.data.isConsistent() && study.data.scoredDefects() > 0.0;
    const char* errorKey = nullptr;
    if (hasDefects) {
        errorKey = study.data.goodClass ? "missed" : "balanced_error";
    }
    if (study.hasSites() && hasDefects) {
        json.field("own_gain", study.ownGain, estimateFields);
        json.field("unseen_gain", study.unseenGain, estimateFields);
    }
    json.field("arms", study, [errorKey](JsonArchive& arms, Study& whole) {
        const auto armFields = [errorKey](JsonArchive& entry, StudyArmResult& arm) {
            studyArmFields(entry, arm, errorKey);
        };
        for (const StudyArm arm : kStudyArms) {
            arms.optionalField(nameOf(arm).c_str(), whole.arms[std::size_t(arm)], armFields);
        }
    });
    json.optionalField("repeat", study.repeat, repeatFields);
    json.field("bytes_sent", study.bytesSent);
    measuredTrafficFields(json, study.measured);
    json.optionalField("own_curves", study.ownCurves,
                       [errorKey](JsonArchive& entry, SiteCurve& arm) { siteCurveFields(entry, arm, errorKey); });
}

}  // namespace

std::string studyJson(Study study)
{
    JsonArchive json;
    json.derived("schema_version", study::kStudySchema);
    json.derived("headline", studyHeadline(study).str());
    json.derived("is_complete", study.isComplete());
    studyFields(json, study);
    json.derived("stops", study.falseAlarmRates());
    json.derived("prices", JsonArchive::Output::parse(pricesJson(study.prices)));
    json.derived("scenario", JsonArchive::Output::parse(toJson(withoutFolders(study.scenario))));
    // Names come from file names, so invalid UTF-8 is replaced instead of rejected.
    return json.output().dump(2, ' ', false, JsonArchive::Output::error_handler_t::replace) + "\n";
}

Result<Study> parseStudyJson(const std::string& text)
{
    constexpr int kMaxDepth = 32;  // Nested texts are read recursively, so a hostile file could overflow the stack.
    const auto isShallow = [](int depth, auto, auto&) { return depth < kMaxDepth; };
    const JsonArchive::Input input = JsonArchive::Input::parse(text, isShallow, false);
    JsonArchive json(input);
    GOSSIP_TRY_ASSIGN(const int schema, study::schemaOf(json));
    Study study;
    studyFields(json, study);
    json.require("arms", study.isConsistent());
    if (!json.invalidKey().empty()) {
        return error(GOSSIP_TEXT("%1 is damaged: %2"), {"study.json", json.invalidKey()});
    }
    if (schema == 4) {
        study::upgradeFromSchema4(study, json);
    }
    return study;
}

}  // namespace gossip

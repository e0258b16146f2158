// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/proposal/import_export.h"

#include "engine/core/text/csv_header.h"
#include "engine/core/text/string_utils.h"
#include "engine/scenario/effective_settings.h"

#include <nlohmann/json.hpp>

#include <array>

namespace gossip {

template <>
struct EnumNames<datasets::Split> {
    using enum datasets::Split;
    static constexpr std::array<std::pair<datasets::Split, const char*>, 4> kAll{
        {{training, "training"}, {validation, "validation"}, {test, "test"}, {excluded, "left out"}}};
};

template <>
struct EnumNames<datasets::SourceKind> {
    using enum datasets::SourceKind;
    static constexpr std::array<std::pair<datasets::SourceKind, const char*>, 4> kAll{
        {{folders, "folders"}, {list, "list"}, {table, "table"}, {known, "known"}}};
};

template <>
struct EnumNames<datasets::Question::Kind> {
    using enum datasets::Question::Kind;
    static constexpr std::array<std::pair<datasets::Question::Kind, const char*>, 11> kAll{
        {{classColumn, "class_column"},
         {classes, "classes"},
         {sites, "sites"},
         {goodClass, "good_class"},
         {timeOrder, "time_order"},
         {part, "part"},
         {masks, "masks"},
         {similarImages, "similar_images"},
         {leak, "leak"},
         {format, "format"},
         {crop, "crop"}}};
};

template <>
struct EnumNames<datasets::DataWarning::Kind> {
    using enum datasets::DataWarning::Kind;
    static constexpr std::array<std::pair<datasets::DataWarning::Kind, const char*>, 8> kAll{
        {{leak, "leak"},
         {conflict, "conflict"},
         {shortcut, "shortcut"},
         {unusedSamples, "unused_samples"},
         {tooFewSamples, "too_few_samples"},
         {shrunkImages, "shrunk_images"},
         {changedData, "changed_data"},
         {unusedData, "unused_data"}}};
};

namespace {

using Json = nlohmann::ordered_json;

const std::string& classNameOf(const datasets::Sample& sample, const datasets::ImportReport& report)
{
    if (sample.label < 0) {
        return sample.foundClass;
    }
    return report.classes[std::size_t(sample.label)].name;
}

void addLayout(Json& json, const datasets::Layout& layout)
{
    for (const datasets::FolderLevel& level : layout.levels) {
        json["levels"].push_back(
            {{"role", nameOf(level.role)}, {"distinct", level.distinct}, {"examples", level.examples}});
    }
    if (!layout.classPattern.empty()) {
        json["class_pattern"] = layout.classPattern;
    }
    if (!layout.names.examples.empty()) {
        json["name_fields"] = {{"examples", layout.names.examples}, {"part", layout.names.part}};
    }
    for (const datasets::Column& column : layout.columns) {
        json["columns"].push_back(
            {{"name", column.name}, {"role", nameOf(column.role)}, {"reason", column.reason.str()}});
    }
    if (!layout.columns.empty()) {
        json["text"] = {{"encoding", layout.text.encoding},
                        {"separator", layout.text.separator},
                        {"decimal", layout.text.decimal},
                        {"header_row", layout.text.headerRow},
                        {"sheet", layout.text.sheet}};
    }
}

Json choiceJson(const datasets::Question::Choice& choice)
{
    return {{"label", choice.label.str()}, {"settings", choice.settings}};
}

Json questionJson(const datasets::Question& question)
{
    Json json{{"kind", nameOf(question.kind)},
              {"safe", question.isSafe},
              {"text", question.text.str()},
              {"detail", question.detail.str()}};
    for (const datasets::Question::Choice& choice : question.choices) {
        json["choices"].push_back(choiceJson(choice));
    }
    return json;
}

Json warningJson(const datasets::DataWarning& warning, const datasets::ImportReport& report)
{
    Json json{{"kind", nameOf(warning.kind)},
              {"serious", warning.serious},
              {"text", warning.text.str()},
              {"samples", Json::array()}};
    if (warning.remedy) {
        json["remedy"] = choiceJson(*warning.remedy);
    }
    for (const std::size_t sample : warning.samples) {
        json["samples"].push_back(report.samples[sample].name);
    }
    return json;
}

Json sampleJson(const datasets::Sample& sample, const datasets::ImportReport& report)
{
    Json json{{"name", sample.name},
              {"found_class", sample.foundClass},
              {"class", classNameOf(sample, report)},
              {"site", sample.site},
              {"part", sample.part},
              {"split", nameOf(sample.split)}};
    if (!sample.isUsable()) {
        json["reason"] = sample.reason.str();
    }
    return json;
}

}  // namespace

std::string splitAssignmentCsv(const datasets::ImportReport& report)
{
    std::string csv = csvHeader({"name", "class", "site", "part", "split", "reason"});
    for (const datasets::Sample& sample : report.samples) {
        for (const std::string& cell : {sample.name, classNameOf(sample, report), sample.site, sample.part}) {
            csv += csvField(cell) + ',';
        }
        csv += nameOf(sample.split) + ',' + csvField(sample.reason.str()) + '\n';
    }
    return csv;
}

std::string importReportJson(const datasets::ImportReport& report)
{
    Json json{{"kind", nameOf(report.layout.kind)},   {"source", report.source},
              {"summary", report.summary.str()},      {"good_class", report.goodClass},
              {"found_classes", report.foundClasses}, {"sites", report.sites}};
    for (const char* list : {"classes", "sizes", "levels", "columns", "questions", "warnings", "samples"}) {
        json[list] = Json::array();
    }
    addLayout(json, report.layout);
    for (const datasets::ClassReport& each : report.classes) {
        json["classes"].push_back({{"name", each.name},
                                   {"training", each.training},
                                   {"validation", each.validation},
                                   {"test", each.test},
                                   {"by_site", each.bySite}});
    }
    for (const datasets::SizeReport& each : report.sizes) {
        json["sizes"].push_back({{"height", each.height}, {"width", each.width}, {"count", each.count}});
    }
    for (const datasets::Question& question : report.questions) {
        json["questions"].push_back(questionJson(question));
    }
    for (const datasets::DataWarning& warning : report.warnings) {
        json["warnings"].push_back(warningJson(warning, report));
    }
    for (const datasets::Sample& sample : report.samples) {
        json["samples"].push_back(sampleJson(sample, report));
    }
    json["proposal"] = Json::parse(toEffectiveJson(report.proposal));
    return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace gossip

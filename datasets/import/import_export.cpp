// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/import.h"

#include "datasets/folders/folder_levels.h"
#include "datasets/io/text_encoding.h"

#include <gossip/core/string_utils.h>
#include <gossip/scenario/effective_settings.h>
#include <gossip/scenario/parser.h>

#include <nlohmann/json.hpp>

namespace gossip::datasets {
namespace {

using Json = nlohmann::ordered_json;

std::string nameOf(Split part)
{
    switch (part) {
    case Split::training:
        return "training";
    case Split::validation:
        return "validation";
    case Split::test:
        return "test";
    case Split::excluded:
        break;
    }
    return "left out";
}

std::string nameOf(SourceKind kind)
{
    switch (kind) {
    case SourceKind::folders:
        return "folders";
    case SourceKind::list:
        return "list";
    case SourceKind::table:
        return "table";
    case SourceKind::known:
        break;
    }
    return "known";
}

std::string nameOf(ColumnReport::Role role)
{
    using Role = ColumnReport::Role;
    switch (role) {
    case Role::number:
        return "number";
    case Role::category:
        return "category";
    case Role::label:
        return "label";
    case Role::file:
        return "file";
    case Role::group:
        return "group";
    case Role::split:
        return "split";
    case Role::excluded:
        break;
    }
    return "left out";
}

std::string nameOf(DataWarning::Kind kind)
{
    using Kind = DataWarning::Kind;
    switch (kind) {
    case Kind::unreadable:
        return "unreadable";
    case Kind::copies:
        return "copies";
    case Kind::nearCopies:
        return "near_copies";
    case Kind::conflict:
        return "conflict";
    case Kind::leak:
        return "leak";
    case Kind::smallClass:
        return "small_class";
    case Kind::tooFewSamples:
        return "too_few_samples";
    case Kind::shrunkImages:
        return "shrunk_images";
    case Kind::emptyClass:
        return "empty_class";
    case Kind::shortcut:
        return "shortcut";
    case Kind::tellingColumn:
        return "telling_column";
    case Kind::ambiguous:
        return "ambiguous";
    case Kind::labels:
        return "labels";
    case Kind::oddCells:
        return "odd_cells";
    case Kind::ignoredData:
        return "ignored_data";
    case Kind::rowNumber:
        return "row_number";
    case Kind::assumed:
        break;
    }
    return "assumed";
}

std::string nameAt(const std::vector<std::string>& names, int number)
{
    return number < 0 ? "" : names[std::size_t(number)];
}

Json samplesJson(const ImportReport& report)
{
    Json samples = Json::array();
    for (const SampleReport& sample : report.samples) {
        Json json{{"name", sample.name},
                  {"found_class", sample.foundClass},
                  {"class", nameAt(report.classNames, sample.label)},
                  {"group", nameAt(report.groupNames, sample.group)},
                  {"part", nameOf(sample.part)}};
        if (!sample.reason.text.empty()) {
            json["reason"] = sample.reason.str();
        }
        if (sample.copyOf >= 0) {
            json["copy_of"] = report.samples[std::size_t(sample.copyOf)].name;
        }
        samples.push_back(std::move(json));
    }
    return samples;
}

}  // namespace

LocalizedText describeTextFormat(const TextFormat& text)
{
    if (!text.sheet.empty()) {
        return {text.header == "yes" ? GOSSIP_TEXT("Read from the sheet \"%1\"; the first row is the header")
                                     : GOSSIP_TEXT("Read from the sheet \"%1\"; there is no header row"),
                {text.sheet}};
    }
    const TextArgument separator = text.separator == "tab"     ? translatable(GOSSIP_TEXT("tab"))
                                   : text.separator == "space" ? translatable(GOSSIP_TEXT("spaces"))
                                                               : text.separator;
    return {
        text.header == "yes"
            ? GOSSIP_TEXT("Read as %1 with delimiter \"%2\" and decimal separator \"%3\"; the first row is the header")
            : GOSSIP_TEXT("Read as %1 with delimiter \"%2\" and decimal separator \"%3\"; there is no header row"),
        {text.encoding, separator, text.decimal}};
}

std::string splitAssignmentCsv(const ImportReport& report)
{
    std::string csv(kByteOrderMark);
    csv += "name,class,group,part,reason\n";
    for (const SampleReport& sample : report.samples) {
        const std::string& name = sample.label < 0 ? sample.foundClass : report.classNames[std::size_t(sample.label)];
        csv += csvField(sample.name) + ',' + csvField(name) + ',' + csvField(nameAt(report.groupNames, sample.group)) +
               ',' + nameOf(sample.part) + ',' + csvField(sample.reason.str()) + '\n';
    }
    return csv;
}

std::string toJson(const ImportReport& report)
{
    Json json{{"kind", nameOf(report.kind)},    {"source", report.source},
              {"good_class", report.goodClass}, {"found_classes", report.foundClasses},
              {"groups", report.groupNames},    {"passed_over", report.passedOver},
              {"classes", Json::array()},       {"sizes", Json::array()},
              {"columns", Json::array()},       {"warnings", Json::array()}};
    for (const ClassReport& each : report.classes) {
        json["classes"].push_back(
            {{"name", each.name}, {"training", each.training}, {"validation", each.validation}, {"test", each.test}});
    }
    for (const SizeReport& each : report.sizes) {
        json["sizes"].push_back({{"height", each.height}, {"width", each.width}, {"count", each.count}});
    }
    if (const std::optional<ShrinkReport>& shrinking = report.shrinking) {
        json["shrinking"] = {{"height", shrinking->height},
                             {"width", shrinking->width},
                             {"factor", shrinking->factor},
                             {"example", report.samples[shrinking->example].name}};
        if (const std::optional<SizeOffer>& offer = shrinking->offer) {
            json["shrinking"]["offer"] = {{"height", offer->height},
                                          {"width", offer->width},
                                          {"factor", offer->factor},
                                          {"time_ratio", offer->timeRatio}};
        }
    }
    json["levels"] = Json::array();
    for (const FolderLevelReport& each : report.levels) {
        json["levels"].push_back(
            {{"role", folderRoleName(each.role)}, {"distinct", each.distinct}, {"examples", each.examples}});
    }
    if (!report.classPattern.empty()) {
        json["class_pattern"] = report.classPattern;
    }
    for (const ColumnReport& each : report.columns) {
        json["columns"].push_back({{"name", each.name},
                                   {"role", nameOf(each.role)},
                                   {"missing", each.missing},
                                   {"distinct", each.distinct},
                                   {"examples", each.examples}});
    }
    json["split_by_time"] = report.isSplitByTime;
    if (report.text) {
        json["text"] = {{"encoding", report.text->encoding},
                        {"separator", report.text->separator},
                        {"decimal", report.text->decimal},
                        {"header", report.text->header},
                        {"sheet", report.text->sheet}};
    }
    for (const DataWarning& each : report.warnings) {
        Json names = Json::array();
        for (const std::size_t sample : each.samples) {
            names.push_back(report.samples[sample].name);
        }
        json["warnings"].push_back(
            {{"kind", nameOf(each.kind)}, {"serious", each.serious}, {"text", each.text.str()}, {"samples", names}});
    }
    json["proposal"] = Json::parse(toEffectiveJson(report.proposal));
    json["samples"] = samplesJson(report);
    return json.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace gossip::datasets

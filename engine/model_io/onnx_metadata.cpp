// SPDX-License-Identifier: GPL-3.0-or-later
#include "model_io/onnx_metadata.h"

#include "core/checksum.h"
#include "scenario/compound_values.h"
#include "scenario/json_document.h"

#include <gossip/core/utf8.h>
#include <gossip/model_io/provenance.h>
#include <gossip/scenario/fields.h>
#include <gossip/scenario/parser.h>
#include <gossip/spec/scenario.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <memory>
#include <utility>

namespace gossip::io {

namespace {

using SortedJson = nlohmann::json;

constexpr std::size_t kMaxModelClasses = 65535;  // Labels are stored in 16 bits.

std::string dumpCompactJson(const SortedJson& json)
{
    // Class names come from file names, so invalid UTF-8 is replaced instead of rejected.
    return json.dump(-1, ' ', false, SortedJson::error_handler_t::replace);
}

std::array<int, 3> shapeToArray(const ImageShape& shape)
{
    return {shape.channels, shape.height, shape.width};
}

ImageShape shapeFromJson(const SortedJson& list)
{
    const auto sides = list.get<std::array<int, 3>>();
    return {sides[0], sides[1], sides[2]};
}

std::string inputMetadataJson(const TrainedModel& model)
{
    return dumpCompactJson({{"table", model.isTable},
                            {"shape", shapeToArray(model.sampleShape)},
                            {"window", shapeToArray(model.input)},
                            {"mean", model.mean},
                            {"deviation", model.deviation}});
}

bool isValidNormalization(const data::Standardization& scaling, const ImageShape& shape)
{
    const auto channels = std::size_t(std::max(shape.channels, 0));
    const auto finite = [](float value) { return std::isfinite(value); };
    return scaling.mean.size() == channels && scaling.deviation.size() == channels &&
           std::ranges::all_of(scaling.mean, finite) &&
           std::ranges::all_of(scaling.deviation, [&](float value) { return finite(value) && value > 0.0F; });
}

/// The names are shown in warnings, so they must be few, short and free of control characters.
bool hasValidMissingSites(const TrainedModel& model)
{
    constexpr std::size_t kMaxNameLength = 200;
    const auto isPrintable = [](const std::string& name) { return name == truncateForDisplay(name, kMaxNameLength); };
    return !model.missingSites.empty() && model.missingSites.size() <= std::size_t(kMaxMembers) &&
           std::all_of(model.missingSites.begin(), model.missingSites.end(), isPrintable);
}

/// Returns the value of a metadata entry, or an empty string if it is missing.
std::string metadataValue(const Metadata& metadata, const char* key)
{
    const auto found = metadata.find(key);
    return found == metadata.end() ? std::string() : found->second;
}

/// Parses \p text and passes the JSON to \p consume. Returns false if the text is not JSON or \p consume throws a JSON
/// error.
template <class Consumer>
bool tryReadJson(const std::string& text, const Consumer& consume)
{
    try {
        consume(SortedJson::parse(text));
        return true;
    } catch (const SortedJson::exception&) {
        return false;
    }
}

void addBackboneMetadata(const TrainedModel& model, Metadata& metadata)
{
    const Backbone& backbone = *model.backbone;
    metadata["backbone"] = dumpCompactJson({{"name", backbone.name}, {"checksum", backbone.checksum}});
    metadata["pixel_statistics"] =
        dumpCompactJson({{"mean", model.pixelStatistics.mean}, {"deviation", model.pixelStatistics.deviation}});
    if (model.backboneSource.empty()) {
        metadata["backbone_layers"] = scenario::layersFormat().write(backbone.layers).dump();
        metadata["backbone_stages"] = dumpCompactJson(backbone.stageEnds);
    } else {
        metadata["backbone_source"] = model.backboneSource;
    }
}

/// Like applyMetadata(), for the entries of addBackboneMetadata().
std::string applyBackboneMetadata(const Metadata& metadata, TrainedModel& model, std::vector<float> parameters)
{
    constexpr std::size_t kMaxPathLength = 4096;
    const auto canBeShown = [](const std::string& text) { return text == truncateForDisplay(text, kMaxPathLength); };
    const auto backbone = std::make_shared<Backbone>();
    model.backbone = backbone;
    const auto readIdentity = [&](const SortedJson& json) {
        json.at("name").get_to(backbone->name);
        json.at("checksum").get_to(backbone->checksum);
    };
    if (!tryReadJson(metadataValue(metadata, "backbone"), readIdentity) || !canBeShown(backbone->name)) {
        return "backbone";
    }
    const auto readStatistics = [&](const SortedJson& json) {
        json.at("mean").get_to(model.pixelStatistics.mean);
        json.at("deviation").get_to(model.pixelStatistics.deviation);
    };
    if (!tryReadJson(metadataValue(metadata, "pixel_statistics"), readStatistics) ||
        !isValidNormalization(model.pixelStatistics, model.sampleShape)) {
        return "pixel_statistics";
    }
    model.backboneSource = metadataValue(metadata, "backbone_source");
    if (!model.backboneSource.empty()) {
        return canBeShown(model.backboneSource) ? "" : "backbone_source";
    }
    const Result<scenario::Json> list = scenario::parseStrictJson(metadataValue(metadata, "backbone_layers"));
    const auto layers = list ? scenario::layersFormat().read(*list, "backbone_layers") : list.error();
    if (!layers) {
        return "backbone_layers";
    }
    backbone->layers = *layers;
    backbone->parameters = std::move(parameters);
    const auto readStages = [&](const SortedJson& json) { json.get_to(backbone->stageEnds); };
    return tryReadJson(metadataValue(metadata, "backbone_stages"), readStages) ? "" : "backbone_stages";
}

}  // namespace

Metadata metadataOf(const TrainedModel& model)
{
    Scenario layers;
    layers.model = {"", model.layers};
    Metadata metadata{{"class_names", dumpCompactJson(model.classNames)},
                      {kProvenanceName, model.provenance},
                      {"layers", fieldValue(layers, "model.layers")},
                      {"input", inputMetadataJson(model)}};
    if (!model.preprocessing.empty()) {
        metadata["preprocessing"] = model.preprocessing;
    }
    if (!model.inspection.goodClass.empty()) {
        metadata["inspection"] =
            dumpCompactJson({{"good_class", model.inspection.goodClass}, {"threshold", model.inspection.threshold}});
    }
    if (!model.missingSites.empty()) {
        metadata["missing_sites"] = dumpCompactJson(model.missingSites);
    }
    if (!model.trainedImages.empty()) {
        metadata["trained_images"] = dumpCompactJson(model.trainedImages);
    }
    if (model.backbone) {
        addBackboneMetadata(model, metadata);
    }
    return metadata;
}

std::string applyMetadata(const Metadata& metadata, TrainedModel& model, std::vector<float> backboneParameters)
{
    if (!tryReadJson(metadataValue(metadata, "class_names"),
                     [&](const SortedJson& json) { json.get_to(model.classNames); }) ||
        model.classNames.empty() || model.classNames.size() > kMaxModelClasses) {
        return "class_names";
    }
    const auto readInput = [&](const SortedJson& json) {
        json.at("table").get_to(model.isTable);
        model.sampleShape = shapeFromJson(json.at("shape"));
        model.input = shapeFromJson(json.at("window"));
        json.at("mean").get_to(model.mean);
        json.at("deviation").get_to(model.deviation);
    };
    if (!tryReadJson(metadataValue(metadata, "input"), readInput) ||
        !isValidNormalization({model.mean, model.deviation}, model.input)) {
        return "input";
    }
    const auto layers =
        parseScenario(R"({"schema_version": 1})", {"model.layers=" + metadataValue(metadata, "layers")});
    if (!layers) {
        return "layers";
    }
    model.layers = layers->model.layers;
    model.provenance = metadataValue(metadata, kProvenanceName);
    model.preprocessing = metadataValue(metadata, "preprocessing");
    const auto readInspection = [&](const SortedJson& json) {
        json.at("good_class").get_to(model.inspection.goodClass);
        json.at("threshold").get_to(model.inspection.threshold);
    };
    if (metadata.count("inspection") != 0 && !tryReadJson(metadataValue(metadata, "inspection"), readInspection)) {
        return "inspection";
    }
    const auto readMissingSites = [&](const SortedJson& json) { json.get_to(model.missingSites); };
    if (metadata.count("missing_sites") != 0 &&
        !(tryReadJson(metadataValue(metadata, "missing_sites"), readMissingSites) && hasValidMissingSites(model))) {
        return "missing_sites";
    }
    const auto readTrainedImages = [&](const SortedJson& json) { json.get_to(model.trainedImages); };
    if (metadata.contains("trained_images") &&
        !tryReadJson(metadataValue(metadata, "trained_images"), readTrainedImages)) {
        return "trained_images";
    }
    return metadata.contains("backbone") ? applyBackboneMetadata(metadata, model, std::move(backboneParameters)) : "";
}

std::string checksumTrailer(std::string_view bytes)
{
    // The wire encoding of metadata_props { key: "checksum" value: "0123abcd" }.
    return std::string("\x72\x14\x0A\x08"
                       "checksum"
                       "\x12\x08") +
           formatChecksum(checksum(bytes));
}

}  // namespace gossip::io

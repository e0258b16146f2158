// SPDX-License-Identifier: GPL-3.0-or-later
#include "exporters/onnx_metadata.h"

#include "core/checksum.h"

#include <gossip/provenance.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cmath>

namespace gossip::exporters {

namespace {

using SortedJson = nlohmann::json;

constexpr std::size_t kMostClasses = 65535;  // labels are 16 bits

std::string textOf(const SortedJson& json)
{
    // Names come from folders and files: bytes that are no UTF-8 are replaced, not refused.
    return json.dump(-1, ' ', false, SortedJson::error_handler_t::replace);
}

std::array<int, 3> listOf(const ImageShape& shape)
{
    return {shape.channels, shape.height, shape.width};
}

ImageShape shapeOf(const SortedJson& list)
{
    const auto sides = list.get<std::array<int, 3>>();
    return {sides[0], sides[1], sides[2]};
}

std::string inputOf(const TrainedModel& model)
{
    return textOf({{"table", model.isTable},
                   {"shape", listOf(model.pictures)},
                   {"window", listOf(model.input)},
                   {"mean", model.mean},
                   {"deviation", model.deviation}});
}

bool scales(const TrainedModel& model)
{
    const auto channels = std::size_t(std::max(model.pictures.channels, 0));
    const auto finite = [](float value) { return std::isfinite(value); };
    return model.mean.size() == channels && model.deviation.size() == channels &&
           std::all_of(model.mean.begin(), model.mean.end(), finite) &&
           std::all_of(model.deviation.begin(), model.deviation.end(),
                       [&](float value) { return finite(value) && value > 0.0F; });
}

/// The text of one entry; empty where there is none.
std::string entry(const Metadata& metadata, const char* key)
{
    const auto found = metadata.find(key);
    return found == metadata.end() ? std::string() : found->second;
}

/// Hands an entry's JSON to \p take. \return false when it is none, or not what take() expects
template <class Take>
bool readJson(const std::string& text, const Take& take)
{
    try {
        take(SortedJson::parse(text));
        return true;
    } catch (const SortedJson::exception&) {
        return false;
    }
}

}  // namespace

Metadata metadataOf(const TrainedModel& model)
{
    Scenario layers;
    layers.model = {"", model.layers};
    Metadata metadata{{"class_names", textOf(model.classNames)},
                      {kProvenanceName, model.provenance},
                      {"layers", fieldValue(layers, "model.layers")},
                      {"input", inputOf(model)}};
    if (!model.preprocessing.empty()) {
        metadata["preprocessing"] = model.preprocessing;
    }
    if (!model.inspection.goodClass.empty()) {
        metadata["inspection"] =
            textOf({{"good_class", model.inspection.goodClass}, {"threshold", model.inspection.threshold}});
    }
    return metadata;
}

std::string applyMetadata(const Metadata& metadata, TrainedModel& model)
{
    if (!readJson(entry(metadata, "class_names"), [&](const SortedJson& json) { json.get_to(model.classNames); }) ||
        model.classNames.empty() || model.classNames.size() > kMostClasses) {
        return "class_names";
    }
    const auto readInput = [&](const SortedJson& json) {
        json.at("table").get_to(model.isTable);
        model.pictures = shapeOf(json.at("shape"));
        model.input = shapeOf(json.at("window"));
        json.at("mean").get_to(model.mean);
        json.at("deviation").get_to(model.deviation);
    };
    if (!readJson(entry(metadata, "input"), readInput) || !scales(model)) {
        return "input";
    }
    const auto layers = parseScenario(R"({"schema_version": 1})", {"model.layers=" + entry(metadata, "layers")});
    if (!layers) {
        return "layers";
    }
    model.layers = layers->model.layers;
    model.provenance = entry(metadata, kProvenanceName);
    model.preprocessing = entry(metadata, "preprocessing");
    const auto readInspection = [&](const SortedJson& json) {
        json.at("good_class").get_to(model.inspection.goodClass);
        json.at("threshold").get_to(model.inspection.threshold);
    };
    if (metadata.count("inspection") != 0 && !readJson(entry(metadata, "inspection"), readInspection)) {
        return "inspection";
    }
    return {};
}

std::string sealOf(std::string_view bytes)
{
    // metadata_props { key: "checksum" value: "0123abcd" } as the format writes it.
    return std::string("\x72\x14\x0A\x08"
                       "checksum"
                       "\x12\x08") +
           checksumText(checksum(bytes));
}

}  // namespace gossip::exporters

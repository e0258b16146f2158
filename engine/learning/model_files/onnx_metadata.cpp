// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/onnx_metadata.h"

#include "engine/core/checksum.h"
#include "engine/core/json/json_archive.h"
#include "engine/core/spec/scenario.h"
#include "engine/core/text/utf8.h"
#include "engine/core/version.h"
#include "engine/learning/model_files/layers_format.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

namespace gossip {

namespace {

constexpr std::size_t kMaxModelClasses = 65535;  // Labels are stored in 16 bits.
constexpr std::size_t kMaxShownPathLength = 4096;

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

void shapeField(JsonArchive& json, const char* key, ImageShape& shape)
{
    std::vector<int> sides{shape.channels, shape.height, shape.width};
    json.field(key, sides);
    json.require(key, sides.size() == 3);
    sides.resize(3);
    shape = {sides[0], sides[1], sides[2]};
}

void modelInputFields(JsonArchive& json, TrainedModel& model)
{
    json.field("table", model.isTable);
    shapeField(json, "shape", model.sampleShape);
    shapeField(json, "window", model.input);
    json.field("mean", model.mean);
    json.field("deviation", model.deviation);
    json.optionalField("least_contrast", model.leastContrast);
}

/// The probability is written for other programs. It cannot tell high thresholds apart, so only the score is used.
void thresholdFields(JsonArchive& json, std::optional<double>& score)
{
    std::optional<double> probability;
    if (score) {
        probability = 1.0 / (1.0 + std::exp(-*score));
    }
    json.optionalField("threshold", probability);
    json.optionalField("score_threshold", score);
    json.require("score_threshold", score || !probability);
}

void viewRuleFields(JsonArchive& json, ViewRule& views)
{
    constexpr std::size_t kMaxPatternBytes = 1000;
    json.field("pattern", views.pattern);
    json.require("pattern", views.pattern.size() <= kMaxPatternBytes);
    json.field("count", views.count);
}

void inspectionRuleFields(JsonArchive& json, InspectionRule& rule)
{
    json.field("good_class", rule.goodClass);
    thresholdFields(json, rule.threshold);
    if (json.isReading() || rule.isSetByHand) {
        json.optionalField("set_by_hand", rule.isSetByHand);
    }
}

void heatScaleFields(JsonArchive& json, data::HeatScale& scale)
{
    json.field("gain", scale.gain);
    json.field("offset", scale.offset);
}

void siteCalibrationFields(JsonArchive& entry, SiteCalibration& site, const TrainedModel& model)
{
    entry.field("name", site.name);
    std::optional threshold = site.threshold;
    thresholdFields(entry, threshold);
    site.threshold = *threshold;
    entry.optionalField("mean", site.scaling.mean);
    entry.optionalField("deviation", site.scaling.deviation);
    entry.optionalField("products", site.scaling.byProduct, [&model](JsonArchive& product, auto& scaling) {
        product.field("mean", scaling.mean);
        product.field("deviation", scaling.deviation);
        const bool isEmptyOrValid = scaling.mean.empty() || isValidNormalization(scaling, model.sampleShape);
        product.require("mean", model.repeatsRows() && isEmptyOrValid);
    });
    if (!model.whitening.empty()) {
        entry.field("heat_scale", site.heatScale, heatScaleFields);
        entry.require("mean", isValidNormalization(site.scaling, model.input));
    }
    entry.require("mean", !model.repeatsRows() || isValidNormalization(site.scaling, model.sampleShape));
}

/// Lists the entries of every model whose values are JSON, except for its layers.
void modelEntries(JsonArchive& json, TrainedModel& model)
{
    json.field("class_names", model.classNames);
    json.require("class_names", !model.classNames.empty() && model.classNames.size() <= kMaxModelClasses);
    json.field("input", model, modelInputFields);
    json.require("input", isValidNormalization({model.mean, model.deviation}, model.input));
    if (json.isReading() || !model.inspection.goodClass.empty()) {
        json.optionalField("inspection", model.inspection, inspectionRuleFields);
    }
    if (json.isReading() || model.views.count > 1) {
        json.optionalField("views", model.views, viewRuleFields);
    }
    json.optionalField("missing_sites", model.missingSites);
    if (json.isReading() && !json.input("missing_sites").is_null()) {
        json.require("missing_sites", hasValidMissingSites(model));
    }
    json.optionalField("trained_images", model.trainedImages);
    json.optionalField("sites", model.sites, [&model](JsonArchive& entry, SiteCalibration& site) {
        siteCalibrationFields(entry, site, model);
    });
    if (!model.sites.empty()) {
        json.field("site", model.site);
    }
}

/// Like modelEntries(), for a model with a backbone.
void backboneEntries(JsonArchive& json, TrainedModel& model, Backbone& backbone)
{
    json.field("backbone", backbone, [](JsonArchive& entry, Backbone& identity) {
        entry.field("name", identity.name);
        entry.require("name", identity.name == truncateForDisplay(identity.name, kMaxShownPathLength));
        entry.field("checksum", identity.checksum);
    });
    json.field("pixel_statistics", model.pixelStatistics, [](JsonArchive& entry, data::Standardization& statistics) {
        entry.field("mean", statistics.mean);
        entry.field("deviation", statistics.deviation);
    });
    json.require("pixel_statistics", isValidNormalization(model.pixelStatistics, model.sampleShape));
    if (!model.whitening.empty()) {
        json.field("heat_scale", model.heatScale, heatScaleFields);
    }
}

void readLayersEntry(JsonArchive& json, const Metadata& metadata, const char* key, std::vector<LayerSpec>& layers)
{
    const Result<Json> list = parseStrictJson(metadataValue(metadata, key));
    layers.clear();
    json.require(key, bool(list));
    if (!list) {
        return;
    }
    const auto read = layersFormat().read(*list, key);
    json.require(key, bool(read));
    if (read) {
        layers = *read;
    }
}

}  // namespace

Metadata metadataOf(TrainedModel model)
{
    JsonArchive json;
    modelEntries(json, model);
    json.derived("layers", layersFormat().write(model.layers));
    Metadata metadata{{kProvenanceName, model.provenance}};
    if (!model.preprocessing.empty()) {
        metadata["preprocessing"] = model.preprocessing;
    }
    if (model.backbone) {
        Backbone backbone{model.backbone->name, model.backbone->checksum};
        backboneEntries(json, model, backbone);
        if (!model.backboneSource.empty()) {
            metadata["backbone_source"] = model.backboneSource;
        }
    }
    for (const auto& [key, value] : json.output().items()) {
        // Class names come from file names, so invalid UTF-8 is replaced instead of rejected.
        metadata[key] = value.dump(-1, ' ', false, JsonArchive::Output::error_handler_t::replace);
    }
    return metadata;
}

std::string applyMetadata(const Metadata& metadata, TrainedModel& model, std::vector<float> backboneParameters)
{
    JsonArchive::Input entries = JsonArchive::Input::object();
    for (const auto& [key, value] : metadata) {
        // Entries of plain text do not parse, which is no error. They are taken from `metadata` below.
        entries[key] = JsonArchive::Input::parse(value, nullptr, false);
    }
    JsonArchive json(entries);
    modelEntries(json, model);
    readLayersEntry(json, metadata, "layers", model.layers);
    model.provenance = metadataValue(metadata, kProvenanceName);
    model.preprocessing = metadataValue(metadata, "preprocessing");
    if (metadata.contains("backbone")) {
        const auto backbone = std::make_shared<Backbone>();
        model.backbone = backbone;
        model.backboneSource = metadataValue(metadata, "backbone_source");
        json.require("backbone_source",
                     model.backboneSource == truncateForDisplay(model.backboneSource, kMaxShownPathLength));
        backboneEntries(json, model, *backbone);
        if (model.backboneSource.empty()) {
            // The file holds the positions as they were interpolated for this model's patches, not the pretrained ones.
            backbone->grid = {model.input.channels / int(Backbone::kTaps.size()), model.input.height,
                              model.input.width};
            backbone->parameters = std::move(backboneParameters);
        }
    }
    return json.invalidKey();
}

std::string checksumTrailer(std::string_view bytes)
{
    // The wire encoding of metadata_props { key: "checksum" value: "0123abcd" }.
    // Each pair of bytes is a tag, field number · 8 + 2, and a length: field 14 has 20 bytes, and within it the fields
    // 1 and 2 have 8 each.
    return std::string("\x72\x14\x0A\x08"
                       "checksum"
                       "\x12\x08") +
           formatChecksum(checksum(bytes));
}

}  // namespace gossip

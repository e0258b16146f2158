// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/onnx_metadata.h"

#include "engine/core/checksum.h"
#include "engine/core/json/json_archive.h"
#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/scenario.h"
#include "engine/core/text/utf8.h"
#include "engine/core/vector_ops.h"
#include "engine/core/version.h"
#include "engine/learning/model_files/layers_format.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <ranges>
#include <utility>

namespace gossip {

namespace {

constexpr const char* kModelVersionKey = "schema_version";
constexpr const char* kModelVersion = "1";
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
bool areValidSiteNames(const std::vector<std::string>& names)
{
    constexpr std::size_t kMaxNameLength = 200;
    const auto isPrintable = [](const std::string& name) { return name == truncateForDisplay(name, kMaxNameLength); };
    return !names.empty() && names.size() <= std::size_t(kMaxMembers) && std::ranges::all_of(names, isPrintable);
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

/// The entry `input`, which has the same fields for every kind of input.
struct InputEntry {
    bool isTable = false;
    ImageShape shape;
    ImageShape window;              ///< TrainedNetwork::input.
    data::Standardization scaling;  ///< Of the window, with the least contrast of the samples.
};

void inputEntryFields(JsonArchive& json, InputEntry& input)
{
    json.field("table", input.isTable);
    shapeField(json, "shape", input.shape);
    json.require("shape", !input.isTable || (input.shape.height == 1 && input.shape.width == 1));
    shapeField(json, "window", input.window);
    json.field("mean", input.scaling.mean);
    json.field("deviation", input.scaling.deviation);
    json.optionalField("least_contrast", input.scaling.leastContrast);
}

InputEntry inputEntryOf(const TrainedModel& model)
{
    InputEntry entry{model.table() != nullptr, model.sampleShape(), model.network.input, model.networkScaling()};
    entry.scaling.leastContrast = model.sampleStatistics().leastContrast;
    return entry;
}

/// Gives \p model the input of \p entry, whose scaling must fit its window.
/// \param patches  Set if the file has a backbone.
void applyInputEntry(const InputEntry& entry, std::optional<PatchInput> patches, TrainedModel& model)
{
    model.network.input = entry.window;
    if (entry.isTable) {
        TableInput table{.columns = entry.shape.channels};
        if (std::int64_t{entry.window.channels} == 2 * std::int64_t{table.columns}) {
            table.nominal.emplace();
        }
        model.input = table;
    } else if (patches) {
        patches->shape = entry.shape;
        patches->pixelStatistics.leastContrast = entry.scaling.leastContrast;
        model.input = std::move(*patches);
    } else {
        model.input = PixelInput{entry.shape};
    }
    model.setNetworkScaling(entry.scaling);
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

void inspectionFields(JsonArchive& json, TrainedModel& model)
{
    json.field("good_class", model.goodClass);
    std::optional<double> threshold = model.inspection().threshold;
    thresholdFields(json, threshold);
    if (!threshold) {
        return;
    }
    if (json.isReading()) {
        model.calibration = Calibration{*threshold};
    }
    if (json.isReading() || model.calibration->isSetByHand) {
        json.optionalField("set_by_hand", model.calibration->isSetByHand);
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
        const bool isEmptyOrValid = scaling.mean.empty() || isValidNormalization(scaling, model.sampleShape());
        product.require("mean", model.repeatsRows() && isEmptyOrValid);
    });
    if (model.gaussian() != nullptr) {
        entry.field("heat_scale", site.heatScale, heatScaleFields);
        entry.require("mean", isValidNormalization(site.scaling, model.network.input));
    }
    entry.require("mean", !model.repeatsRows() || isValidNormalization(site.scaling, model.sampleShape()));
}

void backboneFields(JsonArchive& entry, Backbone& backbone)
{
    entry.field("name", backbone.name);
    entry.require("name", backbone.name == truncateForDisplay(backbone.name, kMaxShownPathLength));
    entry.field("checksum", backbone.checksum);
    std::optional<int> blocks;
    std::optional<Precision> precision;
    if (!entry.isReading()) {
        blocks = backbone.spec.blocks;
        precision = backbone.spec.precision;
    }
    entry.optionalField("blocks", blocks);
    entry.optionalField("precision", precision);
    backbone.spec = {blocks.value_or(12), precision.value_or(Precision::float32)};  // Version 4 had no other.
    entry.require("blocks", backbone.spec.isValid());
}

/// Returns the prototypes of the Gaussian of \p model, and then those of each site.
std::vector<data::Prototypes*> allPrototypesOf(TrainedModel& model)
{
    std::vector<data::Prototypes*> all{&std::get<data::PatchGaussian>(model.patches()->features).prototypes};
    for (std::size_t site = 0; site < model.sites().size(); ++site) {
        all.push_back(&model.calibration->sites[site].prototypes);
    }
    return all;
}

std::vector<std::vector<std::size_t>> countPrototypes(TrainedModel& model)
{
    std::vector<std::vector<std::size_t>> counts;
    for (const data::Prototypes* prototypes : allPrototypesOf(model)) {
        std::vector<std::size_t>& ofBlocks = counts.emplace_back();
        for (const std::vector<float>& block : *prototypes) {
            ofBlocks.push_back(block.size() / model.gaussian()->width());
        }
    }
    return counts;
}

/// Deals \p values out by the untrusted \p counts of countPrototypes(). Returns false if they do not fit.
bool restorePrototypes(TrainedModel& model, const std::vector<std::vector<std::size_t>>& counts,
                       std::span<const float> values)
{
    if (counts.empty() || model.gaussian() == nullptr) {
        return values.empty();
    }
    const std::vector<data::Prototypes*> all = allPrototypesOf(model);
    const std::size_t width = model.gaussian()->width();
    if (counts.size() != all.size() || width == 0 || !allFinite(values)) {
        return false;
    }
    for (const auto& [prototypes, ofBlocks] : std::views::zip(all, counts)) {
        for (const std::size_t count : ofBlocks) {
            if (count > values.size() / width || ofBlocks.size() != model.patches()->backbone->taps().size()) {
                return false;
            }
            prototypes->emplace_back(values.begin(), values.begin() + std::ptrdiff_t(count * width));
            values = values.subspan(count * width);
        }
    }
    return values.empty();
}

void patchInputEntries(JsonArchive& json, PatchInput& input)
{
    json.field("pixel_statistics", input.pixelStatistics, [](JsonArchive& entry, data::Standardization& statistics) {
        entry.field("mean", statistics.mean);
        entry.field("deviation", statistics.deviation);
    });
    json.require("pixel_statistics", isValidNormalization(input.pixelStatistics, input.shape));
    if (auto* gaussian = std::get_if<data::PatchGaussian>(&input.features)) {
        json.field("heat_scale", gaussian->heatScale, heatScaleFields);
    }
}

/// Lists the entries whose values are JSON, except for the layers, the input and the backbone.
void modelEntries(JsonArchive& json, TrainedModel& model)
{
    json.field("class_names", model.classNames);
    json.require("class_names", !model.classNames.empty() && model.classNames.size() <= kMaxModelClasses);
    if (json.isReading() || !model.goodClass.empty()) {
        json.optionalField("inspection", model, inspectionFields);
    }
    if (json.isReading() || model.views.count > 1) {
        json.optionalField("views", model.views, viewRuleFields);
    }
    json.optionalField("missing_sites", model.origin.missingSites);
    if (json.isReading() && !json.input("missing_sites").is_null()) {
        json.require("missing_sites", areValidSiteNames(model.origin.missingSites));
    }
    json.optionalField("trained_images", model.origin.trainedImages);
    if (!model.calibration) {
        json.require("sites", !json.isReading() || json.input("sites").is_null());
        return;
    }
    json.optionalField("sites", model.calibration->sites, [&model](JsonArchive& entry, SiteCalibration& site) {
        siteCalibrationFields(entry, site, model);
    });
    if (!model.sites().empty()) {
        json.field("site", model.calibration->site);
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
    InputEntry input = inputEntryOf(model);
    json.field("input", input, inputEntryFields);
    modelEntries(json, model);
    json.derived("layers", layersFormat().write(model.network.layers));
    Metadata metadata{{kModelVersionKey, kModelVersion}, {kProvenanceName, model.origin.provenance}};
    if (const std::string preprocessing = toJson(model.preprocessing); !preprocessing.empty()) {
        metadata["preprocessing"] = preprocessing;
    }
    if (const PatchInput* patches = model.patches()) {
        Backbone backbone{patches->backbone->name, patches->backbone->checksum, patches->backbone->spec};
        json.field("backbone", backbone, backboneFields);
        patchInputEntries(json, *model.patches());
        if (model.gaussian() != nullptr) {
            json.derived("prototypes", countPrototypes(model));
        }
        if (model.lacksBackbone()) {
            metadata["backbone_source"] = patches->backboneSource;
        }
    }
    for (const auto& [key, value] : json.output().items()) {
        // Class names come from file names, so invalid UTF-8 is replaced instead of rejected.
        metadata[key] = value.dump(-1, ' ', false, JsonArchive::Output::error_handler_t::replace);
    }
    return metadata;
}

Result<void> checkModelVersion(const Metadata& metadata, const std::string& source)
{
    if (metadata.contains(kModelVersionKey) && metadata.at(kModelVersionKey) != kModelVersion) {
        return newerVersionError(source);
    }
    return {};
}

std::string applyMetadata(const Metadata& metadata, TrainedModel& model, PatchTensors tensors)
{
    JsonArchive::Input entries = JsonArchive::Input::object();
    for (const auto& [key, value] : metadata) {
        // Entries of plain text do not parse, which is no error. They are taken from `metadata` below.
        entries[key] = JsonArchive::Input::parse(value, nullptr, false);
    }
    JsonArchive json(entries);
    InputEntry input;
    json.field("input", input, inputEntryFields);
    const bool hasBackbone = metadata.contains("backbone");
    json.require("input", isValidNormalization(input.scaling, input.window) && !(input.isTable && hasBackbone));
    json.require("parameters", hasBackbone || tensors.whitening.empty());
    if (!json.invalidKey().empty()) {
        return json.invalidKey();
    }
    const auto backbone = std::make_shared<Backbone>();
    std::optional<PatchInput> patches;
    if (hasBackbone) {
        const std::string source = metadataValue(metadata, "backbone_source");
        json.field("backbone", *backbone, backboneFields);
        if (!json.invalidKey().empty()) {
            return json.invalidKey();
        }
        json.require("backbone_source", source == truncateForDisplay(source, kMaxShownPathLength));
        if (source.empty()) {
            // The file holds the positions as they were interpolated for this model's patches, not the pretrained ones.
            const auto [features, rows, columns] = input.window;
            backbone->grid = {features / int(backbone->taps().size()), rows, columns};
            backbone->parameters = std::move(tensors.backbone);
        }
        patches = PatchInput{.shape = {}, .backbone = backbone, .backboneSource = source};
        if (!tensors.whitening.empty()) {
            patches->features = data::PatchGaussian{{}, std::move(tensors.whitening)};
        }
    }
    applyInputEntry(input, std::move(patches), model);
    modelEntries(json, model);
    readLayersEntry(json, metadata, "layers", model.network.layers);
    model.origin.provenance = metadataValue(metadata, kProvenanceName);
    const std::optional<Preprocessing> preprocessing = parsePreprocessing(metadataValue(metadata, "preprocessing"));
    json.require("preprocessing", preprocessing.has_value());
    model.preprocessing = preprocessing.value_or(Preprocessing());
    if (hasBackbone) {
        patchInputEntries(json, *model.patches());
    }
    std::vector<std::vector<std::size_t>> counts;
    json.optionalField("prototypes", counts);
    json.require("prototypes", restorePrototypes(model, counts, tensors.prototypes));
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

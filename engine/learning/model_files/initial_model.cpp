// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/model_files/initial_model.h"

#include "engine/core/spec/import_spec.h"
#include "engine/core/text/class_names.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/core/version.h"
#include "engine/learning/data/augment.h"
#include "engine/learning/data/fingerprint.h"
#include "engine/learning/model_files/onnx_metadata.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/learning/nn/model_catalog.h"
#include "engine/learning/nn/shapes.h"
#include "engine/learning/nn/table_data.h"
#include "engine/learning/nn/weights.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <optional>
#include <ranges>
#include <set>
#include <span>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

/// The contents of the file that `model.init` names.
struct InitFile {
    nn::StoredWeights weights;
    /// What Gossip Lab recorded about the model; nullopt if another program saved it. Its parameters are not used.
    std::optional<TrainedModel> recorded = {};
};

Result<InitFile> readOnnxInit(std::string_view bytes, const std::string& path)
{
    GOSSIP_TRY_ASSIGN(TrainedModel model, fromOnnx(bytes, path));
    GOSSIP_TRY_ASSIGN(const auto shapes, nn::layerShapes(model.network.layers, model.network.input));
    nn::StoredWeights weights;
    auto next = model.network.parameters.begin();
    for (const nn::ParameterShape& parameter : nn::parameterShapes(shapes)) {
        const auto end = next + std::ptrdiff_t(parameter.count());
        weights.tensors[parameter.name] = {parameter.dims, {next, end}};
        next = end;
    }
    return InitFile{std::move(weights), std::move(model)};
}

Result<InitFile> readInitFile(std::string path)
{
    if (std::error_code unreadable; std::filesystem::is_directory(path, unreadable)) {
        if (!std::filesystem::exists(path + "/model.onnx", unreadable)) {
            return error(GOSSIP_TEXT("model.init: %1 has no model.onnx. Choose the folder of a finished run, an "
                                     "exported model or a safetensors file. For a study, export its model first."),
                         {path});
        }
        path += "/model.onnx";
    }
    GOSSIP_TRY_ASSIGN(const std::string bytes, readModelBytes(path));
    if (lowercaseExtension(path) == "onnx") {
        return readOnnxInit(bytes, path);
    }
    GOSSIP_TRY_ASSIGN(nn::StoredWeights weights, nn::parseSafetensors(bytes, path));
    InitFile file{std::move(weights)};
    if (file.weights.metadata.contains(kProvenanceName)) {
        GOSSIP_TRY(checkModelVersion(file.weights.metadata, path));
        file.recorded.emplace();
        const std::string invalidEntry = applyMetadata(file.weights.metadata, *file.recorded);
        if (!invalidEntry.empty()) {
            return error(GOSSIP_TEXT("The model %1 uses a feature that this version of Gossip Lab does not support "
                                     "(%2). Use the version that exported it."),
                         {path, invalidEntry});
        }
    }
    return file;
}

/// Returns \p text, which comes from an untrusted file, in a form that fits into a message.
std::string shownSetting(const std::string& text)
{
    constexpr std::size_t kMaxLength = 400;
    return truncateForDisplay(text, kMaxLength);
}

Error needsSetting(const std::string& path, const char* key, const std::string& value)
{
    return error(
        GOSSIP_TEXT("model.init: %1 was trained on data that was prepared differently. Set %2 to %3, or remove "
                    "model.init."),
        {path, key, shownSetting(value)});
}

Result<void> checkSameBackbone(const TrainedModel& model, const Dataset& dataset, const std::string& path)
{
    if (model.gaussian() != nullptr) {  // Only a study fits a Gaussian, whose heat map the head has learned to correct.
        return error(GOSSIP_TEXT("model.init: %1 comes from a study. To improve it, repeat the study."), {path});
    }
    const BackbonePtr backbone = model.patches() != nullptr ? model.patches()->backbone : nullptr;
    if (!backbone && dataset.backbone) {
        return error(GOSSIP_TEXT("model.init: %1 was trained without a backbone. Remove model.backbone or model.init."),
                     {path});
    }
    if (backbone && (!dataset.backbone || backbone->checksum != dataset.backbone->checksum)) {
        return error(GOSSIP_TEXT("model.init: %1 was trained with the backbone %2. Set model.backbone to exactly those "
                                 "weights, or remove model.init."),
                     {path, backbone->name});
    }
    return {};
}

/// Returns \p layers without the settings that may change when a model is trained further, such as its classes.
std::vector<LayerSpec> comparableLayers(std::vector<LayerSpec> layers)
{
    for (LayerSpec& layer : layers) {
        layer = nn::withDefaults(layer);
        layer.init = {};
        layer.rate = {};
        layer.goodUnit = {};
    }
    if (!layers.empty()) {
        layers.back().units = {};
    }
    return layers;
}

/// Tensors of equal shapes are not enough: another stride or a missing ReLU would silently compute something else.
Result<void> checkSameLayers(const std::vector<LayerSpec>& stored, const std::vector<LayerSpec>& wanted,
                             const std::string& path)
{
    if (comparableLayers(stored) == comparableLayers(wanted)) {
        return {};
    }
    return error(GOSSIP_TEXT("model.init: %1 has other layers than this scenario's model. Use the same model.id or "
                             "model.layers; the scenario.json of the earlier run names them."),
                 {path});
}

Result<void> checkSameImages(const ImagePreprocessing& trained, const ImagePreprocessing& current,
                             const std::string& path)
{
    if (trained.shape.channels != current.shape.channels) {
        return needsSetting(path, "dataset.import.color", trained.shape.channels == 3 ? "rgb" : "gray");
    }
    if (trained.shape != current.shape) {
        return needsSetting(path, "dataset.import.size",
                            nlohmann::json{trained.shape.height, trained.shape.width}.dump());
    }
    if (trained.fit != current.fit) {
        return needsSetting(path, "dataset.import.fit", nameOf(trained.fit));
    }
    if (trained.crop != current.crop) {
        const auto [left, top, right, bottom] = trained.crop;
        const std::string crop = trained.crop.isWhole() ? "[0,0,1,1]" : nlohmann::json{left, top, right, bottom}.dump();
        return needsSetting(path, "dataset.import.crop", crop);
    }
    // The range has no effect on 8-bit images, so it may differ if either dataset has only those.
    if (!trained.hasOnly8Bits() && !current.hasOnly8Bits() && trained.levels != current.levels) {
        return needsSetting(path, "dataset.import.pixel_range",
                            nlohmann::json{trained.levels.black, trained.levels.white}.dump());
    }
    return {};
}

/// Checks that every input of a table keeps its meaning. A column's offset follows from the data, so \p mean is shifted
/// to make up for a new one: the input is value − offset, and value − offset − mean must stay the same.
Result<void> matchColumns(const std::vector<FeatureColumn>& trained, const std::vector<FeatureColumn>& current,
                          std::vector<float>& mean, const std::string& path)
{
    if (!std::ranges::equal(trained, current, {}, &FeatureColumn::name, &FeatureColumn::name)) {
        nlohmann::json names;
        std::ranges::transform(trained, std::back_inserter(names), &FeatureColumn::name);
        return needsSetting(path, "dataset.import.columns", names.dump());
    }
    std::size_t input = 0;
    for (const auto& [before, column] : std::views::zip(trained, current)) {
        if (!before.isNumeric() && (before.categories != column.categories || before.hasOthers != column.hasOthers)) {
            nlohmann::json setting;
            setting[column.name] = before.categories;
            if (before.hasOthers) {
                setting[column.name].push_back(kOtherCategories);
            }
            return needsSetting(path, "dataset.import.categories", setting.dump());
        }
        if (before.isNumeric() && !column.isNumeric()) {
            return error(GOSSIP_TEXT("model.init: %1 was trained on numbers in the column %2. Write them as in the "
                                     "earlier table, or remove model.init."),
                         {path, shownSetting(column.name)});
        }
        if (input < mean.size()) {
            mean[input] = float(double(mean[input]) + (before.offset - column.offset));
        }
        input += before.width();
    }
    return {};
}

/// Returns the standardization that \p model was trained with, adapted to the column offsets of \p dataset. Fails if
/// \p dataset was prepared differently from the model's training data.
Result<data::Standardization> keptStandardization(const TrainedModel& model, const Dataset& dataset,
                                                  const std::string& path)
{
    data::Standardization scaling = model.networkScaling();
    const Error otherData = error(GOSSIP_TEXT("model.init: %1 was trained on another kind or size of input. Choose a "
                                              "model that was trained on data like this, or remove model.init."),
                                  {path});
    if ((model.table() != nullptr) != isTable(dataset)) {
        return otherData;
    }
    const Preprocessing& trained = model.preprocessing;
    const Preprocessing& current = dataset.import.preprocessing;
    if (trained.table() != nullptr && current.table() != nullptr) {
        GOSSIP_TRY(matchColumns(trained.table()->columns, current.table()->columns, scaling.mean, path));
    } else if (trained.images() != nullptr && current.images() != nullptr) {
        GOSSIP_TRY(checkSameImages(*trained.images(), *current.images(), path));
    }
    if (model.sampleShape() != dataset.shape || int(scaling.mean.size()) != dataset.modelInputs().shape.channels) {
        return otherData;
    }
    return scaling;
}

/// For each class of the run, the stored output that it continues, or nullopt if the class is new.
using StoredOutputs = std::vector<std::optional<std::size_t>>;

/// Appends one row of \p tensor, which has \p rows of them, for each of \p outputs. A new class gets the mean row.
void appendRows(std::span<const float> tensor, std::size_t rows, const StoredOutputs& outputs, std::vector<float>& to)
{
    const std::size_t width = tensor.size() / rows;
    std::vector<float> mean(width, 0.0F);
    for (std::size_t i = 0; i < tensor.size(); ++i) {
        mean[i % width] += tensor[i] / float(rows);
    }
    for (const std::optional<std::size_t>& output : outputs) {
        const std::span<const float> row = output ? tensor.subspan(*output * width, width) : mean;
        to.insert(to.end(), row.begin(), row.end());
    }
}

/// Returns the parameters of \p layers, whose last layer has one output for each of \p classNames.
Result<std::vector<float>> fittedParameters(const InitFile& file, std::vector<LayerSpec> layers,
                                            const ImageShape& input, const std::vector<std::string>& classNames,
                                            const std::string& path)
{
    const int stored =
        file.recorded ? int(file.recorded->classNames.size()) : nn::storedOutputCount(file.weights, layers);
    if (stored > 0 && stored <= nn::kMaxChannels) {  // Otherwise importWeights() says what is wrong with the tensor.
        layers.back().units = stored;
    }
    GOSSIP_TRY_ASSIGN(const auto shapes, nn::layerShapes(layers, input));
    GOSSIP_TRY_ASSIGN(const std::vector<float> imported, nn::importWeights(file.weights, layers, shapes, path));

    const auto rows = std::size_t(layers.back().units);
    StoredOutputs outputs(classNames.size());
    for (std::size_t i = 0; i < outputs.size(); ++i) {
        if (file.recorded) {
            outputs[i] = findClassName(file.recorded->classNames, classNames[i]);
        } else if (rows == outputs.size()) {
            outputs[i] = i;
        }
    }
    std::span<const float> last = std::span(imported).last(nn::totalCount(shapes.back().parameters));
    std::vector<float> parameters(imported.begin(), imported.end() - std::ptrdiff_t(last.size()));
    for (const nn::ParameterShape& tensor : shapes.back().parameters) {
        appendRows(last.first(tensor.count()), rows, outputs, parameters);
        last = last.subspan(tensor.count());
    }
    return parameters;
}

}  // namespace

Result<InitialModel> loadInitialModel(const Scenario& scenario, const Dataset& dataset, const InitialModel& saved)
{
    const std::string& path = scenario.model.init;
    if (path.empty()) {
        return InitialModel();
    }
    GOSSIP_TRY_ASSIGN(const ImageShape input,
                      networkInputShape(scenario.training.augment, dataset.modelInputs().shape));
    GOSSIP_TRY_ASSIGN(const std::vector<LayerSpec> layers,
                      resolveModel(scenario.model, input, int(dataset.classNames.size())));
    if (!saved.parameters.empty()) {
        const std::size_t means = saved.scaling.mean.size();
        const bool parametersFit = saved.parameters.size() == parameterCount(layers, input);
        const bool meansFit = means == 0 || means == std::size_t(input.channels);
        if (!parametersFit || !meansFit || saved.scaling.deviation.size() != means) {
            return error(GOSSIP_TEXT("The run cannot be resumed with another model or other data."));
        }
        return saved;
    }
    GOSSIP_TRY_ASSIGN(const InitFile file, readInitFile(path));
    data::Standardization scaling;
    if (file.recorded) {
        GOSSIP_TRY(checkSameBackbone(*file.recorded, dataset, path));
        GOSSIP_TRY_ASSIGN(scaling, keptStandardization(*file.recorded, dataset, path));
        GOSSIP_TRY(checkSameLayers(file.recorded->network.layers, layers, path));
    }
    GOSSIP_TRY_ASSIGN(std::vector<float> parameters, fittedParameters(file, layers, input, dataset.classNames, path));
    InitialModel initial{std::move(parameters), std::move(scaling)};
    if (file.recorded) {
        initial.trainedImages = file.recorded->origin.trainedImages;
        std::ranges::copy_if(file.recorded->classNames, std::back_inserter(initial.droppedClasses),
                             [&dataset](const std::string& name) { return !findClassName(dataset.classNames, name); });
    } else if (nn::storedOutputCount(file.weights, layers) == int(dataset.classNames.size())) {
        initial.assumedClasses = dataset.classNames;
    }
    return initial;
}

std::vector<std::uint64_t> trainedImages(const InitialModel& initial, const Dataset& dataset)
{
    constexpr std::size_t kMaxImages = 100'000;  // They take 2 MB in a model file.
    std::set<std::uint64_t> all(initial.trainedImages.begin(), initial.trainedImages.end());
    // The models of a study must not tell which images they were trained on. A table has no pixels and so adds nothing.
    if (dataset.isFromUser() && !dataset.fold) {
        std::ranges::copy(data::imageChecksums(dataset.train), std::inserter(all, all.end()));
    }
    const auto kept = std::ptrdiff_t(std::min(all.size(), kMaxImages));
    return {all.begin(), std::next(all.begin(), kept)};
}

std::size_t countSeenTestImages(const InitialModel& initial, const Dataset& dataset)
{
    if (initial.trainedImages.empty()) {
        return 0;
    }
    const std::set<std::uint64_t> seen(initial.trainedImages.begin(), initial.trainedImages.end());
    return std::size_t(std::ranges::count_if(data::imageChecksums(dataset.test),
                                             [&seen](std::uint64_t image) { return seen.contains(image); }));
}

std::string initialModelProvenance(const std::string& path)
{
    const Result<InitFile> file = readInitFile(path);
    if (!file || !file->recorded) {
        return {};
    }
    return file->recorded->origin.provenance;
}

}  // namespace gossip

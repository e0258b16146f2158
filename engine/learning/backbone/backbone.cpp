// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/backbone.h"

#include "engine/core/platform/files.h"
#include "engine/core/vector_ops.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/nn/weights.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

namespace gossip {
namespace {

constexpr std::size_t kMaxWeightsBytes = std::size_t{256} << 20U;

/// Returns the sizes of Backbone::layers() for tokens of this width, without their weights.
std::vector<Backbone::Dense> denseShapes(int width, int blocks)
{
    std::vector<Backbone::Dense> layers{{3 * Backbone::kPatchSide * Backbone::kPatchSide, width}};
    for (int block = 0; block < blocks; ++block) {
        layers.push_back({width, width});      // Query.
        layers.push_back({width, width});      // Key.
        layers.push_back({width, width});      // Value.
        layers.push_back({width, width});      // Projection.
        layers.push_back({width, 4 * width});  // Expansion.
        layers.push_back({4 * width, width});  // Contraction.
    }
    return layers;
}

bool isSupportedWidth(int width)
{
    // A normalized token has values of up to √width. For a wider one, they could exceed the ±20 of PatchFeatures.
    constexpr int kMaxWidth = 384;
    return width > 0 && width <= kMaxWidth && width % Backbone::kHeadWidth == 0;
}

/// Builds a Backbone from tensors that have the names and the layout of the transformers library.
class BackboneBuilder {
public:
    BackboneBuilder(nn::StoredWeights stored, const BackboneSpec& spec) : m_stored(std::move(stored))
    {
        m_backbone.spec = spec;
    }

    /// Returns nullopt if a tensor is missing, has the wrong size or is not finite.
    std::optional<Backbone> build()
    {
        const std::vector<float> token = m_stored.tensors["embeddings.cls_token"].values;
        const auto width = int(token.size());
        if (!isSupportedWidth(width)) {
            return std::nullopt;
        }
        m_backbone.grid = {width, Backbone::kMaxGridSide, Backbone::kMaxGridSide};
        const std::vector<Backbone::Dense> shapes = denseShapes(width, m_backbone.spec.blocks);
        auto shape = shapes.begin();
        add(*shape++, "embeddings.patch_embeddings.projection", "", "");
        for (int index = 0; index < m_backbone.spec.blocks; ++index) {
            const std::string block = "encoder.layer." + std::to_string(index) + ".";
            // The query layer absorbs the factor 1/√(head width) of the attention scores.
            add(*shape++, block + "attention.attention.query", block + "norm1", "",
                1.0F / std::sqrt(float(Backbone::kHeadWidth)));
            add(*shape++, block + "attention.attention.key", block + "norm1", "");
            add(*shape++, block + "attention.attention.value", block + "norm1", "");
            add(*shape++, block + "attention.output.dense", "", block + "layer_scale1");
            add(*shape++, block + "mlp.fc1", block + "norm2", "");
            add(*shape++, block + "mlp.fc2", "", block + "layer_scale2");
        }
        std::vector<float> positions =
            tensor("embeddings", ".position_embeddings", m_backbone.grid.size() + token.size());
        // The first position is that of the class token, and the two are stored as their sum.
        std::ranges::transform(token, positions, positions.begin(), std::plus());
        m_backbone.parameters.insert(m_backbone.parameters.end(), positions.begin(), positions.end());
        if (!allFinite(m_backbone.parameters)) {
            return std::nullopt;
        }
        return std::move(m_backbone);
    }

private:
    /// Returns \p neutral values if no \p module is named, and NaNs if its tensor is missing or has another size.
    std::vector<float> tensor(const std::string& module, const char* name, std::size_t size, float neutral = 0.0F)
    {
        const std::vector<float>& values = m_stored.tensors[module + name].values;
        if (values.size() == size) {
            return values;
        }
        const float filler = module.empty() ? neutral : NAN;
        return std::vector<float>(size, filler);
    }

    /// Appends the layer \p linear, with the affine part of the \p norm before it and the \p scale after it.
    /// An empty name means that there is no such module. Without a \p scale, the outputs are scaled by \p otherScale.
    ///
    /// Together, the three compute scales ⊙ (W (gains ⊙ x + shifts) + biases), which is again a linear layer. The file
    /// has W as outputs × inputs, and Backbone::Dense has it transposed.
    void add(const Backbone::Dense& shape, const std::string& linear, const std::string& norm, const std::string& scale,
             float otherScale = 1.0F)
    {
        const auto inputs = std::size_t(shape.inputs);
        const auto outputs = std::size_t(shape.outputs);
        const std::vector<float> weights = tensor(linear, ".weight", inputs * outputs);
        const std::vector<float> gains = tensor(norm, ".weight", inputs, 1.0F);
        const std::vector<float> shifts = tensor(norm, ".bias", inputs);
        const std::vector<float> scales = tensor(scale, ".lambda1", outputs, otherScale);
        std::vector<float> biases = tensor(linear, ".bias", outputs);
        for (std::size_t in = 0; in < inputs; ++in) {
            for (std::size_t out = 0; out < outputs; ++out) {
                m_backbone.parameters.push_back(gains[in] * weights[out * inputs + in] * scales[out]);
                biases[out] += shifts[in] * weights[out * inputs + in];
            }
        }
        std::ranges::transform(biases, scales, std::back_inserter(m_backbone.parameters), std::multiplies());
    }

    nn::StoredWeights m_stored;
    Backbone m_backbone;
};

/// Returns the weight of a point at the distance \p x, from 0 to 2, in PyTorch's bicubic interpolation (Keys, "Cubic
/// convolution interpolation for digital image processing", 1981, with a = −0.75).
double cubicWeight(double x)
{
    // The two pieces are (a + 2) x³ − (a + 3) x² + 1 and a (x³ − 5 x² + 8 x − 4).
    if (x <= 1.0) {
        return (1.25 * x - 2.25) * x * x + 1.0;
    }
    return -0.75 * (((x - 5.0) * x + 8.0) * x - 4.0);
}

/// For an axis that is resized from \p from to \p to points, returns the four old points, with their weights, that
/// give the new point \p index.
std::array<std::pair<int, float>, 4> cubicTaps(int index, int from, int to)
{
    const double at = (index + 0.5) * from / to - 0.5;
    std::array<std::pair<int, float>, 4> taps;
    int point = int(std::floor(at)) - 1;
    for (auto& tap : taps) {
        const double weight = cubicWeight(std::abs(at - point));
        tap = {std::clamp(point, 0, from - 1), float(weight)};
        ++point;
    }
    return taps;
}

Result<std::string> readWeightsFile(const std::string& path)
{
    // A model file may name any path. Pipes, devices and the files in /proc, which could block forever, have no size.
    std::error_code unreadable;
    const bool hasSize = std::filesystem::file_size(path, unreadable) > 0 && !unreadable;
    std::optional<std::string> bytes;
    if (hasSize) {
        bytes = platform::readFile(path, kMaxWeightsBytes);
    }
    if (!bytes) {
        return error(GOSSIP_TEXT("model.backbone: cannot read %1. Use %2 or the path of a safetensors file."),
                     {path, kDefaultBackbone});
    }
    if (bytes->size() > kMaxWeightsBytes) {
        return error(GOSSIP_TEXT("model.backbone: %1 is too large to be DINOv2-small."), {path});
    }
    return std::move(*bytes);
}

}  // namespace

std::span<const int> Backbone::taps() const
{
    static constexpr std::array kTaps{6, 9, 12};
    return {kTaps.begin(), std::ranges::upper_bound(kTaps, spec.blocks)};
}

bool Backbone::isConsistent() const
{
    // A backbone from a model file has the grid of that model's images, which may be as narrow as a single row.
    if (!spec.isValid() || !isSupportedWidth(grid.channels) || std::min(grid.height, grid.width) < 1 ||
        std::max(grid.height, grid.width) > kMaxGridSide * kMaxGridSide) {
        return false;
    }
    std::size_t count = grid.size() + std::size_t(grid.channels);
    for (const Dense& layer : denseShapes(grid.channels, spec.blocks)) {
        count += std::size_t((layer.inputs + 1) * layer.outputs);
    }
    return parameters.size() == count;
}

std::vector<Backbone::Dense> Backbone::layers() const
{
    std::vector<Dense> all = denseShapes(grid.channels, spec.blocks);
    std::span<const float> remaining = parameters;
    for (Dense& layer : all) {
        layer.weights = remaining.first(std::size_t(layer.inputs * layer.outputs));
        layer.biases = remaining.subspan(layer.weights.size(), std::size_t(layer.outputs));
        remaining = remaining.subspan(layer.weights.size() + layer.biases.size());
    }
    return all;
}

std::vector<float> Backbone::positions(const ImageShape& images) const
{
    const auto [rows, columns] = patchGrid(images.height, images.width);
    const auto width = std::size_t(grid.channels);
    const float* stored = parameters.data() + parameters.size() - grid.size();
    std::vector<float> tokens(stored - width, stored);  // The class token precedes the stored positions.
    for (int patch = 0; patch < rows * columns; ++patch) {
        tokens.resize(tokens.size() + width);
        float* token = &tokens[tokens.size() - width];
        for (const auto& [y, rowWeight] : cubicTaps(patch / columns, grid.height, rows)) {
            for (const auto& [x, columnWeight] : cubicTaps(patch % columns, grid.width, columns)) {
                for (std::size_t i = 0; i < width; ++i) {
                    token[i] += rowWeight * columnWeight * stored[std::size_t(y * grid.width + x) * width + i];
                }
            }
        }
    }
    return tokens;
}

ImageShape Backbone::featureShape(const ImageShape& images) const
{
    const auto [rows, columns] = patchGrid(images.height, images.width);
    return {int(taps().size()) * grid.channels, rows, columns};
}

BackbonePtr withFloats(Backbone backbone)
{
    backbone.spec.precision = Precision::float32;
    return std::make_shared<const Backbone>(std::move(backbone));
}

std::array<int, 2> patchGrid(int height, int width)
{
    constexpr double kTargetPatches = 256.0;
    constexpr double kMinSide = 4.0;
    const double side =
        std::clamp(std::sqrt(double(height) * width / kTargetPatches), kMinSide, double(Backbone::kPatchSide));
    return {std::max(1, int(std::lrint(height / side))), std::max(1, int(std::lrint(width / side)))};
}

std::array<int, 2> sizeForPatches(int height, int width, int patches)
{
    const double side = std::sqrt(double(height) * width / patches);
    const auto wholePatches = [side](int pixels) {
        return std::clamp(int(std::lrint(pixels / side)) * Backbone::kPatchSide, Backbone::kPatchSide,
                          Backbone::kMaxImportSide);
    };
    return {wholePatches(height), wholePatches(width)};
}

Result<void> checkBackboneImages(const ImageShape& images)
{
    if (images.channels != 1 && images.channels != 3) {
        return error(GOSSIP_TEXT("model.backbone needs grayscale or color images, but these have %1 channels."),
                     {std::to_string(images.channels)});
    }
    constexpr int kMaxPatches = Backbone::kMaxGridSide * Backbone::kMaxGridSide;
    const auto [rows, columns] = patchGrid(images.height, images.width);
    if (rows > kMaxPatches / columns) {
        return error(GOSSIP_TEXT("model.backbone takes images of up to 518 × 518 pixels. Lower dataset.import.size."));
    }
    return {};
}

Result<BackbonePtr> loadBackbone(const std::string& idOrPath, const BackboneSpec& spec)
{
    const PretrainedBackbone* pretrained = findPretrainedBackbone(idOrPath);
    const std::string path = pretrained != nullptr ? installedPath(*pretrained) : idOrPath;
    if (pretrained != nullptr && path.empty()) {
        return error(GOSSIP_TEXT("The pretrained model %1 is not installed. Download it on the Data page or with %2."),
                     {pretrained->label, downloadCommand(pretrained->id)});
    }
    GOSSIP_TRY_ASSIGN(const std::string bytes, readWeightsFile(path));
    const std::string checksum = weightsChecksum(bytes);
    if (pretrained != nullptr && checksum != pretrained->checksum) {
        return error(GOSSIP_TEXT("The pretrained model %1 is damaged. Replace it with %2."),
                     {path, downloadCommand(pretrained->id)});
    }
    GOSSIP_TRY_ASSIGN(nn::StoredWeights stored, nn::parseSafetensors(bytes, path));
    std::optional<Backbone> backbone = BackboneBuilder(std::move(stored), spec).build();
    if (!backbone) {
        return error(GOSSIP_TEXT("model.backbone: %1 does not hold DINOv2-small with finite weights and the tensor "
                                 "names of the transformers library."),
                     {path});
    }
    backbone->name = pretrained != nullptr ? pretrained->id : std::filesystem::path(path).filename().string();
    backbone->checksum = checksum;
    return std::make_shared<const Backbone>(std::move(*backbone));
}

}  // namespace gossip

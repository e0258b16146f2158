// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/backbone.h"

#include "engine/core/system/files.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/learning/nn/shapes.h"
#include "engine/learning/nn/weights.h"

#include <filesystem>
#include <optional>
#include <system_error>
#include <utility>

namespace gossip {
namespace {

constexpr std::size_t kMaxWeightsBytes = std::size_t{256} << 20U;

/// Builds a ResNet-18 (He et al., arXiv 1512.03385, table 1) from the tensors that timm and torchvision save. The
/// numbers of filters are read from the tensors. The fourth stage is left out: it holds three quarters of the weights,
/// and its features, which are specific to ImageNet's objects, did not help on inspection images.
class ResNet18Builder {
public:
    explicit ResNet18Builder(nn::StoredWeights stored) : m_stored(std::move(stored)) {}

    Result<Backbone> build(const std::string& source)
    {
        constexpr int kStages = 3;
        add({.kind = LayerKind::convolution, .filters = filtersOf("conv1"), .kernel = 7, .stride = 2, .padding = 3},
            "conv1");
        add({.kind = LayerKind::frozenBatchNorm}, "bn1");
        m_backbone.layers.push_back({.kind = LayerKind::relu});
        m_backbone.layers.push_back({.kind = LayerKind::maxPool, .kernel = 3, .stride = 2, .padding = 1});
        for (int stage = 1; stage <= kStages; ++stage) {
            const std::string module = "layer" + std::to_string(stage);
            const int filters = filtersOf(module + ".0.conv1");
            add({.kind = LayerKind::residual, .filters = filters, .stride = stage == 1 ? 1 : 2}, module + ".0");
            add({.kind = LayerKind::residual, .filters = filters}, module + ".1");
            if (stage > 1) {  // The first stage detects little more than edges.
                m_backbone.stageEnds.push_back(m_backbone.layers.size());
            }
        }
        std::erase_if(m_stored.tensors, [](const auto& tensor) {
            return tensor.first.starts_with("layer4.") || tensor.first.starts_with("fc.");
        });

        const auto shapes = nn::extractorShapes(m_backbone.layers, {3, 224, 224});
        auto parameters = shapes ? nn::importWeights(m_renamed, m_backbone.layers, *shapes, source) : shapes.error();
        if (!parameters || !m_stored.tensors.empty()) {
            return error(
                GOSSIP_TEXT(
                    "model.backbone: %1 does not hold a ResNet-18 with finite weights and the tensor names of timm or "
                    "torchvision. Save the state_dict() of such a model as a safetensors file."),
                {source});
        }
        m_backbone.parameters = std::move(*parameters);
        return std::move(m_backbone);
    }

private:
    /// Returns 0, which no layer accepts, if the convolution is missing.
    [[nodiscard]] int filtersOf(const std::string& convolution) const
    {
        const auto found = m_stored.tensors.find(convolution + ".weight");
        return found == m_stored.tensors.end() || found->second.dims.empty() ? 0 : found->second.dims.front();
    }

    /// Appends \p layer and gives the tensors of the PyTorch \p module the names that the layer expects.
    void add(const LayerSpec& layer, const std::string& module)
    {
        const std::string name = "layer" + std::to_string(m_backbone.layers.size());
        m_backbone.layers.push_back(layer);
        for (auto next = m_stored.tensors.lower_bound(module + ".");
             next != m_stored.tensors.end() && next->first.starts_with(module + ".");
             next = m_stored.tensors.erase(next)) {
            m_renamed.tensors[name + next->first.substr(module.size())] = std::move(next->second);
        }
    }

    nn::StoredWeights m_stored;  ///< The tensors that no layer has taken yet.
    nn::StoredWeights m_renamed;
    Backbone m_backbone;
};

Result<std::string> readWeightsFile(const std::string& path)
{
    // A model file may name any path. Pipes, devices and the files in /proc, which could block forever, have no size.
    std::error_code unreadable;
    const bool hasSize = std::filesystem::file_size(path, unreadable) > 0 && !unreadable;
    std::optional<std::string> bytes = hasSize ? platform::readFile(path, kMaxWeightsBytes) : std::nullopt;
    if (!bytes) {
        return error(GOSSIP_TEXT("model.backbone: cannot read %1. Use %2 or the path of a safetensors file."),
                     {path, kDefaultBackbone});
    }
    if (bytes->size() > kMaxWeightsBytes) {
        return error(GOSSIP_TEXT("model.backbone: %1 is too large to be a ResNet-18."), {path});
    }
    return std::move(*bytes);
}

}  // namespace

Result<BackbonePtr> loadBackbone(const std::string& idOrPath)
{
    const PretrainedBackbone* pretrained = findPretrainedBackbone(idOrPath);
    const std::string path = pretrained != nullptr ? installedPath(*pretrained) : idOrPath;
    if (pretrained != nullptr && path.empty()) {
        return error(GOSSIP_TEXT("The pretrained model %1 is not installed. Download it on the Data page or with %2."),
                     {pretrained->label, downloadCommand(pretrained->id)});
    }
    const Result<std::string> bytes = readWeightsFile(path);
    GOSSIP_TRY(bytes);
    const std::string checksum = weightsChecksum(*bytes);
    if (pretrained != nullptr && checksum != pretrained->checksum) {
        return error(GOSSIP_TEXT("The pretrained model %1 is damaged. Replace it with %2."),
                     {path, downloadCommand(pretrained->id)});
    }
    Result<nn::StoredWeights> stored = nn::parseSafetensors(*bytes, path);
    GOSSIP_TRY(stored);
    Result<Backbone> backbone = ResNet18Builder(std::move(*stored)).build(path);
    GOSSIP_TRY(backbone);
    backbone->name = pretrained != nullptr ? pretrained->id : std::filesystem::path(path).filename().string();
    backbone->checksum = checksum;
    return std::make_shared<const Backbone>(std::move(*backbone));
}

}  // namespace gossip

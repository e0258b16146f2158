// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/table_data.h"

#include "engine/core/text/string_utils.h"
#include "engine/learning/data/augment.h"
#include "engine/learning/nn/layer_descriptor.h"
#include "engine/learning/nn/model_catalog.h"

#include <algorithm>
#include <string>
#include <vector>

namespace gossip {

namespace {

bool isSpatialLayer(const LayerSpec& layer)
{
    return nn::descriptorOf(layer.kind).input == nn::LayerInput::image;
}

bool supportsTabularData(const ModelInfo& model)
{
    constexpr ImageShape kAnyImage;
    const auto layers = resolveModel({model.id, {}}, kAnyImage, 2);
    return layers && std::none_of(layers->begin(), layers->end(), isSpatialLayer);
}

std::string tabularModelNames()
{
    std::vector<std::string> names;
    for (const ModelInfo& model : models()) {
        if (supportsTabularData(model)) {
            names.push_back(model.id);
        }
    }
    return commaSeparated(names);
}

bool isTabularModel(const std::string& id)
{
    return std::ranges::any_of(models(),
                               [&](const ModelInfo& model) { return model.id == id && supportsTabularData(model); });
}

bool augmentsImages(const AugmentSpec& augment)
{
    return augment.crop > 0 || augment.flip || data::needsAugmenter(augment);
}

}  // namespace

Result<void> checkTableCompatibility(const Scenario& scenario)
{
    const std::vector<LayerSpec>& layers = scenario.model.layers;
    const auto spatial = std::ranges::find_if(layers, isSpatialLayer);
    if (spatial != layers.end()) {
        return error(
            GOSSIP_TEXT(
                "model.layers[%1] requires images, but the data is a table; use only linear, relu and dropout layers"),
            {std::to_string(spatial - layers.begin())});
    }
    if (layers.empty() && !isTabularModel(scenario.model.id)) {
        return error(GOSSIP_TEXT("model.id: %1 requires images, but the data is a table; use one of %2"),
                     {scenario.model.id, tabularModelNames()});
    }
    if (augmentsImages(scenario.training.augment)) {
        return error(GOSSIP_TEXT("training.augment applies only to images, but the data is a table; remove it"));
    }
    return {};
}

Result<void> checkHeadCompatibility(const Scenario& scenario)
{
    const ModelSpec& model = scenario.model;
    const bool isPatchHead =
        model.layers.empty() ? model.id == kPatchHead : model.layers.front().kind == LayerKind::patchHead;
    const bool hasBackbone = !model.backbone.empty();
    if (hasBackbone != isPatchHead) {
        return error(GOSSIP_TEXT("model.backbone and the model patch-head need each other. Set both or neither."));
    }
    if (!model.backboneSpec.isValid()) {
        return error(GOSSIP_TEXT("model.backbone_blocks: it must be 9 or 12"));
    }
    if (isPatchHead && augmentsImages(scenario.training.augment)) {
        return error(
            GOSSIP_TEXT(
                "training.augment cannot be used with model.backbone, because the features of each image are computed "
                "only once. Set training.augment to {}, or let %1 propose all settings for the backbone."),
            {"gossiplab-cli data"});
    }
    return {};
}

}  // namespace gossip

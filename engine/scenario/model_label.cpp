// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/model_label.h"

#include "engine/learning/backbone/pretrained.h"
#include "engine/scenario/key_labels.h"

#include <filesystem>

namespace gossip {

std::string backboneLabel(const std::string& backbone)
{
    const PretrainedBackbone* pretrained = findPretrainedBackbone(backbone);
    return pretrained != nullptr ? pretrained->label : std::filesystem::path(backbone).filename().string();
}

TextArgument trainedLayersLabel(const ModelSpec& model)
{
    return translatable(model.layers.empty() ? choiceLabel("model.id", model.id) : GOSSIP_TEXT("custom layers"));
}

LocalizedText modelLabel(const ModelSpec& model)
{
    if (model.backbone.empty()) {
        return {"%1", {trainedLayersLabel(model)}};
    }
    return {GOSSIP_TEXT("%1 (pretrained) + %2"), {backboneLabel(model.backbone), trainedLayersLabel(model)}};
}

}  // namespace gossip

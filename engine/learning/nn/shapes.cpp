// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/shapes.h"

#include <algorithm>
#include <string>

namespace gossip::nn {
namespace {

/// \param isFlat  True if an earlier layer has flattened the input.
Result<LayerShape> shapeOf(const LayerContext& context, bool isFlat)
{
    const LayerDescriptor& descriptor = descriptorOf(context.spec.kind);
    if (isFlat && descriptor.input == LayerInput::image) {
        return error(GOSSIP_TEXT("%1: a %2 layer requires image input, but the preceding layers output a flat vector. "
                                 "Move it before the flatten and linear layers."),
                     {context.path(""), descriptor.name});
    }
    if (descriptor.shape == nullptr) {
        return LayerShape{context.in, context.in};
    }
    return descriptor.shape(context);
}

Result<void> checkLayerListAndInput(const std::vector<LayerSpec>& layers, const ImageShape& input)
{
    if (layers.empty() || layers.size() > kMaxLayers) {
        return error(GOSSIP_TEXT("model.layers has %1 entries; it must have between 1 and %2."),
                     {std::to_string(layers.size()), std::to_string(kMaxLayers)});
    }
    if (input.channels < 1 || input.height < 1 || input.width < 1 || input.size() > kMaxActivations) {
        return error(GOSSIP_TEXT("Images of %1 × %2 pixels with %3 channels cannot be used; an image must have at "
                                 "least one pixel and at most %4 values."),
                     {std::to_string(input.width), std::to_string(input.height), std::to_string(input.channels),
                      std::to_string(kMaxActivations)});
    }
    return {};
}

}  // namespace

Result<std::vector<LayerShape>> layerShapes(const std::vector<LayerSpec>& layers, const ImageShape& input)
{
    const bool hasPatchHead = std::ranges::count(layers, LayerKind::patchHead, &LayerSpec::kind) > 0;
    if (hasPatchHead && layers.size() > 1) {
        return error(GOSSIP_TEXT("model.layers: a patch-head must be the only layer."));
    }
    if (!layers.empty() && !hasPatchHead && layers.back().kind != LayerKind::linear) {
        return error(
            GOSSIP_TEXT("model.layers ends with a %1 layer; the last layer must be linear, with one output per class."),
            {descriptorOf(layers.back().kind).name});
    }
    GOSSIP_TRY(checkLayerListAndInput(layers, input));
    std::vector<LayerShape> shapes;
    bool isFlat = false;
    std::size_t parameters = 0;
    std::size_t activations = input.size();
    for (std::size_t i = 0; i < layers.size(); ++i) {
        const LayerDescriptor& descriptor = descriptorOf(layers[i].kind);
        const bool followsConvolution = i > 0 && layers[i - 1].kind == LayerKind::convolution;
        if (layers[i].kind == LayerKind::frozenBatchNorm && !followsConvolution) {
            return error(GOSSIP_TEXT("model.layers[%1]: a %2 layer must directly follow a convolution."),
                         {std::to_string(i), descriptor.name});
        }
        const ImageShape in = i == 0 ? input : shapes.back().out;
        const LayerContext context{.index = i, .spec = withDefaults(layers[i]), .in = in};
        GOSSIP_TRY_ASSIGN(const LayerShape shape, shapeOf(context, isFlat));
        parameters += totalCount(shape.parameters);
        activations += shape.activations();
        if (parameters > kMaxParameters || activations > kMaxActivations) {
            return error(GOSSIP_TEXT("model.layers[%1] (%2) makes the model too large: it has %3 parameters and %4 "
                                     "activations per sample, and the limits are %5 and %6."),
                         {std::to_string(i), descriptor.name, std::to_string(parameters), std::to_string(activations),
                          std::to_string(kMaxParameters), std::to_string(kMaxActivations)});
        }
        shapes.push_back(shape);
        isFlat = isFlat || descriptor.input == LayerInput::flat;
    }
    return shapes;
}

std::vector<ParameterShape> parameterShapes(const std::vector<LayerShape>& shapes)
{
    std::vector<ParameterShape> parameters;
    for (const LayerShape& shape : shapes) {
        parameters.insert(parameters.end(), shape.parameters.begin(), shape.parameters.end());
    }
    return parameters;
}

std::size_t totalCount(const std::vector<ParameterShape>& parameters)
{
    std::size_t count = 0;
    for (const ParameterShape& parameter : parameters) {
        count += parameter.count();
    }
    return count;
}

}  // namespace gossip::nn

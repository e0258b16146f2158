// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layer_descriptor.h"

#include "engine/core/spec/enum_names.h"
#include "engine/learning/nn/layer_table.h"

#include <functional>
#include <numeric>

namespace gossip::nn {

std::size_t ParameterShape::count() const
{
    return std::accumulate(dims.begin(), dims.end(), std::size_t{1}, std::multiplies<std::size_t>());
}

std::string LayerContext::path(const std::string& key) const
{
    return "model.layers[" + std::to_string(index) + "]" + (key.empty() ? "" : "." + key);
}

Result<void> LayerContext::checkRange(const char* key, int value, int minimum, int maximum) const
{
    if (value >= minimum && value <= maximum) {
        return {};
    }
    return error(GOSSIP_TEXT("%1 of the %2 layer is %3; it must be between %4 and %5."),
                 {path(key), descriptorOf(spec.kind).name, std::to_string(value), std::to_string(minimum),
                  std::to_string(maximum)});
}

Result<ImageShape> LayerContext::slideWindow(int channels, int maxPadding) const
{
    GOSSIP_TRY(checkRange("kernel", spec.kernel, 1, kMaxKernel));
    GOSSIP_TRY(checkRange("stride", spec.stride, 1, kMaxKernel));
    GOSSIP_TRY(checkRange("padding", spec.padding, 0, maxPadding));
    if (spec.kernel > in.height + 2 * spec.padding || spec.kernel > in.width + 2 * spec.padding) {
        return error(
            GOSSIP_TEXT("%1: the %2 × %2 kernel is larger than its input of %3 × %4 pixels. Use a smaller kernel, "
                        "fewer layers before it, or larger images."),
            {path("kernel"), std::to_string(spec.kernel), std::to_string(in.height), std::to_string(in.width)});
    }
    const auto side = [this](int pixels) { return (pixels + 2 * spec.padding - spec.kernel) / spec.stride + 1; };
    return ImageShape{channels, side(in.height), side(in.width)};
}

std::vector<ParameterShape> weightAndBias(const std::string& layer, const std::vector<int>& weight, Initialization init)
{
    const auto fanIn =
        int(std::accumulate(weight.begin() + 1, weight.end(), std::size_t{1}, std::multiplies<std::size_t>()));
    const Initialization biasInit = init == Initialization::he ? Initialization::zeros : init;
    return {{layer + ".weight", weight, fanIn, init}, {layer + ".bias", {weight[0]}, fanIn, biasInit}};
}

OnnxOperator onnxWindowOperator(const char* type, const std::vector<OnnxAttribute>& more)
{
    std::vector<OnnxAttribute> attributes{{.name = "kernel_shape", .member = &LayerSpec::kernel, .repeats = 2},
                                          {.name = "strides", .member = &LayerSpec::stride, .repeats = 2},
                                          {.name = "pads", .member = &LayerSpec::padding, .repeats = 4}};
    attributes.insert(attributes.end(), more.begin(), more.end());
    return {type, attributes};
}

const std::vector<LayerDescriptor>& layerDescriptors()
{
    static_assert(kLayerTable.size() == enumeratorCount<LayerKind>());
    static const std::vector<LayerDescriptor> all = [] {
        std::vector<LayerDescriptor> descriptors;
        descriptors.reserve(kLayerTable.size());
        for (const auto describe : kLayerTable) {
            descriptors.push_back(describe());
        }
        return descriptors;
    }();
    return all;
}

const LayerDescriptor& descriptorOf(LayerKind kind)
{
    return layerDescriptors().at(std::size_t(kind));
}

LayerSpec withDefaults(LayerSpec layer)
{
    for (const LayerField& field : descriptorOf(layer.kind).fields) {
        if (field.defaultsTo != nullptr) {
            int& value = layer.*std::get<int LayerSpec::*>(field.member);
            if (value == 0) {
                value = layer.*field.defaultsTo;
            }
        }
    }
    return layer;
}

}  // namespace gossip::nn

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/model_catalog.h"

#include "engine/core/text/string_utils.h"
#include "engine/learning/nn/shapes.h"

#include <algorithm>
#include <array>
#include <functional>

namespace gossip {
namespace {

LayerSpec linear(int units)
{
    LayerSpec layer;
    layer.units = units;
    return layer;
}

LayerSpec convolution(int filters, int kernel, int padding = 0)
{
    LayerSpec layer;
    layer.kind = LayerKind::convolution;
    layer.filters = filters;
    layer.kernel = kernel;
    layer.padding = padding;
    return layer;
}

LayerSpec maxPool(int kernel)
{
    LayerSpec layer;
    layer.kind = LayerKind::maxPool;
    layer.kernel = kernel;
    layer.stride = kernel;
    return layer;
}

LayerSpec layerOfKind(LayerKind kind)
{
    LayerSpec layer;
    layer.kind = kind;
    return layer;
}

using Layers = std::vector<LayerSpec>;

/// LeCun et al., "Gradient-based learning applied to document recognition", 1998, with ReLU and max pooling.
Layers lenet5()
{
    const LayerSpec relu = layerOfKind(LayerKind::relu);
    return {convolution(6, 5, 2),
            relu,
            maxPool(2),
            convolution(16, 5),
            relu,
            maxPool(2),
            layerOfKind(LayerKind::flatten),
            linear(120),
            relu,
            linear(84),
            relu,
            linear(10)};
}

/// Zhang et al., arXiv 1412.6651, section 5.
Layers easgdCnn()
{
    const LayerSpec relu = layerOfKind(LayerKind::relu);
    return {convolution(64, 5),  relu, maxPool(2),
            convolution(128, 5), relu, maxPool(2),
            convolution(64, 3),  relu, layerOfKind(LayerKind::flatten),
            linear(256),         relu, layerOfKind(LayerKind::dropout),
            linear(10)};
}

/// Stacks convolution blocks, each halving the resolution and doubling the filters, until the feature map is small
/// enough for one hidden layer.
Layers smallCnn(const ImageShape& input)
{
    constexpr int kFinalSide = 4;    // In pixels.
    constexpr int kLargeImage = 64;  // Above this size, the first layers would dominate the cost.
    constexpr int kHidden = 128;
    const LayerSpec relu = layerOfKind(LayerKind::relu);
    Layers layers;
    int height = input.height;
    int width = input.width;
    int filters = std::max(height, width) > kLargeImage ? 8 : 16;
    do {
        layers.insert(layers.end(), {convolution(filters, 3, 1), relu, maxPool(2)});
        height /= 2;
        width /= 2;
        filters *= 2;
    } while (std::max(height, width) > kFinalSide && std::min(height, width) > 1);
    layers.insert(layers.end(), {layerOfKind(LayerKind::flatten), linear(kHidden), relu,
                                 layerOfKind(LayerKind::dropout), linear(10)});
    return layers;
}

/// Strided convolutions followed by global pooling, so that the number of parameters does not depend on the image size.
/// The maximum finds small defects that the average would dilute.
Layers compactCnn()
{
    Layers layers{{.kind = LayerKind::subtractMean, .share = 0.75}};
    for (const auto& [filters, kernel, stride] :
         {std::array{16, 5, 2}, {32, 3, 2}, {32, 3, 1}, {64, 3, 2}, {64, 3, 1}}) {
        layers.push_back({.kind = LayerKind::convolution,
                          .filters = filters,
                          .kernel = kernel,
                          .stride = stride,
                          .padding = kernel / 2,
                          .init = Initialization::he});
        layers.push_back(layerOfKind(LayerKind::relu));
    }
    layers.insert(layers.end(), {layerOfKind(LayerKind::globalAverageMaxPool),
                                 layerOfKind(LayerKind::flatten),
                                 {.kind = LayerKind::linear, .units = 10, .init = Initialization::zeros}});
    return layers;
}

/// He et al., arXiv 1512.03385, section 4.2, with projections where the shape changes (their option B). Group
/// normalization replaces batch normalization, whose statistics fail on non-IID data (Hsieh et al., arXiv 1910.00189).
Layers resnet20()
{
    constexpr int kGroups = 2;
    Layers layers{
        {.kind = LayerKind::convolution, .filters = 16, .kernel = 3, .padding = 1, .init = Initialization::he},
        {.kind = LayerKind::groupNorm, .groups = kGroups},
        layerOfKind(LayerKind::relu)};
    for (const int filters : {16, 32, 64}) {
        for (int block = 0; block < 3; ++block) {
            const bool halvesResolution = block == 0 && filters > 16;
            layers.push_back({.kind = LayerKind::residual,
                              .filters = filters,
                              .stride = halvesResolution ? 2 : 1,
                              .init = Initialization::he,
                              .groups = kGroups});
        }
    }
    layers.insert(layers.end(),
                  {layerOfKind(LayerKind::globalAveragePool), layerOfKind(LayerKind::flatten), linear(10)});
    return layers;
}

struct NamedModel {
    ModelInfo info;
    /// Assumes 10 classes; resolveModel() adapts the last layer.
    std::function<Layers(const ImageShape& input)> layersFor;
};

const std::vector<NamedModel>& namedModels()
{
    const auto always = [](Layers layers) { return [layers](const ImageShape&) { return layers; }; };
    const LayerSpec relu = layerOfKind(LayerKind::relu);
    const LayerSpec flatten = layerOfKind(LayerKind::flatten);
    static const std::vector<NamedModel> all{
        {{"softmax",
          GOSSIP_TEXT("Softmax regression: a single linear layer. It is the fastest model, and its loss is convex.")},
         always({flatten, linear(10)})},
        {{"mlp", GOSSIP_TEXT("Multilayer perceptron with two hidden layers of 256 and 128 units.")},
         always({flatten, linear(256), relu, linear(128), relu, linear(10)})},
        {{"lenet5", GOSSIP_TEXT("Small convolutional network (LeNet-5) for images of about 28 × 28 pixels.")},
         always(lenet5())},
        {{"easgd-cnn",
          GOSSIP_TEXT(
              "The seven-layer convolutional network from the EASGD paper, for color images of about 28 × 28 pixels.")},
         always(easgdCnn())},
        {{"small-cnn", GOSSIP_TEXT("Convolutional network that scales with the image size, for your grayscale or color "
                                   "images of 8 to 224 pixels per side.")},
         smallCnn},
        {{"compact-cnn", GOSSIP_TEXT("Five convolutional layers with global pooling and about 70,000 parameters, for "
                                     "your grayscale or color images of any size.")},
         always(compactCnn())},
        {{"resnet20", GOSSIP_TEXT("Residual network with 20 layers, group normalization and about 270,000 parameters. "
                                  "It is the usual benchmark for CIFAR-10.")},
         always(resnet20())},
        {{kTableModel, GOSSIP_TEXT("Softmax regression on piecewise-linear functions of each column, for your tables. "
                                   "It learns tolerances on both sides, but no interactions.")},
         always({flatten, layerOfKind(LayerKind::hinges), {.units = 10, .init = Initialization::zeros}})},
        {{kPatchHead,
          GOSSIP_TEXT(
              "Judges every patch of an image by the features of the pretrained backbone, and so gives a heat map.")},
         always({layerOfKind(LayerKind::patchHead)})},
    };
    return all;
}

std::string knownModels()
{
    std::vector<std::string> names;
    for (const ModelInfo& model : models()) {
        names.push_back(model.id);
    }
    return commaSeparated(names);
}

/// Inserts a flatten layer before the first layer that reads a flat vector if the list has none there.
void insertFlatten(std::vector<LayerSpec>& layers)
{
    const auto first = std::find_if(layers.begin(), layers.end(), [](const LayerSpec& layer) {
        return nn::descriptorOf(layer.kind).input == nn::LayerInput::flat;
    });
    if (first != layers.end() && first->kind != LayerKind::flatten) {
        layers.insert(first, layerOfKind(LayerKind::flatten));
    }
}

}  // namespace

const std::vector<ModelInfo>& models()
{
    static const std::vector<ModelInfo> all = [] {
        std::vector<ModelInfo> infos;
        for (const NamedModel& model : namedModels()) {
            infos.push_back(model.info);
        }
        return infos;
    }();
    return all;
}

Result<std::vector<LayerSpec>> resolveModel(const ModelSpec& model, const ImageShape& input, int classes,
                                            std::optional<int> goodClass)
{
    std::vector<LayerSpec> layers = model.layers;
    if (layers.empty()) {
        const auto named = std::find_if(namedModels().begin(), namedModels().end(),
                                        [&](const NamedModel& each) { return each.info.id == model.id; });
        if (named == namedModels().end()) {
            return error(GOSSIP_TEXT("model.id \"%1\" is unknown; use one of %2, or specify model.layers."),
                         {model.id, knownModels()});
        }
        layers = named->layersFor(input);
    }
    if (classes < 2) {
        return error(GOSSIP_TEXT("Classification requires at least 2 classes, but the dataset has %1."),
                     {std::to_string(classes)});
    }
    if (layers.back().kind == LayerKind::linear) {
        layers.back().units = classes;
    } else if (layers.back().kind == LayerKind::patchHead) {
        // The good unit is counted from 1, and 0 means that there is no good class.
        layers.back() = {.kind = LayerKind::patchHead, .units = classes, .goodUnit = goodClass.value_or(-1) + 1};
    }
    insertFlatten(layers);
    std::transform(layers.begin(), layers.end(), layers.begin(), nn::withDefaults);
    const auto shapes = nn::layerShapes(layers, input);
    // The user did not write the layers of a named model, so an error about one of them would not help.
    constexpr int kSideThatFitsAllModels = 28;
    const bool isNamedModel = model.layers.empty();
    const bool isImageSmall = std::min(input.height, input.width) < kSideThatFitsAllModels;
    const bool hasConvolution = std::ranges::count(layers, LayerKind::convolution, &LayerSpec::kind) > 0;
    if (!shapes && isNamedModel && isImageSmall && hasConvolution) {
        return error(GOSSIP_TEXT("The model %1 needs larger images than %2 × %3 pixels. Use mlp or compact-cnn."),
                     {model.id, std::to_string(input.width), std::to_string(input.height)});
    }
    GOSSIP_TRY(shapes);
    return layers;
}

std::size_t parameterCount(const std::vector<LayerSpec>& layers, const ImageShape& input)
{
    const auto shapes = nn::layerShapes(layers, input);
    return shapes ? nn::totalCount(nn::parameterShapes(*shapes)) : 0;
}

}  // namespace gossip

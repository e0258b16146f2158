// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/training_spec.h"
#include "engine/learning/data/dataset.h"

#include <cstddef>
#include <memory>
#include <string>
#include <variant>
#include <vector>

/// What the engine knows about a kind of layer. Each kind fills in one LayerDescriptor in its file in nn/layers, and
/// nn/layer_table.h lists them. Scenarios, networks and model files are all read, checked and built from these.
namespace gossip::nn {

class Layer;
struct LayerArguments;

inline constexpr int kMaxChannels = 65'536;  ///< For filters and units. With kMaxKernel, sizes fit into 64 bits.
inline constexpr int kMaxKernel = 255;       ///< Max pooling stores the position within a window in 16 bits.

inline constexpr std::size_t kMaxLayerTensors = 9;  ///< The parameter tensors of a residual block with a projection.

/// Multiplies the biases of a patch head, so that they learn faster and decay less than the weights.
inline constexpr float kPatchBiasInput = 4.0F;

/// One learnable tensor of a layer.
struct ParameterShape {
    std::string name;       ///< The name in model files, such as "layer0.weight".
    std::vector<int> dims;  ///< In PyTorch order, such as [out][in][height][width].
    int fanIn = 1;          ///< Number of inputs of one output value. It scales the initial values.
    Initialization init = Initialization::uniform;

    [[nodiscard]] std::size_t count() const;  ///< Returns the product of `dims`.
};

/// The shapes of one layer for one sample. A flat vector of n values has the shape n × 1 × 1.
struct LayerShape {
    ImageShape in;
    ImageShape out;
    std::vector<ParameterShape> parameters = {};
    std::size_t innerActivations = 0;  ///< The number of values that the layers inside a residual block compute.

    [[nodiscard]] std::size_t activations() const { return innerActivations + out.size(); }
};

/// Returns a weight tensor with the dimensions \p weight, and a bias with one value per entry of the first.
std::vector<ParameterShape> weightAndBias(const std::string& layer, const std::vector<int>& weight,
                                          Initialization init);

/// A layer at its place in a network, with the helpers that a LayerDescriptor::shape function needs. Their errors name
/// the layer as a scenario does.
struct LayerContext {
    std::size_t index;  ///< Position in model.layers.
    LayerSpec spec;     ///< After withDefaults().
    ImageShape in;

    /// Returns the name with which the names of the layer's parameters begin.
    [[nodiscard]] std::string name() const { return "layer" + std::to_string(index); }
    /// Returns "model.layers[index].key", or "model.layers[index]" for an empty key.
    [[nodiscard]] std::string path(const std::string& key) const;
    [[nodiscard]] Result<void> checkRange(const char* key, int value, int minimum, int maximum) const;
    /// Checks the kernel, stride and padding, and returns the output shape of a window that slides over the input.
    [[nodiscard]] Result<ImageShape> slideWindow(int channels, int maxPadding) const;
};

/// A key of a layer in a scenario, with the member that it sets and the range that a scenario may state. The key is
/// required if the member's default is below `minimum`.
/// A layer that is made in code is not parsed, so the function for its shape also checks the limits of the
/// implementation, which may be wider.
struct LayerField {
    const char* key;
    std::variant<int LayerSpec::*, double LayerSpec::*> member;
    double minimum;
    double maximum;
    int LayerSpec::*defaultsTo = nullptr;    ///< For an integer: a missing key or 0 means the value of this member.
    int LayerSpec::*atMostHalfOf = nullptr;  ///< For an integer: it must not exceed half of this member.
};

/// The form of input that a layer works on.
enum class LayerInput {
    any,
    image,  ///< The layer cannot follow a flat layer, and it is not allowed for tables.
    flat    ///< The layer treats an image as a flat vector, and its output is flat.
};

/// An attribute of an ONNX node: the integer `value`, a fixed `list`, or a list that repeats `member` `repeats` times.
struct OnnxAttribute {
    const char* name;
    int value = 0;
    int LayerSpec::*member = nullptr;
    int repeats = 0;
    std::vector<int> list = {};
};

/// One ONNX node of a layer. Its inputs are `inputs`, then `constant`, and then the layer's parameter tensors.
struct OnnxOperator {
    const char* type;
    std::vector<OnnxAttribute> attributes = {};
    std::vector<std::size_t> inputs = {0};  ///< 0 is the layer's input, and n is the output of its nth node.
    double LayerSpec::*constant = nullptr;  ///< If not null, this member is passed as a scalar.
};

/// Returns an ONNX operator with the attributes of a square sliding window, followed by \p more.
OnnxOperator onnxWindowOperator(const char* type, const std::vector<OnnxAttribute>& more = {});

/// Describes one kind of layer.
struct LayerDescriptor {
    LayerKind kind;
    const char* name;                     ///< The value of "kind" in a scenario.
    std::vector<LayerField> fields = {};  ///< In the order in which they are written.
    bool hasParameters = false;           ///< True if it has random parameters, so that a scenario can state "init".
    LayerInput input = LayerInput::any;
    /// Returns the output and parameter shapes, or an error if the layer cannot compute with these values and this
    /// input. Null if the layer keeps the shape and has nothing to check.
    Result<LayerShape> (*shape)(const LayerContext&) = nullptr;
    /// Creates the forward and backward passes. Null if the layer computes nothing or consists of other layers.
    std::unique_ptr<Layer> (*make)(const LayerArguments&) = nullptr;
    bool canFuseRelu = false;  ///< True if the forward pass can also apply a ReLU that follows the layer.
    /// The last node gives the layer's output. The ONNX writer itself builds the layers whose nodes do not
    /// fit this form.
    std::vector<OnnxOperator> onnx = {};
};

/// Returns the descriptors of all kinds of layers. Like the following functions, it can be called on any thread.
const std::vector<LayerDescriptor>& layerDescriptors();
const LayerDescriptor& descriptorOf(LayerKind kind);

/// Returns \p layer with each LayerField::defaultsTo applied.
LayerSpec withDefaults(LayerSpec layer);

}  // namespace gossip::nn

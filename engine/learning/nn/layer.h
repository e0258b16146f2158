// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/layer_descriptor.h"
#include "engine/learning/nn/program.h"

#include <cstdint>
#include <memory>
#include <string>

namespace gossip::nn {

/// A layer during network compilation. It appends its steps to a program and keeps what backward() needs from
/// forward().
/// The calls come in this order: forward() and backward() for the training pass, then forward() for the inference pass.
/// A Tensor that a layer keeps as a member reserves its arena memory, so backward() resets it after its last use.
/// As in oneDNN, `src` and `dst` are the input and the output, and `diffX` is the loss's gradient with respect to X.
class Layer {
public:
    virtual ~Layer() = default;

    /// \return the layer's output
    virtual Tensor forward(ProgramBuilder& builder, const Tensor& src) = 0;
    /// \param diffDst  gradient with respect to the output; the layer may overwrite it
    /// \param wantsDiffSrc  false: only the gradient of the layer's parameters is needed
    /// \return gradient with respect to the input; an empty tensor when it is not wanted
    virtual Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) = 0;
    [[nodiscard]] virtual bool hasParameters() const { return false; }
};

/// Lays out the parameter array: row-major tensors, one after the other.
class ParameterTable {
public:
    /// Reserves space for a parameter tensor.
    /// \return the tensor in the parameter array; gradientOf() gives the matching tensor in the gradient array
    Tensor add(const ParameterShape& shape);

    [[nodiscard]] const std::vector<ParameterView>& all() const { return m_all; }
    [[nodiscard]] std::size_t floats() const { return m_floats; }

private:
    std::vector<ParameterView> m_all;
    std::size_t m_floats = 0;
};

/// Counts the Philox blocks that the dropout layers use in one training step. Each layer reserves its own range.
struct DropoutCounter {
    std::uint64_t blocksPerStep = 0;
};

/// The arguments from which a Layer is constructed.
struct LayerArguments {
    std::string name;  ///< "layer0", "layer1", …
    LayerSpec spec;
    LayerShape shape;
    /// True for both layers of a fused pair: the first also applies the ReLU, and the ReLU layer provides only the
    /// backward pass.
    bool isReluFused;
    ParameterTable& table;  ///< Outlives the layer.
    std::shared_ptr<DropoutCounter> dropoutCounter;
};

/// The LayerDescriptor::make function of the layer class \p T.
template <class T>
std::unique_ptr<Layer> makeLayer(const LayerArguments& arguments)
{
    return std::make_unique<T>(arguments);
}

/// Returns the gradient tensor that matches a parameter tensor from ParameterTable::add().
inline Tensor gradientOf(const Tensor& parameter)
{
    return {parameter.layout, {MemoryRegion::gradient, parameter.location.offset}, nullptr};
}

}  // namespace gossip::nn

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/program.h"

#include <string>

namespace gossip::nn {

/// A layer during network compilation. It appends its steps to a program and keeps what backward() needs from
/// forward().
/// The calls come in this order: forward() and backward() for the training pass, then forward() for the inference pass,
/// which uses the parameter layout that the training pass chose.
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

/// Lays out the flat parameter array: each tensor begins at a multiple of 64 bytes.
class ParameterTable {
public:
    /// Reserves space for a parameter tensor.
    /// \param dims  the logical dimensions shown to users. \p layout holds the same values but may have other
    /// dimensions; for example, a linear layer that reads images uses [out][C][H][W].
    /// \return the tensor in the parameter array; gradientOf() gives the matching tensor in the gradient array
    Tensor add(const std::string& name, const std::vector<int>& dims, int fanIn, const Layout& layout);
    [[nodiscard]] const std::vector<Parameter>& all() const { return m_all; }
    [[nodiscard]] std::size_t floats() const { return m_floats; }

private:
    std::vector<Parameter> m_all;
    std::size_t m_floats = 0;
};

/// Returns the gradient tensor that matches a parameter tensor from ParameterTable::add().
inline Tensor gradientOf(const Tensor& parameter)
{
    return {parameter.layout, {MemoryRegion::gradient, parameter.location.offset}, nullptr};
}

}  // namespace gossip::nn

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/kernels/product.h"
#include "nn/shapes.h"

namespace gossip::nn {

/// Fully connected layer with bias and optional fused ReLU. Image inputs are read in place in their current layout,
/// with weights shaped [out][C][H][W], so flattening costs nothing.
class Linear final : public Layer {
public:
    /// The arguments are the same as for Convolution.
    Linear(std::string name, const LayerSpec& spec, const LayerShape& shape, bool relu, ParameterTable& table);

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;
    [[nodiscard]] bool hasParameters() const override { return true; }

private:
    [[nodiscard]] ProductShape sizes(const ProgramBuilder& builder, const Tensor& src) const;
    Tensor forwardTraining(ProgramBuilder& builder, const Tensor& src);

    std::string m_name;
    LayerSpec m_spec;
    LayerShape m_shape;
    bool m_relu;
    ParameterTable& m_table;
    ProductParameters m_parameters;
    dnnl::inner_product_forward::primitive_desc m_forward;  ///< Descriptor of the training pass.
    ProductShape m_sizes;                                   ///< Sizes of the training pass.
    Layout m_srcLayout;                                     ///< Layout of the previous layer's output.
    Tensor m_src;                                           ///< The input in the layout that the forward pass used.
};

}  // namespace gossip::nn

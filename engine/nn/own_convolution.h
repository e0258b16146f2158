// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/layer.h"
#include "nn/shapes.h"
#include "nn/vectors.h"

#include <optional>

namespace gossip::nn {

/// A convolution of ours with the ReLU and the max pooling behind it, for f32 on processors with AVX2 or AVX-512, where
/// oneDNN 2.6 reaches two thirds to four fifths of what the processor can do. A few pictures at a time go through all
/// three, forward as backward, so that what lies between them stays in the cache and takes no memory of its own.
class OwnConvolution final : public Layer {
public:
    struct Parts {
        LayerSpec convolution;
        LayerShape shape;  ///< of the convolution
        bool relu = false;
        std::optional<LayerSpec> pooling;
        ImageShape out;  ///< of all
    };

    static bool isFor(Type factors) { return factors == Type::f32 && vectorsInUse() != Vectors::narrower; }

    /// \param name  prefix of the parameters' names
    OwnConvolution(std::string name, const Parts& parts, ParameterTable& table);

    Tensor forward(Builder& builder, const Tensor& src) override;
    Tensor backward(Builder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;
    [[nodiscard]] bool hasParameters() const override { return true; }

private:
    std::string m_name;
    Parts m_parts;
    ParameterTable& m_table;
    Tensor m_weights;
    Tensor m_bias;
    // Of the training pass:
    Tensor m_src;
    Tensor m_dst;     ///< empty without ReLU
    Tensor m_origin;  ///< empty without pooling
};

}  // namespace gossip::nn

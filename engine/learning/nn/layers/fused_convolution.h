// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/kernels/simd.h"
#include "engine/learning/nn/layer.h"

#include <optional>

namespace gossip::nn {

/// A custom f32 convolution fused with the following ReLU and max pooling, for processors with AVX2 or AVX-512, where
/// oneDNN 2.6 reaches only two thirds to four fifths of peak throughput. In both directions, small groups of images
/// pass through all three operations, so the intermediate results stay in the cache and need no full-size tensors.
class FusedConvolution final : public Layer {
public:
    /// The layers that are fused.
    struct FusedLayers {
        LayerSpec convolution;
        LayerShape shape;      ///< Shape of the convolution alone.
        bool isFirst = false;  ///< True if no earlier layer has parameters, so that no input gradient is needed.
        bool relu = false;
        std::optional<LayerSpec> pooling;
        ImageShape out;  ///< Output shape after all fused layers.
    };

    static bool isSupported() { return activeSimdLevel() != SimdLevel::baseline; }

    /// \param name  names the layer in Net::implementations()
    FusedConvolution(std::string name, const FusedLayers& parts, ParameterTable& table);

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;
    [[nodiscard]] bool hasParameters() const override { return true; }

private:
    /// Returns true if the kernels read \p src in the plain layout of the network input, without a reorder.
    [[nodiscard]] bool readsPlain(const Tensor& src) const;

    std::string m_name;
    FusedLayers m_fused;
    ParameterTable& m_table;
    Tensor m_weights;
    Tensor m_bias;  ///< empty if the shape lists no bias
    // Tensors of the training pass that backward() needs.
    Tensor m_src;
    Tensor m_blocked;  ///< the weights in the layout of the kernels
    Tensor m_dst;      ///< empty without ReLU
    Tensor m_argmax;   ///< empty without pooling
};

}  // namespace gossip::nn

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/backbone/backbone.h"
#include "engine/learning/nn/onednn.h"

#include <cstdint>
#include <vector>

namespace gossip {

/// A linear layer of a backbone, whose weights are copied to the layout that oneDNN multiplies fastest.
///
/// With Precision::int8, each token gets a scale and an offset of its own, and each output's weights get a scale.
/// No other image is needed for that, so the features of an image depend on it alone.
/// Threading: any number of threads may call apply() concurrently.
class LinearLayer {
public:
    /// What happens to the product. It overwrites the output, is added to it as a residual connection needs, or
    /// overwrites it after passing through GELU.
    enum class Output { stored, added, activated };

    /// The memory of one thread for apply().
    struct Scratch {
        std::vector<std::uint8_t> levels;
        std::vector<std::int32_t> products;
        std::vector<float> ranges;  ///< The step and the lowest value of each token.
    };

    /// \param layer  Its weights need not outlive this object.
    LinearLayer(const Backbone::Dense& layer, int tokens, Output output, Precision precision,
                const dnnl::engine& engine);

    /// \param in, out  One row per token.
    void apply(const float* in, float* out, Scratch& scratch, dnnl::stream& stream) const;

private:
    /// Sets the scales, and returns the weights as integers, inputs × outputs.
    std::vector<std::int8_t> quantizeWeights(const Backbone::Dense& layer);
    void multiply(const void* in, void* out, dnnl::stream& stream) const;

    std::size_t m_tokens;
    std::size_t m_inputs;
    Output m_output;
    Precision m_precision;
    dnnl::inner_product_forward::primitive_desc m_product;
    dnnl::memory m_weights;
    std::vector<float> m_biases;

    // These are empty unless the layer is quantized.
    std::vector<float> m_weightSteps;  ///< Per output.
    std::vector<float> m_weightSums;   ///< Per output, of the rounded weights.
};

}  // namespace gossip

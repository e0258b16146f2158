// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/backbone/backbone.h"
#include "engine/learning/nn/onednn.h"

#include <array>
#include <cstdint>
#include <vector>

namespace gossip {

/// The multi-head self-attention of a backbone, softmax(Q Kᵀ) V. The factor 1/√(head width) must be folded into Q.
/// Threading: it holds scratch memory, so each thread needs its own.
class Attention {
public:
    Attention(int tokens, int width, Precision precision);

    /// \param in  For each token, its queries, keys and values side by side.
    /// \param out  Tokens × width.
    void apply(const float* in, float* out, dnnl::stream& stream);

    /// The keys or the values of one head as integers of 7 bits, which no processor's sums saturate at.
    struct RoundedHead {
        std::vector<std::int8_t> levels;  ///< Tokens × head width. A value is mean + step · level.
        std::array<float, Backbone::kHeadWidth> means = {};
        std::array<float, Backbone::kHeadWidth> steps = {};
    };

private:
    /// These compute the head whose queries begin at \p in.
    void attendWithFloats(const float* in, float* out, dnnl::stream& stream);
    void attendWithIntegers(const float* in, float* out);

    std::int64_t m_tokens;
    std::int64_t m_width;
    Precision m_precision;
    std::vector<float> m_scores;

    RoundedHead m_keys;
    RoundedHead m_values;
    std::vector<std::uint8_t> m_levels;    ///< The queries of a band of tokens, and then their attention weights.
    std::vector<std::int32_t> m_products;  ///< Their scores, and then their weighted values.
};

}  // namespace gossip

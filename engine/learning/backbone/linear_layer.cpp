// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/linear_layer.h"

#include "engine/learning/nn/kernels/simd.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <unordered_map>

namespace gossip {

namespace {

using MatrixOrder = dnnl::memory::format_tag;

constexpr float kHighestLevel = 255.0F;
constexpr float kLeastStep = 1e-20F;  // It stands in for the step of a token or of weights that are all equal.

/// Rounds one token to 256 levels between its lowest and its highest value.
/// \param range  Receives the step between two levels, and the lowest value.
GOSSIP_KERNEL void quantizeToken(std::span<const float> token, std::uint8_t* __restrict levels, float* range)
{
    constexpr std::size_t kLanes = 8;  // It divides the width of a token.
    using Floats [[gnu::vector_size(kLanes * sizeof(float)), gnu::aligned(alignof(float)), gnu::may_alias]] = float;
    Floats lows = Floats{} + HUGE_VALF;
    Floats highs = -lows;
    for (std::size_t i = 0; i < token.size(); i += kLanes) {
        const Floats values = *reinterpret_cast<const Floats*>(&token[i]);
        lows = values < lows ? values : lows;
        highs = values > highs ? values : highs;
    }
    float low = lows[0];
    float high = highs[0];
    for (std::size_t lane = 1; lane < kLanes; ++lane) {
        low = std::min(low, float(lows[lane]));
        high = std::max(high, float(highs[lane]));
    }
    const float step = std::max((high - low) / kHighestLevel, kLeastStep);
    const float perStep = 1.0F / step;
    for (std::size_t i = 0; i < token.size(); ++i) {
        // No value is negative, so adding a half rounds it. The minimum replaces the NaN of damaged weights.
        levels[i] = std::uint8_t(int(std::min(kHighestLevel, (token[i] - low) * perStep + 0.5F)));
    }
    range[0] = step;
    range[1] = low;
}

/// The numbers per output that turn a product of integers into that of the real values.
struct OutputScales {
    std::span<const float> steps;
    const float* sums;
    const float* biases;
};

/// For a token x = step · levels + low, the output is step · (W levels) + low · ΣW + bias.
GOSSIP_KERNEL void restoreToken(const std::int32_t* products, const float* range, OutputScales scales, bool isAdded,
                                float* __restrict out)
{
    const float step = range[0];
    const float low = range[1];
    for (std::size_t i = 0; i < scales.steps.size(); ++i) {
        const float value = step * scales.steps[i] * float(products[i]) + low * scales.sums[i] + scales.biases[i];
        out[i] = isAdded ? out[i] + value : value;
    }
}

}  // namespace

LinearLayer::LinearLayer(const Backbone::Dense& layer, int tokens, Output output, Precision precision,
                         const dnnl::engine& engine)
    : m_tokens(std::size_t(tokens)),
      m_inputs(std::size_t(layer.inputs)),
      m_output(output),
      m_precision(precision),
      m_biases(layer.biases.begin(), layer.biases.end())
{
    using enum dnnl::memory::data_type;
    const auto describe = [&](const dnnl::primitive_attr& attributes, nn::Type in, nn::Type weights,
                              const nn::Layout& biases, nn::Type out) {
        return nn::describe<dnnl::inner_product_forward>(
            engine, attributes, dnnl::prop_kind::forward_inference,
            nn::Layout({tokens, layer.inputs}, in, MatrixOrder::ab),
            nn::Layout({layer.outputs, layer.inputs}, weights, MatrixOrder::any), biases,
            nn::Layout({tokens, layer.outputs}, out, MatrixOrder::ab));
    };
    const auto pack = [&](nn::Type type, const void* weights) {
        dnnl::memory plain({{layer.outputs, layer.inputs}, type, MatrixOrder::ba}, engine, const_cast<void*>(weights));
        m_weights = {m_product.weights_desc(), engine};
        dnnl::stream stream(engine);
        dnnl::reorder(plain, m_weights).execute(stream, plain, m_weights);
        stream.wait();
    };
    if (precision == Precision::int8) {
        m_product = describe({}, u8, s8, {}, s32);
        pack(s8, quantizeWeights(layer).data());
        return;
    }
    dnnl::post_ops operations;
    if (output == Output::added) {
        operations.append_sum();
    } else if (output == Output::activated) {
        nn::appendActivation(operations, dnnl::algorithm::eltwise_gelu_erf);
    }
    dnnl::primitive_attr attributes;
    attributes.set_post_ops(operations);
    m_product = describe(attributes, f32, f32, {{layer.outputs}, f32, MatrixOrder::a}, f32);
    pack(f32, layer.weights.data());
}

/// Without VNNI, a processor adds the products of two neighboring inputs in 16 bits, and saturates. That cannot happen
/// if the two weights add up to at most 128, which costs less precision than oneDNN's advice of 7 bits. All processors
/// get these weights, so that they compute the same products.
std::vector<std::int8_t> LinearLayer::quantizeWeights(const Backbone::Dense& layer)
{
    constexpr float kHighestWeight = 127.0F;  // Rounding two weights adds at most 1 to their sum.
    const auto outputs = std::size_t(layer.outputs);
    const auto weightAt = [&](std::size_t in, std::size_t out) { return layer.weights[in * outputs + out]; };

    m_weightSteps.assign(outputs, kLeastStep);
    for (std::size_t in = 0; in < m_inputs; in += 2) {
        for (std::size_t out = 0; out < outputs; ++out) {
            const float first = weightAt(in, out);
            const float second = weightAt(in + 1, out);
            const float largest = std::max(std::max(std::abs(first), std::abs(second)), std::abs(first + second));
            m_weightSteps[out] = std::max(m_weightSteps[out], largest / kHighestWeight);
        }
    }
    m_weightSums.assign(outputs, 0.0F);
    std::vector<std::int8_t> rounded(layer.weights.size());
    for (std::size_t in = 0; in < m_inputs; ++in) {
        for (std::size_t out = 0; out < outputs; ++out) {
            const float level = std::rint(weightAt(in, out) / m_weightSteps[out]);
            rounded[in * outputs + out] = std::int8_t(level);
            m_weightSums[out] += level * m_weightSteps[out];
        }
    }
    return rounded;
}

/// Each call has its own primitive, whose scratchpad belongs to the calling thread. oneDNN caches the code.
void LinearLayer::multiply(const void* in, void* out, dnnl::stream& stream) const
{
    const dnnl::engine engine = stream.get_engine();
    std::unordered_map<int, dnnl::memory> arguments{
        {DNNL_ARG_SRC, {m_product.src_desc(), engine, const_cast<void*>(in)}},
        {DNNL_ARG_WEIGHTS, m_weights},
        {DNNL_ARG_DST, {m_product.dst_desc(), engine, out}}};
    if (m_precision == Precision::float32) {
        arguments[DNNL_ARG_BIAS] = {m_product.bias_desc(), engine, const_cast<float*>(m_biases.data())};
    }
    dnnl::inner_product_forward(m_product).execute(stream, arguments);
    stream.wait();
}

void LinearLayer::apply(const float* in, float* out, Scratch& scratch, dnnl::stream& stream) const
{
    if (m_precision == Precision::float32) {
        multiply(in, out, stream);
        return;
    }
    const std::size_t outputs = m_biases.size();
    scratch.levels.resize(std::max(scratch.levels.size(), m_tokens * m_inputs));
    scratch.products.resize(std::max(scratch.products.size(), m_tokens * outputs));
    scratch.ranges.resize(2 * m_tokens);
    for (std::size_t token = 0; token < m_tokens; ++token) {
        nn::vectorized<quantizeToken>()(std::span(in + token * m_inputs, m_inputs), &scratch.levels[token * m_inputs],
                                        &scratch.ranges[2 * token]);
    }
    multiply(scratch.levels.data(), scratch.products.data(), stream);
    const OutputScales scales{m_weightSteps, m_weightSums.data(), m_biases.data()};
    for (std::size_t token = 0; token < m_tokens; ++token) {
        nn::vectorized<restoreToken>()(&scratch.products[token * outputs], &scratch.ranges[2 * token], scales,
                                       m_output == Output::added, out + token * outputs);
    }
    if (m_output == Output::activated) {
        const nn::Layout all({std::int64_t(m_tokens * outputs)}, nn::Type::f32, MatrixOrder::a);
        const dnnl::memory values(all, stream.get_engine(), out);
        dnnl::eltwise_forward(nn::describe<dnnl::eltwise_forward>(stream.get_engine(), {},
                                                                  dnnl::prop_kind::forward_inference,
                                                                  dnnl::algorithm::eltwise_gelu_erf, all, all))
            .execute(stream, {{DNNL_ARG_SRC, values}, {DNNL_ARG_DST, values}});
        stream.wait();
    }
}

}  // namespace gossip

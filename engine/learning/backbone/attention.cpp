// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/backbone/attention.h"

#include "engine/learning/backbone/rounding.h"
#include "engine/learning/nn/kernels/simd.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <numbers>
#include <span>

namespace gossip {

namespace {

constexpr std::int64_t kHeadSize = Backbone::kHeadWidth;
/// The scores of this many queries fit into a core's own cache.
constexpr std::int64_t kQueryBand = 120;
constexpr std::uint8_t kQueryZero = 128;
constexpr float kLeastRange = 1e-15F;  // It stands in for the range of values that are all equal.

/// Rounds each column of \p rows around its mean. The softmax ignores the mean of the keys, and that of the values is
/// added exactly, so only the differences between the tokens have to fit (as in SageAttention, arXiv 2410.02367).
GOSSIP_KERNEL void roundHead(const float* rows, std::int64_t stride, Attention::RoundedHead& head)
{
    constexpr float kHighestLevel = 63.0F;
    const std::int64_t tokens = std::ssize(head.levels) / kHeadSize;
    std::array<float, kHeadSize> means{};
    std::array<float, kHeadSize> ranges{};
    for (std::int64_t token = 0; token < tokens; ++token) {
        for (std::int64_t i = 0; i < kHeadSize; ++i) {
            means[i] += rows[token * stride + i] * (1.0F / float(tokens));
        }
    }
    ranges.fill(kLeastRange);
    for (std::int64_t token = 0; token < tokens; ++token) {
        for (std::int64_t i = 0; i < kHeadSize; ++i) {
            ranges[i] = std::max(ranges[i], std::abs(rows[token * stride + i] - means[i]));
        }
    }
    std::array<float, kHeadSize> perStep{};
    for (std::int64_t i = 0; i < kHeadSize; ++i) {
        head.steps[i] = ranges[i] / kHighestLevel;
        perStep[i] = kHighestLevel / ranges[i];
    }
    head.means = means;
    std::int8_t* __restrict levels = head.levels.data();
    for (std::int64_t token = 0; token < tokens; ++token) {
        for (std::int64_t i = 0; i < kHeadSize; ++i) {
            levels[token * kHeadSize + i] =
                std::int8_t(roundedWithin(kHighestLevel, (rows[token * stride + i] - means[i]) * perStep[i]));
        }
    }
}

/// Rounds a query, multiplied by the steps of the keys, to levels around kQueryZero, and sets their \p step.
GOSSIP_KERNEL void roundQuery(const float* query, const float* keySteps, std::uint8_t* __restrict levels, float& step)
{
    constexpr float kHighestLevel = 127.0F;
    // Positive floats have the order of their bits, and the compiler vectorizes only a maximum of integers.
    auto largest = std::bit_cast<std::int32_t>(kLeastRange);
    for (std::int64_t i = 0; i < kHeadSize; ++i) {
        largest = std::max(largest, std::bit_cast<std::int32_t>(std::abs(query[i] * keySteps[i])));
    }
    step = std::bit_cast<float>(largest) / kHighestLevel;
    const float perStep = 1.0F / step;
    for (std::int64_t i = 0; i < kHeadSize; ++i) {
        levels[i] = std::uint8_t(kQueryZero + roundedWithin(kHighestLevel, query[i] * keySteps[i] * perStep));
    }
}

/// Turns \p scores, in units of \p step, into the numerators of their softmax, of which the largest is 255.
/// \param total  Receives the denominator. It includes the weights that round to 0, which thus go to the mean value.
GOSSIP_KERNEL void roundSoftmax(std::span<const std::int32_t> scores, float step, std::uint8_t* __restrict weights,
                                float& total)
{
    constexpr int kFractionBits = 8;
    constexpr float kLargest = 255 << kFractionBits;
    constexpr float kLowestExponent = -30.0F;
    constexpr int kMantissaBits = 23;
    std::int32_t highest = scores.front();
    for (const std::int32_t score : scores) {
        highest = std::max(highest, score);
    }
    const float perScore = std::fmin(step * std::numbers::log2e_v<float>, 1e9F);  // It stays finite.
    const auto lowest = std::int32_t(std::max(kLowestExponent / perScore, -1e9F));
    std::int32_t sum = 0;
    for (std::size_t i = 0; i < scores.size(); ++i) {
        // The whole part of the exponent goes into the bits of a float. The polynomial is 2ˣ within 0.1 % for the rest.
        const float exponent = float(std::max(scores[i] - highest, lowest)) * perScore;
        const float whole = std::rint(exponent);
        const float x = exponent - whole;
        const float power =
            kLargest + x * (0.693147F * kLargest + x * (0.242221F * kLargest + x * (0.055875F * kLargest)));
        const auto weight = std::int32_t(
            std::bit_cast<float>(std::bit_cast<std::int32_t>(power) + (std::int32_t(whole) << kMantissaBits)));
        sum += weight;
        weights[i] = std::uint8_t((weight + (1 << (kFractionBits - 1))) >> kFractionBits);
    }
    total = float(sum) / (1 << kFractionBits);
}

GOSSIP_KERNEL void restoreValues(const std::int32_t* sums, float total, const Attention::RoundedHead& values,
                                 float* __restrict out)
{
    for (std::int64_t i = 0; i < kHeadSize; ++i) {
        out[i] = values.means[i] + values.steps[i] * float(sums[i]) * (1.0F / total);
    }
}

}  // namespace

Attention::Attention(int tokens, int width, Precision precision)
    : m_tokens(tokens),
      m_width(width),
      m_precision(precision)
{
    if (precision == Precision::float32) {
        m_scores.resize(m_tokens * m_tokens);
        return;
    }
    m_keys.levels.resize(m_tokens * kHeadSize);
    m_values.levels.resize(m_tokens * kHeadSize);
    m_levels.resize(kQueryBand * std::max(m_tokens, kHeadSize));
    m_products.resize(m_levels.size());
}

void Attention::apply(const float* in, float* out, dnnl::stream& stream)
{
    for (std::int64_t first = 0; first < m_width; first += kHeadSize) {
        if (m_precision == Precision::float32) {
            attendWithFloats(in + first, out + first, stream);
        } else {
            attendWithIntegers(in + first, out + first);
        }
    }
}

void Attention::attendWithFloats(const float* in, float* out, dnnl::stream& stream)
{
    const std::int64_t stride = 3 * m_width;
    const dnnl::engine engine = stream.get_engine();
    const nn::Layout layout({m_tokens, m_tokens}, nn::Type::f32, dnnl::memory::format_tag::ab);
    const dnnl::memory scores(layout, engine, m_scores.data());
    dnnl::sgemm('N', 'T', m_tokens, m_tokens, kHeadSize, 1.0F, in, stride, in + m_width, stride, 0.0F, m_scores.data(),
                m_tokens);
    dnnl::softmax_forward(nn::describe<dnnl::softmax_forward>(engine, {}, dnnl::prop_kind::forward_inference,
                                                              dnnl::algorithm::softmax_accurate, layout, layout, 1))
        .execute(stream, {{DNNL_ARG_SRC, scores}, {DNNL_ARG_DST, scores}});
    stream.wait();
    dnnl::sgemm('N', 'N', m_tokens, kHeadSize, m_tokens, 1.0F, m_scores.data(), m_tokens, in + 2 * m_width, stride,
                0.0F, out, m_width);
}

void Attention::attendWithIntegers(const float* in, float* out)
{
    constexpr std::int32_t kNoOffset = 0;
    const std::int64_t stride = 3 * m_width;
    nn::vectorized<roundHead>()(in + m_width, stride, m_keys);
    nn::vectorized<roundHead>()(in + 2 * m_width, stride, m_values);
    std::array<float, kQueryBand> steps{};
    std::array<float, kQueryBand> totals{};
    for (std::int64_t first = 0; first < m_tokens; first += kQueryBand) {
        const std::int64_t queries = std::min(kQueryBand, m_tokens - first);
        for (std::int64_t i = 0; i < queries; ++i) {
            nn::vectorized<roundQuery>()(in + (first + i) * stride, m_keys.steps.data(), &m_levels[i * kHeadSize],
                                         steps[i]);
        }
        dnnl::gemm_u8s8s32('N', 'T', 'F', queries, m_tokens, kHeadSize, 1.0F, m_levels.data(), kHeadSize, kQueryZero,
                           m_keys.levels.data(), kHeadSize, 0, 0.0F, m_products.data(), m_tokens, &kNoOffset);
        for (std::int64_t i = 0; i < queries; ++i) {
            nn::vectorized<roundSoftmax>()(std::span(m_products).subspan(i * m_tokens, m_tokens), steps[i],
                                           &m_levels[i * m_tokens], totals[i]);
        }
        dnnl::gemm_u8s8s32('N', 'N', 'F', queries, kHeadSize, m_tokens, 1.0F, m_levels.data(), m_tokens, 0,
                           m_values.levels.data(), kHeadSize, 0, 0.0F, m_products.data(), kHeadSize, &kNoOffset);
        for (std::int64_t i = 0; i < queries; ++i) {
            nn::vectorized<restoreValues>()(&m_products[i * kHeadSize], totals[i], m_values,
                                            out + (first + i) * m_width);
        }
    }
}

}  // namespace gossip

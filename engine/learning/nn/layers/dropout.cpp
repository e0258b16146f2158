// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/philox.h"
#include "engine/learning/nn/kernels/simd.h"
#include "engine/learning/nn/layer.h"
#include "engine/learning/nn/layer_table.h"

#include <algorithm>
#include <cmath>

namespace gossip::nn {
namespace {

constexpr std::size_t kPhiloxWords = 4;  // 32-bit words per Philox block.

std::size_t blocksFor(std::size_t values)
{
    return (values + kPhiloxWords - 1) / kPhiloxWords;
}

/// Writes whole Philox blocks. This is safe because tensor memory is padded to a cache line.
GOSSIP_KERNEL void drawMask(DropoutKey key, std::uint64_t first, std::size_t blocks, std::uint32_t threshold,
                            float scale, float* mask)
{
    for (std::size_t i = 0; i < blocks; ++i) {
        const std::uint64_t block = first + i;
        const auto words = philox4x32(
            {std::uint32_t(block), std::uint32_t(block >> 32), key.worker, std::uint32_t(RandomPurpose::dropout)},
            {std::uint32_t(key.seed), std::uint32_t(key.seed >> 32)});
        GOSSIP_UNROLL
        for (std::size_t k = 0; k < kPhiloxWords; ++k) {
            // The threshold is rate · 2³², so a uniform 32-bit word lies below it with the probability `rate`.
            mask[i * kPhiloxWords + k] = words[k] < threshold ? 0.0F : scale;
        }
    }
}

/// Draws the mask (0 or 1 / (1 − rate)) and applies it.
class DropoutForward final : public Kernel {
public:
    DropoutForward(double rate, const Tensor& src, const Tensor& mask, const Tensor& dst,
                   std::shared_ptr<const DropoutCounter> counter, std::uint64_t firstBlock)
        : m_scale(float(1.0 / (1.0 - rate))),
          m_threshold(std::uint32_t(std::min(std::round(rate * 0x1p32), 0x1p32 - 1.0))),
          m_src(src.location),
          m_mask(mask.location),
          m_dst(dst.location),
          m_count(dst.layout.get_size() / sizeof(float)),
          m_counter(std::move(counter)),
          m_firstBlock(firstBlock)
    {}

    void run(Frame& frame) const override
    {
        const float* src = frame.at(m_src);
        float* mask = frame.at(m_mask);
        float* dst = frame.at(m_dst);
        vectorized<drawMask>()(frame.dropout, frame.dropout.step * m_counter->blocksPerStep + m_firstBlock,
                               blocksFor(m_count), m_threshold, m_scale, mask);
        for (std::size_t i = 0; i < m_count; ++i) {
            dst[i] = src[i] * mask[i];
        }
    }

private:
    float m_scale;
    std::uint32_t m_threshold;
    MemoryLocation m_src;
    MemoryLocation m_mask;
    MemoryLocation m_dst;
    std::size_t m_count;
    std::shared_ptr<const DropoutCounter> m_counter;
    std::uint64_t m_firstBlock;
};

class DropoutBackward final : public Kernel {
public:
    DropoutBackward(const Tensor& mask, const Tensor& gradient)
        : m_mask(mask.location),
          m_gradient(gradient.location),
          m_count(gradient.layout.get_size() / sizeof(float))
    {}

    void run(Frame& frame) const override
    {
        const float* mask = frame.at(m_mask);
        float* gradient = frame.at(m_gradient);
        for (std::size_t i = 0; i < m_count; ++i) {
            gradient[i] *= mask[i];
        }
    }

private:
    MemoryLocation m_mask;
    MemoryLocation m_gradient;
    std::size_t m_count;
};

/// Inverted dropout. Training zeroes each value with probability `rate` and divides the others by 1 − rate; inference
/// does nothing. The mask is a pure function of the step's DropoutKey and the value's position in memory.
class Dropout final : public Layer {
public:
    explicit Dropout(const LayerArguments& arguments) : m_rate(arguments.spec.rate), m_counter(arguments.dropoutCounter)
    {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;

private:
    double m_rate;
    std::shared_ptr<DropoutCounter> m_counter;  ///< Shared with the kernels; final once the network is compiled.
    Tensor m_mask;
};

Tensor Dropout::forward(ProgramBuilder& builder, const Tensor& src)
{
    if (!builder.isTraining()) {
        return src;
    }
    m_mask = builder.allocate(src.layout);
    Tensor dst = builder.allocate(src.layout);
    builder.addStep(std::make_shared<DropoutForward>(m_rate, src, m_mask, dst, m_counter, m_counter->blocksPerStep));
    m_counter->blocksPerStep += blocksFor(src.layout.get_size() / sizeof(float));
    return dst;
}

Tensor Dropout::backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc)
{
    if (!wantsDiffSrc) {
        return {};
    }
    Tensor gradient = builder.reordered(diffDst, m_mask.layout);
    builder.addStep(std::make_shared<DropoutBackward>(m_mask, gradient));
    m_mask = {};
    return gradient;
}

Result<LayerShape> dropoutShape(const LayerContext& context)
{
    if (!(context.spec.rate >= 0.0 && context.spec.rate < 1.0)) {
        return error(GOSSIP_TEXT("%1 is %2; the dropout rate must be at least 0 and less than 1."),
                     {context.path("rate"), std::to_string(context.spec.rate)});
    }
    return LayerShape{context.in, context.in};
}

}  // namespace

LayerDescriptor dropoutDescriptor()
{
    // There is no ONNX node, because dropout is active only during training.
    return {.kind = LayerKind::dropout,
            .name = "dropout",
            .fields = {{"rate", &LayerSpec::rate, 0.0, 0.99}},
            .shape = dropoutShape,
            .make = makeLayer<Dropout>};
}

}  // namespace gossip::nn

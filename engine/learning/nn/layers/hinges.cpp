// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layer.h"
#include "engine/learning/nn/layer_table.h"

#include <algorithm>
#include <cmath>
#include <stdexcept>

namespace gossip::nn {

namespace {

constexpr std::size_t kHingesPerInput = 4;

class HingeKernel final : public Kernel {
public:
    HingeKernel(const Tensor& src, const Tensor& dst)
        : m_src(src.location),
          m_dst(dst.location),
          m_rows(std::size_t(dimsOf(dst.layout)[0])),
          m_columns(std::size_t(dimsOf(dst.layout)[1]) / kHingesPerInput)
    {}

    void run(Frame& frame) const override
    {
        const float* z = frame.at(m_src);
        float* out = frame.at(m_dst);
        for (std::size_t row = 0; row < m_rows; ++row, z += m_columns, out += kHingesPerInput * m_columns) {
            for (std::size_t i = 0; i < m_columns; ++i) {
                out[i] = z[i];
                out[m_columns + i] = std::abs(z[i]);
                out[2 * m_columns + i] = std::max(z[i] - 1.0F, 0.0F);
                out[3 * m_columns + i] = std::max(-z[i] - 1.0F, 0.0F);
            }
        }
    }

private:
    MemoryLocation m_src;
    MemoryLocation m_dst;
    std::size_t m_rows;
    std::size_t m_columns;
};

/// Turns each standardized input z into z, |z|, max(z − 1, 0) and max(−z − 1, 0), so that a linear layer can learn a
/// tolerance on both sides.
class Hinges final : public Layer {
public:
    explicit Hinges(const LayerArguments& arguments) : m_outputs(arguments.shape.out.channels) {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override
    {
        const Tensor plain = builder.reordered(src, plainLayout(dimsOf(src.layout)));
        Tensor dst = builder.allocate(plainLayout({dimsOf(src.layout)[0], m_outputs}));
        builder.addStep(std::make_shared<HingeKernel>(plain, dst));
        return dst;
    }

    Tensor backward(ProgramBuilder&, const Tensor&, bool) override
    {
        throw std::invalid_argument("hinges must precede all layers with parameters");
    }

private:
    int m_outputs;
};

}  // namespace

LayerDescriptor hingesDescriptor()
{
    return {.kind = LayerKind::hinges,
            .name = "hinges",
            .input = LayerInput::flat,
            .shape = [](const LayerContext& context) -> Result<LayerShape> {
                return LayerShape{context.in, {int(kHingesPerInput) * int(context.in.size()), 1, 1}};
            },
            .make = makeLayer<Hinges>};
}

}  // namespace gossip::nn

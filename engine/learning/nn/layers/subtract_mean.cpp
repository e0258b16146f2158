// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/layer.h"
#include "engine/learning/nn/layer_table.h"

#include <algorithm>
#include <numeric>

namespace gossip::nn {
namespace {

/// Computes to = from − share × mean(from) for each image of a tensor in plain layout.
class SubtractMeanKernel final : public Kernel {
public:
    SubtractMeanKernel(double share, std::size_t imageFloats, const Tensor& from, const Tensor& to)
        : m_share(share),
          m_imageFloats(imageFloats),
          m_images(std::size_t(dimsOf(from.layout)[0])),
          m_from(from.location),
          m_to(to.location)
    {}

    void run(Frame& frame) const override
    {
        for (std::size_t image = 0; image < m_images; ++image) {
            const float* from = frame.at(m_from) + image * m_imageFloats;
            const auto offset = float(m_share * std::reduce(from, from + m_imageFloats, 0.0) / double(m_imageFloats));
            std::transform(from, from + m_imageFloats, frame.at(m_to) + image * m_imageFloats,
                           [offset](float value) { return value - offset; });
        }
    }

private:
    double m_share;
    std::size_t m_imageFloats;
    std::size_t m_images;
    MemoryLocation m_from;
    MemoryLocation m_to;
};

/// Subtracts a share of each image's mean over all channels and pixels, which makes a network less sensitive to the
/// lighting. A share below 1 keeps brightness available as a feature.
class SubtractMean final : public Layer {
public:
    explicit SubtractMean(const LayerArguments& arguments)
        : m_share(arguments.spec.share),
          m_imageFloats(arguments.shape.in.size())
    {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override
    {
        const Tensor plain = builder.reordered(src, plainLayout(dimsOf(src.layout)));
        Tensor dst = builder.allocate(plain.layout);
        builder.addStep(std::make_shared<SubtractMeanKernel>(m_share, m_imageFloats, plain, dst));
        return dst;
    }

    /// The layer multiplies by a symmetric matrix, so the gradient passes through the same operation.
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override
    {
        return wantsDiffSrc ? forward(builder, diffDst) : Tensor();
    }

private:
    double m_share;
    std::size_t m_imageFloats;
};

}  // namespace

LayerDescriptor subtractMeanDescriptor()
{
    return {.kind = LayerKind::subtractMean,
            .name = "subtract-mean",
            .fields = {{"share", &LayerSpec::share, 0.0, 1.0}},
            .input = LayerInput::image,
            .make = makeLayer<SubtractMean>,
            // OpenCV computes a wrong result for one ReduceMean over all three axes.
            .onnx = {{.type = "GlobalAveragePool"},
                     {.type = "ReduceMean", .attributes = {{.name = "axes", .list = {1}}}, .inputs = {1}},
                     {.type = "Mul", .inputs = {2}, .constant = &LayerSpec::share},
                     {.type = "Sub", .inputs = {0, 3}}}};
}

}  // namespace gossip::nn

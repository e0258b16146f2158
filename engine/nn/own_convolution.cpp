// SPDX-License-Identifier: GPL-3.0-or-later
#include "nn/own_convolution.h"

#include "nn/convolution_backward.h"
#include "nn/convolution_forward.h"

#include <algorithm>

namespace gossip::nn {
namespace {

struct ForwardPlaces {
    Place src, weights, bias, dst, origin;
    Place padded, sums, wholeBias, middle;  ///< room to work in
};

class Forward final : public Kernel {
public:
    Forward(const ConvolutionSizes& sizes, std::unique_ptr<ForwardSums> sums, const ForwardPlaces& places,
            bool isTraining)
        : m_sizes(sizes),
          m_sums(std::move(sums)),
          m_places(places)
    {
        if (sizes.pooling) {
            m_pooling.emplace(*sizes.pooling, isTraining);
        }
    }

    void run(Frame& frame) const override
    {
        const ConvolutionSizes& s = m_sizes;
        m_sums->prepare(frame.at(m_places.weights), frame.at(m_places.sums));
        float* bias = frame.at(m_places.wholeBias);
        std::fill_n(bias, std::size_t(s.middle.blocks()) * s.middle.kernels.lanes, 0.0F);
        std::copy_n(frame.at(m_places.bias), s.middle.channels, bias);
        float* room = frame.at(m_places.padded);
        std::fill_n(room, s.paddedRoom(), 0.0F);
        s.overGroups([&](std::size_t first, int count) {
            const float* from = s.padded(frame.at(m_places.src), first, count, room);
            float* dst = frame.at(m_places.dst) + first * s.out.picture();
            float* to = m_pooling ? frame.at(m_places.middle) : dst;
            m_sums->sum(bias, from, count, frame.at(m_places.sums), to);
            if (m_pooling) {
                auto* origin = frame.at<MaxPoolingPasses::Origin>(m_places.origin) + first * s.out.picture();
                m_pooling->forward(std::size_t(count) * s.middle.planes, to, dst, origin);
            }
        });
    }

private:
    ConvolutionSizes m_sizes;
    std::unique_ptr<ForwardSums> m_sums;
    ForwardPlaces m_places;
    std::optional<MaxPoolingPasses> m_pooling;
};

/// What comes before the sums of the backward pass: ReLU's, the bias' gradient, and zeros for the weights'. All behind
/// the pooling: a maximum is positive if and only if the value it came from is, and gives that all of its gradient.
class BackwardBegin final : public Kernel {
public:
    BackwardBegin(const ConvolutionSizes& sizes, const BackwardPlaces& places, const Place& dst, const Place& diffBias)
        : m_sizes(sizes),
          m_places(places),
          m_dst(dst),
          m_diffBias(diffBias)
    {}

    void run(Frame& frame) const override
    {
        const Grid& out = m_sizes.out;
        const std::size_t n = out.kernels.lanes;
        const auto blocks = std::size_t(out.blocks());
        std::fill_n(frame.at(m_places.diffWeights), blocks * m_sizes.terms() * n, 0.0F);
        std::fill_n(frame.at(m_diffBias), blocks * n, 0.0F);
        for (std::size_t picture = 0; picture < std::size_t(m_sizes.pictures); ++picture) {
            float* diff = frame.at(m_places.diffDst) + picture * out.picture();
            if (m_sizes.relu) {
                out.kernels.dropNegative(out.picture(), frame.at(m_dst) + picture * out.picture(), diff);
            }
            for (std::size_t b = 0; b < blocks; ++b) {
                out.kernels.sumVectors(std::size_t(out.pixels()), out.lanes, diff + b * out.block,
                                       frame.at(m_diffBias) + b * n);
            }
        }
    }

private:
    ConvolutionSizes m_sizes;
    BackwardPlaces m_places;
    Place m_dst;
    Place m_diffBias;
};

}  // namespace

OwnConvolution::OwnConvolution(std::string name, const Parts& parts, ParameterTable& table)
    : m_name(std::move(name)),
      m_parts(parts),
      m_table(table)
{}

Tensor OwnConvolution::forward(Builder& builder, const Tensor& given)
{
    const auto pictures = int(dimsOf(given.layout)[0]);
    const bool isPlain = given.place.home == Home::input;
    const ConvolutionSizes s(m_parts, pictures, isPlain);
    const Tensor src = isPlain ? given : builder.reordered(given, s.in.layout(pictures));
    const LayerSpec& spec = m_parts.convolution;
    if (builder.isTraining()) {
        using Tag = dnnl::memory::format_tag;
        const Dims dims{spec.filters, s.in.channels, spec.kernel, spec.kernel};
        const Layout weights{dims, dnnl::memory::data_type::f32,
                             s.middle.kernels.lanes == 16 ? Tag::Ohwi16o : Tag::Ohwi8o};
        m_weights = m_table.add(m_name + ".weight", {spec.filters, s.in.channels, spec.kernel, spec.kernel},
                                m_parts.shape.fanIn, weights);
        m_bias = m_table.add(m_name + ".bias", {spec.filters}, m_parts.shape.fanIn, plainLayout({spec.filters}));
    }
    Tensor dst = builder.allocate(s.out.layout(pictures));
    const Tensor padded = roomFor(builder, s.paddedRoom());
    const bool isWinograd = isWinogradSooner(s);
    std::unique_ptr<ForwardSums> sums = isWinograd ? winogradSums(s) : directSums(s);
    const Tensor room = roomFor(builder, sums->roomFloats());
    const Tensor bias = roomFor(builder, std::size_t(s.middle.blocks()) * s.middle.kernels.lanes);
    const Tensor middle = roomFor(builder, s.pooling ? std::size_t(s.together) * s.middle.picture() : 0);
    Tensor origin;
    if (s.pooling && builder.isTraining()) {
        origin = roomFor<MaxPoolingPasses::Origin>(builder, std::size_t(pictures) * s.out.picture());
    }
    builder.run(
        std::make_shared<Forward>(s, std::move(sums),
                                  ForwardPlaces{src.place, m_weights.place, m_bias.place, dst.place, origin.place,
                                                padded.place, room.place, bias.place, middle.place},
                                  builder.isTraining()));
    builder.note(m_name + " forward", isWinograd ? "own, Winograd" : "own");
    if (builder.isTraining()) {
        m_src = src;
        m_dst = s.relu ? dst : Tensor();
        m_origin = origin;
    }
    return dst;
}

Tensor OwnConvolution::backward(Builder& builder, const Tensor& given, bool wantsDiffSrc)
{
    const auto pictures = int(dimsOf(given.layout)[0]);
    const ConvolutionSizes s(m_parts, pictures, m_src.place.home == Home::input);
    const Tensor diffDst = builder.reordered(given, s.out.layout(pictures));
    Tensor diffSrc = wantsDiffSrc ? builder.allocate(s.in.layout(pictures)) : Tensor();
    const BackwardPlaces places{m_src.place,           m_weights.place,
                                m_origin.place,        diffDst.place,
                                diff(m_weights).place, wantsDiffSrc ? std::optional(diffSrc.place) : std::nullopt};
    builder.run(std::make_shared<BackwardBegin>(s, places, m_dst.place, diff(m_bias).place));
    const bool isSparse = isSparseSooner(s);
    (isSparse ? appendSparseBackward : appendDenseBackward)(builder, s, places);
    const char* const way = isSparse ? "own, sparse" : "own";
    builder.note(m_name + " backward weights", way);
    if (wantsDiffSrc) {
        builder.note(m_name + " backward data", way);
    }
    m_src = {};
    m_dst = {};
    m_origin = {};
    return diffSrc;
}

}  // namespace gossip::nn

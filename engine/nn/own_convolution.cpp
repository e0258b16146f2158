// SPDX-License-Identifier: GPL-3.0-or-later
#include "nn/own_convolution.h"

#include "nn/convolution_backward.h"

#include <algorithm>

namespace gossip::nn {
namespace {

struct ForwardPlaces {
    Place src, weights, bias, dst, origin;
    Place padded, packed, wholeBias, middle;  ///< room to work in
};

class Forward final : public Kernel {
public:
    Forward(const ConvolutionSizes& sizes, const ForwardPlaces& places, bool isTraining)
        : m_sizes(sizes),
          m_places(places)
    {
        if (sizes.pooling) {
            m_pooling.emplace(*sizes.pooling, isTraining);
        }
        for (int row = 0; row < sizes.kernel; ++row) {
            for (int i = 0; i < sizes.kernel * sizes.in.channels; ++i) {
                m_terms.push_back(std::uint32_t(std::size_t(row) * sizes.paddedRow()) + std::uint32_t(i));
            }
        }
        const Grid& middle = sizes.middle;
        for (int picture = 0; picture < sizes.together; ++picture) {
            for (int y = 0; y < middle.height; ++y) {
                for (int x = 0; x < middle.width; ++x) {
                    m_pixels.push_back({std::uint32_t(std::size_t(picture) * sizes.paddedFloats() +
                                                      std::size_t(y * sizes.stride) * sizes.paddedRow() +
                                                      std::size_t(x * sizes.stride * sizes.in.channels)),
                                        std::uint32_t(std::size_t(picture) * middle.picture() +
                                                      std::size_t(y * middle.width + x) * middle.lanes)});
                }
            }
        }
    }

    void run(Frame& frame) const override
    {
        const ConvolutionSizes& s = m_sizes;
        pack(frame);
        float* room = frame.at(m_places.padded);
        std::fill_n(room, s.paddedRoom(), 0.0F);
        PixelSums sums{.terms = m_terms, .toBlock = s.middle.block};
        sums.least = s.relu ? 0.0F : sums.least;
        s.overGroups([&](std::size_t first, int count) {
            const float* from = s.padded(frame.at(m_places.src), first, count, room);
            float* dst = frame.at(m_places.dst) + first * s.out.picture();
            float* to = m_pooling ? frame.at(m_places.middle) : dst;
            const std::span<const PixelPair> pixels(m_pixels.data(),
                                                    m_pixels.size() / std::size_t(s.together) * std::size_t(count));
            overBlocks(s.middle, [&](int block, int blocks) {
                sums.bias = frame.at(m_places.wholeBias) + std::size_t(block) * s.middle.kernels.lanes;
                s.middle.kernels.sumPixels(sums, pixels, blocks, from, packed(frame, block),
                                           to + std::size_t(block) * s.middle.block);
            });
            if (m_pooling) {
                auto* origin = frame.at<MaxPoolingPasses::Origin>(m_places.origin) + first * s.out.picture();
                m_pooling->forward(std::size_t(count) * s.middle.planes, to, dst, origin);
            }
        });
    }

private:
    [[nodiscard]] float* packed(const Frame& frame, int block) const
    {
        return frame.at(m_places.packed) + std::size_t(block) * terms() * m_sizes.middle.kernels.lanes;
    }
    [[nodiscard]] std::size_t terms() const { return m_terms.size(); }

    /// Weights of blocks that are computed together lie side by side.
    void pack(const Frame& frame) const
    {
        const std::size_t n = m_sizes.middle.kernels.lanes;
        const float* weights = frame.at(m_places.weights);
        overBlocks(m_sizes.middle, [&](int block, int blocks) {
            float* to = packed(frame, block);
            for (std::size_t term = 0; term < terms(); ++term) {
                for (int b = block; b < block + blocks; ++b, to += n) {
                    std::copy_n(weights + (std::size_t(b) * terms() + term) * n, n, to);
                }
            }
        });
        float* bias = frame.at(m_places.wholeBias);
        std::fill_n(bias, std::size_t(m_sizes.middle.blocks()) * n, 0.0F);
        std::copy_n(frame.at(m_places.bias), m_sizes.middle.channels, bias);
    }

    ConvolutionSizes m_sizes;
    ForwardPlaces m_places;
    std::optional<MaxPoolingPasses> m_pooling;
    std::vector<PixelPair> m_pixels;     ///< of a whole group
    std::vector<std::uint32_t> m_terms;  ///< what an output sums up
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
    const Tensor packed = roomFor(builder, m_weights.layout.get_size() / sizeof(float));
    const Tensor bias = roomFor(builder, std::size_t(s.middle.blocks()) * s.middle.kernels.lanes);
    const Tensor middle = roomFor(builder, s.pooling ? std::size_t(s.together) * s.middle.picture() : 0);
    Tensor origin;
    if (s.pooling && builder.isTraining()) {
        origin = roomFor<MaxPoolingPasses::Origin>(builder, std::size_t(pictures) * s.out.picture());
    }
    builder.run(
        std::make_shared<Forward>(s,
                                  ForwardPlaces{src.place, m_weights.place, m_bias.place, dst.place, origin.place,
                                                padded.place, packed.place, bias.place, middle.place},
                                  builder.isTraining()));
    builder.note(m_name + " forward", "own");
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

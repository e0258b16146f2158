// SPDX-License-Identifier: GPL-3.0-or-later
#include "nn/convolution_backward.h"

#include <algorithm>
#include <numeric>

namespace gossip::nn {
namespace {

struct DenseRooms {
    Place padded, middle, packed, flat, sum;
};

class DenseBackward final : public Kernel {
public:
    DenseBackward(const ConvolutionSizes& sizes, const BackwardPlaces& places, const DenseRooms& rooms)
        : m_sizes(sizes),
          m_places(places),
          m_rooms(rooms),
          m_terms(std::size_t(sizes.middle.channels))
    {
        std::iota(m_terms.begin(), m_terms.end(), 0U);
        if (sizes.pooling) {
            m_pooling.emplace(*sizes.pooling, true);
        }
        const Grid& middle = sizes.middle;
        for (int i = 0; places.diffSrc && i < sizes.together * middle.pixels(); ++i) {
            const int row = i / middle.width;
            const int y = row % middle.height * sizes.stride;
            const int x = i % middle.width * sizes.stride;
            m_outputs.push_back({std::uint32_t(i * middle.channels),
                                 std::uint32_t(std::size_t(row / middle.height) * sizes.around.picture() +
                                               std::size_t(y * sizes.around.width + x) * sizes.around.lanes)});
        }
    }

    void run(Frame& frame) const override
    {
        const ConvolutionSizes& s = m_sizes;
        if (m_places.diffSrc) {
            pack(frame);
        }
        float* room = frame.at(m_rooms.padded);
        std::fill_n(room, s.paddedRoom(), 0.0F);
        s.overGroups([&](std::size_t first, int count) {
            const float* diff = unpooled(frame, first, count);
            sumWeights(frame, s.padded(frame.at(m_places.src), first, count, room), diff, count);
            if (m_places.diffSrc) {
                sumInput(frame, flat(frame, diff, count), count, frame.at(*m_places.diffSrc) + first * s.in.picture());
            }
        });
    }

private:
    /// The gradient behind the convolution itself.
    [[nodiscard]] const float* unpooled(const Frame& frame, std::size_t first, int count) const
    {
        const ConvolutionSizes& s = m_sizes;
        const float* diff = frame.at(m_places.diffDst) + first * s.out.picture();
        if (!m_pooling) {
            return diff;
        }
        const auto* origin = frame.at<MaxPoolingPasses::Origin>(m_places.origin) + first * s.out.picture();
        m_pooling->backward(std::size_t(count) * s.middle.planes, diff, origin, frame.at(m_rooms.middle));
        return frame.at(m_rooms.middle);
    }

    void sumWeights(const Frame& frame, const float* src, const float* diff, int count) const
    {
        const ConvolutionSizes& s = m_sizes;
        const WeightSums sums{.kernelRows = std::size_t(s.kernel),
                              .places = std::size_t(s.kernel * s.in.channels),
                              .pictures = std::size_t(count),
                              .rows = std::size_t(s.middle.height),
                              .columns = std::size_t(s.middle.width),
                              .srcPicture = s.paddedFloats(),
                              .srcRow = std::size_t(s.stride) * s.paddedRow(),
                              .srcPixel = std::size_t(s.stride * s.in.channels),
                              .srcKernelRow = s.paddedRow(),
                              .diffPicture = s.middle.picture(),
                              .diffRow = std::size_t(s.middle.width) * s.middle.lanes,
                              .diffPixel = s.middle.lanes,
                              .diffBlock = s.middle.block,
                              .weightsBlock = s.terms() * s.middle.kernels.lanes};
        overBlocks(s.middle, [&](int block, int blocks) {
            s.middle.kernels.sumWeights(sums, blocks, src, diff + std::size_t(block) * s.middle.block,
                                        frame.at(m_places.diffWeights) + std::size_t(block) * sums.weightsBlock);
        });
    }

    /// All channels of a pixel side by side.
    [[nodiscard]] const float* flat(const Frame& frame, const float* diff, int count) const
    {
        const Grid& grid = m_sizes.middle;
        if (grid.lanes == std::size_t(grid.channels)) {
            return diff;
        }
        const auto pixels = std::size_t(grid.pixels());
        for (int picture = 0; picture < count; ++picture) {
            float* to = frame.at(m_rooms.flat) + std::size_t(picture) * pixels * std::size_t(grid.channels);
            for (int channel = 0; channel < grid.channels; channel += int(grid.lanes), diff += grid.plane) {
                copyPixels(diff, grid.lanes, to + channel, std::size_t(grid.channels), int(pixels),
                           std::min(int(grid.lanes), grid.channels - channel));
            }
        }
        return frame.at(m_rooms.flat);
    }

    void sumInput(const Frame& frame, const float* diff, int count, float* diffSrc) const
    {
        const ConvolutionSizes& s = m_sizes;
        float* to = s.padding == 0 ? diffSrc : frame.at(m_rooms.sum);
        std::fill_n(to, std::size_t(count) * s.around.picture(), 0.0F);
        const PixelSums sums{.terms = m_terms, .toBlock = s.around.block};
        const std::span<const PixelPair> outputs(m_outputs.data(),
                                                 m_outputs.size() / std::size_t(s.together) * std::size_t(count));
        overBlocks(s.in, [&](int block, int blocks) {
            const float* weights = packed(frame, block);
            for (int tap = 0; tap < int(s.taps()); ++tap) {
                const int seen = tap / s.kernel * s.around.width + tap % s.kernel;  // of its window, by each output
                s.in.kernels.sumPixels(sums, outputs, blocks, diff, weights,
                                       to + std::size_t(block) * s.around.block + std::size_t(seen) * s.around.lanes);
                weights += m_terms.size() * std::size_t(blocks) * s.in.kernels.lanes;
            }
        });
        if (s.padding > 0) {
            cut(to, count, diffSrc);
        }
    }

    /// Copies what lies within the padding.
    void cut(const float* from, int count, float* to) const
    {
        const ConvolutionSizes& s = m_sizes;
        const std::size_t row = std::size_t(s.in.width) * s.in.lanes;
        for (std::size_t plane = 0; plane < std::size_t(count) * s.in.planes; ++plane, from += s.around.plane) {
            for (int y = s.padding; y < s.padding + s.in.height; ++y, to += row) {
                std::copy_n(from + std::size_t(y * s.around.width + s.padding) * s.in.lanes, row, to);
            }
        }
    }

    [[nodiscard]] float* packed(const Frame& frame, int block) const
    {
        return frame.at(m_rooms.packed) +
               std::size_t(block) * m_sizes.taps() * m_terms.size() * m_sizes.in.kernels.lanes;
    }

    /// Weights turned over: for each place of the kernel and filter, the channels of the input side by side.
    void pack(const Frame& frame) const
    {
        const ConvolutionSizes& s = m_sizes;
        const std::size_t n = s.middle.kernels.lanes;
        const auto channels = std::size_t(s.in.channels);
        const float* weights = frame.at(m_places.weights);
        overBlocks(s.in, [&](int block, int blocks) {
            float* to = packed(frame, block);
            const std::size_t begin = std::size_t(block) * s.in.kernels.lanes;
            const std::size_t room = std::size_t(blocks) * s.in.kernels.lanes;
            const std::size_t count = std::min(room, channels - begin);
            for (std::size_t tap = 0; tap < s.taps(); ++tap) {
                for (std::size_t filter = 0; filter < std::size_t(s.middle.channels); ++filter, to += room) {
                    const float* from = weights + ((filter / n * s.taps() + tap) * channels + begin) * n + filter % n;
                    for (std::size_t i = 0; i < count; ++i) {
                        to[i] = from[i * n];
                    }
                    std::fill(to + count, to + room, 0.0F);
                }
            }
        });
    }

    ConvolutionSizes m_sizes;
    BackwardPlaces m_places;
    DenseRooms m_rooms;
    std::optional<MaxPoolingPasses> m_pooling;
    std::vector<std::uint32_t> m_terms;  ///< all filters of a pixel
    std::vector<PixelPair> m_outputs;    ///< of a whole group
};

}  // namespace

void appendDenseBackward(Builder& builder, const ConvolutionSizes& s, const BackwardPlaces& places)
{
    const auto together = std::size_t(s.together);
    const Tensor padded = roomFor(builder, s.paddedRoom());
    const Tensor middle = roomFor(builder, s.pooling ? together * s.middle.picture() : 0);
    Tensor packed, flat, sum;
    if (places.diffSrc) {
        const auto filters = std::size_t(s.middle.channels);
        packed = roomFor(builder, filters * std::size_t(s.in.blocks()) * s.in.kernels.lanes * s.taps());
        flat = roomFor(builder, together * std::size_t(s.middle.pixels()) * filters);
        sum = roomFor(builder, together * s.around.picture());
    }
    builder.run(std::make_shared<DenseBackward>(
        s, places, DenseRooms{padded.place, middle.place, packed.place, flat.place, sum.place}));
}

}  // namespace gossip::nn

// SPDX-License-Identifier: GPL-3.0-or-later
#include "nn/convolution_forward.h"

#include <algorithm>

namespace gossip::nn {
namespace {

class DirectSums final : public ForwardSums {
public:
    explicit DirectSums(const ConvolutionSizes& sizes) : m_sizes(sizes)
    {
        for (int row = 0; row < sizes.kernel; ++row) {
            for (int i = 0; i < sizes.kernel * sizes.in.channels; ++i) {
                m_terms.push_back(std::uint32_t(std::size_t(row) * sizes.paddedRow()) + std::uint32_t(i));
            }
        }
        for (int picture = 0; picture < sizes.together; ++picture) {
            for (int y = 0; y < sizes.middle.height; ++y) {
                for (int x = 0; x < sizes.middle.width; ++x) {
                    m_pixels.push_back(sizes.windowAndOutput(picture, y, x));
                }
            }
        }
    }

    [[nodiscard]] std::size_t roomFloats() const override { return packedAt(m_sizes.middle.blocks()); }

    /// Weights of blocks that are computed together lie side by side.
    void prepare(const float* weights, float* room) const override
    {
        const std::size_t n = m_sizes.middle.kernels.lanes;
        overBlocks(m_sizes.middle, [&](int block, int blocks) {
            for (std::size_t term = 0; term < m_terms.size(); ++term) {
                for (int b = block; b < block + blocks; ++b, room += n) {
                    std::copy_n(weights + packedAt(b) + term * n, n, room);
                }
            }
        });
    }

    void sum(const float* bias, const float* from, int count, float* room, float* to) const override
    {
        const Grid& middle = m_sizes.middle;
        PixelSums sums{.terms = m_terms, .toBlock = middle.block, .least = m_sizes.least()};
        const std::span<const PixelPair> pixels(m_pixels.data(), std::size_t(count * middle.pixels()));
        overBlocks(middle, [&](int block, int blocks) {
            sums.bias = bias + std::size_t(block) * middle.kernels.lanes;
            middle.kernels.sumPixels(sums, pixels, blocks, from, room + packedAt(block),
                                     to + std::size_t(block) * middle.block);
        });
    }

private:
    [[nodiscard]] std::size_t packedAt(int block) const
    {
        return std::size_t(block) * m_terms.size() * m_sizes.middle.kernels.lanes;
    }

    ConvolutionSizes m_sizes;
    std::vector<PixelPair> m_pixels;     ///< of a whole group
    std::vector<std::uint32_t> m_terms;  ///< what an output sums up
};

}  // namespace

std::unique_ptr<ForwardSums> directSums(const ConvolutionSizes& sizes)
{
    return std::make_unique<DirectSums>(sizes);
}

}  // namespace gossip::nn

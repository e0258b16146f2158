// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/kernels/convolution_forward.h"

#include <algorithm>

namespace gossip::nn {
namespace {

class DirectForward final : public ForwardAlgorithm {
public:
    explicit DirectForward(const ConvolutionSizes& sizes) : m_sizes(sizes)
    {
        for (int row = 0; row < sizes.kernel; ++row) {
            for (int i = 0; i < sizes.kernel * sizes.in.channels; ++i) {
                m_terms.push_back(std::uint32_t(std::size_t(row) * sizes.paddedRow()) + std::uint32_t(i));
            }
        }
        for (int image = 0; image < sizes.groupSize; ++image) {
            for (int y = 0; y < sizes.convOut.height; ++y) {
                for (int x = 0; x < sizes.convOut.width; ++x) {
                    m_pixels.push_back(sizes.windowAndOutput(image, y, x));
                }
            }
        }
    }

    [[nodiscard]] std::size_t scratchFloats() const override { return packedAt(m_sizes.convOut.blocks()); }

    /// Interleaves the weights of blocks that are computed together.
    void prepare(const float* weights, float* scratch) const override
    {
        const std::size_t n = m_sizes.convOut.kernels.lanes;
        forEachBlockChunk(m_sizes.convOut, [&](int block, int blocks) {
            for (std::size_t term = 0; term < m_terms.size(); ++term) {
                for (int b = block; b < block + blocks; ++b, scratch += n) {
                    std::copy_n(weights + packedAt(b) + term * n, n, scratch);
                }
            }
        });
    }

    void compute(const float* bias, const float* from, int count, float* scratch, float* to) const override
    {
        const FeatureMapLayout& convOut = m_sizes.convOut;
        PixelSumArgs sums{.terms = m_terms, .toBlock = convOut.block, .lowerBound = m_sizes.lowerBound()};
        const std::span<const PixelPair> pixels(m_pixels.data(), std::size_t(count * convOut.pixels()));
        forEachBlockChunk(convOut, [&](int block, int blocks) {
            sums.bias = bias + std::size_t(block) * convOut.kernels.lanes;
            convOut.kernels.sumPixels(sums, pixels, blocks, from, scratch + packedAt(block),
                                      to + std::size_t(block) * convOut.block);
        });
    }

private:
    [[nodiscard]] std::size_t packedAt(int block) const
    {
        return std::size_t(block) * m_terms.size() * m_sizes.convOut.kernels.lanes;
    }

    ConvolutionSizes m_sizes;
    std::vector<PixelPair> m_pixels;     ///< Offsets of every output pixel of a full image group.
    std::vector<std::uint32_t> m_terms;  ///< Offsets of the inputs that contribute to one output.
};

}  // namespace

std::unique_ptr<ForwardAlgorithm> makeDirectForward(const ConvolutionSizes& sizes)
{
    return std::make_unique<DirectForward>(sizes);
}

}  // namespace gossip::nn

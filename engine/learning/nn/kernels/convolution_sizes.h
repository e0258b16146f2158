// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/kernels/convolution_kernels.h"
#include "engine/learning/nn/layers/fused_convolution.h"
#include "engine/learning/nn/layers/pooling.h"

/// Memory layouts and iteration helpers shared by the passes of a FusedConvolution.
///
/// A window is the part of the input that one output pixel reads. A tap is one position within it, and a term is one
/// input channel at one tap. A block is as many channels as a SIMD vector has lanes. The weights and their gradient
/// have the layout [block of filters][tap][input channel][filter within the block].
namespace gossip::nn {

/// The memory layout of a batch of feature maps, with strides in floats. If the channels fill whole vectors they are
/// all contiguous (NHWC); otherwise they are split into blocks of one vector.
struct FeatureMapLayout {
    explicit FeatureMapLayout(const ImageShape& shape);

    [[nodiscard]] std::size_t imageFloats() const { return planes * plane; }
    [[nodiscard]] int pixels() const { return height * width; }
    [[nodiscard]] int blocks() const { return int((std::size_t(channels) + kernels.lanes - 1) / kernels.lanes); }
    [[nodiscard]] Layout layout(int images) const;

    const ConvolutionKernels& kernels;  ///< The kernels that write this layout.
    int channels, height, width;
    std::size_t lanes;   ///< Number of contiguous channels, which is the stride between pixels.
    std::size_t planes;  ///< Number of planes per image.
    std::size_t plane;   ///< Stride between planes.
    std::size_t block;   ///< Stride between consecutive vector-sized channel blocks.
};

/// The sizes and layouts of one FusedConvolution. The batch is processed in groups of images small enough to stay in
/// the cache.
struct ConvolutionSizes {
    /// \param plain  true if the input has the plain NCHW layout of the network input
    ConvolutionSizes(const FusedConvolution::FusedLayers& parts, int batch, bool plain);

    /// Row stride of the padded input, which is what the kernels read: zero padding on all sides and contiguous
    /// channels.
    [[nodiscard]] std::size_t paddedRow() const { return std::size_t(paddedIn.width) * std::size_t(in.channels); }
    [[nodiscard]] std::size_t paddedFloats() const { return std::size_t(paddedIn.height) * paddedRow(); }
    /// Returns true if the input already has the padded layout and needs no copy.
    [[nodiscard]] bool isUsableInPlace() const
    {
        return padding == 0 && !isPlain && in.lanes == std::size_t(in.channels);
    }
    /// Returns the scratch size for one group of padded images plus a vector that may extend past the end, or 0 if no
    /// copy is needed.
    [[nodiscard]] std::size_t paddedScratchFloats() const
    {
        return isUsableInPlace() ? 0 : std::size_t(groupSize) * paddedFloats() + kMaxLanes;
    }
    /// Returns a group of images in the padded layout. Unless isUsableInPlace(), they are copied into \p scratch, whose
    /// borders must be zero.
    const float* padded(const float* src, std::size_t first, int count, float* scratch) const;
    /// Returns the offset of an output pixel's window in the padded group and the offset of that pixel in `convOut`.
    [[nodiscard]] PixelPair windowAndOutput(int image, int y, int x) const;
    /// Returns the minimum that outputs are clamped to: 0 with ReLU, otherwise −∞.
    [[nodiscard]] float lowerBound() const { return relu ? 0.0F : kNoLowerBound; }
    [[nodiscard]] std::size_t taps() const { return std::size_t(kernel) * std::size_t(kernel); }
    /// Returns the number of weights of one filter.
    [[nodiscard]] std::size_t terms() const { return taps() * std::size_t(in.channels); }

    /// Calls visit(index of the first image, number of images) for each group.
    template <class Visit>
    void forEachGroup(Visit visit) const
    {
        for (int first = 0; first < images; first += groupSize) {
            visit(std::size_t(first), std::min(groupSize, images - first));
        }
    }

    /// Returns the number of contiguous channels in the input.
    [[nodiscard]] std::size_t inLanes() const { return isPlain ? 1 : in.lanes; }
    /// For each row of each plane of \p count images, calls visit(offset in the input, offset in the padded images,
    /// number of channels).
    template <class Visit>
    void forEachRow(int count, Visit visit) const
    {
        std::size_t inInput = 0;
        for (std::size_t image = 0; image < std::size_t(count); ++image) {
            const std::size_t corner =
                image * paddedFloats() + std::size_t(padding) * (paddedRow() + std::size_t(in.channels));
            for (int channel = 0; channel < in.channels; channel += int(inLanes())) {
                for (int y = 0; y < in.height; ++y, inInput += std::size_t(in.width) * inLanes()) {
                    visit(inInput, corner + std::size_t(y) * paddedRow() + std::size_t(channel),
                          std::min(int(inLanes()), in.channels - channel));
                }
            }
        }
    }

    int images, kernel, stride, padding;
    bool relu;
    bool isPlain;
    FeatureMapLayout in;
    FeatureMapLayout paddedIn;  ///< The input including its padding.
    FeatureMapLayout convOut;   ///< The convolution output, before pooling.
    FeatureMapLayout out;
    std::optional<MaxPoolingShape> pooling;
    int groupSize = 1;  ///< Number of images per group.
};

/// Calls visit(first block, number of blocks) for each chunk of channel blocks that is computed at once.
template <class Visit>
void forEachBlockChunk(const FeatureMapLayout& grid, Visit visit)
{
    for (int block = 0, blocks = 0; block < grid.blocks(); block += blocks) {
        blocks = nextChunkSize(grid.blocks() - block, ConvolutionKernels::kBlocks);
        visit(block, blocks);
    }
}

/// Copies \p channels contiguous channels of each of \p pixels pixels.
void copyPixels(const float* from, std::size_t fromStep, float* to, std::size_t toStep, int pixels, int channels);

/// Computes to[column][row] = from[row][column], in 4 × 4 tiles where possible.
void copyTransposed(const float* from, std::size_t fromStep, float* to, std::size_t toStep, std::size_t rows,
                    std::size_t columns);

/// Allocates scratch memory for \p count values of type T. Keep the returned tensor until all other memory of the step
/// is allocated, because its range is reused as soon as it is destroyed.
template <class T = float>
Tensor allocateScratch(ProgramBuilder& builder, std::size_t count)
{
    // The tensor is measured in floats. The additional one rounds the division up, and keeps it from being empty.
    return builder.allocate(plainLayout({Dims::value_type(count * sizeof(T) / sizeof(float) + 1)}));
}

}  // namespace gossip::nn

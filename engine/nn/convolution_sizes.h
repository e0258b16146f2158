// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/convolution_kernels.h"
#include "nn/own_convolution.h"
#include "nn/pooling.h"

/// What the passes of an OwnConvolution have in common: how pictures lie, and how they are gone through.
namespace gossip::nn {

/// Pictures in memory; steps in floats. Channels that fill vectors lie all side by side, others in blocks of a vector.
struct Grid {
    explicit Grid(const ImageShape& shape);

    [[nodiscard]] std::size_t picture() const { return planes * plane; }
    [[nodiscard]] int pixels() const { return height * width; }
    [[nodiscard]] int blocks() const { return int((std::size_t(channels) + kernels.lanes - 1) / kernels.lanes); }
    [[nodiscard]] Layout layout(int pictures) const;

    const ConvolutionKernels& kernels;  ///< that write such pictures
    int channels, height, width;
    std::size_t lanes;   ///< channels side by side: the step from pixel to pixel
    std::size_t planes;  ///< of a picture
    std::size_t plane;
    std::size_t block;  ///< from the first channels that fill a vector to the next ones
};

struct ConvolutionSizes {
    /// \param plain  the input lies as the net's own pictures do
    ConvolutionSizes(const OwnConvolution::Parts& parts, int batch, bool plain);

    /// Pictures of the input as the kernels read them: with the padding around, all channels of a pixel side by side.
    [[nodiscard]] std::size_t paddedRow() const { return std::size_t(around.width) * std::size_t(in.channels); }
    [[nodiscard]] std::size_t paddedFloats() const { return std::size_t(around.height) * paddedRow(); }
    /// Whether the input lies so already.
    [[nodiscard]] bool isPadded() const { return padding == 0 && !isPlain && in.lanes == std::size_t(in.channels); }
    /// Of a group of such pictures, and of a vector that may end behind it; 0 where the input itself will do.
    [[nodiscard]] std::size_t paddedRoom() const
    {
        return isPadded() ? 0 : std::size_t(together) * paddedFloats() + kMostLanes;
    }
    /// \return the pictures of a group with the padding around; copied into \p room, whose borders are zero, unless
    ///         they lie so
    const float* padded(const float* src, std::size_t first, int count, float* room) const;
    /// Where the window of an output begins in a group of padded pictures, and where the output lies in the middle.
    [[nodiscard]] PixelPair windowAndOutput(int picture, int y, int x) const;
    /// What a sum is raised to.
    [[nodiscard]] float least() const { return relu ? 0.0F : kNoLeast; }
    [[nodiscard]] std::size_t taps() const { return std::size_t(kernel) * std::size_t(kernel); }
    /// Weights of a filter.
    [[nodiscard]] std::size_t terms() const { return taps() * std::size_t(in.channels); }

    /// Calls visit(first picture, how many) for each group.
    template <class Visit>
    void overGroups(Visit visit) const
    {
        for (int first = 0; first < pictures; first += together) {
            visit(std::size_t(first), std::min(together, pictures - first));
        }
    }

    /// Channels that lie side by side in the input.
    [[nodiscard]] std::size_t inLanes() const { return isPlain ? 1 : in.lanes; }
    /// For each row of each plane of \p count pictures, calls visit(its place in the input, its place in the padded
    /// pictures, its channels).
    template <class Visit>
    void overRows(int count, Visit visit) const
    {
        std::size_t inInput = 0;
        for (std::size_t picture = 0; picture < std::size_t(count); ++picture) {
            const std::size_t corner =
                picture * paddedFloats() + std::size_t(padding) * (paddedRow() + std::size_t(in.channels));
            for (int channel = 0; channel < in.channels; channel += int(inLanes())) {
                for (int y = 0; y < in.height; ++y, inInput += std::size_t(in.width) * inLanes()) {
                    visit(inInput, corner + std::size_t(y) * paddedRow() + std::size_t(channel),
                          std::min(int(inLanes()), in.channels - channel));
                }
            }
        }
    }

    int pictures, kernel, stride, padding;
    bool relu;
    bool isPlain;
    Grid in;
    Grid around;  ///< the input with its padding
    Grid middle;  ///< between convolution and pooling
    Grid out;
    std::optional<MaxPoolingShape> pooling;
    int together = 1;  ///< pictures of a group
};

/// Calls visit(first block, how many) for what is computed at a time.
template <class Visit>
void overBlocks(const Grid& grid, Visit visit)
{
    for (int block = 0, blocks = 0; block < grid.blocks(); block += blocks) {
        blocks = evenShare(grid.blocks() - block, ConvolutionKernels::kBlocks);
        visit(block, blocks);
    }
}

/// Copies a channel, or some side by side.
void copyPixels(const float* from, std::size_t fromStep, float* to, std::size_t toStep, int pixels, int channels);

/// Memory for a kernel to work in: \p count values of type T.
template <class T = float>
Tensor roomFor(Builder& builder, std::size_t count)
{
    return builder.allocate(plainLayout({Dims::value_type(count * sizeof(T) / sizeof(float) + 1)}));
}

}  // namespace gossip::nn

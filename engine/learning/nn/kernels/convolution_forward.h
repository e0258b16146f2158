// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/kernels/convolution_sizes.h"

#include <memory>

/// Two equivalent algorithms, direct and Winograd, for the forward pass of a FusedConvolution, including bias and ReLU.
namespace gossip::nn {

/// Interface of an algorithm that computes the convolution output for a group of images.
class ForwardAlgorithm {
public:
    virtual ~ForwardAlgorithm() = default;

    /// Returns the size of the scratch buffer in floats. It keeps what prepare() wrote for all image groups of a pass.
    [[nodiscard]] virtual std::size_t scratchFloats() const = 0;
    /// Packs or transforms the weights into the scratch buffer. Called once per pass.
    virtual void prepare(const float* weights, float* scratch) const = 0;
    /// Computes the convolution of \p count images, at most one group.
    /// \param bias  padded to whole vectors
    /// \param from  the input, as returned by ConvolutionSizes::padded()
    /// \param to  the output, laid out as ConvolutionSizes::convOut
    virtual void compute(const float* bias, const float* from, int count, float* scratch, float* to) const = 0;
};

/// Creates the direct algorithm, which multiplies every window with every filter.
std::unique_ptr<ForwardAlgorithm> makeDirectForward(const ConvolutionSizes& sizes);

/// Creates Winograd's minimal filtering algorithm F(4 × 4, 5 × 5) or F(4 × 4, 3 × 3), which needs 64 products for 16
/// outputs instead of 400, or 36 instead of 144. Requires isWinogradFaster().
std::unique_ptr<ForwardAlgorithm> makeWinogradForward(const ConvolutionSizes& sizes);
/// Returns true if the Winograd algorithm supports these sizes and is expected to be faster.
bool isWinogradFaster(const ConvolutionSizes& sizes);

}  // namespace gossip::nn

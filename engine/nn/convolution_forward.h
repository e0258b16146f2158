// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/convolution_sizes.h"

#include <memory>

/// The sums of an OwnConvolution's forward pass with bias and ReLU, in two ways that compute the same.
namespace gossip::nn {

class ForwardSums {
public:
    virtual ~ForwardSums() = default;

    /// Of the room to work in, which keeps what prepare() wrote for all groups of a pass.
    [[nodiscard]] virtual std::size_t roomFloats() const = 0;
    virtual void prepare(const float* weights, float* room) const = 0;
    /// \param bias  in whole vectors
    /// \param from  \p count pictures, at most a group, as ConvolutionSizes::padded() gives them
    /// \param to    as many as ConvolutionSizes::middle
    virtual void sum(const float* bias, const float* from, int count, float* room, float* to) const = 0;
};

/// Multiplies every window with every filter.
std::unique_ptr<ForwardSums> directSums(const ConvolutionSizes& sizes);

/// Winograd's minimal filtering F(4 × 4, 5 × 5): 64 products for 16 outputs instead of 400 (Lavin and Gray, Fast
/// Algorithms for Convolutional Neural Networks, 2016, equation 8). Only where isWinogradSooner().
std::unique_ptr<ForwardSums> winogradSums(const ConvolutionSizes& sizes);
bool isWinogradSooner(const ConvolutionSizes& sizes);

}  // namespace gossip::nn

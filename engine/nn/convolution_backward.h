// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/convolution_sizes.h"

/// The gradients of an OwnConvolution's weights and input, in two ways that compute the same.
namespace gossip::nn {

struct BackwardPlaces {
    Place src, weights, origin;
    Place diffDst;  ///< behind the pooling, and zero where ReLU lets nothing through
    Place diffWeights;
    std::optional<Place> diffSrc;
};

/// Multiplies every value of the gradient behind the convolution.
void appendDenseBackward(Builder& builder, const ConvolutionSizes& sizes, const BackwardPlaces& places);

/// Multiplies only those that are not zero: behind a max pooling of 2 × 2 at most one in four, with ReLU fewer.
/// Only where isSparseSooner().
void appendSparseBackward(Builder& builder, const ConvolutionSizes& sizes, const BackwardPlaces& places);
bool isSparseSooner(const ConvolutionSizes& sizes);

}  // namespace gossip::nn

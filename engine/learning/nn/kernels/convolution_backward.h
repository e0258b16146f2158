// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/kernels/convolution_sizes.h"

/// Three equivalent algorithms, dense, sparse and Winograd, for the weight and input gradients of a FusedConvolution.
namespace gossip::nn {

/// Memory locations of the tensors that the backward pass reads and writes.
struct BackwardLocations {
    MemoryLocation src, weights, argmax;
    MemoryLocation diffDst;  ///< Gradient of the pooled output, already zeroed where ReLU was inactive.
    MemoryLocation diffWeights;
    std::optional<MemoryLocation> diffSrc;
};

/// Appends a backward pass that multiplies every element of the convolution's output gradient.
void appendDenseBackward(ProgramBuilder& builder, const ConvolutionSizes& sizes, const BackwardLocations& locations);

/// Appends a backward pass that multiplies only the nonzero gradient elements. After 2 × 2 max pooling at most one in
/// four is nonzero, and fewer with ReLU. Requires isSparseFaster().
void appendSparseBackward(ProgramBuilder& builder, const ConvolutionSizes& sizes, const BackwardLocations& locations);
/// Returns true if the sparse backward pass supports these sizes and is estimated to be faster.
bool isSparseFaster(const ConvolutionSizes& sizes);

/// Appends a backward pass for 3 × 3 filters without pooling that needs a quarter of the dense one's products. Requires
/// isWinogradBackwardFaster().
void appendWinogradBackward(ProgramBuilder& builder, const ConvolutionSizes& sizes, const BackwardLocations& locations);
/// Returns true if the Winograd backward pass supports these sizes and is expected to be faster.
bool isWinogradBackwardFaster(const ConvolutionSizes& sizes);

}  // namespace gossip::nn

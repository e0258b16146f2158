// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/kernels/product.h"

namespace gossip::nn {

/// Returns true if a batch fills more than half of the widest vector, which must be that of AVX2 at least.
bool isOwnLinearFaster(int batch);

/// Appends the forward pass of a linear layer, and returns its output. All tensors are plain matrices.
///
/// The lanes of a vector hold the samples of the batch, so the weights are read where they lie. oneDNN would first
/// copy them into blocks, which takes up to a quarter of the pass. isOwnLinearFaster() must be true.
Tensor appendLinearForward(ProgramBuilder& builder, const Tensor& src, const ProductParameters& parameters, bool relu);

}  // namespace gossip::nn

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/program.h"

#include <vector>

namespace gossip::nn {

/// Appends softmax and mean cross-entropy over the batch: sets Frame::loss [nat] from Frame::labels.
/// \param logits  batch × classes, in plain layout
/// \param weights  loss weight of the samples of each class; if empty, all weights are 1
/// \param smoothing  makes the target (1 − smoothing) × one-hot + smoothing / classes
/// \return gradient of the mean loss with respect to the logits: weight × (softmax − target) / batch
Tensor appendCrossEntropy(ProgramBuilder& builder, const Tensor& logits, std::vector<float> weights, double smoothing);

}  // namespace gossip::nn

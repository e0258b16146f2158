// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/program.h"

#include <vector>

namespace gossip::nn {

/// Appends softmax and mean cross-entropy over the batch: sets Frame::loss [nat] from Frame::labels.
/// \param logits  batch × classes, in plain layout
/// \param weights  loss weight of each class; if empty, all weights are 1
/// \return gradient of the mean loss with respect to the logits: weight × (softmax − one-hot) / batch
Tensor appendCrossEntropy(ProgramBuilder& builder, const Tensor& logits, std::vector<float> weights);

}  // namespace gossip::nn

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/layer.h"
#include "nn/shapes.h"

namespace gossip::nn {

/// Counts the Philox blocks that the dropout layers use in one training step. Each layer reserves its own range.
struct DropoutCounter {
    std::uint64_t blocksPerStep = 0;
};

/// Inverted dropout. Training zeroes each value with probability `rate` and divides the others by 1 − rate; inference
/// does nothing. The mask is a pure function of the step's DropoutKey and the value's position in memory.
class Dropout final : public Layer {
public:
    Dropout(double rate, std::shared_ptr<DropoutCounter> counter);

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;

private:
    double m_rate;
    std::shared_ptr<DropoutCounter> m_counter;  ///< Shared with the kernels; final once the network is compiled.
    Tensor m_mask;
};

}  // namespace gossip::nn

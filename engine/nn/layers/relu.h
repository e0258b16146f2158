// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/layer.h"

namespace gossip::nn {

/// max(x, 0), with gradient 0 at 0. The backward pass needs the output only and works in place.
class Relu final : public Layer {
public:
    /// \param isFused  the previous layer has already applied ReLU, so only the backward pass remains
    explicit Relu(bool isFused) : m_isFused(isFused) {}

    Tensor forward(ProgramBuilder& builder, const Tensor& src) override;
    Tensor backward(ProgramBuilder& builder, const Tensor& diffDst, bool wantsDiffSrc) override;

private:
    bool m_isFused;
    Tensor m_dst;
};

}  // namespace gossip::nn

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <span>

namespace gossip::nn {

/// Applies update number \p step (counted from 1) of AdamW (Loshchilov and Hutter, arXiv 1711.05101) in one pass. It
/// matches PyTorch with the default β₁ = 0.9, β₂ = 0.999, ε = 10⁻⁸:
///   x −= rate · weightDecay · x;  m = β₁ m + (1 − β₁) g;  v = β₂ v + (1 − β₂) g²;
///   x −= rate · m/(1 − β₁ᵗ) / (√(v/(1 − β₂ᵗ)) + ε)
/// \param moments  m followed by v, so twice as long as the other spans
void adamwUpdate(std::span<float> x, std::span<float> moments, std::span<const float> gradient, float rate,
                 float weightDecay, std::uint64_t step);

}  // namespace gossip::nn

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <span>

namespace gossip::nn {

/// The \p step-th update, counted from 1, of AdamW (Loshchilov, Hutter, arXiv 1711.05101) as PyTorch's with its usual
/// β₁ = 0.9, β₂ = 0.999, ε = 10⁻⁸, in one pass:
///   x −= rate · weightDecay · x;  m = β₁ m + (1 − β₁) g;  v = β₂ v + (1 − β₂) g²;
///   x −= rate · m/(1 − β₁ᵗ) / (√(v/(1 − β₂ᵗ)) + ε)
/// \param moments  m and behind it v: twice as long as the other spans
void adamwUpdate(std::span<float> x, std::span<float> moments, std::span<const float> gradient, float rate,
                 float weightDecay, std::uint64_t step);

}  // namespace gossip::nn

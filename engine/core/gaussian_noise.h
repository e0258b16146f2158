// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/philox.h"

#include <span>

namespace gossip {

/// Adds standard normal noise to every value of \p x. Uses the Box–Muller transform in single precision on 24-bit
/// uniforms, so no deviate exceeds 5.9 in magnitude. Consumes 16 random words for each started group of 16 values.
void addGaussianNoise(std::span<float> x, RandomStream& random);

}  // namespace gossip

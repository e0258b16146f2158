// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/adamw.h"

#include <cassert>
#include <cmath>
#include <cstddef>

namespace gossip::nn {

void adamwUpdate(std::span<float> x, std::span<float> moments, std::span<const float> gradient, float rate,
                 float weightDecay, std::uint64_t step)
{
    assert(gradient.size() == x.size());
    assert(moments.size() == 2 * x.size());
    assert(step >= 1);
    constexpr double kBeta1 = 0.9;
    constexpr double kBeta2 = 0.999;
    constexpr float kEpsilon = 1e-8F;
    const float decayFactor = 1.0F - rate * weightDecay;
    const float stepSize = rate / float(1.0 - std::pow(kBeta1, double(step)));
    const auto biasCorrection = float(1.0 / std::sqrt(1.0 - std::pow(kBeta2, double(step))));
    const std::span<float> m = moments.first(x.size());
    const std::span<float> v = moments.last(x.size());
    for (std::size_t i = 0; i < x.size(); ++i) {
        const float g = gradient[i];
        m[i] = float(kBeta1) * m[i] + float(1.0 - kBeta1) * g;
        v[i] = float(kBeta2) * v[i] + float(1.0 - kBeta2) * g * g;
        x[i] = decayFactor * x[i] - stepSize * m[i] / (std::sqrt(v[i]) * biasCorrection + kEpsilon);
    }
}

}  // namespace gossip::nn

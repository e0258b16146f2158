// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/nn/sgd.h"

#include "engine/core/vector_ops.h"
#include "engine/learning/nn/kernels/simd.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <cstddef>
#include <numbers>

namespace gossip::nn {
namespace {

GOSSIP_KERNEL void sgdKernel(std::span<float> x, std::span<float> velocity, std::span<const float> gradient, float rate,
                             float momentum, float weightDecay, bool nesterov)
{
    // The arrays of one worker never overlap. Without __restrict the compiler would add run-time checks or not
    // vectorize.
    float* __restrict px = x.data();
    float* __restrict pv = velocity.data();
    const float* __restrict pg = gradient.data();
    const std::size_t n = x.size();
    if (momentum == 0.0F) {
        for (std::size_t i = 0; i < n; ++i) {
            px[i] -= rate * (pg[i] + weightDecay * px[i]);
        }
        return;
    }
    // The step direction is g + momentum · v with Nesterov momentum, and v otherwise.
    const float gradientWeight = nesterov ? 1.0F : 0.0F;
    const float velocityWeight = nesterov ? momentum : 1.0F;
    for (std::size_t i = 0; i < n; ++i) {
        const float g = pg[i] + weightDecay * px[i];
        const float v = momentum * pv[i] + g;
        pv[i] = v;
        px[i] -= rate * (gradientWeight * g + velocityWeight * v);
    }
}

}  // namespace

void sgdUpdate(std::span<float> x, std::span<float> velocity, std::span<const float> gradient, float rate,
               float momentum, float weightDecay, bool nesterov)
{
    assert(gradient.size() == x.size());
    assert(momentum == 0.0F || velocity.size() == x.size());
    vectorized<sgdKernel>()(x, velocity, gradient, rate, momentum, weightDecay, nesterov);
}

void clipGradientNorm(std::span<float> gradient, double maxNorm)
{
    constexpr double kEpsilon = 1e-6;
    // The squares are summed in float64, so the norm of a finite gradient never overflows.
    const double norm = std::sqrt(squaredNorm(gradient));
    const auto factor = float(std::min(1.0, maxNorm / (norm + kEpsilon)));
    if (std::isfinite(norm) && factor < 1.0F) {
        for (float& value : gradient) {
            value *= factor;
        }
    }
}

double learningRateAt(const TrainingSpec& training, double epoch, double stepEpochs, double stopEpochs,
                      double timeShare)
{
    const ScheduleSpec& schedule = training.schedule;
    const double end = schedule.epochs > 0.0 ? schedule.epochs : stopEpochs;
    const double progress = std::clamp(end > 0.0 ? epoch / end : timeShare, 0.0, 1.0);
    double rate = training.learningRate;
    if (schedule.kind == Schedule::step) {
        const auto passed =
            std::count_if(schedule.atEpochs.begin(), schedule.atEpochs.end(), [&](double at) { return epoch >= at; });
        rate *= std::pow(schedule.factor, double(passed));
    } else if (schedule.kind == Schedule::cosine) {
        // Loshchilov & Hutter, "SGDR", arXiv 1608.03983, equation 5 without restarts.
        rate *= 0.5 * (1.0 + std::cos(std::numbers::pi * progress));
    } else if (schedule.kind == Schedule::linear) {
        rate *= 1.0 - progress;
    } else if (schedule.kind == Schedule::wsd && 1.0 - progress < schedule.decayShare) {
        // Hägele et al., "Scaling Laws and Compute-Optimal Training Beyond Fixed Training Durations", arXiv 2405.18392.
        rate *= (1.0 - progress) / schedule.decayShare;
    }
    const double warmupEpochs = schedule.warmupShare > 0.0 ? schedule.warmupShare * end : schedule.warmupEpochs;
    // The warm-up counts to the end of the step, so that the first step's rate is not 0. A run with only a time limit
    // has no length in epochs, so its warm-up share refers to the time.
    if (epoch + stepEpochs < warmupEpochs) {
        rate *= (epoch + stepEpochs) / warmupEpochs;
    } else if (end == 0.0 && progress < schedule.warmupShare) {
        rate *= progress / schedule.warmupShare;
    }
    return rate;
}

}  // namespace gossip::nn

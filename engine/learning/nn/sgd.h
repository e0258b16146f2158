// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/training_spec.h"

#include <span>

namespace gossip::nn {

/// One SGD update as PyTorch's torch.optim.SGD, in one pass:
///   g += weightDecay · x;  v = momentum · v + g;  x −= rate · (nesterov ? g + momentum · v : v)
/// With momentum 0, \p velocity may be empty. All spans have the same length.
void sgdUpdate(std::span<float> x, std::span<float> velocity, std::span<const float> gradient, float rate,
               float momentum, float weightDecay, bool nesterov);

/// Scales \p gradient down to an L2 norm of at most \p maxNorm > 0, as PyTorch's clip_grad_norm_ does:
///   g ← g · min(1, maxNorm / (‖g‖ + 10⁻⁶))
/// A gradient with a NaN or an infinity is left unchanged, so that the divergence is still detected.
void clipGradientNorm(std::span<float> gradient, double maxNorm);

/// Returns the scheduled learning rate for a step that begins at the given global epoch.
/// \param stepEpochs  length of one step in epochs; during warm-up, step n has n times the learning rate of the first
/// \param stopEpochs  end of the run in epochs, used by a schedule that has no length of its own
/// \param timeShare  the fraction of the time limit that has passed, which a schedule follows if it has neither length
double learningRateAt(const TrainingSpec& training, double epoch, double stepEpochs, double stopEpochs,
                      double timeShare = 0.0);

}  // namespace gossip::nn

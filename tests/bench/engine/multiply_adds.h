// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/nn/net.h"
#include "tests/bench/engine/bench_session.h"

#include <vector>

namespace gossip::bench {

/// Returns the number of multiply-adds in one training step. Each output value needs one per input in the forward pass,
/// in the weight gradient and, except for the first trainable layer, in the input gradient. Positions in a
/// convolution's padding are counted too.
double multiplyAddsOfStep(const nn::NetOptions& options);

/// Measures the peak f32 multiply-add rate in registers for each vector width that the processor and ONEDNN_MAX_CPU_ISA
/// allow, widest last. Returns an empty vector if none of them is supported.
std::vector<MultiplyAddRate> measureMultiplyAdds(BenchSession& session, double seconds);

}  // namespace gossip::bench

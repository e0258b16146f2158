// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/net_impl.h"

namespace gossip::nn {

/// Builds the profiling baseline: standalone oneDNN primitives for every convolution, inner product, pooling and ReLU
/// of a network. They use the layouts that oneDNN prefers and are not connected, so no reorders are needed.
/// \return one program per layer, whose steps operate on arbitrary arena contents and are tagged with their LayerPass
std::vector<Program> buildBaselinePrograms(const CompiledNet& net, Pass pass);

}  // namespace gossip::nn

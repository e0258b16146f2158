// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "nn/net.h"

#include <memory>
#include <vector>

namespace gossip::nn {

/// The implementation that computes a layer's pass fastest when timed in isolation.
enum class FastestKernel { none, custom, oneDnnAsUsed, oneDnnAnyLayout };

/// Timing of one pass of one layer. Times are in seconds and are the minimum over all rounds.
struct PassTime {
    int layer = -1;  ///< Index in NetOptions::layers, or -1 for work outside any layer (the loss, a final reorder).
    bool isBackward = false;
    double chained = 0.0;  ///< Time within the complete pass, including reorders.
    double limit = 0.0;    ///< Lower bound as defined by Profiler, or 0 if the layer is not counted.
    FastestKernel fastest = FastestKernel::none;
};

/// Times the training or inference pass of a network layer by layer and computes a lower bound, the limit: the sum of
/// the fastest known standalone primitives. The limit counts convolutions, inner products, pooling and ReLU, but not
/// reorders, dropout, the loss, batch gathering or the update.
/// Each pass of a layer is timed in isolation with its data in the cache, once as the network runs it (a oneDNN
/// primitive or a custom kernel, in the network's layouts) and once with oneDNN's preferred layouts. The faster time
/// counts. A fused pass is attributed to the layer that it is fused into.
///
/// Threading: one thread, which must have called useOneThread() first. The constructor throws dnnl::error.
class Profiler {
public:
    Profiler(std::shared_ptr<const Net> net, bool isTraining);
    ~Profiler();
    Profiler(Profiler&&) noexcept;

    /// Replaces the random parameters and input with real ones. This matters because the backward pass is faster when
    /// there are more zeros.
    /// \param parameters  Net::flatSize() floats
    /// \param images  in the input format of an ExecutionSlot
    void setInputs(std::span<const float> parameters, std::span<const float> images);
    /// Runs one more round of measurements, which takes about as long as five complete passes.
    void runRound();
    /// Returns the timings in layer order, forward before backward.
    [[nodiscard]] std::vector<PassTime> times() const;
    /// Sum of the layers' limits for one pass [s].
    [[nodiscard]] double limit() const;

private:
    struct Impl;
    std::unique_ptr<Impl> m_impl;
};

}  // namespace gossip::nn

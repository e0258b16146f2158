// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/pair_exchange.h"

namespace gossip {

/// AD-PSGD (Lian, Zhang, Zhang, Liu: "Asynchronous Decentralized ParallelCoordinatesPainter Stochastic Gradient
/// Descent", ICML 2018, arXiv 1710.06952, algorithm 1). While a worker computes its gradient at x̂ = x, it averages its
/// parameters with one uniformly random neighbor; then x ← x − η g(x̂) is applied to the averaged parameters. Offers
/// are answered immediately, even during a step, so no cycle of waits can arise and the paper's bipartite graph is not
/// needed. A worker waits at the end of its step only if the answer has not arrived yet.
/// Matrix form of an average: K = I − ½ (e_i − e_j)(e_i − e_j)ᵀ. Messages: 2 per step.
class AdPsgd : public PairExchange {
public:
    AdPsgd(int workers, double timeoutS) : PairExchange(0.5, workers, timeoutS) {}

    void mix(NodeContext& context) override;
    void afterStep(NodeContext& context) override;
    std::span<const float> gradientPoint(std::span<const float> x) override;

private:
    [[nodiscard]] bool changesDuringSteps() const override { return true; }
    FlatArray m_gradientPoint;
};

}  // namespace gossip

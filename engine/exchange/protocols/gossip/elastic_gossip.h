// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/pair_exchange.h"

namespace gossip {

/// Elastic Gossip (Pramod: "Elastic Gossip: Distributing Neural Network Training Using Gossip-like Protocols", arXiv
/// 1812.02407). After a step, with probability p, a worker pairs with one uniformly random neighbor, and both move
/// toward each other: x_i ← x_i − a Σ_k (x_i − x_k), summed over its partners k. The scenario calls a "rho"; 0.5
/// averages the two models. The initiating worker waits for the answer.
/// Matrix form of an exchange: K = I − a (e_i − e_j)(e_i − e_j)ᵀ. Messages: 2p per step.
class ElasticGossip : public PairExchange {
public:
    ElasticGossip(double probability, double rho, int workers, double timeoutS)
        : PairExchange(rho, workers, timeoutS),
          m_probability(probability)
    {}

    void mix(NodeContext& context) override { processDeferred(context); }
    void afterStep(NodeContext& context) override;
    void setProbability(double probability) override { m_probability = probability; }
    [[nodiscard]] std::optional<double> probability() const override { return m_probability; }
    void serialize(Archive& archive) override;

private:
    [[nodiscard]] bool changesDuringSteps() const override { return false; }
    double m_probability;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <vector>

namespace gossip {

/// Unweighted push gossip, the push form of Gossiping SGD (Jin, Yuan, Iandola, Keutzer: "How to scale distributed deep
/// learning?", arXiv 1611.04581). After a step, with probability p, a worker pushes a copy of its parameters to one
/// uniformly random neighbor, which averages the two: x_r ← (x_r + x_s)/2. No worker ever waits. Unlike in GoSGD there
/// are no sum-weights, so each push shifts the global mean, which is preserved only in expectation.
/// Matrix form: K = I + ½ e_r (e_s − e_r)ᵀ. Messages: p per step.
///
/// Pending messages are merged on arrival in such a way that mixing the result equals mixing them in sequence.
class GossipAverage : public Protocol {
public:
    GossipAverage(double probability, int workers) : m_workers(workers), m_probability(probability) {}

    void mix(NodeContext& context) override;
    void afterStep(NodeContext& context) override;
    void receive(NodeContext& context, ModelMessage message) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;
    void setProbability(double probability) override { m_probability = probability; }
    [[nodiscard]] std::optional<double> probability() const override { return m_probability; }

    [[nodiscard]] int pendingModelCount() const override { return m_inbox ? 1 : 0; }
    void serialize(Archive& archive) override;

private:
    struct Origin {
        int from = 0;
        std::uint64_t senderStep = 0;
        double share = 0.0;  ///< Weight of this message in the parameters after mixing.
    };
    void clearInbox();

    int m_workers;
    double m_probability;
    ArrayPool::PooledArray m_inbox;
    double m_share = 0.0;  ///< Weight of the inbox in the parameters after mixing.
    std::vector<Origin> m_origins;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/neighbor_rounds.h"
#include "engine/exchange/protocols/common/ring_average.h"

namespace gossip {

/// Gossip-PGA (Chen, Yuan, Zhang, Pan, Xu, Yin: "Accelerating Gossip SGD with Periodic Global Averaging", ICML 2021,
/// arXiv 2105.09080, algorithm 1). After each update, neighbors mix: x_i ← Σ_j W_ij (x_j − η g_j). Every H-th step, all
/// workers compute the exact mean by ring all-reduce instead.
/// Matrix form: X ← W (X − η G), and X ← 11ᵀ/M (X − η G) when H divides t. Messages: one per neighbor and step, except
/// that every H-th step costs 2(M − 1) chunks of 1/M of the parameters.
/// If a timeout let groups continue separately during a partition, the next global average reunites them (see
/// RingAverage).
class GossipPga : public Protocol {
public:
    GossipPga(int period, int workers, double timeoutS);

    void mix(NodeContext& context) override { m_ring.processDeferred(context); }
    void afterStep(NodeContext& context) override;
    [[nodiscard]] bool isValidMessage(const ModelMessage& message, std::size_t size) const override;
    void receive(NodeContext& context, ModelMessage message) override;
    void onRejected(NodeContext& context, ModelMessage message) override;
    void onTimer(NodeContext& context, std::uint32_t token) override;
    void restoreState(NodeContext& context, const ModelMessage& message) override
    {
        m_ring.restoreState(context, message);
    }
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;
    void onRestart(NodeContext& context) override { m_ring.onRestart(context); }

    [[nodiscard]] int pendingModelCount() const override { return m_neighbors.pendingCount(); }
    [[nodiscard]] const MixingBalance* mixingBalance() const override { return &m_neighbors.balance(); }
    void serialize(Archive& archive) override;

private:
    [[nodiscard]] std::uint32_t round() const { return m_ring.round() * m_period + m_phase; }
    void tryFinishMixing(NodeContext& context);
    void resumeAtPhase(NodeContext& context, std::uint32_t phase);

    std::uint32_t m_period;
    std::uint32_t m_phase = 0;  ///< Steps since the last global average.
    bool m_mixing = false;      ///< True while waiting for neighbors.
    NeighborRounds m_neighbors;
    RingAverage m_ring;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/neighbor_rounds.h"

namespace gossip {

/// D-PSGD (Lian, Zhang, Zhang, Hsieh, Zhang, Liu: "Can Decentralized Algorithms Outperform Centralized Algorithms?",
/// NIPS 2017, arXiv 1705.09056, algorithm 1): x_i ← Σ_j W_ij x_j − η g_i(x_i), where W is the topology's mixing matrix.
/// Parameters are sent at the start of a step, so they travel while the gradient is computed; at the end of the step
/// the worker waits for its neighbors' parameters.
/// Matrix form: X ← W X − η G; on the complete graph W takes the mean. Messages: one per neighbor and step.
///
/// With a timeout, partitioned workers continue with the workers that they can reach, and their state then belongs to
/// that group. A worker that receives a state from a higher-ranked group (see Membership::rankOf()) adopts it along
/// with its round, and its neighbors in turn adopt it from that worker.
class DPsgd : public Protocol {
public:
    DPsgd(int workers, double timeoutS);

    void mix(NodeContext& context) override;
    void afterStep(NodeContext& context) override;
    void receive(NodeContext& context, ModelMessage message) override;
    void onRejected(NodeContext& context, ModelMessage message) override;
    void onTimer(NodeContext& context, std::uint32_t token) override;
    void restoreState(NodeContext& context, const ModelMessage& message) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;
    void onRestart(NodeContext& context) override;

    [[nodiscard]] int pendingModelCount() const override { return m_rounds.pendingCount(); }
    [[nodiscard]] const MixingBalance* mixingBalance() const override { return &m_rounds.balance(); }
    void serialize(Archive& archive) override;

private:
    void updateGroup(NodeContext& context);
    void tryFinishRound(NodeContext& context);
    void adoptPendingState(NodeContext& context);
    [[nodiscard]] bool isForeign(const NodeContext& context, const ModelMessage& message) const;
    [[nodiscard]] bool isOutrankedBy(const Membership& other) const;

    int m_workers;
    double m_timeoutS;
    std::uint32_t m_round = 0;
    bool m_waiting = false;                     ///< True while waiting for neighbors at the end of a step.
    std::shared_ptr<const Membership> m_group;  ///< The workers with which the state was last shared.
    WorkerSet m_reachable;     ///< Workers reachable at the start of the last step; tracked only with a timeout.
    FlatArray m_pendingState;  ///< Another group's state, to be adopted when the step ends; empty if there is none.
    NeighborRounds m_rounds;
};

}  // namespace gossip

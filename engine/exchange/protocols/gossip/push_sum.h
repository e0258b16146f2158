// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/gossip/gosgd.h"

#include <map>
#include <set>
#include <utility>

namespace gossip {

/// Stochastic Gradient Push (Assran, Loizou, Ballas, Rabbat: "Stochastic Gradient Push for Distributed Deep Learning",
/// ICML 2019, arXiv 1811.10792, algorithm 1) with one peer per step: u_i ← Σ_j P_ij (u_j − η g_j(z_j)), w_i ← Σ_j P_ij
/// w_j, z = u/w. The column-stochastic P keeps one half and sends the other to one out-neighbor, cycling through them
/// in order of distance. On complete, ring and exponential graphs every worker receives exactly one push, so w stays
/// constant.
/// Messages: one per step, with parameters and weight.
///
/// The worker's parameters are z, and w is normalized (Σ w = 1, initially 1/M each), so receiving is GoSGD's weighted
/// merge and preserves Σ w and Σ w z. The paper applies the update to u, which scales the update of z by 1/(M w). Here
/// that factor is capped at 10, so that workers with little weight (the leaves of a star, or after message loss) do not
/// jump.
///
/// With overlap = 0 (SGP), a step waits for the in-neighbors' pushes of the same round, or until the timeout. Late
/// pushes are mixed when they arrive, so nothing is lost. Without a timeout, messages are retransmitted until they
/// arrive, and a restarted worker agrees with its neighbors on which rounds will never arrive. With overlap = 1 (OSGP,
/// section 3 of the paper), no worker waits, and pushes are mixed at the start of the next step. Unless workers wait
/// indefinitely, nothing is sent to unreachable workers.
class PushSum : public GoSgd {
public:
    PushSum(bool overlap, int workers, double timeoutS)
        : GoSgd({.probability = 1.0}, workers),
          m_overlap(overlap),
          m_workers(workers),
          m_timeoutS(timeoutS)
    {}

    void mix(NodeContext& context) override;
    void afterStep(NodeContext& context) override;
    [[nodiscard]] bool isValidMessage(const ModelMessage& message, std::size_t size) const override;
    void receive(NodeContext& context, ModelMessage message) override;
    void onRejected(NodeContext& context, ModelMessage message) override;
    void onTimer(NodeContext& context, std::uint32_t token) override;
    void restoreState(NodeContext& context, const ModelMessage& message) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;
    void onRestart(NodeContext& context) override;
    [[nodiscard]] std::optional<double> probability() const override { return std::nullopt; }
    [[nodiscard]] int pendingModelCount() const override { return GoSgd::pendingModelCount() + int(m_early.size()); }
    void visitPending(const WeightVisitor& visit) const override;
    void serialize(Archive& archive) override;

private:
    void rescaleUpdate(std::span<float> z) const;
    void markReceived(const ModelMessage& message);
    void sendNextRound(NodeContext& context, int to, std::uint8_t kind);
    void announceRestart(NodeContext& context);
    [[nodiscard]] bool waitsForever() const { return !m_overlap && m_timeoutS <= 0.0; }
    [[nodiscard]] bool isMissing(const NodeContext& context, int neighbor) const;
    [[nodiscard]] std::uint32_t maxExpectedRound(const NodeContext& context) const;
    void tryFinishRound(NodeContext& context);
    void advanceToRound(NodeContext& context, std::uint32_t round);
    [[nodiscard]] std::vector<int> sources(const NodeContext& context) const;

    bool m_overlap;
    int m_workers;
    double m_timeoutS;
    std::uint32_t m_round = 0;
    bool m_waiting = false;
    std::vector<ModelMessage> m_early;  ///< Pushes of the current or later rounds, held until their round ends.
    /// (round, in-neighbor) of each push received for those rounds.
    std::set<std::pair<std::uint32_t, int>> m_received;
    std::map<int, std::uint32_t> m_firstRounds;  ///< Per in-neighbor, the first round for which it will still send.
    FlatArray m_before;                          ///< z at the start of the step; empty while w = 1/M.
};

}  // namespace gossip

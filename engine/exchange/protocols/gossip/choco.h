// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <map>
#include <set>

namespace gossip {

/// CHOCO-SGD (Koloskova, Stich, Jaggi: "Decentralized Stochastic Optimization and Gossip Algorithms with Compressed
/// Communication", ICML 2019, arXiv 1902.00340, algorithm 2). Every worker keeps a public copy x̂ of its own parameters
/// and of each neighbor's. After an update it sends q_i = Q(x_i − x̂_i) to all neighbors, and every copy is advanced,
/// x̂_i ← x̂_i + q_i. Then x_i ← x_i + γ Σ_j W_ij (x̂_j − x̂_i). The compressor Q is top-k, 8-bit quantization or the
/// identity; whatever it drops remains in the difference and is sent later.
/// Matrix form: X ← X + γ (W − I) X̂, which preserves the mean for any Q. Messages: one compressed message per neighbor
/// and step.
///
/// At the end of a step, a worker waits for its neighbors' differences of the same round, or until the timeout. The
/// first message, and the first after a crash, a partition, a busy link or a gap, carries the full copy; differences
/// that overtake it are buffered. A neighbor that is skipped after a timeout is asked for its full copy and is waited
/// for again once it is heard from. A sender that adds noise to its differences leaves its neighbors' copies corrupt
/// until it restarts after a crash. In topologies with one peer per round, differences still go to all peers, because
/// their copies must stay current. Memory: one array per neighbor.
class Choco : public Protocol {
public:
    enum class Compressor { none, topK, int8 };
    /// Size of one top-k entry: a value and its index.
    static constexpr std::size_t kTopKEntryBytes = sizeof(float) + sizeof(std::uint32_t);
    struct Options {
        double gamma = 0.3;  ///< Consensus step size γ, 0–1.
        Compressor compressor = Compressor::topK;
        double keep = 0.1;  ///< Fraction of the values that top-k sends.
        int workers = 1;
        double timeoutS = 1.0;
    };
    explicit Choco(const Options& options) : m_options(options) {}

    void afterStep(NodeContext& context) override;
    void receive(NodeContext& context, ModelMessage message) override;
    void onRejected(NodeContext& context, ModelMessage message) override;
    void onTimer(NodeContext& context, std::uint32_t token) override;
    void restoreState(NodeContext& context, const ModelMessage& message) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;
    void onRestart(NodeContext& context) override { announceRestart(context); }

    [[nodiscard]] int pendingModelCount() const override;
    [[nodiscard]] const MixingBalance* mixingBalance() const override { return &m_balance; }
    void serialize(Archive& archive) override;

private:
    struct NeighborState {
        FlatArray copy;           ///< The neighbor's x̂; empty if not received yet or invalidated.
        std::uint32_t round = 0;  ///< Round of the latest applied difference or rejected message; 0 if there was none.
        std::uint64_t senderStep = 0;     ///< The sender's step count when that message was sent.
        std::vector<ModelMessage> early;  ///< Buffered differences of later rounds or after a gap.
        bool absent = false;              ///< True if the neighbor is skipped until it is heard from again.
    };
    [[nodiscard]] std::uint32_t nextRound(const NodeContext& context) const;
    [[nodiscard]] std::optional<std::size_t> compress(std::span<float> values, std::size_t parameterCount) const;
    void publish(NodeContext& context, std::uint32_t before);
    void sendFullCopy(NodeContext& context, int to, std::uint8_t kind);
    void sendOrQueueFullCopy(NodeContext& context, int to);
    [[nodiscard]] bool isBusy(const NodeContext& context) const;
    void requestFullCopy(NodeContext& context, int from);
    void announceRestart(NodeContext& context);
    void applyDifferences(NeighborState& link) const;
    void tryFinishRound(NodeContext& context);

    Options m_options;
    FlatArray m_publicCopy;     ///< This worker's x̂; empty before its first step.
    std::uint32_t m_round = 0;  ///< Round of the latest difference applied to m_publicCopy.
    bool m_waiting = false;
    std::set<int> m_needFullCopy;  ///< Neighbors that missed a difference and get the full copy next.
    std::map<int, NeighborState> m_neighbors;
    FlatArray m_difference;
    MixingBalance m_balance;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <compare>
#include <map>

namespace gossip {

/// Sparse broadcast (after Sattler, Wiedemann, Müller, Samek: "Robust and Communication-Efficient Federated Learning
/// from Non-IID Data", arXiv 1903.02891, without their server and with several levels instead of one). It is
/// synchronous and not gossip: all workers hold the same model s and wait for each other at every step, whatever the
/// topology. Worker i adds its update u_i, computed at s + e_i/M, to its residual e_i, sends q_i = Q(e_i) to all others
/// and keeps e_i ← e_i − q_i (error feedback). Then every worker applies s ← s + mean_j q_j, in the order of j. Q is
/// quantizeLargest(). Messages: M − 1 per step, each the output of encodeSparse().
///
/// Invariants: Σ q_i + e_i = Σ u_i over the steps since the worker started, and workers that have applied the same
/// updates hold the same bits.
///
/// Faults: a worker waits only for the workers that it can reach, and only until the timeout. It then applies the mean
/// of the updates that it has, so models can come to differ. Every update therefore names the Version of the model to
/// which it belongs. A worker that gets an update for an older version than its own tells the sender, which then
/// fetches the newer model. The model that contains the most updates prevails, and the progress of the others is lost.
/// Workers that start from different models agree on one of them in the same way; they do not average them.
class SparseBroadcast : public Protocol {
public:
    /// \param density  Fraction of the parameters in an update, 0–1.
    /// \param timeoutS  Longest wait for a round [s]; 0 means no limit.
    SparseBroadcast(double density, int workers, double timeoutS);

    /// Returns the number of values in an update.
    static std::size_t valueCount(double density, std::size_t parameters);

    void mix(NodeContext& context) override;
    std::span<const float> gradientPoint(std::span<const float> x) override;
    void afterStep(NodeContext& context) override;
    [[nodiscard]] bool isValidMessage(const ModelMessage& message, std::size_t size) const override;
    void receive(NodeContext& context, ModelMessage message) override;
    void onTimer(NodeContext& context, std::uint32_t token) override;
    void restoreState(NodeContext& context, const ModelMessage& message) override;
    void sendState(NodeContext& context, int rejoiner) override;
    void onCrash(NodeContext& context) override;

    [[nodiscard]] int pendingModelCount() const override;
    void serialize(Archive& archive) override;

private:
    /// Identifies a shared model. Of two different models, the one with the greater version is called newer.
    struct Version {
        std::uint32_t updates = 0;  ///< Number of updates that the model contains.
        std::uint32_t checksum = 0;
        auto operator<=>(const Version&) const = default;
    };
    struct Update {
        std::shared_ptr<const std::string> code;
        std::uint64_t senderStep = 0;
    };

    void startIfNew(NodeContext& context);
    void send(NodeContext& context, OutgoingMessage outgoing) const;
    void keepUpdate(NodeContext& context, const ModelMessage& message);
    [[nodiscard]] const Update* currentUpdateOf(int worker) const;
    void continueRound(NodeContext& context);
    void finishRound(NodeContext& context);
    void beginVersion(NodeContext& context, Version version);
    [[nodiscard]] bool hasRoomToSend(const NodeContext& context) const;

    double m_density;
    int m_workers;
    double m_timeoutS;
    FlatArray m_shared;    ///< s; empty until the worker first steps or receives.
    FlatArray m_residual;  ///< e; as long as m_shared.
    /// s + e/M during a step, and otherwise empty. As a separate copy, it lets a newer model be adopted during a step.
    FlatArray m_gradientPoint;
    Version m_version;
    /// The updates for this and newer versions, by sender. The worker waits while its own is among them.
    std::map<int, std::map<Version, Update>> m_updates;
    WorkerSet m_sentTo;             ///< This worker, and those to which it has sent its latest update.
    std::uint32_t m_waitCount = 0;  ///< Distinguishes the current timer from those of earlier waits.
    bool m_hasRequested = false;    ///< True if a newer model has been requested since the version last changed.
};

}  // namespace gossip

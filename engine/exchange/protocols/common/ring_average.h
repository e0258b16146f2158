// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/protocol.h"

#include <functional>
#include <vector>

namespace gossip {

/// One worker's side of averaging all parameters by ring all-reduce (Patarasuk and Yuan, "Bandwidth optimal all-reduce
/// algorithms for clusters of workstations", 2009). The array is split into n chunks. In n − 1 steps (reduce-scatter),
/// each worker adds its own values to the chunk from its predecessor and forwards it; in n − 1 more steps (all-gather),
/// the finished chunks circulate. Each worker sends 2(n − 1) messages, or 2(n − 1)/n arrays, per average. The average
/// is a barrier: no worker continues until all have contributed.
///
/// Fault handling: the participants form a versioned Membership. A worker that restarts after a crash raises the
/// version, and any worker that sees a newer version restarts the average in progress. Messages also carry the sender's
/// round and rank (the size of its group): a worker that is behind requests the sender's state, and one that is ahead
/// sends its own. When a timeout expires, unreachable workers are excluded; they are readmitted at the first average at
/// which they are reachable. The larger group's state then wins, and on a tie that of the group with worker 0. Without
/// a timeout, the average waits indefinitely.
class RingAverage {
public:
    /// Hooks into the owning protocol. The phase is that protocol's position within a round; it is transferred along
    /// with the model state.
    struct Callbacks {
        std::function<std::uint32_t()> phase;  ///< Returns the current phase, to be sent with the state.
        /// Called after adopting another worker's state, or after a restart.
        std::function<void(NodeContext&, std::uint32_t phase)> onStateReplaced;
        /// Called when the parameters are the mean and the worker has been resumed.
        std::function<void(NodeContext&)> onAveraged;
    };
    RingAverage(int workers, double timeoutS, Callbacks callbacks);

    /// Starts an average with the current parameters and suspends the worker until it completes.
    void begin(NodeContext& context);
    [[nodiscard]] bool isActive() const { return m_active; }
    /// Sends the membership and this worker's round to all members, so that those that are behind request its state.
    /// For protocols in which the next average could not otherwise be reached.
    void announce(NodeContext& context);
    /// Adopts a state that was deferred because a step was in progress. Call at the start and the end of each step.
    void processDeferred(NodeContext& context);
    [[nodiscard]] std::uint32_t round() const { return m_round; }
    /// Moves the mean into \p mean without copying it, and reuses that array's memory. Call only from `onAveraged`.
    void takeMean(FlatArray& mean) { mean.swap(m_work); }

    [[nodiscard]] static bool handles(const ModelMessage& message);
    /// See Protocol::isValidMessage().
    [[nodiscard]] static bool isValidMessage(const ModelMessage& message, std::size_t size);

    // The owning protocol forwards its hooks to these functions.
    void receive(NodeContext& context, ModelMessage message);
    void onRejected(NodeContext& context, ModelMessage message);
    void onTimer(NodeContext& context, std::uint32_t token);
    void restoreState(NodeContext& context, const ModelMessage& message);
    void answerRejoin(NodeContext& context, int rejoiner);
    void onCrash();
    void onRestart(NodeContext& context);
    void serialize(Archive& archive);

private:
    [[nodiscard]] bool isNewer(const Membership& other) const;
    [[nodiscard]] std::uint32_t nextVersion(const NodeContext& context) const;
    void setMembership(std::uint32_t version, WorkerSet nodes);
    void start(NodeContext& context);
    void setTimer(NodeContext& context);
    void sendStep(NodeContext& context);
    void processChunk(NodeContext& context, ModelMessage& message);
    void processBufferedChunks(NodeContext& context);
    void finish(NodeContext& context);
    void adoptMembership(NodeContext& context, const ModelMessage& message);
    void requestState(NodeContext& context, int node);
    /// The next member in the ring, skipping this worker.
    [[nodiscard]] int successorOf(const NodeContext& context, int node) const;
    /// Asks the successor of \p node after a pause, because its state was unusable.
    void scheduleStateRequest(NodeContext& context, int node);
    void sendState(NodeContext& context, int to);
    void adoptState(NodeContext& context, const ModelMessage& message);
    /// Even and at least 2; NeighborRounds uses the odd tokens.
    [[nodiscard]] std::uint32_t timerToken() const { return std::uint32_t(2 * m_starts); }

    int m_workers;
    double m_timeoutS;
    Callbacks m_callbacks;
    std::shared_ptr<const Membership> m_members;
    std::uint32_t m_round = 0;  ///< Number of completed averages.
    bool m_active = false;
    std::uint32_t m_step = 0;  ///< Index of the next expected chunk, out of 2(n − 1).
    /// m_step when the timer was set; no progress since then means that a member is missing.
    std::uint32_t m_stepAtTimer = 0;
    std::uint32_t m_restarts = 0;  ///< Restarts of this average after timeouts; each doubles the next wait.
    std::uint64_t m_starts = 0;    ///< Distinguishes the current timer from those of earlier starts.
    FlatArray m_work;              ///< This worker's contribution, replaced chunk by chunk with sums and then means.
    std::vector<ModelMessage> m_early;    ///< Chunks that arrived before their turn.
    std::optional<ModelMessage> m_state;  ///< Another worker's state, deferred until the current step ends.
    int m_askNext = -1;                   ///< Worker to ask next after a newer state arrived corrupt, or −1.
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/registration.h"

#include <vector>

namespace gossip {

/// Base class of the protocols that average all parameters every few steps by ring all-reduce (Patarasuk and Yuan,
/// "Bandwidth optimal all-reduce algorithms for clusters of workstations", 2009). The array is split into n chunks. In
/// n − 1 steps (reduce-scatter), each worker adds its own values to the chunk from its predecessor and forwards it; in
/// n − 1 more steps (all-gather), the finished chunks circulate. Each worker sends 2(n − 1) messages, or 2(n − 1)/n
/// arrays, per average. The average is a barrier: no worker continues until all have contributed.
///
/// Fault handling: the participants form a versioned Membership. A worker that restarts after a crash raises the
/// version, and any worker that sees a newer version restarts the average in progress. Messages also carry the sender's
/// round and rank (the size of its group): a worker that is behind requests the sender's state, and one that is ahead
/// sends its own. When a timeout expires, unreachable workers are excluded; they are readmitted at the first average at
/// which they are reachable. The larger group's state then wins, and on a tie that of the group with worker 0. Without
/// a timeout, the average waits indefinitely.
class RingAverage : public Protocol {
public:
    RingAverage(int period, int workers);

    void beforeStep(Worker& worker) override;
    void afterStep(Worker& worker) override;
    [[nodiscard]] bool accepts(const Message& message, std::size_t size) const override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void sendState(Worker& worker, int to) override;
    void serialize(Archive& archive) override;

protected:
    [[nodiscard]] std::uint32_t round() const { return m_round; }  ///< Returns the number of completed averages.
    /// Returns the number of steps in all rounds so far, on which the members agree.
    [[nodiscard]] std::uint32_t commonStep() const { return m_round * m_period + m_phase; }
    /// Sends the membership and this worker's round to all members, so that those that are behind request its state.
    /// For protocols in which the next average could not otherwise be reached.
    void announce(Worker& worker);
    /// Moves the mean into \p mean without copying it, and reuses that array's memory. Call only from onAveraged().
    void takeMean(FlatArray& mean) { mean.swap(m_work); }

private:
    virtual void afterLocalStep(Worker&) {}   ///< Called after each step that does not start an average.
    virtual void onAveraged(Worker&) {}       ///< Called when the parameters have become the mean.
    virtual void onStateReplaced(Worker&) {}  ///< Called after adopting another worker's state, or after a restart.

    /// Starts an average with the current parameters and makes the worker wait until it completes.
    void begin(Worker& worker);
    /// Adopts a state that was deferred because a step was in progress.
    void processDeferred(Worker& worker);
    void resumeAtPhase(Worker& worker, std::uint32_t phase);
    void onRejected(Worker& worker, Message message);
    void onTimer(Worker& worker, std::uint32_t token);
    void rejoin(Worker& worker, const Message* reply);
    [[nodiscard]] bool isNewer(const Membership& other) const;
    [[nodiscard]] std::uint32_t nextVersion(const Worker& worker) const;
    void setMembership(std::uint32_t version, WorkerSet workers);
    void start(Worker& worker);
    void setTimer(Worker& worker);
    void sendStep(Worker& worker);
    void processChunk(Worker& worker, Message& message);
    void processBufferedChunks(Worker& worker);
    void finish(Worker& worker);
    void adoptMembership(Worker& worker, const Message& message);
    void requestState(Worker& worker, int peer);
    /// The next member in the ring, skipping this worker.
    [[nodiscard]] int successorOf(const Worker& worker, int peer) const;
    /// Asks the successor of \p peer after a pause, because its state was unusable.
    void scheduleStateRequest(Worker& worker, int peer);
    void adoptState(Worker& worker, const Message& message);
    /// Even and at least 2; NeighborRounds uses the odd tokens.
    [[nodiscard]] std::uint32_t timerToken() const { return std::uint32_t(2 * m_starts); }

    std::uint32_t m_period;
    std::uint32_t m_phase = 0;  ///< Local steps since the last average.
    std::shared_ptr<const Membership> m_members;
    std::uint32_t m_round = 0;  ///< Number of completed averages.
    bool m_active = false;
    std::uint32_t m_step = 0;  ///< Index of the next expected chunk, out of 2(n − 1).
    /// m_step when the timer was set; no progress since then means that a member is missing.
    std::uint32_t m_stepAtTimer = 0;
    std::uint32_t m_restarts = 0;    ///< Restarts of this average after timeouts; each doubles the next wait.
    std::uint64_t m_starts = 0;      ///< Distinguishes the current timer from those of earlier starts.
    FlatArray m_work;                ///< This worker's contribution, replaced chunk by chunk with sums and then means.
    std::vector<Message> m_early;    ///< Chunks that arrived before their turn.
    std::optional<Message> m_state;  ///< Another worker's state, deferred until the current step ends.
    int m_askNext = -1;              ///< Worker to ask next after a newer state arrived corrupt, or −1.
};

/// Returns the traffic of one ring all-reduce every \p steps steps: each worker sends 2(M − 1) chunks of 1/M of the
/// model.
inline ExpectedTraffic ringAllReduceTraffic(const TrafficInputs& run, double steps)
{
    return trafficOf(2.0 * (run.workers - 1) / steps, run.modelBytes / run.workers);
}

}  // namespace gossip

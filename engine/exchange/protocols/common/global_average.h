// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/common/collective.h"
#include "engine/exchange/protocols/registration.h"

#include <optional>
#include <utility>
#include <vector>

namespace gossip {

/// Base class of the protocols in which all workers average an array every few steps, by one of the algorithms of
/// Collective. The average is a barrier: no worker continues until all have contributed. A worker is scored by its
/// model after the last average, and keeps two such models, because the workers do not finish a round at the same
/// instant.
///
/// Intervention handling: the participants form a versioned Membership. A worker that restarts after a crash raises the
/// version, and any worker that sees a newer version restarts the average in progress. Messages also carry the sender's
/// round and precedence (mainly the size of its group): a worker that is behind requests the sender's state, and one
/// that is ahead sends its own. When a timeout expires, unreachable workers are excluded; they are readmitted at the
/// first average at which they are reachable. The larger group's state then wins, and on a tie that of the group with
/// worker 0. Without a timeout, the average waits indefinitely.
class GlobalAverage : public Protocol {
public:
    /// The header of a part of the array in one stage of an average.
    struct ChunkHeader {
        Collective collective = Collective::ring;
        std::uint32_t round = 0;
        std::uint32_t stage = 0;
        float learningRate = 0.0F;  ///< See Operand.

        void serialize(Archive& archive);
    };
    /// The header of a worker's state. Without values, the message asks for the receiver's state.
    struct StateHeader {
        std::uint32_t round = 0;
        std::uint32_t phase = 0;  ///< Local steps since the last average.

        void serialize(Archive& archive) { archive(round, phase); }
    };
    using Headers = HeaderTypes<ChunkHeader, StateHeader>;

    /// \param period  The number of steps from one average to the next.
    GlobalAverage(int period, Collective collective, int workers);

    void beforeStep(Worker& worker) override;
    void afterStep(Worker& worker) override;
    [[nodiscard]] bool accepts(const Message& message, std::size_t size) const override;
    void receive(Worker& worker, Message message) override;
    void handle(Worker& worker, const Notice& notice) override;
    void sendState(Worker& worker, int to) override;
    [[nodiscard]] bool averagesOnlySharedModels(const RunConstants& run) const override;
    [[nodiscard]] ProtocolState state() const override;
    void serialize(Archive& archive) override;

protected:
    /// Returns the number of steps in all rounds so far, on which the members agree.
    [[nodiscard]] std::uint32_t commonStep() const { return m_round * m_period + m_phase; }
    /// Sends the membership and this worker's round to all members, so that those that are behind request its state.
    /// For protocols in which the next average could not otherwise be reached.
    void announce(Worker& worker);
    /// Returns true if the membership has changed since the last completed average. The members of an average agree on
    /// this.
    [[nodiscard]] bool isNewGroup() const { return m_isNewGroup; }
    /// Makes the next average that this worker begins one of a new group.
    void requestNewGroup() { m_wantsNewGroup = true; }

    /// What a worker puts into an average, or gets out of it.
    struct Operand {
        std::span<const float> values;  ///< As long as the parameters.
        float learningRate = 0.0F;      ///< For an average of gradients. The result has that of the first member.
    };
    /// Called whenever an average starts or restarts.
    virtual Operand contribution(Worker& worker) { return {worker.parameters()}; }
    /// Makes the result of an average the worker's parameters.
    virtual void applyMean(Worker& worker, const Operand& mean);

private:
    /// Returns true if the average that has just been applied is to be followed by another one instead of a step.
    [[nodiscard]] virtual bool hasMoreToAverage() const { return false; }
    virtual void afterLocalStep(Worker&) {}   ///< Called after each step that does not start an average.
    virtual void onStateReplaced(Worker&) {}  ///< Called after adopting another worker's state, or after a restart.

    // --- Averaging ---

    /// Starts an average and makes the worker wait until it completes.
    void beginAverage(Worker& worker);
    /// Starts the average from its first stage. A timeout or a change of the membership leads to another attempt.
    void startAttempt(Worker& worker);
    Collective collectiveOf(const Worker& worker);
    void sendStage(Worker& worker);
    /// Completes every stage whose chunks have all arrived.
    void processBufferedChunks(Worker& worker);
    /// Works all chunks of the current stage into m_work.
    void combineChunks(const Worker& worker, Collective collective, std::span<Message> messages);
    /// Returns the part of m_work that corresponds to what \p from sends to \p to in the current stage.
    std::span<float> workChunk(Collective collective, int from, int to);
    void addRingChunk(const Worker& worker, const Message& message);
    /// Completes the first stage of a sharded exchange, or the only stage of a direct one.
    /// \param messages  One from each other member, in ascending order.
    void averageChunks(const Worker& worker, std::span<const Message> messages);
    /// Completes the second stage of a sharded exchange, in which each other member sends the mean of its chunk.
    void gatherMeans(const Worker& worker, std::span<const Message> messages);
    void finishAverage(Worker& worker);
    /// Buffers a chunk, unless it is obsolete, malformed or repeated.
    void keepChunk(Worker& worker, Message message);

    // --- Membership ---

    [[nodiscard]] bool isNewer(const Membership& other) const;
    [[nodiscard]] std::uint32_t nextVersion(const Worker& worker) const;
    void setMembership(std::uint32_t version, WorkerSet workers);
    /// Adopts the sender's newer membership. Whichever of the two workers is behind then gets the other's state.
    void adoptMembership(Worker& worker, const Message& message);

    // --- Catching up with another worker's state ---

    /// Returns the precedence and the round of this worker's state. Of two states, the one with the greater pair
    /// prevails.
    [[nodiscard]] std::pair<std::uint32_t, std::uint32_t> ownPriority() const
    {
        return {m_members->precedence, m_round};
    }
    void requestState(Worker& worker, int peer);
    /// Asks the successor of \p peer after a pause, because its state was unusable.
    void scheduleStateRequest(Worker& worker, int peer);
    /// Returns the next member in the ring, skipping this worker.
    [[nodiscard]] int successorOf(const Worker& worker, int peer) const;
    /// Adopts a state that was deferred because a step was in progress.
    void processDeferred(Worker& worker);
    void adoptState(Worker& worker, const Message& message);
    /// Continues from a replaced state, which is \p phase local steps past the last average.
    void resumeAtPhase(Worker& worker, std::uint32_t phase);

    // --- Faults ---

    void onRejected(Worker& worker, Message message);
    /// \param reply  A peer's state, or null if no peer has replied.
    void rejoin(Worker& worker, const Message* reply);
    void onTimer(Worker& worker, std::uint32_t token);
    void setTimer(Worker& worker);
    /// Even and at least 2; NeighborRounds uses the odd tokens.
    [[nodiscard]] std::uint32_t timerToken() const { return std::uint32_t(2 * m_attempts); }

    std::uint32_t m_period;
    Collective m_collective;  ///< As the scenario gives it, until collectiveOf() has made its choice.
    /// Local steps since the last average. It stays at m_period during an average, which tells a worker that adopts
    /// this state to join the average at once.
    std::uint32_t m_phase = 0;
    std::shared_ptr<const Membership> m_members;
    std::uint32_t m_round = 0;  ///< Number of completed averages.
    bool m_isAveraging = false;
    bool m_isNewGroup = false;
    bool m_wantsNewGroup = false;
    std::uint32_t m_stage = 0;  ///< The stage of the collective whose chunks are expected.
    /// m_stage when the timer was set; no progress since then means that a member is missing.
    std::uint32_t m_stageAtTimer = 0;
    int m_stalledTimeouts = 0;     ///< Timeouts in a row without progress. A resumed run counts them anew.
    std::uint32_t m_restarts = 0;  ///< Restarts of this average after timeouts; each doubles the next wait.
    std::uint64_t m_attempts = 0;  ///< Distinguishes the current timer from those of earlier attempts.
    FlatArray m_work;              ///< This worker's contribution, replaced chunk by chunk with sums and then means.
    float m_learningRate = 0.0F;
    FlatArray m_sum;     ///< Scratch space.
    FlatArray m_latest;  ///< The parameters after the last average; empty if there was none.
    FlatArray m_previous;
    std::vector<Message> m_bufferedChunks;   ///< Chunks whose stage is not complete yet.
    std::optional<Message> m_deferredState;  ///< Another worker's state, deferred until the current step ends.
    /// The worker to ask next, after a newer state has arrived corrupt. While it is set, this worker knows that it is
    /// behind, and asks one member after another until it adopts a state or completes an average.
    std::optional<int> m_askNext;
};

}  // namespace gossip

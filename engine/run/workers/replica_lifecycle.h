// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/intervention_command.h"
#include "engine/run/workers/model_progress.h"
#include "engine/run/workers/replica_context.h"

#include <atomic>
#include <cstdint>
#include <optional>
#include <vector>

namespace gossip {

/// After an outage, a side discards its models if the other has taken this many times as many steps. It is a chosen
/// margin. A lower one discards the work of a side that is nearly as far, and a higher one mixes in staler models.
inline constexpr double kClearlyMoreSteps = 1.4;

/// Applies changes to the active faults and makes replicas crash, diverge and rejoin accordingly.
///
/// A restarted replica copies the most trained model that it can reach, and continues from its own if none is better.
/// As long as it is behind (see ModelProgress), it restarts again whenever a more trained model comes within reach. Its
/// stale model is thus gone before any protocol could merge it, however much that protocol would trust it.
///
/// Threading: thread-safe. The caller must not hold a replica's lock, except where a function requires it.
class ReplicaLifecycle {
public:
    explicit ReplicaLifecycle(GroupState& shared);

    /// Applies and logs a command.
    /// \return The faults that started and ended. The caller must later call expire() for those that started with a
    /// duration (`forS`).
    ActiveInterventions::Change apply(const InterventionCommand& command, double nowS, Outbox& outbox);
    /// Immediately ends those of the faults \p ids that are still active, and returns which ended.
    ActiveInterventions::Change expire(const std::vector<std::uint64_t>& ids, double nowS, Outbox& outbox);
    /// Activates the faults of a resumed run, and takes down the replicas that they keep down.
    void restoreInterventions(std::vector<InterventionInstance> instances, double nowS);
    /// Handles a timed-out state request: if the replica is still rejoining, asks the next peer.
    void retryRejoin(const RejoinTicket& ticket, double nowS, Outbox& outbox);

    /// Repeats the state requests that were refused or may have been lost, without waiting for their timeouts.
    /// \param changedRanks  Bit mask of the nodes whose connection has just been lost or established.
    void repeatStateRequests(std::uint64_t changedRanks, double nowS, Outbox& outbox);

    /// While a late-joining process is away, its replicas count as crashed. Afterward they rejoin as after a crash or,
    /// if no replica is alive, each continues from its own state.
    void setAway(bool isAway, double nowS, Outbox& outbox);

    /// Stops the live local replicas, because the others have trained much further during an outage and would be pulled
    /// back by these models. Unlike in a crash, the replicas keep their sum-weight. Call adoptModels() next.
    /// \param outdatedRanks  Bit mask of the nodes that have fallen behind together, including this one.
    void discardModels(std::uint64_t outdatedRanks, double nowS);
    /// Makes the replicas that discardModels() has stopped rejoin with a model from a node that is not outdated.
    void adoptModels(double nowS, Outbox& outbox);

    /// Marks a replica whose parameters are no longer finite as diverged.
    void diverge(Replica& replica, double nowS) GOSSIP_REQUIRES(replica.mutex);
    /// Returns true if a rejoining replica may continue from the model of \p peer.
    [[nodiscard]] bool mayAdopt(const Replica& rejoiner, int peer) const GOSSIP_REQUIRES(rejoiner.mutex);
    /// Completes a rejoin with the model that a peer has sent.
    void restoreState(Replica& replica, RoutedMessage& message, ReplicaContext& context) GOSSIP_REQUIRES(replica.mutex);

    [[nodiscard]] const ModelProgress& progress() const { return m_progress; }
    void serialize(Archive& archive) { archive(m_progress); }

private:
    /// Which replicas count as sources of a model. A returning replica is not running, although no fault keeps it down.
    enum class Sources { live, liveOrReturning };

    template <class Mutate>
    ActiveInterventions::Change changeInterventions(const Mutate& mutate, const std::vector<int>& revived, double nowS,
                                                    Outbox& outbox);
    ActiveInterventions::Change intervene(const Intervention& intervention, double nowS, Outbox& outbox);
    void syncReplicasWithInterventions(const std::vector<int>& revived, double nowS, Outbox& outbox);
    void applyInterventionsTo(Replica& replica, const ActiveInterventions& interventions, double nowS)
        GOSSIP_REQUIRES(replica.mutex);
    /// Stops a replica, moves its sum-weight to the ledger, and invalidates its step in progress.
    /// \return The sum-weight that the replica held, with its inbox.
    double takeDown(Replica& replica, ReplicaState newState, double nowS) GOSSIP_REQUIRES(replica.mutex);
    void discardModel(Replica& replica, double nowS) GOSSIP_REQUIRES(replica.mutex);
    void discardModelsAfter(const InterventionInstance& dropout, const ActiveInterventions& others);
    void dropStaleModel(Replica& replica, double nowS) GOSSIP_REQUIRES(replica.mutex);
    /// Returns the highest count of ModelProgress among \p replica and the sources that it can reach.
    [[nodiscard]] std::uint64_t mostStepsInReach(const Replica& replica, Sources sources) const
        GOSSIP_REQUIRES(replica.mutex);
    void rejoin(Replica& replica, double nowS, Outbox& outbox);
    [[nodiscard]] bool prepareToAskAgain(Replica& replica, std::uint64_t changedRanks);
    [[nodiscard]] double stateRequestTimeoutS() const;
    void askNextPeer(Replica& rejoiner, double nowS, Outbox& outbox);
    [[nodiscard]] std::optional<int> nextPeerToAsk(Replica& rejoiner) GOSSIP_REQUIRES(rejoiner.mutex);
    [[nodiscard]] std::vector<int> peersToAsk(int rejoiner) const;
    [[nodiscard]] bool isWorthAsking(const Replica& rejoiner, int peer, std::uint64_t wantedSteps) const
        GOSSIP_REQUIRES(rejoiner.mutex);
    void restartFromOwnState(Replica& rejoiner, ReplicaContext& context) GOSSIP_REQUIRES(rejoiner.mutex);
    /// \param source  The peer that has sent the model, as scenarios number it, or nullopt if there was none.
    void finishRejoin(Replica& replica, ReplicaContext& context, std::optional<int> source)
        GOSSIP_REQUIRES(replica.mutex);

    GroupState& m_shared;
    const bool m_hasProbability;  ///< True if the protocol has an exchange probability.
    ModelProgress m_progress;
    std::atomic<bool> m_isAway{false};             ///< See setAway().
    std::atomic<bool> m_skipStateRequests{false};  ///< While true, rejoining replicas keep their own state.
};

}  // namespace gossip

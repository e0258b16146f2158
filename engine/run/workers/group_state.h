// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/network/network.h"
#include "engine/exchange/topology/topology.h"
#include "engine/run/workers/group_driver.h"
#include "engine/run/workers/lost_weight_ledger.h"
#include "engine/run/workers/rank_mask.h"
#include "engine/run/workers/replica.h"
#include "engine/run/workers/step_counter.h"
#include "engine/run/workers/timeout.h"
#include "engine/run/workers/transport.h"

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace gossip {

/// Returns the highest worker speed.
double maxWorkerSpeed(const WorkersSpec& workers);

/// The inputs from which a worker group is constructed.
struct GroupSetup {
    const Scenario& scenario;  ///< Copied by the worker group.
    std::shared_ptr<const WorkFactory> work;
    GroupListener& listener;
    WeightLedger& ledger;
    Placement placement = {};
};

/// The state shared by all components of a WorkerGroup: the replicas, the network between them, and the active faults.
///
/// Threading: thread-safe, except that a replica's guarded fields need its lock. There is one lock per replica, and no
/// call holds two, except that GroupView::useSynchronizedModels() takes a second one with a higher worker number.
struct GroupState {
    GroupState(const GroupSetup& setup, GroupDriver& owner);

    [[nodiscard]] int workers() const { return scenario.workers.count; }
    /// Returns the server's replica number, or nullopt if the protocol has no server.
    [[nodiscard]] std::optional<int> server() const
    {
        return int(replicas.size()) > workers() ? std::optional(workers()) : std::nullopt;
    }
    /// Returns the number by which scenarios and events refer to a replica (kServerReplica for the server).
    [[nodiscard]] int scenarioId(int replica) const { return replica == workers() ? kServerReplica : replica; }
    [[nodiscard]] Replica& at(int replica) const { return *replicas[std::size_t(replica)]; }
    [[nodiscard]] std::span<const std::unique_ptr<Replica>> workerReplicas() const
    {
        return {replicas.data(), std::size_t(workers())};
    }
    [[nodiscard]] const Topology& topologyAt(double timeS) const
    {
        return topologies[scenario.topologyChangeCountAt(timeS)];
    }
    /// Returns true if the node of \p replica receives from the node of \p other over the real network.
    [[nodiscard]] bool receivesFrom(int replica, int other) const
    {
        return !hasRank(at(replica).unreachableRanks, placement.rank(other));
    }
    /// Returns false if the protocol never sends, or if every worker has the exchange probability 0.
    [[nodiscard]] bool doesAnyWorkerExchange(const ActiveInterventions& interventions) const;
    [[nodiscard]] double epochsDone() const;
    /// Returns false if \p rejoiner has discarded its model, and that of \p peer is just as outdated.
    [[nodiscard]] bool mayAdoptFrom(const Replica& rejoiner, int peer) const GOSSIP_REQUIRES(rejoiner.mutex)
    {
        return !rejoiner.keptWeight || !hasRank(outdatedRanks, placement.rank(peer));
    }
    /// Passes the replica's protocol one of the notices that only inform, and discards what it sends in response.
    void inform(Replica& replica, const Notice& notice, double nowS) GOSSIP_REQUIRES(replica.mutex);
    /// Gives a live replica its own message back. Returns false if its protocol has no sum-weights or the values are
    /// unusable.
    bool returnMessage(Replica& replica, RoutedMessage& message, double nowS) GOSSIP_REQUIRES(replica.mutex);
    /// Like returnMessage(), for \p weight on the replica's current model.
    bool returnWeight(Replica& replica, const SumWeight& weight, double nowS) GOSSIP_REQUIRES(replica.mutex);

    /// Returns an immutable snapshot of the active and past faults. The pointer changes whenever they do.
    [[nodiscard]] std::shared_ptr<const ActiveInterventions> activeInterventions() const;
    void setActiveInterventions(std::shared_ptr<const ActiveInterventions> now);
    /// Returns the worker's step time relative to the fastest worker's.
    [[nodiscard]] double slowFactor(int worker) const;

    const Scenario scenario;
    const std::shared_ptr<const WorkFactory> work;
    const RunConstants constants;
    const std::span<const HeaderType* const> headerTypes;
    GroupDriver& driver;
    GroupListener& listener;
    WeightLedger& ledger;
    const Placement placement;
    const std::vector<Topology> topologies;  ///< The initial topology, then one for each change.
    Network network;
    ArrayPool arrays;  ///< Provides the messages' arrays; must outlive the replicas' inboxes.
    std::vector<std::unique_ptr<Replica>> replicas;  ///< Indexed by replica number; the server, if any, is last.
    StepCounter steps;
    const bool exchanges;       ///< False if the protocol never sends.
    const double exchangeRate;  ///< See exchangesPerStep().
    /// The step count of each replica. They are stored contiguously, because other replicas read them often.
    std::vector<std::atomic<std::uint64_t>> stepsByReplica;

    Timeout timeout;
    std::atomic<bool> hasDropouts{false};    ///< As in activeInterventions(), but it takes no lock.
    std::atomic<double> pushFactor{1.0};     ///< See Worker::pushFactor().
    std::atomic<double> lastProgressS{0.0};  ///< Time of the latest step end or message arrival.
    std::atomic<std::uint64_t> rejected{0};  ///< Number of messages with non-finite values.
    /// Number of pairwise exchanges whose reply was lost permanently.
    std::atomic<std::uint64_t> lostExchangeReplies{0};
    std::atomic<std::uint64_t> lostToPartitions{0};  ///< This and the next three count this process's lost messages.
    std::atomic<std::uint64_t> lostToDropouts{0};
    std::atomic<std::uint64_t> lostToCrashes{0};
    std::atomic<std::uint64_t> lostAtRandom{0};
    /// By rank: the bit mask of the nodes whose reports are overdue there, as far as this process knows.
    std::array<std::atomic<std::uint64_t>, 64> missedRanks{};
    /// Grows after the faults, the state of a replica or the links between the nodes may have changed.
    std::atomic<std::uint64_t> changeCount{0};
    std::atomic<std::uint64_t> outdatedRanks{0};  ///< Bit mask; see ReplicaLifecycle::discardModels().
    /// Held while the faults change and replicas are updated. Acquired before any other lock.
    mutable Mutex interventionChangeMutex;

private:
    void createReplicas();
    void addReplica(FlatArray x, std::unique_ptr<LocalWork> localWork, std::unique_ptr<Protocol> protocol);
    [[nodiscard]] FlatArray initialParameters(int worker) const;
    [[nodiscard]] FlatArray meanInitialParameters() const;

    double m_maxSpeed;
    mutable Mutex m_activeInterventionsMutex;  ///< No other lock is acquired while this one is held.
    std::shared_ptr<const ActiveInterventions> m_activeInterventions GOSSIP_GUARDED_BY(m_activeInterventionsMutex);
};

}  // namespace gossip

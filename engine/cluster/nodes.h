// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/host.h"
#include "cluster/replica.h"
#include "cluster/step_count.h"
#include "cluster/transport.h"
#include "core/fetch.h"
#include "network/network.h"

#include <gossip/disturbances.h>
#include <gossip/mutex.h>
#include <gossip/topology.h>

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

namespace gossip {

/// The highest of the workers' speeds.
double fastestOf(const WorkersSpec& workers);

/// What a cluster is made of.
struct ClusterSetup {
    const Scenario& scenario;  ///< copied
    std::shared_ptr<const WorkFactory> work;
    ClusterListener& listener;
    WeightLedger& ledger;
    Placement placement = {};
};

/// The nodes of a cluster and what lies between them: what all its parts work on.
///
/// Threading: safe from every thread; what a replica guards needs its lock. One lock per replica, no call holds two.
struct Nodes {
    Nodes(const ClusterSetup& setup, ClusterHost& owner);

    [[nodiscard]] int workers() const { return scenario.workers.count; }
    /// Node number of the server; empty: the protocol has none.
    [[nodiscard]] std::optional<int> server() const
    {
        return int(replicas.size()) > workers() ? std::optional(workers()) : std::nullopt;
    }
    /// As scenarios and events name it.
    [[nodiscard]] int named(int node) const { return node == workers() ? kServerNode : node; }
    [[nodiscard]] Replica& at(int node) const { return *replicas[std::size_t(node)]; }
    [[nodiscard]] std::span<const std::unique_ptr<Replica>> trainers() const
    {
        return {replicas.data(), std::size_t(workers())};
    }
    [[nodiscard]] const Topology& topologyAt(double timeS) const
    {
        return topologies[scenario.topologyChangesBy(timeS)];
    }
    /// As far as real lines go.
    [[nodiscard]] bool hears(int node, int other) const { return (at(node).deafTo >> placement.host(other) & 1U) == 0; }
    [[nodiscard]] double epochsDone() const;
    /// Asks for what a step or a message will touch of a node: where there are many, it lies far away in memory.
    void fetchSoon(int node, bool isStep, Nearness nearness) const;

    /// What is and was in force: another value whenever something has changed.
    [[nodiscard]] std::shared_ptr<const Disturbances> disturbances() const;
    void setDisturbances(std::shared_ptr<const Disturbances> now);
    /// 1: as fast as the others. A trace counts as of the newest step or message.
    [[nodiscard]] double slowFactor(int worker) const;

    const Scenario scenario;
    const std::shared_ptr<const WorkFactory> work;
    ClusterHost& host;
    ClusterListener& listener;
    WeightLedger& ledger;
    const Placement placement;
    const std::vector<Topology> topologies;  ///< the first one, and that of each change
    Network network;
    ArrayPool arrays;                                ///< lends the messages' arrays; outlives the replicas' inboxes
    std::vector<std::unique_ptr<Replica>> replicas;  ///< by node number: a server stands behind the workers
    StepCount steps;
    const bool exchanges;                             ///< the protocol ever sends
    std::vector<std::atomic<std::uint64_t>> stepsOf;  ///< by node; side by side, as others look at them in passing

    std::atomic<double> lastProgressS{0.0};  ///< when a step ended or a message arrived
    std::atomic<std::uint64_t> rejected{0};  ///< messages whose values were not finite
    std::atomic<std::uint64_t> halvesLost{0};
    mutable Mutex changing;  ///< held while what is in force changes and all follow it; before any other lock

private:
    [[nodiscard]] FlatArray startOf(int worker) const;
    [[nodiscard]] FlatArray meanStart() const;

    /// Where a replica and what it points to are.
    struct Parts {
        const void* replica;
        const Protocol* protocol;
        const void* work;
        const void* x;
    };
    std::vector<Parts> m_parts;
    double m_fastest;              ///< of the workers' speeds
    mutable Mutex m_inForceMutex;  ///< no other is taken meanwhile
    std::shared_ptr<const Disturbances> m_inForce GUARDED_BY(m_inForceMutex);
};

}  // namespace gossip

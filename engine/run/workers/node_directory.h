// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/nodes.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace gossip {

/// The status of a node, which the process that hosts it reports to the other processes.
struct NodeReport {
    int node = 0;
    ReplicaState state = ReplicaState::running;
    bool suspended = false;
    double waitedS = 0.0;
    float newestLoss = 0.0F;
    StepStatistics tally;  ///< Cumulative since the process started.
    int inbox = 0;
    std::optional<SumWeight> weight;
    std::optional<double> probability;
};

/// The protocol of a proxy for a remote node. It does nothing and answers queries from the latest NodeReport.
class ProxyProtocol : public Protocol {
public:
    [[nodiscard]] ProtocolState state() const override { return {newest.inbox, newest.weight, newest.probability}; }
    void serialize(Archive&) override {}

    NodeReport newest;
};

/// Maintains the proxies of nodes that other processes host. A proxy is a Replica that does no work and has a model
/// only if one was sent to an observer. Protocols and ClusterView query it like any other replica and get the last
/// reported values.
/// Threading: one thread at a time, which must not hold a replica's lock.
class NodeDirectory {
public:
    explicit NodeDirectory(Nodes& nodes) : m_nodes(nodes) {}

    /// Returns a report for each local node.
    [[nodiscard]] std::vector<NodeReport> localReports(double nowS) const;
    /// Returns the step count of every node, as far as this process knows it.
    [[nodiscard]] std::vector<std::uint64_t> steps() const;

    /// Updates the proxy of a remote node.
    /// \param unreachableHosts  See Replica::unreachableHosts.
    void updateProxy(const NodeReport& report, std::uint64_t unreachableHosts, double nowS);
    /// Records that a node has done at least \p steps steps. A crashed local node continues from the count of the
    /// process that hosted it before.
    void updateSteps(int node, std::uint64_t steps, double nowS);
    /// Marks all nodes of \p host as crashed until they are reported again.
    void markHostDown(int host);
    /// Sets the model of a remote node for the next snapshot.
    void setRemoteModel(int node, FlatArray x);

private:
    Nodes& m_nodes;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/nodes.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace gossip {

/// What a process tells others of a node that it holds.
struct NodeReport {
    int node = 0;
    Life life = Life::running;
    bool held = false;
    double waitedS = 0.0;
    float newestLoss = 0.0F;
    Tally tally;  ///< since the process began
    int inbox = 0;
    std::optional<SumWeight> weight;
    std::optional<double> probability;
};

/// Of a stand-in: does nothing, and answers what was heard last.
class HeardProtocol : public Protocol {
public:
    [[nodiscard]] int waitingModels() const override { return newest.inbox; }
    [[nodiscard]] std::optional<SumWeight> sumWeight() const override { return newest.weight; }
    [[nodiscard]] std::optional<double> probability() const override { return newest.probability; }

    NodeReport newest;
};

/// Keeps the stand-ins of nodes that other processes hold. A stand-in has no work, and a model only where an observer
/// was shown one; protocols and ClusterView ask it as any replica, and get what was heard last.
/// Threading: one thread at a time, under no replica's lock.
class Directory {
public:
    explicit Directory(Nodes& nodes) : m_nodes(nodes) {}

    /// Of the nodes that are here.
    [[nodiscard]] std::vector<NodeReport> tell(double nowS) const;
    /// Of all nodes, as far as known here.
    [[nodiscard]] std::vector<std::uint64_t> steps() const;

    /// \param report  of a node that is not here \param deafTo  see Replica
    void hear(const NodeReport& report, std::uint64_t deafTo, double nowS);
    /// A node has done at least so many. One that is here, and crashed, goes on from its predecessor's count.
    void hearSteps(int node, std::uint64_t steps, double nowS);
    /// Its nodes are as if crashed, until they are heard of again.
    void lose(int host);
    /// The next snapshot has this model of a node that is not here.
    void show(int node, FlatArray x);

private:
    Nodes& m_nodes;
};

}  // namespace gossip

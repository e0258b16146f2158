// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/scenario.h>

#include <utility>
#include <vector>

/// \file
/// Translates gestures on the map into faults and topology edits. Nodes are numbered as in message traces: a server
/// comes after the workers.
namespace gossip::ui {

/// An undirected link between two nodes, with the lower node number first.
using NodePair = std::pair<int, int>;

/// Returns the partition between the sites or, without at least two sites, between the two halves of the workers.
gossip::Fault defaultPartitionCommand(const gossip::Scenario& scenario);

// The following functions preserve an active partition: `sides` holds each node's side (see ActiveFaults::sides()).

/// Returns a fault that keeps \p nodes connected to each other and separates them from all others. A partition always
/// keeps the server with worker 0; if that contradicts the request, the fault makes all links of \p nodes lose every
/// message instead.
gossip::Fault cutOffCommand(const gossip::Scenario& scenario, const std::vector<int>& sides,
                            const std::vector<int>& nodes);

/// Returns a fault that isolates each of \p nodes from all other nodes.
gossip::Fault isolateCommand(const gossip::Scenario& scenario, const std::vector<int>& sides,
                             const std::vector<int>& nodes);

/// Returns the faults that cut the given links: one partition if the cut exactly splits the graph into islands,
/// otherwise one fault per link and direction.
/// \param links All links of the graph.
/// \param cut The subset of \p links to cut.
std::vector<gossip::Fault> cutLinksCommands(const gossip::Scenario& scenario, const std::vector<int>& sides,
                                            const std::vector<NodePair>& links, const std::vector<NodePair>& cut);

/// Returns an explicit edge-list topology made from \p directed with the \p toggled pairs switched in both directions.
/// If all of these pairs are already linked, they are removed; otherwise all are added.
gossip::TopologySpec topologyWithToggledLinks(const std::vector<std::pair<int, int>>& directed,
                                              const std::vector<NodePair>& toggled);

}  // namespace gossip::ui

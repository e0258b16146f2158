// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/run/map/map_backdrop.h"
#include "ui/run/map/map_commands.h"

#include <gossip/metrics/run_status.h>
#include <gossip/topology/topology.h>

#include <QLineF>
#include <QPointF>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace gossip::ui {

/// The links between the nodes of the map, and the faults that affect them at the displayed time.
class MapLinks {
public:
    /// Loads the scenario's initial topology and discards faults and message counts.
    void setScenario(const gossip::Scenario& scenario);
    /// Switches to the topology that \p scenario has at \p timeS.
    /// \return True if the topology was replaced.
    bool updateTopology(const gossip::Scenario& scenario, double timeS);
    void clear();
    /// Adopts the active faults of \p now.
    /// \return True if they have changed.
    bool updateFaults(const gossip::RunStatus& now);

    [[nodiscard]] int nodeCount() const { return m_workers + (m_hasServer ? 1 : 0); }
    [[nodiscard]] int server() const { return m_hasServer ? m_workers : -1; }  ///< The server's node number, or -1.
    [[nodiscard]] bool exchanges() const { return m_exchanges; }
    [[nodiscard]] bool hasTopology() const { return m_topology.has_value() && !m_hasServer && m_exchanges; }
    /// Returns true if there are few enough links to tell them apart when all are drawn.
    [[nodiscard]] bool isSparse() const;
    [[nodiscard]] bool linked(int a, int b) const;  ///< True if there is a link in either direction.
    [[nodiscard]] std::vector<NodePair> undirectedLinks() const;
    [[nodiscard]] std::vector<std::pair<int, int>> directedLinks() const;  ///< The edges of the topology.
    [[nodiscard]] std::vector<NodePair> crossedBy(const QLineF& line, const std::vector<QPointF>& centers) const;

    [[nodiscard]] bool isPartitioned() const { return m_activeFaults->isPartitioned(); }
    [[nodiscard]] double partitionStartS() const;
    /// Each node's side of the partition.
    [[nodiscard]] const std::vector<int>& sides() const { return m_activeFaults->sides(); }
    [[nodiscard]] MapBackdrop::LinkState state(int a, int b) const;  ///< Valid for links that do not cross a partition.
    [[nodiscard]] bool hasLinkFaults() const { return m_activeFaults->hasLinkFaults(); }
    /// Returns the IDs of the active link faults and partitions.
    [[nodiscard]] std::vector<std::uint64_t> linkFaultIds() const;
    [[nodiscard]] bool isSlowed(int node) const { return m_activeFaults->isSlowed(node); }
    /// Returns true if a message can pass between the two nodes in at least one direction.
    [[nodiscard]] bool canCommunicate(int a, int b) const
    {
        return m_activeFaults->canDeliver(a, b) || m_activeFaults->canDeliver(b, a);
    }
    [[nodiscard]] bool isCorrupt(int node) const { return m_activeFaults->corruption(node).has_value(); }

    void countMessage(int a, int b) { ++m_counts[std::minmax(a, b)]; }
    [[nodiscard]] std::uint64_t messageCount(int a, int b) const;

private:
    int m_workers = 0;
    bool m_hasServer = false;
    bool m_exchanges = true;
    std::optional<gossip::Topology> m_topology;
    std::optional<std::size_t> m_appliedChanges;  ///< Number of scheduled topology changes that m_topology reflects.
    std::shared_ptr<const gossip::ActiveFaults> m_noFaults;  ///< The scenario's state without any timeline faults.
    std::shared_ptr<const gossip::ActiveFaults> m_activeFaults;
    std::map<NodePair, std::uint64_t> m_counts;  ///< Messages counted per link.
};

}  // namespace gossip::ui

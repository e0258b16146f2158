// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/views/map_backdrop.h"
#include "ui/views/map_commands.h"

#include <gossip/run.h>
#include <gossip/topology.h>

#include <QLineF>
#include <QPointF>

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace gossip::ui {

/// Who is linked to whom on the map, and what is wrong with that at the moment shown.
class MapLinks {
public:
    /// Forgets the past.
    void setScenario(const gossip::Scenario& scenario);
    /// The links that \p scenario has at that time. \return whether they are others
    bool follow(const gossip::Scenario& scenario, double timeS);
    void clear();
    /// \return true when something else is disturbed than before
    bool take(const gossip::RunStatus& now);

    [[nodiscard]] int nodes() const { return m_workers + (m_hasServer ? 1 : 0); }
    [[nodiscard]] int server() const { return m_hasServer ? m_workers : -1; }  ///< node number; -1: none
    [[nodiscard]] bool exchanges() const { return m_exchanges; }
    [[nodiscard]] bool hasTopology() const { return m_topology.has_value() && !m_hasServer && m_exchanges; }
    [[nodiscard]] bool linked(int a, int b) const;  ///< one way or both
    [[nodiscard]] std::vector<NodePair> all() const;
    [[nodiscard]] std::vector<std::pair<int, int>> directed() const;  ///< of the topology
    [[nodiscard]] std::vector<NodePair> crossedBy(const QLineF& line, const std::vector<QPointF>& centres) const;

    [[nodiscard]] bool isCut() const { return m_disturbances->isCut(); }
    [[nodiscard]] double cutSinceS() const;
    [[nodiscard]] const std::vector<int>& sides() const { return m_disturbances->sides(); }  ///< of the cut, by node
    [[nodiscard]] MapBackdrop::LinkState state(int a, int b) const;  ///< of one that no cut divides
    [[nodiscard]] bool anyDisturbed() const { return m_disturbances->disturbsSingleLinks(); }
    /// By number: what disturbs single links, and cuts.
    [[nodiscard]] std::vector<std::uint64_t> disturbances() const;
    [[nodiscard]] bool isSlowed(int node) const { return m_disturbances->isSlowed(node); }
    /// Whether any message could pass between two nodes, either way.
    [[nodiscard]] bool reach(int a, int b) const
    {
        return m_disturbances->passes(a, b) || m_disturbances->passes(b, a);
    }
    [[nodiscard]] bool isCorrupt(int node) const { return m_disturbances->corruption(node).has_value(); }

    void count(int a, int b) { ++m_counts[std::minmax(a, b)]; }
    [[nodiscard]] std::uint64_t counted(int a, int b) const;

private:
    int m_workers = 0;
    bool m_hasServer = false;
    bool m_exchanges = true;
    std::optional<gossip::Topology> m_topology;
    std::optional<std::size_t> m_changes;                ///< of the scenario's topology that have led to it
    std::shared_ptr<const gossip::Disturbances> m_none;  ///< as the scenario is without its timeline
    std::shared_ptr<const gossip::Disturbances> m_disturbances;
    std::map<NodePair, std::uint64_t> m_counts;  ///< messages
};

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/views/map_links.h"

#include <gossip/catalogue.h>

#include <tuple>

namespace gossip::ui {
namespace {

auto values(const gossip::NetworkSpec& spec)
{
    return std::tie(spec.latencyMs, spec.jitterMs, spec.bandwidthMbps, spec.loss);
}

}  // namespace

void MapLinks::setScenario(const gossip::Scenario& scenario)
{
    const gossip::ProtocolInfo* info = gossip::findProtocol(scenario.protocol.id);
    m_workers = scenario.workers.count;
    m_hasServer = info != nullptr && info->hasServer;
    m_exchanges = info == nullptr || info->exchanges;
    m_changes.reset();
    follow(scenario, 0.0);
    m_none = std::make_shared<const gossip::Disturbances>(scenario, m_hasServer);
    clear();
}

bool MapLinks::follow(const gossip::Scenario& scenario, double timeS)
{
    const std::size_t changes = scenario.topologyChangesBy(timeS);
    if (m_changes == changes) {
        return false;
    }
    const gossip::TopologySpec& spec =
        changes == 0 ? scenario.topology : scenario.topologyChanges[changes - 1].topology;
    const auto topology = gossip::Topology::make(spec, scenario.workers.count, scenario.seed);
    m_topology = topology ? std::optional(*topology) : std::nullopt;
    m_changes = changes;
    return true;
}

void MapLinks::clear()
{
    m_disturbances = m_none;
    m_counts.clear();
}

bool MapLinks::take(const gossip::RunStatus& now)
{
    const bool changed = now.disturbances != m_disturbances;
    m_disturbances = now.disturbances;
    return changed;
}

double MapLinks::cutSinceS() const
{
    double sinceS = 0.0;
    for (const gossip::Disturbance& one : m_disturbances->inForce()) {
        sinceS = one.fault.kind == FaultKind::partition ? one.fault.atS : sinceS;  // the latest is the one that divides
    }
    return sinceS;
}

std::vector<std::uint64_t> MapLinks::disturbances() const
{
    std::vector<std::uint64_t> ids;
    for (const gossip::Disturbance& one : m_disturbances->inForce()) {
        if (one.fault.kind == FaultKind::link || one.fault.kind == FaultKind::partition) {
            ids.push_back(one.id);
        }
    }
    return ids;
}

MapBackdrop::LinkState MapLinks::state(int a, int b) const
{
    if (!anyDisturbed()) {
        return MapBackdrop::LinkState::calm;
    }
    const gossip::NetworkSpec there = m_disturbances->link(a, b);
    const gossip::NetworkSpec back = m_disturbances->link(b, a);
    if (there.loss >= 1.0 || back.loss >= 1.0) {
        return MapBackdrop::LinkState::cut;
    }
    const gossip::NetworkSpec& usual = m_disturbances->network();
    return values(there) == values(usual) && values(back) == values(usual) ? MapBackdrop::LinkState::calm
                                                                           : MapBackdrop::LinkState::slow;
}

bool MapLinks::linked(int a, int b) const
{
    if (!m_exchanges || a == b) {
        return false;
    }
    if (m_hasServer) {
        return (a == m_workers) != (b == m_workers);
    }
    return m_topology && (m_topology->linked(a, b) || m_topology->linked(b, a));
}

std::vector<NodePair> MapLinks::all() const
{
    std::vector<NodePair> links;
    for (int a = 0; a < nodes(); ++a) {
        for (int b = a + 1; b < nodes(); ++b) {
            if (linked(a, b)) {
                links.emplace_back(a, b);
            }
        }
    }
    return links;
}

std::vector<std::pair<int, int>> MapLinks::directed() const
{
    std::vector<std::pair<int, int>> links;
    for (int from = 0; m_topology && from < m_workers; ++from) {
        for (const int to : m_topology->out(from)) {
            links.emplace_back(from, to);
        }
    }
    return links;
}

std::vector<NodePair> MapLinks::crossedBy(const QLineF& line, const std::vector<QPointF>& centres) const
{
    std::vector<NodePair> crossed;
    for (const NodePair& link : all()) {
        const QLineF way(centres[std::size_t(link.first)], centres[std::size_t(link.second)]);
        if (line.intersects(way, nullptr) == QLineF::BoundedIntersection) {
            crossed.push_back(link);
        }
    }
    return crossed;
}

std::uint64_t MapLinks::counted(int a, int b) const
{
    const auto found = m_counts.find(std::minmax(a, b));
    return found == m_counts.end() ? 0 : found->second;
}

}  // namespace gossip::ui

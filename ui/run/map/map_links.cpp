// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/map/map_links.h"

#include <gossip/protocols/catalog.h>

#include <tuple>

namespace gossip::ui {
namespace {

auto networkParameters(const gossip::NetworkSpec& spec)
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
    m_appliedChanges.reset();
    updateTopology(scenario, 0.0);
    m_noFaults = std::make_shared<const gossip::ActiveFaults>(scenario, m_hasServer);
    clear();
}

bool MapLinks::updateTopology(const gossip::Scenario& scenario, double timeS)
{
    const std::size_t changes = scenario.topologyChangeCountAt(timeS);
    if (m_appliedChanges == changes) {
        return false;
    }
    const gossip::TopologySpec& spec =
        changes == 0 ? scenario.topology : scenario.topologyChanges[changes - 1].topology;
    const auto topology = gossip::Topology::make(spec, scenario.workers.count, scenario.seed);
    m_topology = topology ? std::optional(*topology) : std::nullopt;
    m_appliedChanges = changes;
    return true;
}

void MapLinks::clear()
{
    m_activeFaults = m_noFaults;
    m_counts.clear();
}

bool MapLinks::updateFaults(const gossip::RunStatus& now)
{
    const bool changed = now.faults != m_activeFaults;
    m_activeFaults = now.faults;
    return changed;
}

double MapLinks::partitionStartS() const
{
    double sinceS = 0.0;
    for (const gossip::FaultInstance& one : m_activeFaults->active()) {
        // The latest partition is the effective one.
        sinceS = one.fault.kind == FaultKind::partition ? one.fault.atS : sinceS;
    }
    return sinceS;
}

std::vector<std::uint64_t> MapLinks::linkFaultIds() const
{
    std::vector<std::uint64_t> ids;
    for (const gossip::FaultInstance& one : m_activeFaults->active()) {
        if (one.fault.kind == FaultKind::link || one.fault.kind == FaultKind::partition) {
            ids.push_back(one.id);
        }
    }
    return ids;
}

MapBackdrop::LinkState MapLinks::state(int a, int b) const
{
    if (!hasLinkFaults()) {
        return MapBackdrop::LinkState::normal;
    }
    const gossip::NetworkSpec there = m_activeFaults->link(a, b);
    const gossip::NetworkSpec back = m_activeFaults->link(b, a);
    if (there.loss >= 1.0 || back.loss >= 1.0) {
        return MapBackdrop::LinkState::cut;
    }
    const gossip::NetworkSpec& usual = m_activeFaults->network();
    return networkParameters(there) == networkParameters(usual) && networkParameters(back) == networkParameters(usual)
               ? MapBackdrop::LinkState::normal
               : MapBackdrop::LinkState::slow;
}

bool MapLinks::isSparse() const
{
    constexpr std::size_t kMaxLinksPerWorker = 4;
    std::size_t links = 0;
    for (int from = 0; m_topology && !m_hasServer && from < m_workers; ++from) {
        links += m_topology->out(from).size();
        if (links > kMaxLinksPerWorker * std::size_t(m_workers)) {
            return false;
        }
    }
    return true;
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

std::vector<NodePair> MapLinks::undirectedLinks() const
{
    std::vector<NodePair> links;
    for (int a = 0; a < nodeCount(); ++a) {
        for (int b = a + 1; b < nodeCount(); ++b) {
            if (linked(a, b)) {
                links.emplace_back(a, b);
            }
        }
    }
    return links;
}

std::vector<std::pair<int, int>> MapLinks::directedLinks() const
{
    std::vector<std::pair<int, int>> links;
    for (int from = 0; m_topology && from < m_workers; ++from) {
        for (const int to : m_topology->out(from)) {
            links.emplace_back(from, to);
        }
    }
    return links;
}

std::vector<NodePair> MapLinks::crossedBy(const QLineF& line, const std::vector<QPointF>& centers) const
{
    std::vector<NodePair> crossed;
    for (const NodePair& link : undirectedLinks()) {
        const QLineF way(centers[std::size_t(link.first)], centers[std::size_t(link.second)]);
        if (line.intersects(way, nullptr) == QLineF::BoundedIntersection) {
            crossed.push_back(link);
        }
    }
    return crossed;
}

std::uint64_t MapLinks::messageCount(int a, int b) const
{
    const auto found = m_counts.find(std::minmax(a, b));
    return found == m_counts.end() ? 0 : found->second;
}

}  // namespace gossip::ui

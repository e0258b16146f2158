// SPDX-License-Identifier: GPL-3.0-or-later
// How an agent picks the newest of several runs, and how it stops all of them.
#include "engine/remote/node/node_agent_impl.h"
#include "engine/remote/session/run_order.h"

#include <algorithm>

namespace gossip {

using namespace distributed;

namespace {

bool isRunState(PcState state)
{
    return state == PcState::running || state == PcState::preparing;
}

}  // namespace

bool NodeAgent::Impl::isInRun(const ReceivedHeartbeat& node) const
{
    return isConnected(node) && isRunState(node.heartbeat.metrics.state);
}

/// A node goes by its own state, and any other process by that of the nodes.
bool NodeAgent::Impl::isRunActive() const
{
    if (m_mesh->port() != 0) {
        return isRunState(m_ownHeartbeat.metrics.state);
    }
    bool isActive = false;
    for (const auto& [name, node] : m_nodes) {
        isActive = isActive || (isNewest(node.run) && isInRun(node));
    }
    return isActive;
}

bool NodeAgent::Impl::isNewer(std::uint64_t run, const RunManifest& manifest) const
{
    return !m_commandLog || replacesRun({run, manifest}, {m_commandLog->run.id, m_commandLog->manifest}, isRunActive(),
                                        transport::unixTimeS());
}

std::vector<std::uint64_t> NodeAgent::Impl::knownRuns() const
{
    constexpr std::size_t kMaxEarlierRuns = std::size_t{2} * kMaxMembers;
    const Lock lock(m_mutex);
    std::vector<std::uint64_t> runs;
    const auto add = [&runs](std::uint64_t run) {
        if (run != 0 && runs.size() < kMaxEarlierRuns && std::ranges::count(runs, run) == 0) {
            runs.push_back(run);
        }
    };
    for (const auto& [name, node] : m_nodes) {
        add(node.run);
    }
    if (m_commandLog) {
        add(m_commandLog->run.id);
        std::ranges::for_each(m_commandLog->manifest.earlierRuns, add);
    }
    return runs;
}

bool NodeAgent::Impl::stopActiveRuns()
{
    const Lock lock(m_mutex);
    m_stops.clear();
    for (const auto& [name, node] : m_nodes) {
        if (isInRun(node)) {
            // The stop is dated at the start, because a time that a node reports need not be true.
            m_stops[node.run] = m_issuer.sign(node.run, LogEntry{transport::randomId(), 0.0, FlowCommand::stop});
        }
    }
    requestHeartbeat();
    return !m_stops.empty();
}

void NodeAgent::Impl::sendStops()
{
    for (const auto& [name, node] : m_nodes) {
        if (const auto stop = m_stops.find(node.run); stop != m_stops.end() && !node.heartbeat.isStopped) {
            MessageSender{*m_mesh, node.run}.send(node.peer.process, LogEntries{stop->second});
        }
    }
}

bool NodeAgent::Impl::isStopConfirmed() const
{
    const Lock lock(m_mutex);
    bool isConfirmed = true;
    for (const auto& [name, node] : m_nodes) {
        isConfirmed = isConfirmed && (node.heartbeat.isStopped || !isInRun(node) || !m_stops.contains(node.run));
    }
    return isConfirmed;
}

bool NodeAgent::Impl::isAnyNodeInRun() const
{
    const Lock lock(m_mutex);
    bool isAny = false;
    for (const auto& [name, node] : m_nodes) {
        isAny = isAny || isInRun(node);
    }
    return isAny;
}

}  // namespace gossip

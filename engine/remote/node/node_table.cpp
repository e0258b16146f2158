// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/node_table.h"

#include <algorithm>

namespace gossip::remote {

bool isRunState(PcState state)
{
    return state == PcState::running || state == PcState::preparing;
}

bool NodeTable::isDuplicate(const transport::PeerInfo& peer) const
{
    const auto known = byName.find(peer.name);
    return peer.isNode && known != byName.end() && isConnected(known->second) &&
           known->second.peer.process != peer.process;
}

std::vector<ReceivedHeartbeat> NodeTable::inRun() const
{
    std::vector<ReceivedHeartbeat> nodes;
    for (const auto& [name, node] : byName) {
        if (isConnected(node) && isRunState(node.heartbeat.metrics.state)) {
            nodes.push_back(node);
        }
    }
    return nodes;
}

double NodeTable::runTimeS(std::uint64_t run) const
{
    double timeS = 0.0;
    for (const auto& [name, node] : byName) {
        if (isConnected(node) && node.run == run) {
            timeS = std::max(timeS, node.heartbeat.timeS + transport::steadyS() - node.atS);
        }
    }
    return timeS;
}

std::optional<std::uint64_t> NodeTable::runningSteps(std::uint64_t run) const
{
    std::optional<std::uint64_t> steps;
    for (const auto& [name, node] : byName) {
        if (isConnected(node) && node.run == run && node.heartbeat.metrics.state == PcState::running) {
            steps = std::max(steps.value_or(0), node.heartbeat.steps);
        }
    }
    return steps;
}

}  // namespace gossip::remote

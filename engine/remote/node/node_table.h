// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/wire_messages.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace gossip::remote {

/// Returns true for the states of a PC that is in a run.
bool isRunState(PcState state);

/// A Heartbeat with its sender, the run of its envelope, and its time of arrival by transport::steadyS().
struct ReceivedHeartbeat {
    transport::PeerInfo peer;
    std::uint64_t run = 0;
    Heartbeat heartbeat;
    double atS = 0.0;
};

/// The connected processes, and what each member's node has last said about itself.
struct NodeTable {
    std::map<ProcessId, transport::PeerInfo> peers;
    /// By member name: the one process that is accepted as that member's node.
    std::map<std::string, ReceivedHeartbeat> byName;

    [[nodiscard]] bool isConnected(const ReceivedHeartbeat& node) const { return peers.contains(node.peer.process); }
    /// Returns true if \p peer claims to be a node, while another process is connected as its member's node.
    [[nodiscard]] bool isDuplicate(const transport::PeerInfo& peer) const;
    /// Returns the connected nodes that are in a run.
    [[nodiscard]] std::vector<ReceivedHeartbeat> inRun() const;
    /// Returns the time of \p run on the connected node that is furthest ahead, in seconds.
    [[nodiscard]] double runTimeS(std::uint64_t run) const;
    /// Returns the most steps that a connected node reports of \p run, or nullopt if none is still running it.
    [[nodiscard]] std::optional<std::uint64_t> runningSteps(std::uint64_t run) const;
};

}  // namespace gossip::remote

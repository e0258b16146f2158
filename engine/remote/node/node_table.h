// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/wire_messages.h"

#include <set>

namespace gossip::remote {

/// What the connected PCs have last told the leader about themselves. Times are those of transport::steadyS().
/// Threading: one thread at a time.
class NodeTable {
public:
    struct Entry {
        transport::PeerInfo peer;
        std::uint64_t run = 0;  ///< The run or proposal that the node knows, or 0.
        Heartbeat heartbeat;
        double connectedS = 0.0;  ///< When it connected.
    };

    /// Adds the PCs that have connected, and removes those that are gone.
    void follow(const std::map<ProcessId, transport::PeerInfo>& peers, double nowS);
    /// Keeps the latest heartbeat of a node.
    /// \param from  One of the peers of follow().
    void record(const transport::PeerInfo& from, std::uint64_t run, const Heartbeat& heartbeat);
    [[nodiscard]] const std::map<std::string, Entry>& byName() const { return m_byName; }

    /// Returns false while a PC that has just connected may still be opening links.
    [[nodiscard]] bool areLinksKnown(double nowS) const;
    /// Returns the status of each of \p members, whether it is connected or not.
    /// \param offer  A member of this study counts as asked until it reports on it.
    /// \param incompatibleKeys  See EncryptedMesh.
    [[nodiscard]] std::vector<ClusterNodeStatus> statusOf(const std::vector<transport::Member>& members,
                                                          const std::optional<StudyOffer>& offer,
                                                          const std::set<std::string>& incompatibleKeys,
                                                          double nowS) const;

private:
    std::map<std::string, Entry> m_byName;
};

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/multiplexer.h"
#include "engine/remote/session/distributed_session.h"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace gossip::remote {

enum class SessionKind {
    lab,       ///< Trains this node's workers in a run on built-in data.
    recorder,  ///< Observes such a run on the leader.
    study      ///< Trains this site's worker in a gossip run of a study.
};

/// Holds the latest DistributedSession of each kind on a node, and routes messages to them.
/// Threading: one thread at a time.
class SessionTable {
public:
    /// Adds \p session, and abandons the previous one of its kind.
    /// \param members  The session talks only to these, even if others join later.
    void replace(SessionKind kind, std::shared_ptr<DistributedSession> session, std::uint64_t run,
                 std::vector<transport::Member> members);
    void abandonAll();

    /// Passes a message to the session of its run. Without such a session, the message is ignored.
    RejectReason deliver(const Multiplexer::Arrival& arrival, const Envelope& envelope);
    /// Ticks each session with those of \p peers that it may talk to.
    /// \return The size of the largest message body that a session accepts, in bytes, or 0 if there is no session.
    std::size_t tick(const Multiplexer::Peers& peers);
    void setNodeStatus(const std::vector<ClusterNodeStatus>& nodes);

    /// Returns the session of the kind `lab` if it belongs to \p run, and otherwise null.
    [[nodiscard]] const DistributedSession* labSessionOf(std::uint64_t run) const;

private:
    struct Entry {
        SessionKind kind = SessionKind::lab;
        std::shared_ptr<DistributedSession> session;
        std::uint64_t run = 0;
        std::vector<transport::Member> members;
        std::map<std::string, std::set<ProcessId>> processesByKey = {};  ///< The processes that the session has met.

        [[nodiscard]] bool mayTalkTo(const transport::PeerInfo& peer) const;
        /// Remembers the process of \p peer. Returns false if it is new and its member has used too many.
        [[nodiscard]] bool admitProcess(const transport::PeerInfo& peer);
    };

    std::map<SessionKind, Entry> m_entries;
};

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/remote/session/command_log.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace gossip::remote {

/// Both ends of proposing a run. A controller repeats its proposal with every heartbeat, and a node answers each
/// repetition once it has worked out its reply.
/// Threading: thread-safe; only the thread of the wire may send.
class ProposalExchange {
public:
    using Replies = std::map<std::string, std::pair<ProcessId, ProposalReply>>;  ///< By member name.

    /// For controllers: replaces the proposal and forgets its replies. Null withdraws it.
    void propose(std::shared_ptr<CommandLog> proposal);
    /// Sends the proposal to \p peer, if that is one of its hosts.
    void sendProposal(transport::Wire& wire, const transport::PeerInfo& peer) const;
    void handleReply(const transport::PeerInfo& from, std::uint64_t run, ProposalReply reply);
    [[nodiscard]] Replies replies() const;

    /// For nodes: takes a proposal whose signature has been checked. Returns the reason for rejecting it, or null.
    RejectReason handleProposal(ProcessId from, std::uint64_t run, const RunManifest& manifest);
    /// Returns the proposal that still needs a reply, or null.
    [[nodiscard]] std::shared_ptr<CommandLog> pending() const;
    void answer(ProposalReply reply);
    /// Sends the reply, if it is ready and a controller is waiting for it.
    void sendReply(transport::Wire& wire);

private:
    mutable Mutex m_mutex;
    std::shared_ptr<CommandLog> m_proposal GOSSIP_GUARDED_BY(m_mutex);
    Replies m_replies GOSSIP_GUARDED_BY(m_mutex);
    std::optional<ProposalReply> m_ownReply GOSSIP_GUARDED_BY(m_mutex);
    ProcessId m_proposer GOSSIP_GUARDED_BY(m_mutex) = 0;  ///< The process that is waiting for a reply, or 0.
};

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/proposal_exchange.h"

namespace gossip::remote {

void ProposalExchange::propose(std::shared_ptr<CommandLog> proposal)
{
    const Lock lock(m_mutex);
    m_proposal = std::move(proposal);
    m_replies.clear();
}

void ProposalExchange::sendProposal(transport::Wire& wire, const transport::PeerInfo& peer) const
{
    const Lock lock(m_mutex);
    if (m_proposal && m_proposal->findHost(peer.name)) {
        MessageSender{wire, m_proposal->run.id}.send(peer.process, m_proposal->manifest);
    }
}

void ProposalExchange::handleReply(const transport::PeerInfo& from, std::uint64_t run, ProposalReply reply)
{
    const Lock lock(m_mutex);
    if (from.isNode && m_proposal && m_proposal->run.id == run) {
        m_replies[from.name] = {from.process, std::move(reply)};
    }
}

ProposalExchange::Replies ProposalExchange::replies() const
{
    const Lock lock(m_mutex);
    return m_replies;
}

RejectReason ProposalExchange::handleProposal(ProcessId from, std::uint64_t run, const RunManifest& manifest)
{
    const Lock lock(m_mutex);
    if (m_proposal && m_proposal->run.id == run) {
        m_proposer = from;
        return nullptr;
    }
    const Result<std::shared_ptr<CommandLog>> proposal = CommandLog::create(run, manifest);
    if (proposal && m_proposer == 0) {  // Otherwise the proposal will be repeated.
        m_proposal = *proposal;
        m_proposer = from;
        m_ownReply.reset();
    }
    return proposal ? nullptr : kOtherScenario;
}

std::shared_ptr<CommandLog> ProposalExchange::pending() const
{
    const Lock lock(m_mutex);
    return m_ownReply ? nullptr : m_proposal;
}

void ProposalExchange::answer(ProposalReply reply)
{
    const Lock lock(m_mutex);
    m_ownReply = std::move(reply);
}

void ProposalExchange::sendReply(transport::Wire& wire)
{
    const Lock lock(m_mutex);
    if (m_proposer != 0 && m_ownReply) {
        MessageSender{wire, m_proposal->run.id}.send(std::exchange(m_proposer, 0), *m_ownReply);
    }
}

}  // namespace gossip::remote

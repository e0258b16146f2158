// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/session_table.h"

#include <algorithm>
#include <utility>

namespace gossip::remote {

bool SessionTable::Entry::mayTalkTo(const transport::PeerInfo& peer) const
{
    // The recorder may ask for whole models, so it must never reach a session that trains on a site's own data.
    if (peer.isRecorder && kind != SessionKind::lab) {
        return false;
    }
    return std::ranges::any_of(members, [&peer](const transport::Member& member) {
        return member.key == peer.key && member.name == peer.name;
    });
}

bool SessionTable::Entry::admitProcess(const transport::PeerInfo& peer)
{
    // A session keeps an account for every process that it has met, and a member can invent any number of them.
    constexpr std::size_t kMaxProcessesPerMember = 1000;
    std::set<ProcessId>& known = processesByKey[peer.key];
    if (known.size() < kMaxProcessesPerMember) {
        known.insert(peer.process);
    }
    return known.contains(peer.process);
}

void SessionTable::replace(SessionKind kind, std::shared_ptr<DistributedSession> session, std::uint64_t run,
                           std::vector<transport::Member> members)
{
    Entry entry{.kind = kind, .session = std::move(session), .run = run, .members = std::move(members)};
    const Entry previous = std::exchange(m_entries[kind], std::move(entry));
    if (previous.session) {
        previous.session->abandon();
    }
}

void SessionTable::abandonAll()
{
    for (const auto& [kind, entry] : m_entries) {
        entry.session->abandon();
    }
}

RejectReason SessionTable::deliver(const Multiplexer::Arrival& arrival, const Envelope& envelope)
{
    for (auto& [kind, entry] : m_entries) {
        const bool isRecorder = kind == SessionKind::recorder;
        if (entry.run != envelope.run || isRecorder != arrival.isForRecorder) {
            continue;
        }
        if (!entry.mayTalkTo(arrival.from)) {
            return kNotAllowed;
        }
        if (!entry.admitProcess(arrival.from)) {
            return "too-many";
        }
        return entry.session->handleMessage(arrival.from, envelope.payload, arrival.message.body);
    }
    return nullptr;  // Messages of a run may arrive before its session exists here, and after it.
}

std::size_t SessionTable::tick(const Multiplexer::Peers& peers)
{
    std::size_t maxBodyBytes = 0;
    for (const auto& [kind, entry] : m_entries) {
        Multiplexer::Peers allowed;
        for (const auto& [process, peer] : peers) {
            if (entry.mayTalkTo(peer)) {
                allowed.emplace(process, peer);
            }
        }
        entry.session->tick(allowed);
        maxBodyBytes = std::max(maxBodyBytes, entry.session->maxBodyBytes());
    }
    return maxBodyBytes;
}

void SessionTable::setNodeStatus(const std::vector<ClusterNodeStatus>& nodes)
{
    for (const auto& [kind, entry] : m_entries) {
        entry.session->setNodeStatus(nodes);
    }
}

const DistributedSession* SessionTable::labSessionOf(std::uint64_t run) const
{
    const auto lab = m_entries.find(SessionKind::lab);
    if (lab == m_entries.end() || lab->second.run != run) {
        return nullptr;
    }
    return lab->second.session.get();
}

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/attendance.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace gossip {

Attendance::Attendance(int workers)
    : m_peers(std::size_t(workers)),
      m_side(Membership::make(0, 0, WorkerSet::allWorkers(workers))),
      m_present(m_side->workers)
{}

void Attendance::note(const Message& message, std::uint32_t history, const Tally* tally, double nowS)
{
    Peer& peer = m_peers[std::size_t(message.from)];
    if (tally != nullptr || peer.history != history) {
        peer.updateCount = tally != nullptr ? tally->updateCount() : 0;
    }
    peer.history = history;
    peer.side = message.members;
    peer.messageS = nowS;
}

void Attendance::refresh(const Worker& worker, const BeatClock& clock, std::uint32_t history)
{
    WorkerSet heard;
    for (int id = 0; id < workers(); ++id) {
        bool& hasVote = m_peers[std::size_t(id)].hasVote;
        if (id == worker.id() || (!isRival(id, history) && !clock.isOverdue(id))) {
            heard.insert(id);
            hasVote = true;
        } else if (hasVote && worker.goodbyeS(id) >= m_listensSinceS) {
            hasVote = false;
        }
    }
    if (heard != m_side->workers) {
        m_side = Membership::make(0, 0, heard);
    }
    for (int id = 0; id < workers(); ++id) {
        if (!isHeard(id) && isHeardByMost(id, worker.id())) {
            heard.insert(id);
        }
    }
    m_present = std::move(heard);
}

bool Attendance::isHeardByMost(int worker, int self) const
{
    int lead = 0;
    for (int peer = 0; peer < workers(); ++peer) {
        if (peer != self && isHeard(peer)) {
            lead += hears(peer, worker) ? 1 : -1;
        }
    }
    return lead > 0;
}

void Attendance::goOnAlone()
{
    for (Peer& peer : m_peers) {
        peer.hasVote = false;
    }
}

void Attendance::adoptVotes(const Tally& tally)
{
    for (auto&& [peer, entry] : std::views::zip(m_peers, tally.workers)) {
        peer.hasVote = entry.hasVote;
    }
}

bool Attendance::hasQuorum() const
{
    return m_present == m_side->workers && 2 * m_present.size() > std::ranges::count_if(m_peers, &Peer::hasVote);
}

bool Attendance::hears(int peer, int worker) const
{
    return at(peer).side && at(peer).side->workers.contains(worker);
}

// Of two disjoint sets of workers, the one with the lowest member is the lesser.

bool Attendance::wins(int rival, std::uint64_t updateCount) const
{
    const Peer& peer = at(rival);
    return peer.updateCount > updateCount || (peer.updateCount == updateCount && peer.side->workers < m_side->workers);
}

bool Attendance::givesWayTo(int rival, std::uint64_t updateCount) const
{
    const WorkerSet& ours = m_side->workers;
    const WorkerSet& theirs = at(rival).side->workers;
    const bool isClose = double(updateCount) <= double(at(rival).updateCount) + BeatClock::kMaxLead * ours.size();
    return isClose && (theirs.size() > ours.size() || (theirs.size() == ours.size() && theirs < ours));
}

void Attendance::serialize(Archive& archive)
{
    for (Peer& peer : m_peers) {
        archive(peer.history, peer.updateCount, peer.messageS, peer.hasVote);
        serializeMembership(archive, peer.side);
        archive.require(peer.history.has_value() == (peer.side != nullptr));
    }
    serializeMembership(archive, m_side);
    archive.require(m_side != nullptr);
    m_present.serialize(archive, workers());
    archive(m_listensSinceS);
}

}  // namespace gossip

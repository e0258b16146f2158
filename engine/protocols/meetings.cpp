// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/meetings.h"

#include "protocols/neighbour_rounds.h"
#include "protocols/saving.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

enum Kind : std::uint8_t { kValues, kLeftBehind, kWelcome };

constexpr std::uint8_t kMostLonger = 6;  // doublings

}  // namespace

double Meetings::patienceS() const
{
    return std::ldexp(m_timeoutS, m_doublings);
}

void Meetings::afterStep(Peer& peer)
{
    if (++m_phase < m_tau) {
        return;
    }
    offer(peer);
    m_waits = true;
    peer.hold();
    closeIfComplete(peer);
    if (m_waits && m_timeoutS > 0.0) {
        peer.after(patienceS(), m_round);
    }
}

void Meetings::send(Peer& peer, int to, std::size_t receivers, std::span<const float> values, std::uint32_t mark)
{
    if (peer.reaches(to) && (m_timeoutS <= 0.0 || peer.linkIsFree(receivers))) {
        peer.send({.to = to,
                   .values = values,
                   .content = Content::part,
                   .kind = kValues,
                   .round = m_round,
                   .mark = mark,
                   .patienceS = patienceS()});
    } else {
        m_skipped.insert(to);
    }
}

void Meetings::tellRound(Peer& peer, int to) const
{
    peer.send({.to = to, .content = Content::nothing, .kind = kLeftBehind, .round = m_round, .patienceS = m_timeoutS});
}

bool Meetings::admits(const ModelMessage& message, std::size_t) const
{
    return message.kind == kLeftBehind ? !message.parameters : message.isWhole();
}

void Meetings::receive(Peer& peer, ModelMessage message)
{
    if (message.kind == kLeftBehind && message.round > m_round) {
        if (m_waits) {
            close(peer);
        }
        jumpTo(peer, message.round);
    } else if (message.kind == kValues && message.round < m_round) {
        if (std::exchange(m_gaveUp, false) && m_doublings < kMostLonger) {
            ++m_doublings;
        }
        tellRound(peer, message.from);
    } else if (message.kind == kValues) {
        // Who does not wait for us any more may send without end.
        const auto isOfSender = [&message](const ModelMessage& kept) { return kept.from == message.from; };
        if (std::count_if(m_inbox.begin(), m_inbox.end(), isOfSender) > mostRoundsAhead(peer.topology())) {
            m_inbox.erase(std::find_if(m_inbox.begin(), m_inbox.end(), isOfSender));
        }
        m_inbox.push_back(std::move(message));
        closeIfComplete(peer);
    }
}

void Meetings::rejected(Peer& peer, ModelMessage message)
{
    message.parameters.reset();
    message.count = 0;
    receive(peer, std::move(message));
}

std::vector<ModelMessage>::iterator Meetings::from(int sender)
{
    return std::find_if(m_inbox.begin(), m_inbox.end(),
                        [&](const ModelMessage& kept) { return kept.from == sender && kept.round == m_round; });
}

void Meetings::closeIfComplete(Peer& peer)
{
    if (!m_waits) {
        return;
    }
    const std::vector<int> all = senders(peer);
    if (std::all_of(all.begin(), all.end(), [&](int sender) {
            return from(sender) != m_inbox.end() || m_skipped.contains(sender) || !peer.reaches(sender);
        })) {
        close(peer);
    }
}

void Meetings::close(Peer& peer)
{
    std::vector<ModelMessage> heard;
    for (const int sender : senders(peer)) {
        if (const auto found = from(sender); found != m_inbox.end()) {
            if (found->values().size() == peer.parameters().size()) {
                heard.push_back(std::move(*found));
            }
            m_inbox.erase(found);
        }
    }
    combine(peer, std::move(heard));
    m_waits = false;
    m_phase = 0;
    peer.resume();
    m_gaveUp = false;
    goOnAt(peer, m_round + 1);
    for (const int skipped : std::exchange(m_skipped, {})) {
        if (peer.reaches(skipped)) {
            tellRound(peer, skipped);
        }
    }
}

void Meetings::goOnAt(Peer& peer, std::uint32_t round)
{
    m_round = round;
    for (const ModelMessage& kept : m_inbox) {
        if (kept.round < m_round) {
            tellRound(peer, kept.from);
        }
    }
    std::erase_if(m_inbox, [this](const ModelMessage& kept) { return kept.round < m_round; });
}

void Meetings::onTimer(Peer& peer, std::uint64_t token)
{
    if (m_waits && token == m_round) {
        close(peer);
        m_gaveUp = true;
    }
}

bool Meetings::welcome(Peer& peer, int rejoiner)
{
    peer.send({.to = rejoiner,
               .values = peer.parameters(),
               .kind = kWelcome,
               .round = m_round,
               .mark = m_waits ? 0 : m_phase});
    return true;
}

void Meetings::adopt(Peer& peer, const ModelMessage& message)
{
    Protocol::adopt(peer, message);
    m_round = message.round;
    m_phase = message.mark;
    comeBack(peer);
}

/// What was sent to it has died with it: all go on at a round that nobody has begun.
void Meetings::comeBack(Peer& peer)
{
    jumpTo(peer, m_round + std::uint32_t(m_workers) + 1);
}

void Meetings::jumpTo(Peer& peer, std::uint32_t round)
{
    if (round == m_round) {
        return;
    }
    goOnAt(peer, round);
    for (const int sender : senders(peer)) {
        tellRound(peer, sender);
    }
}

void Meetings::leave(Peer&)
{
    m_waits = false;
    m_inbox.clear();
    m_skipped.clear();
}

void Meetings::save(StateWriter& out) const
{
    out.integer(m_round);
    out.integer(m_phase);
    out.flag(m_waits);
    out.flag(m_gaveUp);
    out.integer(m_doublings);
    saveWorkerNumbers(out, m_skipped);
    saveMessages(out, m_inbox);
}

void Meetings::load(StateReader& in, ArrayPool& arrays)
{
    m_round = in.integer<std::uint32_t>();
    m_phase = in.integer<std::uint32_t>();
    m_waits = in.flag();
    m_gaveUp = in.flag();
    m_doublings = in.integer<std::uint8_t>(0, kMostLonger);
    m_skipped = loadWorkerNumbers(in, m_workers);
    loadMessages(in, arrays, m_workers, m_inbox);
}

}  // namespace gossip

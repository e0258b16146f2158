// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/pair_exchange.h"

#include "core/vector_ops.h"
#include "protocols/saving.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

enum Kind : std::uint8_t { kOffer, kAnswer, kRefusal, kWelcome };

constexpr double kLongestPatienceS = 60.0;  ///< beyond the time-out

/// An answer is a move towards the other's model, which is what a defence judges.
void vetAnswer(Peer& peer, ModelMessage& answer, float rate)
{
    if (!peer.vets()) {
        return;
    }
    const std::span<const float> x = peer.parameters();
    FlatArray& values = *answer.parameters;
    std::transform(values.begin(), values.end(), x.begin(), values.begin(),
                   [rate](float move, float own) { return own + move / rate; });
    peer.vet(answer, x);
    std::transform(values.begin(), values.end(), x.begin(), values.begin(),
                   [rate](float other, float own) { return rate * (other - own); });
}

}  // namespace

void PairExchange::offer(Peer& peer, int to)
{
    if (mayStillBeAnswered(peer) || !peer.linkIsFree()) {
        return;
    }
    if (m_open && peer.reaches(m_partner)) {
        m_patienceS = std::max(m_timeoutS, std::min(2.0 * m_patienceS, kLongestPatienceS));
    }
    m_open = true;
    m_waits = true;
    m_partner = to;
    m_offeredS = peer.nowS();
    ++m_round;
    peer.send({.to = to,
               .values = peer.parameters(),
               .content = Content::part,
               .kind = kOffer,
               .round = m_round,
               .patienceS = m_patienceS});
    if (m_timeoutS > 0.0) {
        peer.after(m_timeoutS, m_round);
    }
}

bool PairExchange::mayStillBeAnswered(const Peer& peer) const
{
    return m_open && peer.reaches(m_partner) && (m_timeoutS <= 0.0 || peer.nowS() < m_offeredS + m_patienceS);
}

bool PairExchange::admits(const ModelMessage& message, std::size_t) const
{
    return message.kind == kRefusal ? !message.parameters : message.kind <= kWelcome && message.isWhole();
}

void PairExchange::receive(Peer& peer, ModelMessage message)
{
    if (message.kind == kWelcome) {
        return;  // somebody else's answer was adopted already
    }
    if (message.parameters && peer.isStepping() && !changesDuringSteps()) {
        keep(std::move(message));
    } else {
        handle(peer, message);
    }
}

/// Who offers anew has given up its earlier offer; what answers carry adds up.
void PairExchange::keep(ModelMessage message)
{
    const auto earlier = std::find_if(m_inbox.begin(), m_inbox.end(), [&](const ModelMessage& kept) {
        return kept.from == message.from && kept.kind == message.kind;
    });
    if (earlier == m_inbox.end()) {
        m_inbox.push_back(std::move(message));
    } else if (message.kind == kAnswer) {
        earlier->merge(message);
    } else if (message.round > earlier->round) {
        *earlier = std::move(message);
    }
}

void PairExchange::workOff(Peer& peer)
{
    for (ModelMessage& message : std::exchange(m_inbox, {})) {
        handle(peer, message);
    }
}

void PairExchange::handle(Peer& peer, ModelMessage& message)
{
    if (message.kind == kAnswer) {
        vetAnswer(peer, message, m_rate);
        addScaled(peer.parameters(), *message.parameters, 1.0F);
        peer.noteMixed(message.from, message.senderStep, double(m_rate));
    }
    if (message.kind != kOffer) {
        settle(peer, message);
    } else if (message.from == m_partner && peer.id() < message.from && mayStillBeAnswered(peer)) {
        refuse(peer, message);  // ours crosses it
    } else {
        answer(peer, message);
        if (m_open && message.from == m_partner) {
            goOn(peer);  // it refuses ours
        }
    }
}

void PairExchange::answer(Peer& peer, ModelMessage& offered)
{
    if (!peer.linkIsFree(std::size_t(peer.workers()))) {
        return;  // they have given up and asked again and again, while answers wait for a link
    }
    const std::span<float> x = peer.parameters();
    peer.vet(offered, x);
    FlatArray& other = *offered.parameters;
    for (std::size_t i = 0; i < x.size(); ++i) {
        const float delta = m_rate * (other[i] - x[i]);
        x[i] += delta;
        other[i] = -delta;
    }
    peer.noteMixed(offered.from, offered.senderStep, double(m_rate));
    peer.send({.to = offered.from,
               .values = other,
               .content = Content::part,
               .kind = kAnswer,
               .round = offered.round,
               .merging = Merging::bySum});
}

void PairExchange::refuse(Peer& peer, const ModelMessage& offered)
{
    peer.send({.to = offered.from,
               .content = Content::nothing,
               .kind = kRefusal,
               .round = offered.round,
               .patienceS = m_patienceS});
}

/// \p message says what became of an offer.
void PairExchange::settle(Peer& peer, const ModelMessage& message)
{
    if (m_open && message.from == m_partner && message.round == m_round) {
        m_patienceS = m_timeoutS > 0.0 ? std::max(m_timeoutS, 2.0 * (peer.nowS() - m_offeredS)) : 0.0;
        goOn(peer);
    }
}

void PairExchange::goOn(Peer& peer)
{
    m_open = false;
    m_waits = false;
    peer.resume();
}

void PairExchange::rejected(Peer& peer, ModelMessage message)
{
    if (message.kind == kOffer) {
        refuse(peer, message);
    } else {
        settle(peer, message);
    }
}

void PairExchange::onTimer(Peer& peer, std::uint64_t token)
{
    if (m_waits && token == m_round) {
        m_waits = false;
        peer.resume();
    }
}

bool PairExchange::welcome(Peer& peer, int rejoiner)
{
    peer.send({.to = rejoiner, .values = peer.parameters(), .kind = kWelcome});
    return true;
}

void PairExchange::leave(Peer&)
{
    m_open = false;
    m_waits = false;
    m_inbox.clear();
}

void PairExchange::visitWaiting(const WeightVisitor& visit) const
{
    for (const ModelMessage& message : m_inbox) {
        if (message.kind == kAnswer) {
            visit(SumWeight(1.0), message.values());
        }
    }
}

void PairExchange::save(StateWriter& out) const
{
    out.flag(m_open);
    out.flag(m_waits);
    out.integer(std::int32_t(m_partner));
    out.integer(m_round);
    out.number(m_offeredS);
    out.number(m_patienceS);
    saveMessages(out, m_inbox);
}

void PairExchange::load(StateReader& in, ArrayPool& arrays)
{
    m_open = in.flag();
    m_waits = in.flag();
    m_partner = in.integer<std::int32_t>(0, m_workers - 1);
    m_round = in.integer<std::uint32_t>();
    m_offeredS = in.number(0.0, kLongestS);
    m_patienceS = in.number(0.0, kLongestS);
    loadMessages(in, arrays, m_workers, m_inbox);
    if (std::any_of(m_inbox.begin(), m_inbox.end(), [](const ModelMessage& m) { return !m.parameters; })) {
        in.fail();
        m_inbox.clear();
    }
}

}  // namespace gossip

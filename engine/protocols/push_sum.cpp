// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/push_sum.h"

#include "protocols/neighbour_rounds.h"
#include "protocols/saving.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

enum Kind : std::uint8_t {
    kPush,
    kWelcome,    ///< parameters and weight for a rejoiner, of no round
    kGreeting,   ///< a rejoiner tells its round, before which nothing will come, and asks for the neighbour's
    kBeginning,  ///< the answer
};

constexpr double kLargestScale = 10.0;

/// Whom a node sends to in a round; itself: nobody.
int target(const Topology& topology, int node, std::uint32_t round)
{
    const int workers = topology.workers();
    if (topology.isComplete() && workers > 1) {
        return (node + 1 + int(round % std::uint32_t(workers - 1))) % workers;
    }
    std::vector<int> hops;
    for (const int to : topology.out(node, round)) {
        hops.push_back((to - node + workers) % workers);
    }
    std::sort(hops.begin(), hops.end());
    return hops.empty() ? node : (node + hops[round % hops.size()]) % workers;
}

}  // namespace

std::vector<int> PushSum::sources(const Peer& peer) const
{
    const Topology& topology = peer.topology();
    if (topology.isComplete() && m_workers > 1) {
        return {(peer.id() + m_workers - 1 - int(m_round % std::uint32_t(m_workers - 1))) % m_workers};
    }
    std::vector<int> found;
    for (const int from : topology.in(peer.id(), m_round)) {
        if (target(topology, from, m_round) == peer.id()) {
            found.push_back(from);
        }
    }
    return found;
}

void PushSum::mix(Peer& peer)
{
    GoSgd::mix(peer);
    m_before.clear();
    if (std::abs(m_workers * weight().value() - 1.0) > 1e-9) {
        const std::span<const float> z = peer.parameters();
        m_before.assign(z.begin(), z.end());
    }
}

void PushSum::rescaleUpdate(std::span<float> z) const
{
    const auto scale = float(std::min(kLargestScale, 1.0 / (m_workers * weight().value())));
    for (std::size_t i = 0; i < m_before.size(); ++i) {
        z[i] = m_before[i] + scale * (z[i] - m_before[i]);
    }
}

void PushSum::afterStep(Peer& peer)
{
    rescaleUpdate(peer.parameters());
    const int to = target(peer.topology(), peer.id(), m_round);
    if (to != peer.id() && (waitsForEver() || (peer.reaches(to) && peer.linkIsFree()))) {
        push(peer, {.to = to,
                    .kind = kPush,
                    .round = m_round,
                    .patienceS = m_overlap ? 0.0 : m_timeoutS,  // where nobody waits, nobody gives up
                    .merging = m_overlap ? Merging::byWeight : Merging::never});
    }
    if (m_overlap) {
        nextRound(peer, m_round + 1);
        return;
    }
    m_waits = true;
    peer.hold();
    if (m_timeoutS > 0.0) {
        peer.after(m_timeoutS, m_round);
    }
    goOn(peer);
}

bool PushSum::isMissing(const Peer& peer, int neighbour) const
{
    const auto beginning = m_beginnings.find(neighbour);
    const bool comes = beginning == m_beginnings.end() || beginning->second <= m_round;
    return comes && m_heard.count({m_round, neighbour}) == 0 && (waitsForEver() || peer.reaches(neighbour));
}

void PushSum::goOn(Peer& peer)
{
    if (!m_waits) {
        return;
    }
    const std::vector<int> from = sources(peer);
    if (std::none_of(from.begin(), from.end(), [&](int node) { return isMissing(peer, node); })) {
        nextRound(peer, m_round + 1);
    }
}

/// What came for the rounds before may be mixed from now on.
void PushSum::nextRound(Peer& peer, std::uint32_t round)
{
    m_round = round;
    m_heard.erase(m_heard.begin(), m_heard.lower_bound({m_round, 0}));
    std::erase_if(m_beginnings, [this](const auto& each) { return each.second <= m_round; });
    // In an order that does not depend on which was faster.
    const auto due = std::partition(m_early.begin(), m_early.end(),
                                    [this](const ModelMessage& message) { return message.round >= m_round; });
    std::sort(due, m_early.end(), [](const ModelMessage& a, const ModelMessage& b) {
        return std::pair(a.round, a.from) < std::pair(b.round, b.from);
    });
    for (auto message = due; message != m_early.end(); ++message) {
        GoSgd::receive(peer, std::move(*message));
    }
    m_early.erase(due, m_early.end());
    m_waits = false;
    peer.resume();
}

/// Who is farther than that has gone on without us, after a cut or a crash.
std::uint32_t PushSum::farthest(const Peer& peer) const
{
    // A worker hears each in-neighbour once in as many rounds as that one has links, and the way back may be long.
    const Topology& topology = peer.topology();
    return m_round +
           std::uint32_t(m_overlap || topology.isComplete() ? std::uint64_t(m_workers) : topology.linkCount());
}

bool PushSum::admits(const ModelMessage& message, std::size_t) const
{
    return message.kind == kGreeting || message.kind == kBeginning ? !message.parameters : message.isWhole();
}

void PushSum::receive(Peer& peer, ModelMessage message)
{
    const std::uint32_t round = message.round;
    if (message.kind == kGreeting || message.kind == kBeginning) {
        m_beginnings[message.from] = round;
        if (message.kind == kGreeting) {
            tell(peer, message.from, kBeginning);
        }
        goOn(peer);
        return;
    }
    note(message);
    if (m_overlap || round < m_round || message.kind == kWelcome) {
        GoSgd::receive(peer, std::move(message));
    } else {
        m_early.push_back(std::move(message));
    }
    if (!waitsForEver() && round > farthest(peer)) {
        nextRound(peer, round);
    }
    goOn(peer);
}

void PushSum::rejected(Peer& peer, ModelMessage message)
{
    note(message);
    goOn(peer);
}

void PushSum::note(const ModelMessage& message)
{
    if (!m_overlap && message.kind == kPush && message.round >= m_round) {
        m_heard.insert({message.round, message.from});
    }
}

/// The round of this worker's next push.
void PushSum::tell(Peer& peer, int to, std::uint8_t kind)
{
    peer.send({.to = to,
               .content = Content::nothing,
               .kind = kind,
               .round = m_round + (m_waits ? 1 : 0),
               .patienceS = m_timeoutS});
}

void PushSum::greet(Peer& peer)
{
    if (!m_overlap) {
        for (const int node : neighboursBothWays(peer)) {
            tell(peer, node, kGreeting);
        }
    }
}

void PushSum::onTimer(Peer& peer, std::uint64_t token)
{
    if (m_waits && token == m_round) {
        nextRound(peer, m_round + 1);
    }
}

void PushSum::adopt(Peer& peer, const ModelMessage& message)
{
    m_round = message.round;
    GoSgd::adopt(peer, message);
    greet(peer);
}

void PushSum::comeBack(Peer& peer)
{
    GoSgd::comeBack(peer);
    greet(peer);
}

bool PushSum::welcome(Peer& peer, int rejoiner)
{
    push(peer, {.to = rejoiner, .kind = kWelcome, .round = m_round});
    return true;
}

void PushSum::leave(Peer& peer)
{
    m_waits = false;
    m_heard.clear();
    m_beginnings.clear();
    for (const ModelMessage& message : std::exchange(m_early, {})) {
        peer.ledger().add(WeightLoss::dead, message.weight, message.values());
    }
    GoSgd::leave(peer);
}

void PushSum::visitWaiting(const WeightVisitor& visit) const
{
    GoSgd::visitWaiting(visit);
    for (const ModelMessage& message : m_early) {
        visit(message.weight, message.values());
    }
}

void PushSum::save(StateWriter& out) const
{
    GoSgd::save(out);
    out.integer(m_round);
    out.flag(m_waits);
    out.integer(std::uint64_t(m_heard.size()));
    for (const auto& [round, from] : m_heard) {
        out.integer(round);
        out.integer(std::int32_t(from));
    }
    out.integer(std::uint64_t(m_beginnings.size()));
    for (const auto& [from, round] : m_beginnings) {
        out.integer(std::int32_t(from));
        out.integer(round);
    }
    saveFlat(out, m_before);
    saveMessages(out, m_early);
}

void PushSum::load(StateReader& in, ArrayPool& arrays)
{
    GoSgd::load(in, arrays);
    m_round = in.integer<std::uint32_t>();
    m_waits = in.flag();
    m_heard.clear();
    for (std::size_t left = in.count(2 * sizeof(std::int32_t)); left > 0 && !in.failed(); --left) {
        const auto round = in.integer<std::uint32_t>();
        m_heard.insert({round, in.integer<std::int32_t>(0, m_workers - 1)});
    }
    m_beginnings.clear();
    for (std::size_t left = in.count(2 * sizeof(std::int32_t)); left > 0 && !in.failed(); --left) {
        const int from = in.integer<std::int32_t>(0, m_workers - 1);
        m_beginnings[from] = in.integer<std::uint32_t>();
    }
    loadFlat(in, arrays, m_before);
    loadMessages(in, arrays, m_workers, m_early);
    if (std::any_of(m_early.begin(), m_early.end(), [](const ModelMessage& m) { return !m.parameters; })) {
        in.fail();
        m_early.clear();
    }
}

}  // namespace gossip

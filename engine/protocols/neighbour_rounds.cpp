// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/neighbour_rounds.h"

#include "protocols/saving.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

enum Kind : std::uint8_t { kParameters = 50, kGreeting, kAnswer };

}  // namespace

std::vector<Topology::Weight> neighbourWeights(const Peer& peer, std::uint32_t round)
{
    std::vector<Topology::Weight> row = peer.topology().mixingRow(peer.id(), round);
    double sum = 0.0;
    for (const Topology::Weight& column : row) {
        sum += column.weight;
    }
    std::erase_if(row, [&](const Topology::Weight& column) { return column.worker == peer.id(); });
    for (Topology::Weight& column : row) {
        column.weight /= sum;
    }
    return row;
}

std::set<int> neighboursBothWays(const Peer& peer)
{
    const Neighbours out = peer.topology().out(peer.id());
    const Neighbours in = peer.topology().in(peer.id());
    std::set<int> everyone(out.begin(), out.end());
    everyone.insert(in.begin(), in.end());
    return everyone;
}

std::uint32_t mostRoundsAhead(const Topology& topology)
{
    // Over links that lead both ways one, else as many as the way back is long; and one more, as the rounds of
    // Gossip-PGA leave out a number at each average.
    return topology.isSymmetric() ? 2 : std::uint32_t(topology.workers()) + 1;
}

bool NeighbourRounds::isOurs(const ModelMessage& message)
{
    return message.kind >= kParameters && message.kind <= kAnswer;
}

void NeighbourRounds::begin(Peer& peer, std::uint32_t round, std::shared_ptr<const Membership> members)
{
    const std::span<const float> x = peer.parameters();
    m_own.assign(x.begin(), x.end());
    m_round = round;
    m_members = std::move(members);
    m_open = true;
    std::erase_if(m_inbox, [this](const ModelMessage& m) { return m.round < m_round; });
    const Neighbours receivers = peer.topology().out(peer.id(), round);
    if (m_timeoutS > 0.0 && !peer.linkIsFree(receivers.size())) {
        return;  // what was sent to those who gave up waiting is still under way
    }
    for (const int to : receivers) {
        send(peer, to, kParameters);
    }
}

void NeighbourRounds::send(Peer& peer, int to, std::uint8_t kind)
{
    if (m_timeoutS > 0.0 && !peer.reaches(to)) {
        return;  // nobody waits for it for ever, so nothing has to be kept for it
    }
    peer.send({.to = to,
               .values = m_own,
               .content = Content::part,
               .kind = kind,
               .round = m_round,
               .patienceS = m_timeoutS,
               .members = m_members});
}

const ModelMessage* NeighbourRounds::from(const Peer& peer, int neighbour) const
{
    const std::uint32_t farthest = m_round + mostRoundsAhead(peer.topology());
    const ModelMessage* best = nullptr;
    const auto isVeryRound = [this](const ModelMessage& m) { return m.round == m_round && m.kind == kParameters; };
    for (const ModelMessage& message : m_inbox) {
        const bool counts = isVeryRound(message) || message.kind != kParameters || message.round > farthest;
        if (message.from == neighbour && counts &&
            (best == nullptr ||
             std::pair(isVeryRound(message), message.senderStep) > std::pair(isVeryRound(*best), best->senderStep))) {
            best = &message;
        }
    }
    return best;
}

bool NeighbourRounds::mix(Peer& peer)
{
    const std::vector<Topology::Weight> row = neighbourWeights(peer, m_round);
    const auto isMissing = [&](const Topology::Weight& column) {
        return m_absent.count(column.worker) == 0 && from(peer, column.worker) == nullptr;
    };
    if (std::any_of(row.begin(), row.end(), isMissing)) {
        return false;
    }
    const std::span<float> x = peer.parameters();
    if (m_timeoutS > 0.0) {
        m_account.begin(x);
    }
    for (const Topology::Weight& column : row) {
        const ModelMessage* message = from(peer, column.worker);
        if (message == nullptr || !message->parameters) {
            ++m_account.leftOut;
            continue;
        }
        const auto weight = float(column.weight);
        for (std::size_t i = 0; i < x.size(); ++i) {
            x[i] += weight * ((*message->parameters)[i] - m_own[i]);
        }
        peer.noteMixed(message->from, message->senderStep, column.weight);
    }
    if (m_timeoutS > 0.0) {
        m_account.end(x);
    }
    m_open = false;
    return true;
}

void NeighbourRounds::wait(Peer& peer)
{
    ++m_waits;
    if (m_timeoutS > 0.0) {
        peer.after(m_timeoutS, timerToken());
    }
}

void NeighbourRounds::receive(Peer& peer, ModelMessage message)
{
    m_absent.erase(message.from);
    if (message.kind == kGreeting && !m_own.empty()) {
        send(peer, message.from, kAnswer);  // what was sent to it has died with it
    }
    if (message.round < m_round) {
        return;
    }
    // Since a crash the newest of a round counts; and of a neighbour that does not wait for us any more, and may send
    // without end, the newest of all.
    const std::uint32_t farthest = m_round + mostRoundsAhead(peer.topology());
    std::erase_if(m_inbox, [&](const ModelMessage& m) {
        const bool same = m.kind == message.kind && m.round == message.round && m.senderStep <= message.senderStep;
        return m.from == message.from && (same || (m.round > farthest && m.round < message.round));
    });
    m_inbox.push_back(std::move(message));
}

void NeighbourRounds::rejected(Peer& peer, ModelMessage message)
{
    message.parameters.reset();
    message.count = 0;
    receive(peer, std::move(message));
}

std::uint32_t NeighbourRounds::caughtUp(const Peer& peer, std::uint32_t next) const
{
    std::uint32_t newest = next;
    for (const ModelMessage& message : m_inbox) {
        newest = std::max(newest, message.round);
    }
    // Without a time-out nobody is left behind: others wait for the rounds in between.
    return m_timeoutS > 0.0 && newest > next + mostRoundsAhead(peer.topology()) ? newest : next;
}

void NeighbourRounds::onTimer(Peer& peer, std::uint64_t token)
{
    if (token != timerToken() || !m_open) {
        return;
    }
    for (const Topology::Weight& column : neighbourWeights(peer, m_round)) {
        if (from(peer, column.worker) == nullptr) {
            m_absent.insert(column.worker);
        }
    }
}

void NeighbourRounds::greet(Peer& peer, std::uint32_t round, std::shared_ptr<const Membership> members)
{
    restart(round);
    const std::span<const float> x = peer.parameters();
    m_own.assign(x.begin(), x.end());
    m_members = std::move(members);
    for (const int node : neighboursBothWays(peer)) {
        send(peer, node, kGreeting);
    }
}

void NeighbourRounds::restart(std::uint32_t round)
{
    m_round = round;
    m_open = false;
    m_inbox.clear();
    m_absent.clear();
}

void NeighbourRounds::save(StateWriter& out) const
{
    out.flag(m_open);
    out.integer(m_round);
    out.integer(m_waits);
    saveFlat(out, m_own);
    saveMembership(out, m_members);
    saveMessages(out, m_inbox);
    saveWorkerNumbers(out, m_absent);
    m_account.save(out);
}

void NeighbourRounds::load(StateReader& in, ArrayPool& arrays)
{
    restart(0);
    m_open = in.flag();
    m_round = in.integer<std::uint32_t>();
    m_waits = in.integer<std::uint64_t>();
    loadFlat(in, arrays, m_own);
    m_members = loadMembership(in, m_workers);
    loadMessages(in, arrays, m_workers, m_inbox);
    m_absent = loadWorkerNumbers(in, m_workers);
    m_account.load(in, arrays);
    if (m_open && m_own.empty()) {
        in.fail();
        restart(0);
    }
}

}  // namespace gossip

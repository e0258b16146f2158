// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/neighbor_rounds.h"

#include <algorithm>
#include <utility>

namespace gossip {

std::vector<Topology::Weight> neighborWeights(const Worker& worker, std::uint32_t round)
{
    std::vector<Topology::Weight> row = worker.topology().mixingRow(worker.id(), round);
    double sum = 0.0;
    for (const Topology::Weight& column : row) {
        sum += column.weight;
    }
    std::erase_if(row, [&](const Topology::Weight& column) { return column.worker == worker.id(); });
    for (Topology::Weight& column : row) {
        column.weight /= sum;
    }
    return row;
}

std::set<int> inAndOutNeighbors(const Worker& worker)
{
    const Neighbors out = worker.topology().out(worker.id());
    const Neighbors in = worker.topology().in(worker.id());
    std::set<int> everyone(out.begin(), out.end());
    everyone.insert(in.begin(), in.end());
    return everyone;
}

std::uint32_t maxRoundsAhead(const Topology& topology)
{
    // The bound is one round over bidirectional links, and otherwise the length of the return path. One is added
    // because Gossip-PGA skips a round number at each global average.
    return topology.isSymmetric() ? 2 : std::uint32_t(topology.workers()) + 1;
}

void NeighborRounds::begin(Worker& worker, std::uint32_t round, std::shared_ptr<const Membership> members)
{
    const std::span<const float> x = worker.parameters();
    m_sentParameters.assign(x.begin(), x.end());
    m_round = round;
    m_members = std::move(members);
    m_open = true;
    std::erase_if(m_inbox, [this](const Message& m) { return headerOf(m).round < m_round; });
    const Neighbors receivers = worker.topology().out(worker.id(), round);
    if (worker.timeoutS() > 0.0 && !worker.linkIsFree(receivers.size())) {
        return;  // Messages to neighbors that have timed out are still in flight.
    }
    for (const int to : receivers) {
        send(worker, to, Kind::parameters);
    }
}

void NeighborRounds::send(Worker& worker, int to, Kind kind)
{
    if (worker.timeoutS() > 0.0 && !worker.canReach(to)) {
        return;  // The neighbor will time out, so the message need not be kept for it.
    }
    // The model is marked as a part so that a rejoining worker does not restore its state from it. That worker needs
    // the header that the protocol's sendState() sends.
    worker.send({.to = to,
                 .values = m_sentParameters,
                 .content = MessageContent::part,
                 .header = Header{kind, m_round},
                 .deliveryTimeoutS = worker.timeoutS(),
                 .members = m_members});
}

Message* NeighborRounds::messageFrom(const Worker& worker, int neighbor)
{
    const std::uint32_t maxRound = m_round + maxRoundsAhead(worker.topology());
    const auto isRegular = [this](const Message& message) {
        return headerOf(message).round == m_round && headerOf(message).kind == Kind::parameters;
    };
    // A neighbor that has restarted or is far ahead will never send the regular message of this round.
    const auto isSubstitute = [maxRound](const Message& message) {
        return headerOf(message).kind != Kind::parameters || headerOf(message).round > maxRound;
    };
    // A regular message is better than any substitute, and otherwise the newer message is better.
    const auto preference = [&](const Message& message) { return std::pair(isRegular(message), message.senderStep); };

    Message* best = nullptr;
    for (Message& message : m_inbox) {
        const bool isCandidate = message.from == neighbor && (isRegular(message) || isSubstitute(message));
        if (isCandidate && (best == nullptr || preference(message) > preference(*best))) {
            best = &message;
        }
    }
    return best;
}

bool NeighborRounds::tryMix(Worker& worker)
{
    const std::vector<Topology::Weight> row = neighborWeights(worker, m_round);
    const auto isMissing = [&](const Topology::Weight& column) {
        return !m_absent.contains(column.worker) && messageFrom(worker, column.worker) == nullptr;
    };
    if (std::ranges::any_of(row, isMissing)) {
        return false;
    }
    const std::span<float> x = worker.parameters();
    if (worker.timeoutS() > 0.0) {
        // Only a timeout lets workers skip late neighbors, which shifts the global mean; see MixingBalance.
        m_balance.begin(x);
    }
    for (const Topology::Weight& column : row) {
        Message* message = messageFrom(worker, column.worker);
        if (message == nullptr || !message->hasValues()) {
            ++m_balance.skippedCount;
            continue;
        }
        worker.recordMix(message->from, message->senderStep, column.weight);
        const std::span<const float> other = message->rawValues();
        const auto weight = float(column.weight);
        for (std::size_t i = 0; i < x.size(); ++i) {
            x[i] += weight * (other[i] - m_sentParameters[i]);
        }
    }
    if (worker.timeoutS() > 0.0) {
        m_balance.end(x);
    }
    m_open = false;
    return true;
}

void NeighborRounds::startWaiting(Worker& worker)
{
    ++m_waitCount;
    worker.wait(timerToken());
}

void NeighborRounds::receive(Worker& worker, Message message)
{
    const Header header = headerOf(message);
    m_absent.erase(message.from);
    if (header.kind == Kind::greeting && !m_sentParameters.empty()) {
        send(worker, message.from, Kind::answer);  // Messages sent to it earlier were lost in its crash.
    }
    if (header.round < m_round) {
        return;
    }
    // Keep only the newest message of a round (a restarted sender may repeat one). From a neighbor that no longer waits
    // for this worker and may keep sending, keep only the newest of its far-ahead messages.
    const std::uint32_t maxRound = m_round + maxRoundsAhead(worker.topology());
    std::erase_if(m_inbox, [&](const Message& m) {
        const Header kept = headerOf(m);
        const bool isRepeated =
            kept.kind == header.kind && kept.round == header.round && m.senderStep <= message.senderStep;
        const bool isOlderFarAhead = kept.round > maxRound && kept.round < header.round;
        return m.from == message.from && (isRepeated || isOlderFarAhead);
    });
    m_inbox.push_back(std::move(message));
}

std::uint32_t NeighborRounds::catchUpRound(const Worker& worker, std::uint32_t next) const
{
    std::uint32_t newest = next;
    for (const Message& message : m_inbox) {
        newest = std::max(newest, headerOf(message).round);
    }
    // Without a timeout no worker is left behind, because the others wait for the rounds in between.
    const bool isLeftBehind = worker.timeoutS() > 0.0 && newest > next + maxRoundsAhead(worker.topology());
    return isLeftBehind ? newest : next;
}

void NeighborRounds::onTimer(Worker& worker, std::uint32_t token)
{
    if (token != timerToken() || !m_open) {
        return;
    }
    for (const Topology::Weight& column : neighborWeights(worker, m_round)) {
        if (messageFrom(worker, column.worker) == nullptr) {
            m_absent.insert(column.worker);
        }
    }
}

void NeighborRounds::announceRestart(Worker& worker, std::uint32_t round, std::shared_ptr<const Membership> members)
{
    restart(round);
    const std::span<const float> x = worker.parameters();
    m_sentParameters.assign(x.begin(), x.end());
    m_members = std::move(members);
    // Out-neighbors may be waiting for this worker's parameters, and in-neighbors have to send theirs again.
    for (const int peer : inAndOutNeighbors(worker)) {
        send(worker, peer, Kind::greeting);
    }
}

void NeighborRounds::restart(std::uint32_t round)
{
    m_round = round;
    m_open = false;
    m_inbox.clear();
    m_absent.clear();
}

void NeighborRounds::serialize(Archive& archive)
{
    archive(m_open, m_round, m_waitCount);
    archive.parameters(m_sentParameters);
    serializeMembership(archive, m_members);
    archive(m_inbox);
    archive.boundedSequence(m_absent, 0, archive.replicaCount() - 1);
    archive(m_balance);
    archive.require(!m_open || !m_sentParameters.empty());
}

}  // namespace gossip

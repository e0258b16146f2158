// SPDX-License-Identifier: GPL-3.0-or-later
// The part of UpdateGossip that receives messages and catches up (rule 4).
#include "engine/exchange/protocols/gossip/update_gossip.h"
#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace gossip {

void UpdateGossip::Header::serialize(Archive& archive)
{
    archive(stamp, history, digest, maker);
    archive.bounded(number, 0, UpdateChain::kMaxCount);
    archive.enumeration(kind, Kind::sum);
}

// --- Receiving ---

bool UpdateGossip::isValidUpdate(const Message& message) const
{
    const auto header = message.header.as<Header>();
    const bool hasMaker = header.kind == Kind::update
                              ? header.maker == message.from
                              : header.kind == Kind::supplied && header.maker < m_countAtSilence.size();
    return hasMaker && header.number > 0 && message.rawCode() && message.members && !message.hasValues();
}

std::optional<Tally> UpdateGossip::tallyOf(const Message& message) const
{
    const auto header = message.header.as<Header>();
    const bool hasItsValues =
        header.kind == Kind::sum ? message.isWhole() : header.kind >= Kind::status && !message.hasValues();
    if (!hasItsValues || !message.rawCode() || !message.members) {
        return std::nullopt;
    }
    return Tally::decode(*message.rawCode(), m_countAtSilence.size());
}

bool UpdateGossip::accepts(const Message& message, std::size_t size) const
{
    return isValidUpdate(message) ? decodeSparse(*message.rawCode(), size).has_value() : tallyOf(message).has_value();
}

void UpdateGossip::receive(Worker& worker, Message message)
{
    startIfNew(worker);
    if (isValidUpdate(message)) {
        receiveUpdate(worker, message);
    } else if (const std::optional<Tally> tally = tallyOf(message)) {
        receiveTally(worker, message, *tally);
    }
    if (m_isWaiting) {
        resumeIfPossible(worker);
        askIfDue(worker);
    }
}

void UpdateGossip::receiveUpdate(Worker& worker, const Message& message)
{
    const auto header = message.header.as<Header>();
    m_attendance.note(message, header.history, nullptr, worker.nowS());
    if (isRival(message.from)) {
        return;
    }
    const int maker = header.maker;
    if (header.kind == Kind::update) {
        worker.recordMix(maker, message.senderStep, 1.0 / worker.workers());
        if (m_history.announce(maker, header.number)) {
            hear(worker, maker, header.stamp);
        }
    } else if (const UpdateChain& chain = m_history.chainOf(maker);
               header.number > chain.applied().count + chain.gap()) {
        m_history.announce(maker, header.number);
        if (maker != worker.id()) {
            m_clock.hearThrough(maker, message.from, header.stamp, worker.nowS());
        }
    }
    m_history.add(maker, header.number, {message.rawCode(), header.digest, header.stamp},
                  m_options.prediction == Prediction::peers || maker == worker.id());
}

void UpdateGossip::receiveTally(Worker& worker, const Message& message, const Tally& tally)
{
    const auto header = message.header.as<Header>();
    const int from = message.from;
    m_attendance.note(message, header.history, &tally, worker.nowS());
    if (header.kind == Kind::sum) {
        adoptSum(worker, message, tally, isRival(from) && m_attendance.wins(from, m_history.updateCount()));
    }
    // A peer that has used a number twice finds that out from this worker's tally, and gives up its history itself.
    const auto isContradicted = [&](int maker) { return maker != from && m_history.contradicts(tally, maker); };
    if (!isRival(from) && std::ranges::any_of(std::views::iota(0, worker.workers()), isContradicted)) {
        goOnAlone(worker);
    }
    if (!isRival(from)) {
        const auto countOf = [&](int maker) { return tally.workers[std::size_t(maker)].applied.count; };
        if (countOf(worker.id()) > m_history.chainOf(worker.id()).applied().count) {
            m_history.announce(worker.id(), countOf(worker.id()));
        }
        // A running worker hears only those that train. Workers that all wait hear each other, and so can begin.
        if (m_history.announce(from, countOf(from)) && m_isWaiting) {
            hear(worker, from, header.stamp);
        }
    }
    if (header.kind == Kind::ask) {
        answerAsk(worker, from, tally);
    } else if (header.kind >= Kind::answer && from == m_askedPeer) {
        m_awaitsAnswer = false;
    }
}

void UpdateGossip::hear(const Worker& worker, int peer, const BeatStamp& stamp)
{
    if (m_isWaiting && stamp.clock > m_clock.beats() + m_clock.allowedLead(peer)) {
        m_clock.jumpTo(stamp.clock, worker.id());
    }
    m_clock.hear(peer, stamp, worker.nowS());
}

void UpdateGossip::adoptSum(const Worker& worker, const Message& message, const Tally& tally, bool mayReplace)
{
    const auto header = message.header.as<Header>();
    if (checksumOfModel(message.rawValues()) != header.digest) {  // The peer is corrupt.
        return;
    }
    const bool isMerged = !isRival(message.from) && m_history.merge(message.rawValues(), tally);
    if (!isMerged && !mayReplace) {
        return;
    }
    if (!isMerged) {
        m_history.replace(header.history, message.rawValues(), tally);
        std::ranges::fill(m_residual, 0.0F);
        std::ranges::fill(m_countAtSilence, std::nullopt);
        m_heldUpSinceS.reset();
    }
    if (!isMerged || header.stamp.clock > m_clock.beats() + m_clock.allowedLead(message.from)) {
        m_clock.jumpTo(header.stamp.clock, worker.id());
        m_attendance.adoptVotes(tally);
    }
}

// --- Sending ---

void UpdateGossip::send(Worker& worker, int to, Header header, OutgoingMessage outgoing) const
{
    header.history = m_history.id();
    outgoing.to = to;
    outgoing.header = header;
    outgoing.members = m_attendance.side();
    outgoing.deliveryTimeoutS = answerS(worker);
    worker.send(outgoing);
}

void UpdateGossip::sendTally(Worker& worker, int to, Kind kind) const
{
    Tally tally;
    for (int maker = 0; maker < worker.workers(); ++maker) {
        tally.workers.push_back({.applied = m_history.chainOf(maker).applied(),
                                 .isWanted = kind == Kind::ask && isWanted(worker, maker),
                                 .hasVote = m_attendance.hasVote(maker)});
    }
    const auto code = std::make_shared<const std::string>(tally.encode());
    const std::span<const float> sum = kind == Kind::sum ? m_history.model().sum() : std::span<const float>();
    send(worker, to, {.stamp = m_clock.stampFor(to, worker.nowS()), .digest = checksumOfModel(sum), .kind = kind},
         {.values = sum,
          .content = sum.empty() ? MessageContent::encoded : MessageContent::model,
          // A larger model makes the tally no longer.
          .bytes = sum.size_bytes() + std::size_t(double(code->size()) / worker.run().payloadScale),
          .code = code});
}

void UpdateGossip::sendState(Worker& worker, int rejoiner)
{
    startIfNew(worker);
    sendTally(worker, rejoiner, Kind::sum);
}

void UpdateGossip::keepInTouch(Worker& worker)
{
    askIfDue(worker);
    if (worker.nowS() < m_nextStatusS) {
        return;
    }
    m_nextStatusS = worker.nowS() + statusPeriodS();
    for (int peer = 0; peer < worker.workers(); ++peer) {
        const bool mayGetNoUpdates = m_isWaiting || !m_attendance.isHeard(peer) || !isInTouch(worker, peer);
        if (peer != worker.id() && mayGetNoUpdates && worker.canReach(peer) &&
            worker.linkIsFree(std::size_t(worker.workers()))) {
            sendTally(worker, peer, Kind::status);
        }
    }
}

void UpdateGossip::askIfDue(Worker& worker)
{
    const double sinceAskS = worker.nowS() - m_askedS;
    if (sinceAskS < (m_awaitsAnswer ? answerS(worker) : 0.25 * statusPeriodS())) {
        return;
    }
    // The peers take turns, beginning after the one that was asked last.
    const auto nextPeer = [&](const auto& isSuitable) -> std::optional<int> {
        for (int hop = 1; hop <= worker.workers(); ++hop) {
            const int peer = (m_askedPeer + hop) % worker.workers();
            if (peer != worker.id() && isSuitable(peer) && isInTouch(worker, peer)) {
                return peer;
            }
        }
        return std::nullopt;
    };
    const auto wanted = std::views::iota(0, worker.workers()) |
                        std::views::filter([&](int maker) { return isWanted(worker, maker); }) |
                        std::ranges::to<std::vector>();
    const auto wins = [&](int peer) { return isRival(peer) && m_attendance.wins(peer, m_history.updateCount()); };
    const auto hearsWanted = [&](int peer) {
        return !isRival(peer) && std::ranges::any_of(wanted, [&](int maker) {
            return maker == worker.id() || m_attendance.hears(peer, maker);
        });
    };
    std::optional<int> peer = nextPeer(wins).or_else([&] { return nextPeer(hearsWanted); });
    // The last update of a worker that nobody hears may still have reached some peer, but that is in no hurry.
    if (!peer && !wanted.empty() && sinceAskS >= 4.0 * statusPeriodS()) {
        peer = nextPeer([&](int other) { return !isRival(other); });
    }
    if (peer) {
        m_askedS = worker.nowS();
        m_askedPeer = *peer;
        m_awaitsAnswer = true;
        sendTally(worker, *peer, Kind::ask);
    }
}

void UpdateGossip::answerAsk(Worker& worker, int asker, const Tally& tally) const
{
    if (!worker.linkIsFree(std::size_t(worker.workers()))) {
        return;
    }
    if (isRival(asker)) {
        sendTally(worker, asker, m_attendance.wins(asker, m_history.updateCount()) ? Kind::answer : Kind::sum);
        return;
    }
    std::vector<std::pair<int, std::uint32_t>> supplied;  // Each is a maker and a number.
    std::size_t bytes = 0;
    for (int maker = 0; maker < worker.workers(); ++maker) {
        const UpdateChain& chain = m_history.chainOf(maker);
        const Tally::Entry& theirs = tally.workers[std::size_t(maker)];
        if (!theirs.isWanted || chain.contradicts(theirs.applied)) {
            continue;
        }
        if (!chain.hasAllAfter(theirs.applied)) {
            sendTally(worker, asker, Kind::sum);
            return;
        }
        for (std::uint32_t count = theirs.applied.count; count < chain.applied().count; ++count) {
            supplied.emplace_back(maker, count + 1);
            bytes += chain.find(count + 1)->code->size();
        }
    }
    // Only an update brings its maker's stamp, so a few are sent even if the sum is shorter.
    if (supplied.size() > UpdateChain::kLeastLogged && bytes > m_residual.size() * sizeof(float)) {
        sendTally(worker, asker, Kind::sum);
        return;
    }
    for (const auto& [maker, number] : supplied) {
        const UpdateChain::Update& update = *m_history.chainOf(maker).find(number);
        send(worker, asker,
             {.stamp = update.stamp,
              .number = number,
              .digest = update.previousDigest,
              .maker = std::uint16_t(maker),
              .kind = Kind::supplied},
             {.content = MessageContent::encoded, .code = update.code});
    }
    sendTally(worker, asker, Kind::answer);
}

bool UpdateGossip::isWanted(const Worker& worker, int maker) const
{
    return m_history.chainOf(maker).gap() > 0 ||
           (maker != worker.id() && (!m_attendance.isHeard(maker) || !isInTouch(worker, maker)));
}

bool UpdateGossip::isInTouch(const Worker& worker, int peer) const
{
    const double silentS = worker.nowS() - m_attendance.latestMessageS(peer);
    return silentS < statusPeriodS() * (m_clock.allowedLead(peer) + 2.0) && worker.canReach(peer);
}

double UpdateGossip::statusPeriodS() const
{
    constexpr double kMinPeriodS = 0.02;
    return std::max(2.0 * m_clock.beatS(), kMinPeriodS);
}

double UpdateGossip::answerS(const Worker& worker)
{
    return worker.timeoutS() > 0.0 ? worker.timeoutS() : kLeastDefaultTimeoutS;
}

}  // namespace gossip

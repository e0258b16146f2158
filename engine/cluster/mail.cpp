// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/mail.h"

#include "core/compression.h"

#include <gossip/catalogue.h>

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

constexpr double kLongestPauseS = 2.0;  // between two tries of a reliable message

}  // namespace

Mail::Mail(Nodes& nodes)
    : m_nodes(nodes),
      m_reliable(isReliable(nodes.scenario.network.delivery, nodes.scenario.protocol)),
      m_ids(nodes.scenario.clock == Clock::simulated)  // one thread does all there
{
    constexpr unsigned kCounterBits = 48;  // above them the host, so that an observer tells all messages apart
    m_ids.set(std::uint64_t(nodes.placement.here) << kCounterBits);
}

std::optional<Flight> Mail::depart(ModelMessage&& message, double nowS)
{
    if (message.tries > 0) {
        if (!fetch(message) || !mayRetry(message, nowS)) {  // its sender crashed meanwhile
            giveUp(message);
            return std::nullopt;
        }
    }
    ++message.tries;
    message.id = m_ids.add(1) + 1;
    message.sentS = nowS;
    const Network::Departure departure = m_nodes.network.depart(
        message.from, message.to, message.payloadBytes + kHeaderBytes, nowS, !m_nodes.placement.isHere(message.to));
    message.retryS = departure.retryS;
    trace(message, departure.lost ? MessageFate::lost : MessageFate::inFlight,
          departure.firstBitS + departure.durationS);
    if (departure.lost) {
        lose(std::move(message), nowS);
        return std::nullopt;
    }
    return Flight{std::move(message), departure};
}

void Mail::lose(ModelMessage&& message, double nowS)
{
    m_nodes.network.countLost(message.from, message.to);
    const double doubled = std::ldexp(message.retryS, int(std::min(message.tries, 20U)) - 1);
    const double atS = std::max(nowS, message.sentS + std::max(message.retryS, std::min(doubled, kLongestPauseS)));
    if (!message.weight.isZero() && message.giveUpS > 0.0 && atS > message.giveUpS) {
        message.giveUpS = 0.0;  // nobody waits for it any more, but weight counts whenever it comes
        message.merging = Merging::byWeight;
    }
    if (!m_reliable || !mayRetry(message, atS)) {
        giveUp(message);
    } else if (waitAtSender(message)) {
        m_nodes.host.sendAgain(std::move(message), atS);
    }
}

void Mail::arrived(const ModelMessage& message, double nowS)
{
    trace(message, MessageFate::delivered, nowS);
    m_nodes.network.add({.from = message.from, .to = message.to, .delivered = 1});
    m_nodes.network.addBytes(message.to, message.payloadBytes + kHeaderBytes);
}

void Mail::returned(ModelMessage&& message, double nowS)
{
    trace(message, MessageFate::lost, nowS);
    if (!m_reliable && reclaim(message)) {
        m_nodes.network.countLost(message.from, message.to);
    } else {
        lose(std::move(message), nowS);
    }
}

bool Mail::reclaim(ModelMessage& message)
{
    Replica& sender = m_nodes.at(message.from);
    const Lock lock(sender.mutex);
    return sender.isLiving() && sender.lives == message.senderLife && !sender.corruption &&
           sender.protocol->reclaim(message);
}

void Mail::vanished(ModelMessage&& message, double nowS)
{
    if (message.weight.isZero()) {
        return returned(std::move(message), nowS);
    }
    trace(message, MessageFate::lost, nowS);
    m_nodes.network.countLost(message.from, message.to);
}

/// Leaves what may merge with the sender; of messages with weights the newest says where all of it goes.
/// \return false: it has joined what waits there, which will be fetched
bool Mail::waitAtSender(ModelMessage& message)
{
    if (message.merging == Merging::never) {
        return true;
    }
    Replica& sender = m_nodes.at(message.from);
    const Lock lock(sender.mutex);
    const auto [waiting, isFirst] = sender.unsent.try_emplace(Replica::placeOfUnsent(message));
    ModelMessage& kept = waiting->second;
    if (!isFirst) {
        kept.merge(message);
        kept.to = message.to;
        roundAsSent(*kept.parameters, m_nodes.scenario.network.compression);
        return false;
    }
    kept = std::exchange(message, {});
    message.from = kept.from;
    message.to = kept.to;
    message.content = Content::nothing;
    message.merging = kept.merging;
    message.senderLife = kept.senderLife;
    message.tries = kept.tries;
    return true;
}

/// Takes from the sender what waits there. \return false: nothing does
bool Mail::fetch(ModelMessage& message)
{
    if (message.merging == Merging::never) {
        return true;
    }
    Replica& sender = m_nodes.at(message.from);
    const Lock lock(sender.mutex);
    const auto waiting = sender.unsent.find(Replica::placeOfUnsent(message));
    if (waiting == sender.unsent.end()) {
        return false;
    }
    message = std::move(waiting->second);
    sender.unsent.erase(waiting);
    return true;
}

void Mail::giveUp(const ModelMessage& message)
{
    if (message.parameters) {
        forget(WeightLoss::lost, message);
    }
}

void Mail::forget(WeightLoss why, const ModelMessage& message)
{
    m_nodes.ledger.add(why, message.weight, message.values());
    m_nodes.halvesLost += message.merging == Merging::bySum ? 1 : 0;
}

bool Mail::mayRetry(const ModelMessage& message, double atS) const
{
    const Replica& sender = m_nodes.at(message.from);
    return sender.lives == message.senderLife &&
           (message.giveUpS == 0.0 || atS <= message.giveUpS || !message.weight.isZero());
}

bool Mail::couldArrive(const ModelMessage& message) const
{
    const int to = receiverOf(message);
    return mayRetry(message, message.sentS) && m_nodes.at(to).isLiving() &&
           m_nodes.disturbances()->passes(message.from, to);
}

/// What comes for a message that waits at its sender does not know whom it is for by now.
int Mail::receiverOf(const ModelMessage& message) const
{
    if (message.merging == Merging::never) {
        return message.to;
    }
    const Replica& sender = m_nodes.at(message.from);
    const Lock lock(sender.mutex);
    const auto waiting = sender.unsent.find(Replica::placeOfUnsent(message));
    return waiting == sender.unsent.end() ? message.to : waiting->second.to;
}

void Mail::trace(const ModelMessage& message, MessageFate fate, double arrivesS)
{
    m_nodes.listener.onMessage({.id = message.id,
                                .from = message.from,
                                .to = message.to,
                                .fate = fate,
                                .sentS = message.sentS,
                                .arrivesS = arrivesS,
                                .resent = message.tries > 1,
                                .request = !message.parameters,
                                .ageSteps = fate == MessageFate::delivered
                                                ? m_nodes.stepsOf[std::size_t(message.from)].load() - message.senderStep
                                                : 0});
}

}  // namespace gossip

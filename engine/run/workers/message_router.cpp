// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/message_router.h"

#include "engine/exchange/network/compression.h"
#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

constexpr double kMaxRetryDelayS = 2.0;  // Between two attempts to send a reliable message.
constexpr std::uint32_t kMaxBackoffAttempts = 20;

/// Returns the time from a lost attempt to the next. It doubles with every attempt (exponential backoff) up to
/// kMaxRetryDelayS, but is never below \p firstDelayS.
double backoffDelayS(const RoutedMessage& message, double firstDelayS)
{
    const int doublings = int(std::min(message.attempts, kMaxBackoffAttempts)) - 1;
    const double doubledS = std::ldexp(firstDelayS, doublings);
    return std::max(firstDelayS, std::min(doubledS, kMaxRetryDelayS));
}

}  // namespace

MessageRouter::MessageRouter(GroupState& shared)
    : m_shared(shared),
      m_reliable(isReliable(shared.scenario.network.delivery, shared.scenario.protocol)),
      m_isTraining(shared.scenario.workload == Workload::training),
      m_ids(shared.scenario.clock == Clock::simulated)  // The simulated clock sends from a single thread.
{
    constexpr unsigned kCounterBits = 48;  // The high bits hold the rank, so that IDs are unique across processes.
    m_ids.set(std::uint64_t(shared.placement.localRank) << kCounterBits);
}

std::optional<Flight> MessageRouter::send(RoutedMessage&& message, double nowS)
{
    const bool isRetransmission = message.attempts > 0;
    if (isRetransmission) {
        if (!takeParked(message) || !mayRetry(message, nowS)) {  // The sender has crashed meanwhile.
            drop(message);
            return std::nullopt;
        }
    }
    if (returnIfBackedUp(message, nowS)) {
        return std::nullopt;
    }
    ++message.attempts;
    message.id = m_ids.add(1) + 1;
    message.sentS = nowS;
    const std::size_t bytes = message.payloadBytes + kHeaderBytes;
    const Departure departure = m_shared.network.depart(message.from, message.to, bytes, nowS);
    if (departure.isRefused) {
        onUndeliverable(std::move(message), nowS);
        return std::nullopt;
    }
    trace(message, departure.lost ? MessageStatus::lost : MessageStatus::inFlight, departure.lastByteS);
    if (departure.lost) {
        onLost(std::move(message), nowS);
        return std::nullopt;
    }
    return Flight{std::move(message), departure};
}

/// As on real PCs, a push of sum-weight does not join a queue, in which its model would grow stale. Its sender keeps
/// the weight, and can still push to others.
bool MessageRouter::returnIfBackedUp(RoutedMessage& message, double nowS)
{
    if (message.mergePolicy != MergePolicy::byWeight || message.attempts > 0) {
        return false;
    }
    const std::size_t limit = isWeightPerishable(message, nowS) ? kMaxOverduePushes : kWindowMessages;
    if (!m_shared.network.isBackedUp(message.from, message.to, limit, nowS) || !reclaim(message, nowS)) {
        return false;
    }
    if (m_shared.activeInterventions()->silenceBetween(message.from, message.to).exists()) {
        return true;  // The link is down rather than full.
    }
    Replica& sender = m_shared.at(message.from);
    const Lock lock(sender.mutex);
    // A push that answers a state request has not counted as an attempt.
    sender.sendAttempts.blocked = std::min(sender.sendAttempts.blocked + 1, sender.sendAttempts.all);
    return true;
}

void MessageRouter::onLost(RoutedMessage&& message, double nowS)
{
    countLost(message);
    const double retryS = m_shared.network.retryS(message.from, message.to, message.payloadBytes + kHeaderBytes);
    const double atS = std::max(nowS, message.sentS + backoffDelayS(message, retryS));
    const bool missesDeadline = message.deadlineS > 0.0 && atS > message.deadlineS;
    if (missesDeadline && !message.weight.isZero()) {
        message.deadlineS = 0.0;  // The receiver no longer waits for it, but weight is valid whenever it arrives.
        message.mergePolicy = MergePolicy::byWeight;
    }
    // The sender of a lost message learns of the loss only with reliable delivery, so otherwise its weight is written
    // off. After a random loss, a retransmission will soon arrive. Only if the receiver is cut off could the wait be so
    // long that perishable weight had better return to the sender.
    const bool isCutOff =
        !m_shared.at(message.to).isAlive() || !m_shared.activeInterventions()->canDeliver(message.from, message.to);
    const bool shouldReclaim = m_reliable && isCutOff && isWeightPerishable(message, nowS);
    if (shouldReclaim && reclaim(message, nowS)) {
        return;
    }
    if (!m_reliable || !mayRetry(message, atS)) {
        drop(message);
    } else if (parkAtSender(message)) {
        m_shared.driver.scheduleResend(std::move(message), atS);
    }
}

void MessageRouter::onDelivered(const RoutedMessage& message, double nowS)
{
    trace(message, MessageStatus::delivered, nowS);
    m_shared.network.add({.from = message.from, .to = message.to, .delivered = 1});
    // Only the receipt shows that a message has crossed a real link. One that stays on its PC is no traffic.
    m_shared.network.countTraffic(message.from, message.to, message.payloadBytes);
}

void MessageRouter::onUndeliverable(RoutedMessage&& message, double nowS)
{
    trace(message, MessageStatus::lost, nowS);
    if (message.content == MessageContent::stateRequest) {
        m_shared.at(message.from).mustRepeatStateRequest = true;
    }
    // Unlike in onLost(), the sender knows for certain that nobody has the weight, whatever the delivery mode. It takes
    // the weight back unless reliable delivery would retransmit it and a late arrival does no harm.
    const bool shouldReclaim = !m_reliable || isWeightPerishable(message, nowS);
    if (shouldReclaim && reclaim(message, nowS)) {
        countLost(message);
    } else {
        onLost(std::move(message), nowS);
    }
}

bool MessageRouter::isWeightPerishable(const RoutedMessage& message, double nowS) const
{
    // The receiver may wait for a message that cannot be merged: until its deadline, or forever if there is no timeout.
    const bool isAwaited =
        message.mergePolicy == MergePolicy::never && (nowS <= message.deadlineS || m_shared.timeout.seconds() == 0.0);
    return m_isTraining && !message.weight.isZero() && !isAwaited;
}

bool MessageRouter::isOutdated(const RoutedMessage& message) const
{
    return message.senderIncarnation < m_shared.at(message.from).firstCurrentIncarnation;
}

/// Gives the weight of a message back to its sender. In training it returns on the sender's current model. Otherwise
/// nothing is learned meanwhile, and it returns with its own values, which keeps the weighted mean.
/// \return False if the sender cannot take it back.
bool MessageRouter::reclaim(RoutedMessage& message, double nowS)
{
    Replica& sender = m_shared.at(message.from);
    const Lock lock(sender.mutex);
    if (!m_isTraining || message.weight.isZero()) {
        // A Byzantine sender takes nothing back, because the corrupted values would enter its own model.
        const bool isSameIncarnation = sender.isAlive() && sender.incarnation == message.senderIncarnation;
        return isSameIncarnation && !sender.corruption && m_shared.returnMessage(sender, message, nowS);
    }
    if (sender.keptWeight) {  // The sender is replacing its model, and gets the weight when it has rejoined.
        // The ledger holds the weight until ReplicaLifecycle::finishRejoin() takes it out again.
        m_shared.ledger.add(message.weight, message.values());
        *sender.keptWeight += message.weight.value();
        return true;
    }
    // Unlike above, neither a restart nor a corruption matters, because the message's values are not used.
    return sender.isAlive() && m_shared.returnWeight(sender, message.weight, nowS);
}

/// The receiver may have accepted the weight and passed it on, so resending or reclaiming it could count it twice. It
/// does not enter the ledger either, because ReliableChannel already reports all weight that went to a process that is
/// gone, as WeightAccount::vanished.
void MessageRouter::onReceiverLost(RoutedMessage&& message, double nowS)
{
    if (message.weight.isZero()) {
        onUndeliverable(std::move(message), nowS);
        return;
    }
    trace(message, MessageStatus::lost, nowS);
    countLost(message);
}

void MessageRouter::countLost(const RoutedMessage& message)
{
    m_shared.network.countLost(message.from, message.to);
    const std::shared_ptr<const ActiveInterventions> faults = m_shared.activeInterventions();
    if (faults->isPartitionedBetween(message.from, message.to)) {
        ++m_shared.lostToPartitions;
    } else if (faults->silenceBetween(message.from, message.to).exists()) {
        ++m_shared.lostToDropouts;
    } else if (!m_shared.at(message.to).isAlive() || isOutdated(message)) {
        ++m_shared.lostToCrashes;
    } else {
        ++m_shared.lostAtRandom;
    }
}

/// Parks a mergeable message at its sender and turns \p message into a placeholder. Merged weighted messages go to the
/// newest one's receiver.
/// \return False if it was merged into a parked message, whose retransmission is already scheduled.
bool MessageRouter::parkAtSender(RoutedMessage& message)
{
    if (message.mergePolicy == MergePolicy::never) {
        return true;
    }
    Replica& sender = m_shared.at(message.from);
    const Lock lock(sender.mutex);
    const auto [waiting, isFirst] = sender.unsent.try_emplace(Replica::unsentKey(message));
    RoutedMessage& kept = waiting->second;
    if (!isFirst) {
        kept.merge(message);
        kept.to = message.to;
        // Merging has produced values at full precision, which a compressed message could not carry.
        quantizeInPlace(*kept.parameters, m_shared.scenario.network.compression);
        return false;
    }
    kept = std::exchange(message, {});
    message.from = kept.from;
    message.to = kept.to;
    message.content = MessageContent::headerOnly;
    message.mergePolicy = kept.mergePolicy;
    message.senderIncarnation = kept.senderIncarnation;
    message.attempts = kept.attempts;
    return true;
}

/// Replaces a placeholder with the message parked at the sender.
/// \return False if no message is parked there.
bool MessageRouter::takeParked(RoutedMessage& message)
{
    if (message.mergePolicy == MergePolicy::never) {
        return true;
    }
    Replica& sender = m_shared.at(message.from);
    const Lock lock(sender.mutex);
    const auto waiting = sender.unsent.find(Replica::unsentKey(message));
    if (waiting == sender.unsent.end()) {
        return false;
    }
    message = std::move(waiting->second);
    sender.unsent.erase(waiting);
    return true;
}

/// Gives up on a message. A placeholder has no parameters, so nothing is lost with it.
void MessageRouter::drop(const RoutedMessage& message)
{
    if (message.parameters) {
        recordLoss(message);
    }
}

void MessageRouter::recordLoss(const RoutedMessage& message)
{
    m_shared.ledger.add(message.weight, message.values());
    if (message.mergePolicy == MergePolicy::bySum) {
        ++m_shared.lostExchangeReplies;
    }
}

bool MessageRouter::mayRetry(const RoutedMessage& message, double atS) const
{
    const Replica& sender = m_shared.at(message.from);
    if (sender.incarnation != message.senderIncarnation) {
        return false;
    }
    const bool meetsDeadline = message.deadlineS == 0.0 || atS <= message.deadlineS;
    return meetsDeadline || !message.weight.isZero();  // Weight is valid whenever it arrives.
}

bool MessageRouter::couldArrive(const RoutedMessage& message) const
{
    const int to = receiverOf(message);
    return mayRetry(message, message.sentS) && m_shared.at(to).isAlive() &&
           m_shared.activeInterventions()->canDeliver(message.from, to);
}

/// The receiver in a placeholder may be outdated, so this looks up the parked message.
int MessageRouter::receiverOf(const RoutedMessage& message) const
{
    if (message.mergePolicy == MergePolicy::never) {
        return message.to;
    }
    const Replica& sender = m_shared.at(message.from);
    const Lock lock(sender.mutex);
    const auto waiting = sender.unsent.find(Replica::unsentKey(message));
    return waiting == sender.unsent.end() ? message.to : waiting->second.to;
}

void MessageRouter::trace(const RoutedMessage& message, MessageStatus status, double arrivesS)
{
    m_shared.listener.onMessage({.id = message.id,
                                 .from = message.from,
                                 .to = message.to,
                                 .status = status,
                                 .sentS = message.sentS,
                                 .arrivesS = arrivesS,
                                 .resent = message.attempts > 1,
                                 .request = !message.parameters && !message.code});
}

}  // namespace gossip

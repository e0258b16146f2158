// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/reliable_channel.h"

#include "engine/run/workers/rank_mask.h"

#include <algorithm>
#include <ranges>
#include <utility>

namespace gossip::remote {

using transport::Lane;

ReliableChannel::ReliableChannel(MessageSender sender, std::vector<int> rankOf, int inboxModels)
    : m_sender(sender),
      m_rankOf(std::move(rankOf)),
      m_inboxModels(std::size_t(inboxModels)),
      m_nodes(kMaxMembers),
      m_backlogs(kMaxMembers),
      m_waiting(m_rankOf.size())
{}

void ReliableChannel::send(RoutedMessage&& message)
{
    const Lock lock(m_mutex);
    if (!m_isClosed) {
        ++m_waiting[std::size_t(message.from)];
        m_posted.push_back(std::move(message));
        m_sender.wire.wake();
    }
}

double ReliableChannel::backlogS(int receiver, double nowS) const
{
    return backlogTo(receiver).seconds(nowS);
}

void ReliableChannel::close()
{
    const Lock lock(m_mutex);
    m_isClosed = true;
    m_posted.clear();
    m_nodes.clear();
    m_links.clear();
}

void ReliableChannel::onNodeUp(int rank, ProcessId process, const CallContext& context)
{
    Destination& node = m_nodes[std::size_t(rank)];
    if (node.process != process && node.process != 0) {
        onNodeDown(rank, context);
        for (auto& [push, message] : std::exchange(m_links[node.process].unacknowledged, {})) {
            context.group.router().onReceiverLost(std::move(message), context.nowS);
        }
    }
    node.process = process;
    node.isUp = true;
    // The fence settles the pushes from before an outage. It also creates the entry of m_links that isIdle() reads.
    sendFence(process);
}

void ReliableChannel::onNodeDown(int rank, const CallContext& context)
{
    Destination& node = m_nodes[std::size_t(rank)];
    // Only the queued messages go back. The unacknowledged ones may have been accepted, so they stay until the process
    // answers a fence or is replaced.
    node.isUp = false;
    m_backlogs[std::size_t(rank)].clear();
    flush(node, context);
    std::erase_if(m_offers, [&node](const PendingOffer& offer) { return offer.from == node.process; });
    sendGrants(false);
}

// --- Sending ---

void ReliableChannel::processOutgoing(const CallContext& context)
{
    Outbox posted;
    {
        const Lock lock(m_mutex);
        posted.swap(m_posted);
    }
    for (RoutedMessage& message : posted) {
        Destination& node = m_nodes[std::size_t(m_rankOf[std::size_t(message.to)])];
        if (mustReturnToSender(node, message, context)) {
            --m_waiting[std::size_t(message.from)];
            context.group.router().onUndeliverable(std::move(message), context.nowS);
            continue;
        }
        enqueue(node, std::move(message), context);
        flush(node, context);
    }
}

/// A message goes back unsent if its sender has since discarded the model in it. So does a push in training that would
/// put more sum-weight on a link that is not keeping up: the weight would be lost if the link has failed, and would
/// otherwise arrive with a stale model.
bool ReliableChannel::mustReturnToSender(const Destination& node, const RoutedMessage& message,
                                         const CallContext& context)
{
    MessageRouter& router = context.group.router();
    if (router.isOutdated(message)) {
        return true;
    }
    const bool risksWeight =
        router.isWeightPerishable(message, context.nowS) && message.mergePolicy == MergePolicy::byWeight;
    return risksWeight && hasTooMuchUnsettled(node, message.from, context.nowS);
}

/// One queued push is already too much, because all later ones would be merged into it.
bool ReliableChannel::hasTooMuchUnsettled(const Destination& node, int sender, double nowS)
{
    const auto isSendersWeight = [sender](const RoutedMessage& each) {
        return each.from == sender && !each.weight.isZero();
    };
    if (!node.isUp) {  // flush() returns the message anyway.
        return false;
    }
    if (std::ranges::any_of(node.queue, isSendersWeight)) {
        return true;
    }
    const auto isOverdue = [&](const RoutedMessage& push) {
        return isSendersWeight(push) && backlogTo(push.to).isOverdue(push.sentS, nowS);
    };
    const auto overdue = std::ranges::count_if(m_links[node.process].unacknowledged | std::views::values, isOverdue);
    return std::size_t(overdue) >= kMaxOverduePushes;
}

void ReliableChannel::enqueue(Destination& node, RoutedMessage&& message, const CallContext& context)
{
    const auto earlier = std::ranges::find_if(node.queue, [&message](const RoutedMessage& other) {
        return message.mergePolicy != MergePolicy::never && other.mergePolicy == message.mergePolicy &&
               other.from == message.from && Replica::unsentKey(other) == Replica::unsentKey(message);
    });
    if (earlier == node.queue.end()) {
        node.queue.push_back(std::move(message));
        return;
    }
    earlier->merge(message);
    --m_waiting[std::size_t(message.from)];
    // It counts as a lost message, although its content was merged.
    context.group.router().trace(message, MessageStatus::lost, context.nowS);
    context.group.network().countLost(message.from, message.to);
}

/// Sends the queued messages for as long as flow control allows. If the node is down, all go back to their senders.
void ReliableChannel::flush(Destination& node, const CallContext& context)
{
    while (!node.queue.empty()) {
        if (node.isUp && !canSendNext(node, m_links[node.process])) {
            return;
        }
        RoutedMessage message = std::move(node.queue.front());
        node.queue.pop_front();
        --m_waiting[std::size_t(message.from)];
        if (node.isUp) {
            sendPush(node.process, std::move(message), context);
        } else {
            context.group.router().onUndeliverable(std::move(message), context.nowS);
        }
    }
}

void ReliableChannel::sendPush(ProcessId to, RoutedMessage&& message, const CallContext& context)
{
    PeerState& link = m_links[to];
    link.netSent.add(message.weight.value(), message.values());
    ++link.sent;
    RoutedMessage& kept = link.unacknowledged[link.sent];
    kept = std::move(message);
    backlogTo(kept.to).onSent(kept.payloadBytes + kHeaderBytes, context.nowS);
    Push push{.number = link.sent,
              .oldestUnacknowledged = link.unacknowledged.begin()->first,
              .message = context.codec.encodeHeader(kept),
              .cut = cutNumber};
    m_sender.send(to, std::move(push), Lane::bulk, context.codec.encodeBody(kept));
}

/// Returns whether flow control allows sending the first queued message. Sends an offer if that message needs a grant.
bool ReliableChannel::canSendNext(const Destination& node, PeerState& link)
{
    std::size_t bytes = 0;
    for (const auto& [push, message] : link.unacknowledged) {
        bytes += message.payloadBytes;
    }
    if (bytes >= kWindowBytes || link.unacknowledged.size() >= kWindowMessages) {
        return false;
    }
    const std::uint64_t next = link.sent + 1;
    if (node.queue.front().payloadBytes <= kWindowBytes || link.granted == next) {
        return true;
    }
    if (link.offered != next) {
        link.offered = next;
        m_sender.send(node.process, Offer{next});
    }
    return false;
}

/// The fence uses the same lane as the pushes, so it overtakes only pushes that a broken connection has lost.
void ReliableChannel::sendFence(ProcessId to)
{
    m_sender.send(to, Fence{m_links[to].sent}, Lane::bulk);
}

void ReliableChannel::resendControlMessages()
{
    for (const Destination& node : m_nodes) {
        if (!node.isUp) {
            continue;
        }
        // A push is never repeated here. The fence draws an Ack that settles it as delivered or undeliverable. If
        // nothing is unacknowledged, a queued message can only be waiting for a grant.
        if (!m_links[node.process].unacknowledged.empty()) {
            sendFence(node.process);
        } else if (!node.queue.empty()) {
            m_sender.send(node.process, Offer{m_links[node.process].sent + 1});
        }
    }
    sendGrants(true);
}

void ReliableChannel::handleAck(PeerState& link, const Ack& ack, const CallContext& context)
{
    while (!link.unacknowledged.empty() && link.unacknowledged.begin()->first <= ack.seen) {
        auto push = link.unacknowledged.extract(link.unacknowledged.begin());
        backlogTo(push.mapped().to).onAcknowledged(context.nowS);
        if (std::ranges::find(ack.accepted, push.key()) != ack.accepted.end()) {
            context.group.router().onDelivered(push.mapped(), context.nowS);
        } else {
            link.netSent.add(-push.mapped().weight.value(), push.mapped().values());
            context.group.router().onUndeliverable(std::move(push.mapped()), context.nowS);
        }
    }
}

// --- Receiving ---

RejectReason ReliableChannel::handleMessage(int rank, ProcessId from, const ChannelMessage& channelMessage,
                                            const MessageBody& body, const CallContext& context)
{
    Destination& node = m_nodes[std::size_t(rank)];
    PeerState& link = m_links[from];
    RejectReason refusal = nullptr;
    bool hasMissedPushes = false;
    if (const auto* push = std::get_if<Push>(&channelMessage)) {
        hasMissedPushes = push->number > link.ack.seen + 1;
        refusal = receivePush(rank, from, *push, body, context);
        m_sender.send(from, link.ack);
    } else if (const auto* fenced = std::get_if<Fence>(&channelMessage)) {
        hasMissedPushes = fenced->number > link.ack.seen;
        link.ack.seen = std::max(link.ack.seen, fenced->number);
        m_sender.send(from, link.ack);
    } else if (const auto* ack = std::get_if<Ack>(&channelMessage)) {
        handleAck(link, *ack, context);
    } else if (const auto* offer = std::get_if<Offer>(&channelMessage)) {
        handleOffer(node, from, *offer);
    } else {
        handleGrant(node, from, std::get<Grant>(channelMessage));
    }
    if (hasMissedPushes) {  // One of them may have been a model that a replica is waiting for.
        context.group.lifecycle().repeatStateRequests(rankBit(rank), context.nowS, context.outbox);
    }
    // An Ack or a Grant may let queued messages go. A Push or a Fence may free a slot, and an Offer may take one.
    flush(node, context);
    sendGrants(false);
    return refusal;
}

void ReliableChannel::handleOffer(const Destination& node, ProcessId from, const Offer& offer)
{
    // A grant occupies one of few slots, and onNodeDown() frees only that of the current process. An offer that is
    // ignored here is repeated with its sender's heartbeats.
    const bool isFromCurrentProcess = node.isUp && node.process == from;
    const bool hasPendingOffer = std::ranges::find(m_offers, from, &PendingOffer::from) != m_offers.end();
    if (isFromCurrentProcess && !hasPendingOffer) {
        m_offers.push_back({from, offer.number});
    }
}

void ReliableChannel::handleGrant(const Destination& node, ProcessId from, const Grant& grant)
{
    PeerState& link = m_links[from];
    link.granted = grant.number;
    // A grant is obsolete if an outage has returned the offered message to its sender, or if it is a repetition that
    // has crossed the push.
    const bool isStillNeeded = !node.queue.empty() && link.granted > link.sent;
    if (isStillNeeded) {
        return;
    }
    // Skipping the granted number frees the receiver's slot.
    if (link.granted == link.sent + 1) {
        ++link.sent;
    }
    sendFence(from);
}

RejectReason ReliableChannel::receivePush(int rank, ProcessId from, const Push& push, const MessageBody& body,
                                          const CallContext& context)
{
    PeerState& link = m_links[from];
    std::vector<std::uint64_t>& accepted = link.ack.accepted;
    if (push.number <= link.ack.seen) {
        return "replayed";
    }
    link.ack.seen = push.number;
    std::erase_if(accepted, [&push](std::uint64_t number) { return number < push.oldestUnacknowledged; });
    std::optional<RoutedMessage> message = context.codec.decodeMessage(push.message, body, context.group.arrays());
    // The push counts as seen by now, so the acknowledgment of a rejected one returns it to its sender. Only a sender
    // that ignores the flow control can exceed kWindowMessages, and it must not make the list grow without bound.
    if (!message || m_rankOf[std::size_t(message->from)] != rank || accepted.size() >= kWindowMessages ||
        !context.group.isValidMessage(*message)) {
        return kMalformed;
    }
    message->sentS = std::clamp(message->sentS, 0.0, context.nowS);
    context.group.directory().updateSteps(message->from, message->senderStep, context.nowS);
    // This is computed first, because receive() may take the values out of the message.
    WeightMass netSentIfAccepted = link.netSent;
    netSentIfAccepted.add(-message->weight.value(), message->values());
    if (context.group.receive(*message, context.nowS, context.outbox)) {
        link.netSent = netSentIfAccepted;
        accepted.push_back(push.number);
    }
    return nullptr;
}

void ReliableChannel::sendGrants(bool resend)
{
    std::erase_if(m_offers, [this](const PendingOffer& offer) { return offer.number <= m_links[offer.from].ack.seen; });
    for (std::size_t i = 0; i < std::min(m_inboxModels, m_offers.size()); ++i) {
        PendingOffer& offer = m_offers[i];
        if (!offer.isGranted || resend) {
            offer.isGranted = true;
            m_sender.send(offer.from, Grant{offer.number});
        }
    }
}

bool ReliableChannel::isIdle() const
{
    const Lock lock(m_mutex);
    const auto isBusy = [this](const Destination& node) {
        return node.isUp && (!node.queue.empty() || !m_links.at(node.process).unacknowledged.empty());
    };
    return m_posted.empty() && std::ranges::none_of(m_nodes, isBusy);
}

void ReliableChannel::addToBalance(WeightBalance& balance) const
{
    const auto add = [&balance](const RoutedMessage& message) {
        balance.held.add(message.weight.value(), message.values());
    };
    const Lock lock(m_mutex);
    std::for_each(m_posted.begin(), m_posted.end(), add);
    for (const Destination& node : m_nodes) {
        std::for_each(node.queue.begin(), node.queue.end(), add);
    }
    for (const auto& [process, link] : m_links) {
        balance.netSent[process] = link.netSent;
    }
}

WeightAccount computeWeightAccount(const std::map<ProcessId, WeightBalance>& balances)
{
    // All weights add up to 1, and what the survivors cannot account for has vanished with the other processes:
    // vanished = 1 − Σ initial + Σ net weight sent to those processes − Σ weight reclaimed from them.
    // Between two survivors, netSent of the one cancels that of the other, except for what is in flight.
    WeightAccount account{.vanished = 1.0};
    for (const auto& [process, balance] : balances) {
        account.living += balance.held.weight;
        if (balance.gone < 0.0) {
            account.vanished += balance.gone;  // This amount was reclaimed from a predecessor process.
        } else {
            account.givenUp += balance.gone;
        }
        account.vanished -= balance.initial;
        for (const auto& [other, given] : balance.netSent) {
            if (balances.contains(other)) {
                account.inFlight += given.weight;
            } else {
                account.vanished += given.weight;
            }
        }
    }
    return account;
}

std::optional<double> computeValueMean(const std::map<ProcessId, WeightBalance>& balances)
{
    constexpr double kMinWeight = 1e-9;  // Below this weight, the sums are mostly rounding error.
    double sum = 0.0;
    for (const auto& [process, balance] : balances) {
        sum += balance.held.value;
        for (const auto& [other, given] : balance.netSent) {
            if (balances.contains(other)) {
                sum += given.value;
            }
        }
    }
    const WeightAccount account = computeWeightAccount(balances);
    const double weight = account.living + account.inFlight;
    return weight > kMinWeight ? std::optional(sum / weight) : std::nullopt;
}

}  // namespace gossip::remote

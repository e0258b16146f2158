// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/reliable_channel.h"

#include <algorithm>

namespace gossip::remote {

using transport::Lane;

ReliableChannel::ReliableChannel(MessageSender sender, std::vector<int> hostOf, int inboxModels)
    : m_sender(sender),
      m_hostOf(std::move(hostOf)),
      m_inboxModels(std::size_t(inboxModels)),
      m_hosts(kMaxMembers),
      m_waiting(m_hostOf.size())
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

void ReliableChannel::close()
{
    const Lock lock(m_mutex);
    m_isClosed = true;
    m_posted.clear();
    m_hosts.clear();
    m_links.clear();
}

void ReliableChannel::onHostUp(int hostIndex, ProcessId process, const CallContext& context)
{
    Host& host = m_hosts[std::size_t(hostIndex)];
    if (host.process != process && host.process != 0) {
        onHostDown(hostIndex, context);
        for (auto& [push, message] : std::exchange(m_links[host.process].unacknowledged, {})) {
            context.group.router().onReceiverLost(std::move(message), context.nowS);
        }
    }
    host.process = process;
    host.isUp = true;
    sendFence(process);
}

void ReliableChannel::onHostDown(int hostIndex, const CallContext& context)
{
    Host& host = m_hosts[std::size_t(hostIndex)];
    host.isUp = false;
    flush(host, context);
    std::erase_if(m_offers, [&host](const PendingOffer& offer) { return offer.from == host.process; });
    sendGrants(false);
}

// --- sending ---

void ReliableChannel::processOutgoing(const CallContext& context)
{
    Outbox posted;
    {
        const Lock lock(m_mutex);
        posted.swap(m_posted);
    }
    for (RoutedMessage& message : posted) {
        Host& host = m_hosts[std::size_t(m_hostOf[std::size_t(message.to)])];
        MessageRouter& router = context.group.router();
        if (router.isOutdated(message) ||
            (router.isWeightPerishable(message, context.nowS) && message.mergePolicy == MergePolicy::byWeight &&
             hasTooMuchUnsettled(host, message.from))) {
            --m_waiting[std::size_t(message.from)];
            router.onUndeliverable(std::move(message), context.nowS);
            continue;
        }
        enqueue(host, std::move(message), context);
        flush(host, context);
    }
}

/// One queued push is already too much, because all later ones would be merged into it.
bool ReliableChannel::hasTooMuchUnsettled(const Host& host, int sender)
{
    const auto isSendersWeight = [sender](const RoutedMessage& each) {
        return each.from == sender && !each.weight.isZero();
    };
    return host.isUp && (std::ranges::any_of(host.queue, isSendersWeight) ||
                         std::ranges::count_if(m_links[host.process].unacknowledged, [&](const auto& push) {
                             return isSendersWeight(push.second);
                         }) >= kMaxUnsettledPushes);
}

void ReliableChannel::enqueue(Host& host, RoutedMessage&& message, const CallContext& context)
{
    const auto earlier = std::find_if(host.queue.begin(), host.queue.end(), [&message](const RoutedMessage& other) {
        return message.mergePolicy != MergePolicy::never && other.mergePolicy == message.mergePolicy &&
               other.from == message.from && Replica::unsentKey(other) == Replica::unsentKey(message);
    });
    if (earlier == host.queue.end()) {
        host.queue.push_back(std::move(message));
        return;
    }
    earlier->merge(message);
    --m_waiting[std::size_t(message.from)];
    // It counts as a lost message, although its content was merged.
    context.group.router().trace(message, MessageStatus::lost, context.nowS);
    context.group.network().countLost(message.from, message.to);
}

void ReliableChannel::flush(Host& host, const CallContext& context)
{
    while (!host.queue.empty() && (!host.isUp || canSendNext(host, m_links[host.process]))) {
        RoutedMessage message = std::move(host.queue.front());
        host.queue.pop_front();
        --m_waiting[std::size_t(message.from)];
        if (!host.isUp) {
            context.group.router().onUndeliverable(std::move(message), context.nowS);
            continue;
        }
        PeerState& link = m_links[host.process];
        context.group.network().add(
            {.from = message.from, .to = message.to, .bytes = message.payloadBytes + kHeaderBytes});
        context.group.network().addBytes(message.from, message.payloadBytes + kHeaderBytes);
        link.netSent.add(message.weight.value(), message.values());
        const RoutedMessage& kept = link.unacknowledged[++link.sent] = std::move(message);
        m_sender.send(host.process,
                      Push{link.sent, link.unacknowledged.begin()->first, context.codec.encodeHeader(kept), cutNumber},
                      Lane::bulk, context.codec.encodeBody(kept));
    }
}

/// Returns whether flow control allows sending the first queued message. Sends an offer if that message needs a grant.
bool ReliableChannel::canSendNext(const Host& host, PeerState& link)
{
    std::size_t bytes = 0;
    for (const auto& [push, message] : link.unacknowledged) {
        bytes += message.payloadBytes;
    }
    if (bytes >= kWindowBytes || link.unacknowledged.size() >= kWindowPushes) {
        return false;
    }
    const std::uint64_t next = link.sent + 1;
    if (host.queue.front().payloadBytes <= kWindowBytes || link.granted == next) {
        return true;
    }
    if (std::exchange(link.offered, next) != next) {
        m_sender.send(host.process, Offer{next});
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
    for (const Host& host : m_hosts) {
        if (host.isUp && !m_links[host.process].unacknowledged.empty()) {
            sendFence(host.process);
        } else if (host.isUp && !host.queue.empty()) {
            m_sender.send(host.process, Offer{m_links[host.process].sent + 1});
        }
    }
    sendGrants(true);
}

void ReliableChannel::handleAck(PeerState& link, const Ack& ack, const CallContext& context)
{
    while (!link.unacknowledged.empty() && link.unacknowledged.begin()->first <= ack.seen) {
        auto push = link.unacknowledged.extract(link.unacknowledged.begin());
        if (std::find(ack.accepted.begin(), ack.accepted.end(), push.key()) != ack.accepted.end()) {
            context.group.router().onDelivered(push.mapped(), context.nowS);
        } else {
            link.netSent.add(-push.mapped().weight.value(), push.mapped().values());
            context.group.router().onUndeliverable(std::move(push.mapped()), context.nowS);
        }
    }
}

// --- receiving ---

RejectReason ReliableChannel::handleMessage(int hostIndex, ProcessId from, const ChannelMessage& channelMessage,
                                            const MessageBody& body, const CallContext& context)
{
    Host& host = m_hosts[std::size_t(hostIndex)];
    PeerState& link = m_links[from];
    RejectReason refusal = nullptr;
    bool hasMissedPushes = false;
    if (const auto* push = std::get_if<Push>(&channelMessage)) {
        hasMissedPushes = push->number > link.ack.seen + 1;
        refusal = receivePush(hostIndex, from, *push, body, context);
        m_sender.send(from, link.ack);
    } else if (const auto* fenced = std::get_if<Fence>(&channelMessage)) {
        hasMissedPushes = fenced->number > link.ack.seen;
        link.ack.seen = std::max(link.ack.seen, fenced->number);
        m_sender.send(from, link.ack);
    } else if (const auto* ack = std::get_if<Ack>(&channelMessage)) {
        handleAck(link, *ack, context);
    } else if (const auto* offer = std::get_if<Offer>(&channelMessage)) {
        if (host.isUp && host.process == from &&
            std::none_of(m_offers.begin(), m_offers.end(),
                         [from](const PendingOffer& other) { return other.from == from; })) {
            m_offers.push_back({from, offer->number});
        }
    } else if (link.granted = std::get<Grant>(channelMessage).number; host.queue.empty() || link.granted <= link.sent) {
        // The grant is no longer needed: skip its number to free the receiver's slot.
        link.sent += link.granted == link.sent + 1 ? 1 : 0;
        sendFence(from);
    }
    if (hasMissedPushes) {  // One of them may have been a model that a replica is waiting for.
        context.group.lifecycle().repeatStateRequests(std::uint64_t{1} << hostIndex, context.nowS, context.outbox);
    }
    flush(host, context);
    sendGrants(false);
    return refusal;
}

RejectReason ReliableChannel::receivePush(int host, ProcessId from, const Push& push, const MessageBody& body,
                                          const CallContext& context)
{
    PeerState& link = m_links[from];
    std::vector<std::uint64_t>& taken = link.ack.accepted;
    if (push.number <= link.ack.seen) {
        return "replayed";
    }
    link.ack.seen = push.number;
    std::erase_if(taken, [&push](std::uint64_t hostIndex) { return hostIndex < push.oldestUnacknowledged; });
    std::optional<RoutedMessage> message = context.codec.decodeMessage(push.message, body, context.group.arrays());
    if (!message || m_hostOf[std::size_t(message->from)] != host || taken.size() >= kWindowPushes ||
        !context.group.isValidMessage(*message)) {
        return kMalformed;
    }
    message->sentS = std::clamp(message->sentS, 0.0, context.nowS);
    context.group.directory().updateSteps(message->from, message->senderStep, context.nowS);
    WeightMass given = link.netSent;
    given.add(-message->weight.value(), message->values());
    if (context.group.receive(*message, context.nowS, context.outbox)) {
        link.netSent = given;
        taken.push_back(push.number);
    }
    return nullptr;
}

void ReliableChannel::sendGrants(bool resend)
{
    std::erase_if(m_offers, [this](const PendingOffer& offer) { return offer.number <= m_links[offer.from].ack.seen; });
    for (std::size_t i = 0; i < std::min(m_inboxModels, m_offers.size()); ++i) {
        if (!std::exchange(m_offers[i].isGranted, true) || resend) {
            m_sender.send(m_offers[i].from, Grant{m_offers[i].number});
        }
    }
}

bool ReliableChannel::isIdle() const
{
    const Lock lock(m_mutex);
    return m_posted.empty() && std::all_of(m_hosts.begin(), m_hosts.end(), [this](const Host& host) {
               return !host.isUp || (host.queue.empty() && m_links.at(host.process).unacknowledged.empty());
           });
}

void ReliableChannel::addToBalance(WeightBalance& balance) const
{
    const auto add = [&balance](const RoutedMessage& message) {
        balance.held.add(message.weight.value(), message.values());
    };
    const Lock lock(m_mutex);
    std::for_each(m_posted.begin(), m_posted.end(), add);
    for (const Host& host : m_hosts) {
        std::for_each(host.queue.begin(), host.queue.end(), add);
    }
    for (const auto& [process, link] : m_links) {
        balance.netSent[process] = link.netSent;
    }
}

WeightAccount computeWeightAccount(const std::map<ProcessId, WeightBalance>& balances)
{
    WeightAccount account{.vanished = 1.0};
    for (const auto& [process, balance] : balances) {
        account.living += balance.held.weight;
        // A negative amount was reclaimed from a predecessor process.
        (balance.gone < 0.0 ? account.vanished : account.givenUp) += balance.gone;
        account.vanished -= balance.initial;
        for (const auto& [other, given] : balance.netSent) {
            (balances.contains(other) ? account.inFlight : account.vanished) += given.weight;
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
            sum += balances.contains(other) ? given.value : 0.0;
        }
    }
    const WeightAccount account = computeWeightAccount(balances);
    const double weight = account.living + account.inFlight;
    return weight > kMinWeight ? std::optional(sum / weight) : std::nullopt;
}

}  // namespace gossip::remote

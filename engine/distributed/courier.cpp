// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/courier.h"

#include <algorithm>

namespace gossip::distributed {

using transport::Lane;

Courier::Courier(Post post, std::vector<int> hostOf, int inboxModels)
    : m_post(post),
      m_hostOf(std::move(hostOf)),
      m_inboxModels(std::size_t(inboxModels)),
      m_hosts(kMostMembers),
      m_waiting(m_hostOf.size())
{}

void Courier::send(ModelMessage&& message)
{
    const Lock lock(m_mutex);
    if (!m_isClosed) {
        ++m_waiting[std::size_t(message.from)];
        m_posted.push_back(std::move(message));
        m_post.wire.wake();
    }
}

void Courier::close()
{
    const Lock lock(m_mutex);
    m_isClosed = true;
    m_posted.clear();
    m_hosts.clear();
    m_links.clear();
}

void Courier::reach(int number, ProcessId process, const Turn& turn)
{
    Host& host = m_hosts[std::size_t(number)];
    if (host.process != process && host.process != 0) {
        lose(number, turn);
        for (auto& [push, message] : std::exchange(m_links[host.process].unsettled, {})) {
            turn.cluster.mail().vanished(std::move(message), turn.nowS);
        }
    }
    host.process = process;
    host.isUp = true;
    fence(process);
}

void Courier::lose(int number, const Turn& turn)
{
    Host& host = m_hosts[std::size_t(number)];
    host.isUp = false;
    flush(host, turn);
    std::erase_if(m_offers, [&host](const Offered& offer) { return offer.from == host.process; });
    grant(false);
}

// --- sending ---

void Courier::work(const Turn& turn)
{
    Outbox posted;
    {
        const Lock lock(m_mutex);
        posted.swap(m_posted);
    }
    for (ModelMessage& message : posted) {
        Host& host = m_hosts[std::size_t(m_hostOf[std::size_t(message.to)])];
        enqueue(host, std::move(message), turn);
        flush(host, turn);
    }
}

void Courier::enqueue(Host& host, ModelMessage&& message, const Turn& turn)
{
    const auto earlier = std::find_if(host.queue.begin(), host.queue.end(), [&message](const ModelMessage& other) {
        return message.merging != Merging::never && other.merging == message.merging && other.from == message.from &&
               Replica::placeOfUnsent(other) == Replica::placeOfUnsent(message);
    });
    if (earlier == host.queue.end()) {
        host.queue.push_back(std::move(message));
        return;
    }
    earlier->merge(message);
    --m_waiting[std::size_t(message.from)];
    turn.cluster.mail().trace(message, MessageFate::lost, turn.nowS);  // as a message; what it carried is not
    turn.cluster.network().countLost(message.from, message.to);
}

void Courier::flush(Host& host, const Turn& turn)
{
    while (!host.queue.empty() && (!host.isUp || mayLeave(host, m_links[host.process]))) {
        ModelMessage message = std::move(host.queue.front());
        host.queue.pop_front();
        --m_waiting[std::size_t(message.from)];
        if (!host.isUp) {
            turn.cluster.mail().returned(std::move(message), turn.nowS);
            continue;
        }
        Link& link = m_links[host.process];
        turn.cluster.network().add(
            {.from = message.from, .to = message.to, .bytes = message.payloadBytes + kHeaderBytes});
        turn.cluster.network().addBytes(message.from, message.payloadBytes + kHeaderBytes);
        link.given.add(message.weight.value(), message.values());
        const ModelMessage& kept = link.unsettled[++link.sent] = std::move(message);
        m_post.send(host.process, Push{link.sent, link.unsettled.begin()->first, Codec::headOf(kept), cut}, Lane::bulk,
                    turn.codec.bodyOf(kept));
    }
}

/// Of the first in the queue; asks where it has to.
bool Courier::mayLeave(const Host& host, Link& link)
{
    std::size_t bytes = 0;
    for (const auto& [push, message] : link.unsettled) {
        bytes += message.payloadBytes;
    }
    if (bytes >= kWindowBytes || link.unsettled.size() >= kWindowPushes) {
        return false;
    }
    const std::uint64_t next = link.sent + 1;
    if (host.queue.front().payloadBytes <= kWindowBytes || link.granted == next) {
        return true;
    }
    if (std::exchange(link.offered, next) != next) {
        m_post.send(host.process, Offer{next});
    }
    return false;
}

/// Behind the pushes on their lane: it overtakes only what a broken connection has lost.
void Courier::fence(ProcessId to)
{
    m_post.send(to, Fence{m_links[to].sent}, Lane::bulk);
}

void Courier::remind()
{
    for (const Host& host : m_hosts) {
        if (host.isUp && !m_links[host.process].unsettled.empty()) {
            fence(host.process);
        } else if (host.isUp && !host.queue.empty()) {
            m_post.send(host.process, Offer{m_links[host.process].sent + 1});
        }
    }
    grant(true);
}

void Courier::settle(Link& link, const Receipt& receipt, const Turn& turn)
{
    while (!link.unsettled.empty() && link.unsettled.begin()->first <= receipt.seen) {
        auto push = link.unsettled.extract(link.unsettled.begin());
        if (std::find(receipt.taken.begin(), receipt.taken.end(), push.key()) != receipt.taken.end()) {
            turn.cluster.mail().arrived(push.mapped(), turn.nowS);
        } else {
            link.given.add(-push.mapped().weight.value(), push.mapped().values());
            turn.cluster.mail().returned(std::move(push.mapped()), turn.nowS);
        }
    }
}

// --- receiving ---

Refusal Courier::take(int number, ProcessId from, const Dispatch& dispatch, const Body& body, const Turn& turn)
{
    Host& host = m_hosts[std::size_t(number)];
    Link& link = m_links[from];
    Refusal refusal = nullptr;
    if (const auto* push = std::get_if<Push>(&dispatch)) {
        refusal = receive(number, from, *push, body, turn);
        m_post.send(from, link.receipt);
    } else if (const auto* fenced = std::get_if<Fence>(&dispatch)) {
        link.receipt.seen = std::max(link.receipt.seen, fenced->number);
        m_post.send(from, link.receipt);
    } else if (const auto* receipt = std::get_if<Receipt>(&dispatch)) {
        settle(link, *receipt, turn);
    } else if (const auto* offer = std::get_if<Offer>(&dispatch)) {
        if (host.isUp && host.process == from &&
            std::none_of(m_offers.begin(), m_offers.end(),
                         [from](const Offered& other) { return other.from == from; })) {
            m_offers.push_back({from, offer->number});
        }
    } else if (link.granted = std::get<Grant>(dispatch).number; host.queue.empty() || link.granted <= link.sent) {
        link.sent += link.granted == link.sent + 1 ? 1 : 0;  // not needed any more: the place is another's
        fence(from);
    }
    flush(host, turn);
    grant(false);
    return refusal;
}

Refusal Courier::receive(int host, ProcessId from, const Push& push, const Body& body, const Turn& turn)
{
    Link& link = m_links[from];
    std::vector<std::uint64_t>& taken = link.receipt.taken;
    if (push.number <= link.receipt.seen) {
        return "replayed";
    }
    link.receipt.seen = push.number;
    std::erase_if(taken, [&push](std::uint64_t number) { return number < push.oldest; });
    std::optional<ModelMessage> message = turn.codec.messageOf(push.message, body, turn.cluster.arrays());
    if (!message || m_hostOf[std::size_t(message->from)] != host || taken.size() >= kWindowPushes ||
        !turn.cluster.admits(*message)) {
        return kMalformed;
    }
    message->sentS = std::clamp(message->sentS, 0.0, turn.nowS);
    turn.cluster.directory().hearSteps(message->from, message->senderStep, turn.nowS);
    Mass given = link.given;
    given.add(-message->weight.value(), message->values());
    if (turn.cluster.receive(*message, turn.nowS, turn.outbox)) {
        link.given = given;
        taken.push_back(push.number);
    }
    return nullptr;
}

void Courier::grant(bool again)
{
    std::erase_if(m_offers, [this](const Offered& offer) { return offer.number <= m_links[offer.from].receipt.seen; });
    for (std::size_t i = 0; i < std::min(m_inboxModels, m_offers.size()); ++i) {
        if (!std::exchange(m_offers[i].isGranted, true) || again) {
            m_post.send(m_offers[i].from, Grant{m_offers[i].number});
        }
    }
}

bool Courier::isIdle() const
{
    const Lock lock(m_mutex);
    return m_posted.empty() && std::all_of(m_hosts.begin(), m_hosts.end(), [this](const Host& host) {
               return !host.isUp || (host.queue.empty() && m_links.at(host.process).unsettled.empty());
           });
}

void Courier::weigh(Balance& balance) const
{
    const auto add = [&balance](const ModelMessage& message) {
        balance.held.add(message.weight.value(), message.values());
    };
    const Lock lock(m_mutex);
    std::for_each(m_posted.begin(), m_posted.end(), add);
    for (const Host& host : m_hosts) {
        std::for_each(host.queue.begin(), host.queue.end(), add);
    }
    for (const auto& [process, link] : m_links) {
        balance.given[process] = link.given;
    }
}

WeightAccount accountOf(const std::map<ProcessId, Balance>& balances)
{
    WeightAccount account{.vanished = 1.0};
    for (const auto& [process, balance] : balances) {
        account.living += balance.held.weight;
        (balance.gone < 0.0 ? account.vanished : account.givenUp) += balance.gone;  // taken back from a predecessor
        account.vanished -= balance.initial;
        for (const auto& [other, given] : balance.given) {
            (balances.contains(other) ? account.inFlight : account.vanished) += given.weight;
        }
    }
    return account;
}

std::optional<double> valueMeanOf(const std::map<ProcessId, Balance>& balances)
{
    constexpr double kLeastWeight = 1e-9;  // below it the sums are their rounding
    double sum = 0.0;
    for (const auto& [process, balance] : balances) {
        sum += balance.held.value;
        for (const auto& [other, given] : balance.given) {
            sum += balances.contains(other) ? given.value : 0.0;
        }
    }
    const WeightAccount account = accountOf(balances);
    const double weight = account.living + account.inFlight;
    return weight > kLeastWeight ? std::optional(sum / weight) : std::nullopt;
}

}  // namespace gossip::distributed

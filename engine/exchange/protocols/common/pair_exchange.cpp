// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/pair_exchange.h"

#include "engine/core/vector_ops.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

constexpr double kMaxOfferLifetimeS = 60.0;  ///< Applies unless the timeout itself is longer.

PairExchange::Header pairHeaderOf(const Message& message)
{
    return message.header.as<PairExchange::Header>();
}

}  // namespace

void PairExchange::offer(Worker& worker, int to)
{
    if (mayStillBeAnswered(worker) || !worker.linkIsFreeTo(to)) {
        return;
    }
    // The silence of an unreachable partner says nothing about response times, so it does not extend the lifetime.
    if (m_offerOpen && worker.canReach(m_partner)) {  // The last offer expired, so the next one gets more time.
        m_offerLifetimeS = std::min(2.0 * offerLifetimeS(worker), kMaxOfferLifetimeS);
    }
    m_offerOpen = true;
    m_waiting = true;
    m_partner = to;
    m_offeredS = worker.nowS();
    ++m_round;
    worker.send({.to = to,
                 .values = worker.parameters(),
                 .content = MessageContent::part,
                 .header = Header{Kind::offer, m_round},
                 .deliveryTimeoutS = offerLifetimeS(worker)});
    if (worker.timeoutS() > 0.0) {
        worker.startTimer(worker.timeoutS(), m_round);
    }
}

bool PairExchange::mayStillBeAnswered(const Worker& worker) const
{
    if (!m_offerOpen || !worker.canReach(m_partner)) {
        return false;
    }
    const bool neverExpires = worker.timeoutS() <= 0.0;
    return neverExpires || worker.nowS() < m_offeredS + offerLifetimeS(worker);
}

bool PairExchange::accepts(const Message& message, std::size_t) const
{
    if (pairHeaderOf(message).kind == Kind::refusal) {
        return !message.hasValues();
    }
    return message.isWhole();
}

void PairExchange::receive(Worker& worker, Message message)
{
    if (pairHeaderOf(message).kind == Kind::rejoinState) {
        return;  // The state was already restored from another peer's reply.
    }
    // Offers and answers change the parameters. A refusal has no values, so it need not wait for the end of the step.
    if (message.hasValues() && worker.isStepping() && !changesDuringSteps()) {
        defer(std::move(message));
    } else {
        process(worker, message);
    }
}

void PairExchange::defer(Message message)
{
    const auto earlier = std::find_if(m_inbox.begin(), m_inbox.end(), [&](const Message& kept) {
        return kept.from == message.from && pairHeaderOf(kept).kind == pairHeaderOf(message).kind;
    });
    if (earlier == m_inbox.end()) {
        m_inbox.push_back(std::move(message));
    } else if (pairHeaderOf(message).kind == Kind::answer) {
        earlier->merge(message, MergePolicy::bySum);
    } else if (pairHeaderOf(message).round > pairHeaderOf(*earlier).round) {
        *earlier = std::move(message);
    }
}

void PairExchange::processDeferred(Worker& worker)
{
    for (Message& message : std::exchange(m_inbox, {})) {
        process(worker, message);
    }
}

void PairExchange::process(Worker& worker, Message& message)
{
    const Kind kind = pairHeaderOf(message).kind;
    if (kind == Kind::offer) {
        replyToOffer(worker, message);
        return;
    }
    if (kind == Kind::answer) {
        worker.recordMix(message.from, message.senderStep, double(m_rate));
        addScaled(worker.parameters(), message.rawValues(), 1.0F);
    }
    resolveOffer(worker, message);
}

void PairExchange::replyToOffer(Worker& worker, Message& offered)
{
    worker.seePeerModel(offered.rawValues());
    // If two offers cross, only that of the lower-numbered worker is answered.
    const bool isFromPartner = offered.from == m_partner;
    if (isFromPartner && worker.id() < offered.from && mayStillBeAnswered(worker)) {
        refuse(worker, offered);
        return;
    }
    answer(worker, offered);
    if (isFromPartner && m_offerOpen) {
        closeOffer(worker);  // The partner will refuse this worker's offer.
    }
}

void PairExchange::answer(Worker& worker, Message& offered)
{
    if (!worker.linkIsFree(std::size_t(worker.workers()))) {
        return;  // The link is saturated with answers to workers that timed out and offered again.
    }
    const std::span<float> x = worker.parameters();
    const std::span<float> other = offered.rawValues();
    worker.recordMix(offered.from, offered.senderStep, double(m_rate));
    for (std::size_t i = 0; i < x.size(); ++i) {
        const float delta = m_rate * (other[i] - x[i]);
        x[i] += delta;
        other[i] = -delta;
    }
    worker.send({.to = offered.from,
                 .values = other,
                 .content = MessageContent::part,
                 .header = Header{Kind::answer, pairHeaderOf(offered).round},
                 .mergePolicy = MergePolicy::bySum});
}

void PairExchange::refuse(Worker& worker, const Message& offered)
{
    worker.send({.to = offered.from,
                 .content = MessageContent::headerOnly,
                 .header = Header{Kind::refusal, pairHeaderOf(offered).round},
                 .deliveryTimeoutS = offerLifetimeS(worker)});
}

void PairExchange::resolveOffer(Worker& worker, const Message& message)
{
    if (m_offerOpen && message.from == m_partner && pairHeaderOf(message).round == m_round) {
        if (worker.timeoutS() > 0.0) {
            // The factor 2 is a margin for varying response times. A larger one would delay the next offer after a
            // loss, and a smaller one would let more offers overlap with a late answer.
            const double responseS = worker.nowS() - m_offeredS;
            m_offerLifetimeS = std::max(worker.timeoutS(), 2.0 * responseS);
        } else {
            m_offerLifetimeS = 0.0;
        }
        closeOffer(worker);
    }
}

void PairExchange::closeOffer(Worker& worker)
{
    m_offerOpen = false;
    m_waiting = false;
    worker.resume();
}

void PairExchange::handle(Worker& worker, const Notice& notice)
{
    // A timeout ends only the wait; the offer stays open for mayStillBeAnswered(). A corrupt offer is refused so that
    // its sender stops waiting, and a corrupt answer closes the offer because no other answer will come.
    if (notice.kind == Notice::timer && m_waiting && notice.token == m_round) {
        m_waiting = false;
        worker.resume();
    } else if (notice.kind == Notice::rejected && pairHeaderOf(*notice.message).kind == Kind::offer) {
        refuse(worker, *notice.message);
    } else if (notice.kind == Notice::rejected) {
        resolveOffer(worker, *notice.message);
    } else if (notice.kind == Notice::crashed) {
        m_offerOpen = false;
        m_waiting = false;
        m_inbox.clear();
    }
}

ProtocolState PairExchange::state() const
{
    ProtocolState result{.inbox = int(m_inbox.size())};
    for (const Message& message : m_inbox) {
        if (pairHeaderOf(message).kind == Kind::answer) {
            result.conserved.push_back(&message);
        }
    }
    return result;
}

void PairExchange::serialize(Archive& archive)
{
    archive(m_offerOpen, m_waiting);
    archive.replica(m_partner);
    archive(m_round);
    archive.seconds(m_offeredS, m_offerLifetimeS);
    serializeMessagesWithValues(archive, m_inbox);
}

}  // namespace gossip

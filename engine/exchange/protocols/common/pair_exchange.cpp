// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/pair_exchange.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/common/checkpoint_helpers.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

enum PairMessage : std::uint8_t { kOffer, kPairAnswer, kRefusal, kPairRejoinState };

constexpr double kMaxOfferLifetimeS = 60.0;  ///< Applies unless the timeout itself is longer.

/// An answer is a move toward the partner's model. Reconstructs that model, robustifies it and converts it back.
void robustifyAnswer(NodeContext& context, ModelMessage& answer, float rate)
{
    if (!context.hasRobustAggregator()) {
        return;
    }
    const std::span<const float> x = context.parameters();
    FlatArray& values = *answer.parameters;
    std::transform(values.begin(), values.end(), x.begin(), values.begin(),
                   [rate](float move, float own) { return own + move / rate; });
    context.robustify(answer, x);
    std::transform(values.begin(), values.end(), x.begin(), values.begin(),
                   [rate](float other, float own) { return rate * (other - own); });
}

}  // namespace

void PairExchange::offer(NodeContext& context, int to)
{
    if (mayStillBeAnswered(context) || !context.linkIsFree()) {
        return;
    }
    if (m_offerOpen && context.canReach(m_partner)) {
        m_offerLifetimeS = std::max(m_timeoutS, std::min(2.0 * m_offerLifetimeS, kMaxOfferLifetimeS));
    }
    m_offerOpen = true;
    m_waiting = true;
    m_partner = to;
    m_offeredS = context.nowS();
    ++m_round;
    context.send({.to = to,
                  .values = context.parameters(),
                  .content = MessageContent::part,
                  .kind = kOffer,
                  .round = m_round,
                  .deliveryTimeoutS = m_offerLifetimeS});
    if (m_timeoutS > 0.0) {
        context.startTimer(m_timeoutS, m_round);
    }
}

bool PairExchange::mayStillBeAnswered(const NodeContext& context) const
{
    return m_offerOpen && context.canReach(m_partner) &&
           (m_timeoutS <= 0.0 || context.nowS() < m_offeredS + m_offerLifetimeS);
}

bool PairExchange::isValidMessage(const ModelMessage& message, std::size_t) const
{
    return message.kind == kRefusal ? !message.parameters : message.kind <= kPairRejoinState && message.isWhole();
}

void PairExchange::receive(NodeContext& context, ModelMessage message)
{
    if (message.kind == kPairRejoinState) {
        return;  // The state was already restored from another peer's reply.
    }
    if (message.parameters && context.isStepping() && !changesDuringSteps()) {
        defer(std::move(message));
    } else {
        handle(context, message);
    }
}

/// A new offer supersedes the sender's earlier one; answers from the same sender are summed.
void PairExchange::defer(ModelMessage message)
{
    const auto earlier = std::find_if(m_inbox.begin(), m_inbox.end(), [&](const ModelMessage& kept) {
        return kept.from == message.from && kept.kind == message.kind;
    });
    if (earlier == m_inbox.end()) {
        m_inbox.push_back(std::move(message));
    } else if (message.kind == kPairAnswer) {
        earlier->merge(message);
    } else if (message.round > earlier->round) {
        *earlier = std::move(message);
    }
}

void PairExchange::processDeferred(NodeContext& context)
{
    for (ModelMessage& message : std::exchange(m_inbox, {})) {
        handle(context, message);
    }
}

void PairExchange::handle(NodeContext& context, ModelMessage& message)
{
    if (message.kind == kPairAnswer) {
        robustifyAnswer(context, message, m_rate);
        addScaled(context.parameters(), *message.parameters, 1.0F);
        context.recordMix(message.from, message.senderStep, double(m_rate));
    }
    if (message.kind != kOffer) {
        resolveOffer(context, message);
    } else if (message.from == m_partner && context.id() < message.from && mayStillBeAnswered(context)) {
        refuse(context, message);  // It crosses this worker's own offer.
    } else {
        answer(context, message);
        if (m_offerOpen && message.from == m_partner) {
            closeOffer(context);  // The partner will refuse this worker's offer.
        }
    }
}

void PairExchange::answer(NodeContext& context, ModelMessage& offered)
{
    if (!context.linkIsFree(std::size_t(context.workers()))) {
        return;  // The link is saturated with answers to workers that timed out and offered again.
    }
    const std::span<float> x = context.parameters();
    context.robustify(offered, x);
    FlatArray& other = *offered.parameters;
    for (std::size_t i = 0; i < x.size(); ++i) {
        const float delta = m_rate * (other[i] - x[i]);
        x[i] += delta;
        other[i] = -delta;
    }
    context.recordMix(offered.from, offered.senderStep, double(m_rate));
    context.send({.to = offered.from,
                  .values = other,
                  .content = MessageContent::part,
                  .kind = kPairAnswer,
                  .round = offered.round,
                  .mergePolicy = MergePolicy::bySum});
}

void PairExchange::refuse(NodeContext& context, const ModelMessage& offered)
{
    context.send({.to = offered.from,
                  .content = MessageContent::headerOnly,
                  .kind = kRefusal,
                  .round = offered.round,
                  .deliveryTimeoutS = m_offerLifetimeS});
}

/// Closes the open offer if \p message is its answer or refusal.
void PairExchange::resolveOffer(NodeContext& context, const ModelMessage& message)
{
    if (m_offerOpen && message.from == m_partner && message.round == m_round) {
        m_offerLifetimeS = m_timeoutS > 0.0 ? std::max(m_timeoutS, 2.0 * (context.nowS() - m_offeredS)) : 0.0;
        closeOffer(context);
    }
}

void PairExchange::closeOffer(NodeContext& context)
{
    m_offerOpen = false;
    m_waiting = false;
    context.resume();
}

void PairExchange::onRejected(NodeContext& context, ModelMessage message)
{
    if (message.kind == kOffer) {
        refuse(context, message);
    } else {
        resolveOffer(context, message);
    }
}

void PairExchange::onTimer(NodeContext& context, std::uint32_t token)
{
    if (m_waiting && token == m_round) {
        m_waiting = false;
        context.resume();
    }
}

void PairExchange::sendState(NodeContext& context, int rejoiner)
{
    context.send({.to = rejoiner, .values = context.parameters(), .kind = kPairRejoinState});
}

void PairExchange::onCrash(NodeContext&)
{
    m_offerOpen = false;
    m_waiting = false;
    m_inbox.clear();
}

void PairExchange::visitPending(const WeightVisitor& visit) const
{
    for (const ModelMessage& message : m_inbox) {
        if (message.kind == kPairAnswer) {
            visit(SumWeight(1.0), message.values());
        }
    }
}

void PairExchange::serialize(Archive& archive)
{
    archive(m_offerOpen, m_waiting);
    archive.bounded(m_partner, 0, m_workers - 1);
    archive(m_round);
    archive.seconds(m_offeredS, m_offerLifetimeS);
    serializeMessagesWithValues(archive, m_inbox, m_workers);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/gosgd.h"

#include "engine/core/vector_ops.h"

#include <algorithm>
#include <utility>

namespace gossip {

GoSgd::GoSgd(const AdaptiveProbability::Options& probability, int workers)
    : m_workers(workers),
      m_weight(1.0 / workers),
      m_adaptation(probability)
{}

void GoSgd::mix(NodeContext& context)
{
    if (!m_inbox) {
        return;
    }
    m_adaptation.onMix(context.parameters(), *m_inbox);
    const double share = SumWeight::share(m_inboxWeight, m_weight);
    mixInto(context.parameters(), *m_inbox, float(share));
    for (const Origin& origin : m_origins) {
        SumWeight others = m_weight;
        for (const Origin& other : m_origins) {
            others += &other == &origin ? SumWeight() : other.weight;
        }
        context.recordMix(origin.from, std::uint64_t(origin.senderStep), SumWeight::share(origin.weight, others));
    }
    m_weight += m_inboxWeight;
    m_inboxWeight = SumWeight();
    m_inbox.reset();
    m_origins.clear();
}

void GoSgd::afterStep(NodeContext& context)
{
    if (const std::optional<int> to = nextReceiver(context, m_adaptation.onStep(context))) {
        push(context, {.to = *to, .mergePolicy = MergePolicy::byWeight});
        m_adaptation.onPush(context);
    }
}

std::optional<int> GoSgd::nextReceiver(NodeContext& context, double probability)
{
    // Draw even if p is 0 or 1, so that a worker's choice of peers does not depend on the history of p.
    const bool exchange = context.random().uniform() < probability;
    const auto to = exchange ? randomNeighbor(context) : std::nullopt;
    return to && context.linkIsFree() ? to : std::nullopt;
}

void GoSgd::push(NodeContext& context, OutgoingMessage outgoing)
{
    m_weight = m_weight.half();
    outgoing.values = context.parameters();
    outgoing.weight = m_weight;
    context.send(outgoing);
    m_adaptation.spendToken();
}

void GoSgd::receive(NodeContext& context, ModelMessage message)
{
    context.robustify(message, context.parameters());
    mergeIntoInbox(message);
}

bool GoSgd::reclaim(ModelMessage& message)
{
    const bool isUsable = message.parameters && allFinite(message.values());
    if (isUsable) {
        mergeIntoInbox(message);
    }
    return isUsable;
}

void GoSgd::mergeIntoInbox(ModelMessage& message)
{
    recordOrigin(message);
    if (!m_inbox) {
        m_inbox = std::move(message.parameters);
    } else {
        mixInto(*m_inbox, *message.parameters, float(SumWeight::share(message.weight, m_inboxWeight)));
    }
    m_inboxWeight += message.weight;
}

void GoSgd::recordOrigin(const ModelMessage& message)
{
    const auto known =
        std::find_if(m_origins.begin(), m_origins.end(), [&](const Origin& o) { return o.from == message.from; });
    if (known == m_origins.end()) {
        m_origins.push_back({message.from, double(message.senderStep), message.weight});
        return;
    }
    known->senderStep +=
        SumWeight::share(message.weight, known->weight) * (double(message.senderStep) - known->senderStep);
    known->weight += message.weight;
}

void GoSgd::restoreState(NodeContext& context, const ModelMessage& message)
{
    Protocol::restoreState(context, message);
    m_weight = message.weight;
    m_weightAtCrash = SumWeight();
}

void GoSgd::sendState(NodeContext& context, int rejoiner)
{
    if (m_adaptation.hasToken(context)) {
        push(context, {.to = rejoiner});
    }
}

void GoSgd::onCrash(NodeContext& context)
{
    context.ledger().add(WeightLoss::dead, m_weight, context.parameters());
    if (m_inbox) {
        context.ledger().add(WeightLoss::dead, m_inboxWeight, *m_inbox);
    }
    m_weightAtCrash = std::exchange(m_weight, SumWeight());
    m_inboxWeight = SumWeight();
    m_inbox.reset();
    m_origins.clear();
}

void GoSgd::onRestart(NodeContext& context)
{
    context.ledger().restore(m_weightAtCrash, context.parameters());
    m_weight = std::exchange(m_weightAtCrash, SumWeight());
}

void GoSgd::serialize(Archive& archive)
{
    archive(m_adaptation, m_weight, m_weightAtCrash, m_inbox, m_inboxWeight);
    archive.sequence(m_origins, [&](Origin& origin) {
        archive.bounded(origin.from, 0, m_workers - 1);
        archive.bounded(origin.senderStep, 0.0, 1e18);
        archive(origin.weight);
    });
}

void GoSgd::visitPending(const WeightVisitor& visit) const
{
    if (m_inbox) {
        visit(m_inboxWeight, *m_inbox);
    }
}

}  // namespace gossip

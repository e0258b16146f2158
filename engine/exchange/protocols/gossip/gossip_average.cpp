// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/gossip_average.h"

#include "engine/core/vector_ops.h"

#include <utility>

namespace gossip {

void GossipAverage::mix(NodeContext& context)
{
    if (!m_inbox) {
        return;
    }
    mixInto(context.parameters(), *m_inbox, float(m_share));
    for (const Origin& origin : m_origins) {
        context.recordMix(origin.from, origin.senderStep, origin.share);
    }
    clearInbox();
}

void GossipAverage::afterStep(NodeContext& context)
{
    const bool exchange = context.random().uniform() < m_probability;
    const auto to = exchange ? randomNeighbor(context) : std::nullopt;
    if (to && context.linkIsFree()) {
        context.send({.to = *to, .values = context.parameters()});
    }
}

void GossipAverage::receive(NodeContext& context, ModelMessage message)
{
    context.robustify(message, context.parameters());
    constexpr double kHalf = 0.5;
    // x ← ½((1−c) x + c m) + ½ b: the weights of earlier messages are halved, and the new message b gets ½.
    for (Origin& origin : m_origins) {
        origin.share *= kHalf;
    }
    m_origins.push_back({message.from, message.senderStep, kHalf});
    m_share = 1.0 - kHalf * (1.0 - m_share);
    if (!m_inbox) {
        m_inbox = std::move(message.parameters);
    } else {
        mixInto(*m_inbox, *message.parameters, float(kHalf / m_share));
    }
}

void GossipAverage::sendState(NodeContext& context, int rejoiner)
{
    context.send({.to = rejoiner, .values = context.parameters()});
}

void GossipAverage::onCrash(NodeContext&)
{
    clearInbox();
}

void GossipAverage::serialize(Archive& archive)
{
    archive.bounded(m_probability, 0.0, 1.0);
    archive(m_inbox);
    archive.bounded(m_share, 0.0, 1.0);
    archive.sequence(m_origins, [&](Origin& origin) {
        archive.bounded(origin.from, 0, m_workers - 1);
        archive(origin.senderStep);
        archive.bounded(origin.share, 0.0, 1.0);
    });
}

void GossipAverage::clearInbox()
{
    m_inbox.reset();
    m_share = 0.0;
    m_origins.clear();
}

}  // namespace gossip

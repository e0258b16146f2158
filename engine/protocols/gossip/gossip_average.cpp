// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/gossip/gossip_average.h"

#include "core/vector_ops.h"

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

void GossipAverage::save(StateWriter& out) const
{
    out.number(m_probability);
    out.array(m_inbox);
    out.number(m_share);
    out.integer(std::uint64_t(m_origins.size()));
    for (const Origin& origin : m_origins) {
        out.integer(std::int32_t(origin.from));
        out.integer(origin.senderStep);
        out.number(origin.share);
    }
}

void GossipAverage::load(StateReader& in, ArrayPool& arrays)
{
    m_probability = in.number(0.0, 1.0);
    m_inbox = in.array(arrays);
    m_share = in.number(0.0, 1.0);
    m_origins.resize(in.count(sizeof(std::int32_t)));
    for (Origin& origin : m_origins) {
        origin.from = in.integer<std::int32_t>(0, m_workers - 1);
        origin.senderStep = in.integer<std::uint64_t>();
        origin.share = in.number(0.0, 1.0);
    }
}

void GossipAverage::clearInbox()
{
    m_inbox.reset();
    m_share = 0.0;
    m_origins.clear();
}

}  // namespace gossip

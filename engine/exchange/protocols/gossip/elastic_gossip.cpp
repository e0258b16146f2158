// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/elastic_gossip.h"

namespace gossip {

void ElasticGossip::afterStep(NodeContext& context)
{
    processDeferred(context);
    const bool exchange = context.random().uniform() < m_probability;
    if (const auto partner = exchange ? randomNeighbor(context) : std::nullopt) {
        offer(context, *partner);
        if (isWaiting()) {
            context.suspend();
        }
    }
}

void ElasticGossip::serialize(Archive& archive)
{
    archive.bounded(m_probability, 0.0, 1.0);
    PairExchange::serialize(archive);
}

}  // namespace gossip

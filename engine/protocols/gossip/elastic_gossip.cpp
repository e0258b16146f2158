// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/gossip/elastic_gossip.h"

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

void ElasticGossip::save(StateWriter& out) const
{
    out.number(m_probability);
    PairExchange::save(out);
}

void ElasticGossip::load(StateReader& in, ArrayPool& arrays)
{
    m_probability = in.number(0.0, 1.0);
    PairExchange::load(in, arrays);
}

}  // namespace gossip

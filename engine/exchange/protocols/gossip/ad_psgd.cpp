// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/ad_psgd.h"

namespace gossip {

void AdPsgd::mix(NodeContext& context)
{
    if (const auto partner = randomNeighbor(context)) {
        offer(context, *partner);
    }
}

std::span<const float> AdPsgd::gradientPoint(std::span<const float> x)
{
    m_gradientPoint.assign(x.begin(), x.end());
    return m_gradientPoint;
}

void AdPsgd::afterStep(NodeContext& context)
{
    if (isWaiting()) {
        context.suspend();
    }
}

}  // namespace gossip

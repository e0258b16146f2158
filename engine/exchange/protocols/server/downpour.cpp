// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/server/downpour.h"

#include "engine/core/vector_ops.h"

#include <algorithm>

namespace gossip {

void Downpour::mix(NodeContext& context)
{
    if (m_base.empty()) {  // First step: all workers start from the server's parameters.
        onStateRestored(context.parameters());
    }
    ServerClient::mix(context);
}

std::span<const float> Downpour::valuesToPush(NodeContext& context)
{
    const std::span<const float> x = context.parameters();
    m_sum.assign(x.begin(), x.end());
    addScaled(m_sum, m_base, -1.0F);
    onStateRestored(x);
    return m_sum;
}

void Downpour::applyReply(NodeContext& context, std::span<const float> answer, bool)
{
    // Keep the local progress since the push, which is zero if the worker waited for the reply.
    const std::span<float> x = context.parameters();
    for (std::size_t i = 0; i < x.size(); ++i) {
        x[i] = answer[i] + (x[i] - m_base[i]);
        m_base[i] = answer[i];
    }
}

void Downpour::serialize(Archive& archive)
{
    ServerClient::serialize(archive);
    archive.parameters(m_base);
}

void DownpourServer::robustifyPush(NodeContext& context, ModelMessage& pushed) const
{
    if (context.hasRobustAggregator()) {
        context.robustify(pushed, FlatArray(pushed.count));
    }
}

void DownpourServer::handlePush(std::span<float> center, std::span<float> message)
{
    addScaled(center, message, 1.0F);
    std::copy(center.begin(), center.end(), message.begin());
}

}  // namespace gossip

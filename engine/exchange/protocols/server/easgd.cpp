// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/server/easgd.h"

#include "engine/core/vector_ops.h"

namespace gossip {

std::span<const float> Easgd::gradientPoint(std::span<const float> x)
{
    return m_useBefore ? std::span<const float>(m_before) : x;
}

void Easgd::afterStep(NodeContext& context)
{
    m_useBefore = false;
    ServerClient::afterStep(context);
}

void Easgd::onCrash(NodeContext& context)
{
    m_useBefore = false;
    ServerClient::onCrash(context);
}

void Easgd::applyReply(NodeContext& context, std::span<const float> answer, bool late)
{
    const std::span<float> x = context.parameters();
    if (!late) {
        m_before.assign(x.begin(), x.end());
        m_useBefore = true;
    }
    addScaled(x, answer, -1.0F);
}

void Easgd::serialize(Archive& archive)
{
    ServerClient::serialize(archive);
    archive.parameters(m_before);
    archive(m_useBefore);
    if (archive.isLoading() && m_before.empty()) {
        m_useBefore = false;
    }
}

void EasgdServer::handlePush(std::span<float> center, std::span<float> message)
{
    for (std::size_t i = 0; i < center.size(); ++i) {
        message[i] = m_alpha * (message[i] - center[i]);
        center[i] += message[i];
    }
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/outer_step/diloco.h"

namespace gossip {

void Diloco::mix(NodeContext& context)
{
    LocalSgd::mix(context);
    m_outer.initializeOnce(context.parameters());
}

void Diloco::onAveraged(NodeContext& context)
{
    const std::span<float> x = context.parameters();
    m_outer.initializeOnce(x);
    m_outer.applyLearningRate(x);
    m_outer.applyMomentum(x, x);
}

void Diloco::serialize(Archive& archive)
{
    LocalSgd::serialize(archive);
    archive(m_outer);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/outer_step/diloco.h"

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

void Diloco::save(StateWriter& out) const
{
    LocalSgd::save(out);
    m_outer.save(out);
}

void Diloco::load(StateReader& in, ArrayPool& arrays)
{
    LocalSgd::load(in, arrays);
    m_outer.load(in, arrays);
}

}  // namespace gossip

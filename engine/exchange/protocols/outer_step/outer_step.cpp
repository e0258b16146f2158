// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/outer_step/outer_step.h"

namespace gossip {

void OuterStep::initializeOnce(std::span<const float> x)
{
    if (m_anchor.empty() || m_previousU.empty()) {
        m_anchor.assign(x.begin(), x.end());
        m_previousU = m_anchor;
    }
}

void OuterStep::reset()
{
    m_anchor.clear();
    m_previousU.clear();
}

void OuterStep::applyLearningRate(std::span<float> x, std::size_t offset) const
{
    for (std::size_t i = 0; i < x.size(); ++i) {
        x[i] = m_anchor[offset + i] + m_learningRate * (x[i] - m_anchor[offset + i]);
    }
}

void OuterStep::applyMomentum(std::span<float> x, std::span<const float> u, std::size_t offset, float share)
{
    for (std::size_t i = 0; i < x.size(); ++i) {
        const float now = u[i];
        x[i] += share * m_momentum * (now - m_previousU[offset + i]);
        m_previousU[offset + i] = now;
        m_anchor[offset + i] = x[i];
    }
}

void OuterStep::serialize(Archive& archive)
{
    archive.parameters(m_anchor);
    archive.parameters(m_previousU);
}

}  // namespace gossip

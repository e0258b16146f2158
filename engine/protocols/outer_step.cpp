// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/outer_step.h"

#include "protocols/saving.h"

namespace gossip {

void OuterStep::begin(std::span<const float> x)
{
    if (m_anchor.empty() || m_before.empty()) {
        m_anchor.assign(x.begin(), x.end());
        m_before = m_anchor;
    }
}

void OuterStep::forget()
{
    m_anchor.clear();
    m_before.clear();
}

void OuterStep::scale(std::span<float> x, std::size_t offset) const
{
    for (std::size_t i = 0; i < x.size(); ++i) {
        x[i] = m_anchor[offset + i] + m_rate * (x[i] - m_anchor[offset + i]);
    }
}

void OuterStep::carry(std::span<float> x, std::span<const float> u, std::size_t offset, float share)
{
    for (std::size_t i = 0; i < x.size(); ++i) {
        const float now = u[i];
        x[i] += share * m_momentum * (now - m_before[offset + i]);
        m_before[offset + i] = now;
        m_anchor[offset + i] = x[i];
    }
}

void OuterStep::save(StateWriter& out) const
{
    saveFlat(out, m_anchor);
    saveFlat(out, m_before);
}

void OuterStep::load(StateReader& in, ArrayPool& arrays)
{
    loadFlat(in, arrays, m_anchor);
    loadFlat(in, arrays, m_before);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/core/mutex.h>
#include <gossip/protocols/protocol.h>

namespace gossip {

/// The WeightLedger of a run. It keeps only the total sum-weight that no live worker holds.
class LostWeightLedger : public WeightLedger {
public:
    void add(WeightLoss, const SumWeight& weight, std::span<const float>) override
    {
        const Lock lock(m_mutex);
        m_lostWeight += weight.value();
    }
    void restore(const SumWeight& weight, std::span<const float>) override
    {
        const Lock lock(m_mutex);
        m_lostWeight -= weight.value();
    }
    void save(StateWriter& out) const override { out.number(lostWeight()); }
    void load(StateReader& in) override
    {
        const Lock lock(m_mutex);
        m_lostWeight = in.number();
    }
    [[nodiscard]] double lostWeight() const
    {
        const Lock lock(m_mutex);
        return m_lostWeight;
    }

private:
    mutable Mutex m_mutex;
    double m_lostWeight GOSSIP_GUARDED_BY(m_mutex) = 0.0;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/exchange/protocols/protocol.h"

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
    void serialize(Archive& archive) override
    {
        const Lock lock(m_mutex);
        archive.anyNumber(m_lostWeight);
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

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/mutex.h"
#include "engine/core/sum_weight.h"

#include <span>

namespace gossip {

/// Accounts for the sum-weight that no live worker holds, so that Σ w + ledger = 1 at all times.
/// That sum includes the weight in messages. On several PCs, it holds only together with the weight that has gone with
/// a lost process, which no ledger records; see WeightAccount. The parameters x are passed for the ledger of the tests,
/// which also tracks Σ w·x.
/// Threading: thread-safe.
class WeightLedger {
public:
    virtual ~WeightLedger() = default;
    /// Records that \p weight was lost or rejected, or that its holder crashed. \p x holds the parameters to which it
    /// belonged and is valid only during the call.
    virtual void add(const SumWeight& weight, std::span<const float> x) = 0;
    /// Reverses add() when a worker gets weight back: it restarts from its own state because it found no peer, or it
    /// has replaced a discarded model (see Replica::keptWeight).
    virtual void restore(const SumWeight& weight, std::span<const float> x) = 0;
    virtual void serialize(Archive& archive) = 0;
};

/// The WeightLedger of a run. It keeps only the total sum-weight that no live worker holds.
class LostWeightLedger : public WeightLedger {
public:
    void add(const SumWeight& weight, std::span<const float>) override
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

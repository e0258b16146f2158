// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/run/workers/group_view.h"

#include <atomic>
#include <limits>
#include <optional>
#include <vector>

namespace gossip {

/// Keeps the output model from the last record before each loss of workers. If some crash or are cut off for good, the
/// others train on and forget what only those had taught them (catastrophic forgetting). Only an evaluation can tell
/// which of several losses has done the harm.
/// Threading: thread-safe.
class LastCompleteModel {
public:
    struct Kept {
        FlatArray parameters;
        double timeS = 0.0;
        int lostWorkers = 0;  ///< Since that time.
    };

    /// Takes every record of a run in progress. On several PCs, the model is the mean of those that \p snapshot has.
    void update(const GroupSnapshot& snapshot);
    /// Returns the models from before the losses that still last, the earliest first.
    [[nodiscard]] std::vector<Kept> candidates() const;
    /// Makes beforeLoss() return the candidate with this index.
    void choose(std::size_t candidate);
    /// Returns the chosen candidate or else the latest, and nullopt if no workers are lost.
    [[nodiscard]] std::optional<Kept> beforeLoss() const;
    void serialize(Archive& archive, std::size_t parameterCount);

private:
    /// The end of a time in which a certain number of workers could reach each other.
    struct Period {
        int connected = 0;
        double timeS = 0.0;
        FlatArray parameters = {};  ///< Empty if no record of the period had a model.
    };

    void dropClosestPeriod() GOSSIP_REQUIRES(m_mutex);

    mutable Mutex m_mutex;
    /// Each has fewer workers than the one before it, and the last is the present.
    std::vector<Period> m_periods GOSSIP_GUARDED_BY(m_mutex) = {Period()};
    std::atomic<std::size_t> m_chosen = std::numeric_limits<std::size_t>::max();
};

}  // namespace gossip

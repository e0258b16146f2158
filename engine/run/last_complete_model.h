// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/run/workers/group_view.h"

namespace gossip {

/// Keeps the output model from the last record at which the most workers could reach each other. If some crash or are
/// cut off for good, the others train on and forget what only those had taught them (catastrophic forgetting).
/// Threading: thread-safe.
class LastCompleteModel {
public:
    struct Kept {
        FlatArray parameters;
        double timeS = 0.0;
        int lostWorkers = 0;
    };

    /// Takes every record of a run in progress. On several PCs, the model is the mean of those that \p snapshot has.
    void update(const GroupSnapshot& snapshot);
    /// Returns the model if workers have been lost since, and otherwise nullopt.
    [[nodiscard]] std::optional<Kept> beforeLoss() const;
    /// \param flatSize  The length of the parameter array.
    void serialize(Archive& archive, std::size_t flatSize);

private:
    mutable Mutex m_mutex;
    Kept m_kept GOSSIP_GUARDED_BY(m_mutex);  ///< It has no parameters until the training has begun.
    int m_mostConnected GOSSIP_GUARDED_BY(m_mutex) = 0;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/group_state.h"

#include <atomic>
#include <cstdint>
#include <vector>

namespace gossip {

/// Counts the training steps behind each replica's model, so that a restart never brings an old model back.
///
/// Live replicas that the network connects share their training, so each of them is credited with the steps of all.
/// A crashed replica keeps its count, and a restarted one takes the count of the model that it copies. A restarted
/// replica is *behind* until its count is the highest of the run. ReplicaLifecycle replaces the model of such a replica
/// as soon as it can reach a more trained one.
///
/// The counts advance only when the faults change, which is when they are compared. They stay zero unless the workers
/// both train and exchange models. On several nodes, each process counts for all replicas from the steps that it knows.
///
/// Threading: thread-safe. No member takes a replica's lock.
class ModelProgress {
public:
    explicit ModelProgress(const GroupState& shared) : m_shared(shared), m_entries(shared.replicas.size()) {}

    /// Credits the steps since the previous call. Call it before the faults change, with `interventionChangeMutex`
    /// held.
    void creditSteps();
    /// Records that \p replica runs again with the model of \p source, which may be the replica itself.
    void onRestart(int replica, int source);
    /// Records that the model of \p replica is worthless, so that any other is preferred.
    void forget(int replica) { entryOf(replica).modelSteps = 0; }

    /// Returns the number of training steps behind the replica's model.
    [[nodiscard]] std::uint64_t stepsOf(int replica) const { return entryOf(replica).modelSteps; }
    [[nodiscard]] bool isBehind(int replica) const { return entryOf(replica).isBehind; }
    /// Returns true if \p replica is behind, and the model of \p other has had more training.
    [[nodiscard]] bool isStaleFor(int replica, int other) const
    {
        return isBehind(replica) && stepsOf(replica) < stepsOf(other);
    }

    void serialize(Archive& archive);

private:
    struct Entry {
        std::atomic<std::uint64_t> modelSteps{0};
        std::atomic<bool> isBehind{false};
        std::uint64_t creditedSteps = 0;  ///< The replica's own step count at the latest creditSteps().
    };
    [[nodiscard]] Entry& entryOf(int replica) { return m_entries[std::size_t(replica)]; }
    [[nodiscard]] const Entry& entryOf(int replica) const { return m_entries[std::size_t(replica)]; }
    [[nodiscard]] std::uint64_t highestSteps() const;
    void creditGroup(const std::vector<int>& group, const std::vector<std::uint64_t>& newSteps);

    const GroupState& m_shared;
    std::vector<Entry> m_entries;  ///< By replica number.
};

}  // namespace gossip

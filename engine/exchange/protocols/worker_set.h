// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"

#include <compare>
#include <vector>

namespace gossip {

/// A set of worker numbers, stored as ranges of consecutive numbers. The set of all workers, or a partitioned site, is
/// a single range regardless of its size, so every worker can afford its own set.
class WorkerSet {
public:
    WorkerSet() = default;  ///< Creates an empty set.
    static WorkerSet allWorkers(int workers);

    void insert(int worker);
    [[nodiscard]] bool contains(int worker) const;
    /// Returns true if every member of \p others is in this set.
    [[nodiscard]] bool includes(const WorkerSet& others) const;
    [[nodiscard]] int size() const;
    /// Returns the number of members below \p worker.
    [[nodiscard]] int indexOf(int worker) const;
    /// Returns the next member after \p worker, wrapping around. The set must not be empty.
    [[nodiscard]] int next(int worker) const;
    /// A total order. Of two disjoint sets, the one with the lowest member comes first.
    auto operator<=>(const WorkerSet&) const = default;

    /// \param replicas  Number of replicas, for validation. An empty set fails to load.
    void serialize(Archive& archive, int replicas);

private:
    struct Range {
        int first = 0;
        int end = 0;  ///< Exclusive.
        auto operator<=>(const Range&) const = default;
    };
    std::vector<Range> m_ranges;  ///< Ascending and non-adjacent.
};

}  // namespace gossip

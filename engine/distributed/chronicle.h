// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "distributed/letters.h"
#include "run/setup.h"

#include <gossip/mutex.h>

#include <set>

namespace gossip::distributed {

/// A run's charter and the orders given since: from these two, whoever comes late or was cut off works out what is in
/// force. Threading: safe from every thread.
class Chronicle {
public:
    static constexpr std::size_t kMostOrders = 10000;  ///< beyond them a run can only be stopped

    /// Fails when the charter is of no run on several PCs.
    static Result<std::shared_ptr<Chronicle>> of(std::uint64_t id, Charter charter);

    const Charter charter;
    const SharedRun run;

    /// Place in nodes.hosts; empty: it holds nothing.
    [[nodiscard]] std::optional<int> hostNamed(const std::string& name) const;
    /// \param host  or Placement::kObserver
    [[nodiscard]] PcShare shareOf(int host) const;
    /// See Placement.
    [[nodiscard]] std::vector<int> hostOf() const;

    /// A new order. \return its id
    Result<std::uint64_t> give(double atS, Instruction what);
    /// One that is known already, or comes after one that is not, changes nothing. Fails for what the scenario would
    /// not take.
    Result<void> add(Order order);
    /// In the order of being added, but for the first so many.
    [[nodiscard]] Orders orders(std::size_t skipped = 0) const;
    [[nodiscard]] bool isPaused() const;
    /// The same for who has the same orders.
    [[nodiscard]] std::uint64_t digest() const;

private:
    Chronicle(Charter told, SharedRun read) : charter(std::move(told)), run(std::move(read)) {}
    Result<void> check(std::span<Fault> faults) const;

    mutable Mutex m_mutex;
    Orders m_orders GUARDED_BY(m_mutex);
    std::set<std::uint64_t> m_ids GUARDED_BY(m_mutex);
    std::uint64_t m_digest GUARDED_BY(m_mutex) = 0;
};

}  // namespace gossip::distributed

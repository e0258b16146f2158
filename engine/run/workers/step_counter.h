// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/counter.h"

#include <cstdint>

namespace gossip {

/// Counts the steps of all workers. Each step takes a ticket when it starts and returns it if it is dropped, so a run
/// ends after exactly the configured number of steps.
/// Threading: thread-safe, unless constructed for a single thread.
class StepCounter {
public:
    /// \param limit  Maximum number of steps; 0 means no limit.
    /// \param singleThreaded  True if only one thread starts, ends and drops steps.
    StepCounter(std::uint64_t limit, bool singleThreaded)
        : m_limit(limit),
          m_started(singleThreaded),
          m_done(singleThreaded)
    {}

    /// Takes a ticket. Returns false if none is left.
    bool start()
    {
        const std::uint64_t startedBefore = m_started.add(1);
        if (m_limit > 0 && startedBefore >= m_limit) {
            m_started.subtract(1);
            return false;
        }
        return true;
    }
    /// Counts a started step as done.
    void end() { m_done.add(1); }
    /// Adds steps done by other processes.
    void addRemote(std::uint64_t steps)
    {
        m_started.add(steps);
        m_done.add(steps);
    }
    /// Returns the ticket of a step that will not be completed.
    void drop() { m_started.subtract(1); }

    [[nodiscard]] std::uint64_t done() const { return m_done.load(); }
    [[nodiscard]] bool isTicketLeft() const { return m_limit == 0 || m_started.load() < m_limit; }
    [[nodiscard]] bool isLimitReached() const { return m_limit > 0 && m_done.load() >= m_limit; }
    /// Returns true if there are not enough tickets for \p workers more steps.
    [[nodiscard]] bool mayRunOut(int workers) const
    {
        return m_limit > 0 && m_started.load() + std::uint64_t(workers) > m_limit;
    }

    void serialize(Archive& archive) { archive(m_started, m_done); }

private:
    std::uint64_t m_limit;
    Counter m_started;
    Counter m_done;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/counter.h"
#include "core/state.h"

#include <cstdint>

namespace gossip {

/// Steps of all workers together. Each takes a ticket when it starts, so that a run ends after exactly the set number;
/// a dropped one gives it back. Threading: safe from every thread.
class StepCount {
public:
    /// \param limit  0: none
    /// \param byOneThread  alone starts, ends and drops them
    StepCount(std::uint64_t limit, bool byOneThread) : m_limit(limit), m_started(byOneThread), m_done(byOneThread) {}

    /// \return false when no ticket is left
    bool start()
    {
        if (m_started.add(1) >= m_limit && m_limit > 0) {
            m_started.takeBack(1);
            return false;
        }
        return true;
    }
    void end() { m_done.add(1); }
    /// So many more were done by other processes.
    void addElsewhere(std::uint64_t steps)
    {
        m_started.add(steps);
        m_done.add(steps);
    }
    void drop() { m_started.takeBack(1); }

    [[nodiscard]] std::uint64_t done() const { return m_done.load(); }
    [[nodiscard]] bool isTicketLeft() const { return m_limit == 0 || m_started.load() < m_limit; }
    [[nodiscard]] bool isLimitReached() const { return m_limit > 0 && m_done.load() >= m_limit; }
    /// Whether so many workers, starting at once, might find no ticket.
    [[nodiscard]] bool mayRunOut(int workers) const
    {
        return m_limit > 0 && m_started.load() + std::uint64_t(workers) > m_limit;
    }

    void save(StateWriter& out) const
    {
        out.integer(m_started.load());
        out.integer(m_done.load());
    }
    void load(StateReader& in)
    {
        m_started.set(in.integer<std::uint64_t>());
        m_done.set(in.integer<std::uint64_t>());
    }

private:
    std::uint64_t m_limit;
    Counter m_started;
    Counter m_done;
};

}  // namespace gossip

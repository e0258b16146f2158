// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"

#include <algorithm>
#include <chrono>

namespace gossip {

/// Measures real time since the start of a run, in seconds. It excludes pauses and periods in which the whole process
/// was stopped (SIGSTOP), which it detects as long gaps between reads.
/// Threading: thread-safe.
class RunClock {
public:
    using Steady = std::chrono::steady_clock;
    /// While the clock runs, now() must be called at least this often.
    static constexpr std::chrono::milliseconds kMaxPollInterval{500};

    [[nodiscard]] double now() const
    {
        const Lock lock(m_mutex);
        return m_running ? m_elapsed + secondsSinceStart() : m_elapsed;
    }
    /// Advances the clock to \p elapsedS unless it is already ahead.
    void catchUp(double elapsedS)
    {
        const Lock lock(m_mutex);
        const double sinceStartS = m_running ? secondsSinceStart() : 0.0;
        m_elapsed = std::max(m_elapsed, elapsedS - sinceStartS);
    }
    void start()
    {
        const Lock lock(m_mutex);
        if (!m_running) {
            m_since = Steady::now();
            m_lastRead = m_since;
            m_running = true;
        }
    }
    void stop()
    {
        const Lock lock(m_mutex);
        if (m_running) {
            m_elapsed += secondsSinceStart();
            m_running = false;
        }
    }

private:
    double secondsSinceStart() const GOSSIP_REQUIRES(m_mutex)
    {
        constexpr auto kStandstill = 4 * kMaxPollInterval;  // Allows for a busy machine delaying the reader.
        const Steady::time_point now = Steady::now();
        if (now - m_lastRead > kStandstill) {
            m_since += now - m_lastRead;
        }
        m_lastRead = now;
        return std::chrono::duration<double>(now - m_since).count();
    }

    mutable Mutex m_mutex;
    mutable Steady::time_point m_since GOSSIP_GUARDED_BY(m_mutex);  ///< Start time, shifted by the excluded periods.
    mutable Steady::time_point m_lastRead GOSSIP_GUARDED_BY(m_mutex);
    double m_elapsed GOSSIP_GUARDED_BY(m_mutex) = 0.0;  ///< The clock's time at the latest start or stop [s].
    bool m_running GOSSIP_GUARDED_BY(m_mutex) = false;
};

}  // namespace gossip

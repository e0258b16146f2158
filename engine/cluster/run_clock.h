// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/mutex.h>

#include <algorithm>
#include <chrono>

namespace gossip {

/// Seconds of real time since the start of a run. Pauses do not count, nor does a time in which the whole process stood
/// still (SIGSTOP): nobody looked at the clock then. Threading: safe from every thread.
class RunClock {
public:
    using Steady = std::chrono::steady_clock;
    /// While it runs, somebody calls now() at least this often.
    static constexpr std::chrono::milliseconds kLongestUnseen{500};

    [[nodiscard]] double now() const
    {
        const Lock lock(m_mutex);
        return m_running ? m_elapsed + secondsSinceRun() : m_elapsed;
    }
    /// It goes on from here, unless it is further.
    void catchUp(double elapsedS)
    {
        const Lock lock(m_mutex);
        m_elapsed = std::max(m_elapsed, elapsedS - (m_running ? secondsSinceRun() : 0.0));
    }
    void run()
    {
        const Lock lock(m_mutex);
        if (!m_running) {
            m_since = m_seen = Steady::now();
            m_running = true;
        }
    }
    void halt()
    {
        const Lock lock(m_mutex);
        if (m_running) {
            m_elapsed += secondsSinceRun();
            m_running = false;
        }
    }

private:
    double secondsSinceRun() const REQUIRES(m_mutex)
    {
        constexpr auto kStandstill = 4 * kLongestUnseen;  // a busy machine may keep whoever looks waiting
        const Steady::time_point now = Steady::now();
        if (now - m_seen > kStandstill) {
            m_since += now - m_seen;
        }
        m_seen = now;
        return std::chrono::duration<double>(now - m_since).count();
    }

    mutable Mutex m_mutex;
    mutable Steady::time_point m_since GUARDED_BY(m_mutex);  ///< later by what did not count
    mutable Steady::time_point m_seen GUARDED_BY(m_mutex);
    double m_elapsed GUARDED_BY(m_mutex) = 0.0;
    bool m_running GUARDED_BY(m_mutex) = false;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/elapsed.h"
#include "engine/core/spec/scenario.h"
#include "tests/bench/engine/bench.h"
#include "tests/bench/engine/load_monitor.h"

#include <algorithm>
#include <chrono>
#include <limits>
#include <string>

namespace gossip::bench {

using Clock = std::chrono::steady_clock;

/// Records the shortest time of a repeatedly executed operation.
class BestTime {
public:
    template <class Work>
    void time(Work work)
    {
        const auto start = Clock::now();
        work();
        m_seconds = std::min(m_seconds, secondsSince(start));
    }
    [[nodiscard]] double seconds() const { return m_seconds; }

private:
    double m_seconds = std::numeric_limits<double>::infinity();
};

/// State shared by all measurements of a benchmark: progress reporting, cancellation and the load monitor.
class BenchSession {
public:
    BenchSession(const BenchProgress& progress, double expectedSeconds)
        : m_progress(progress),
          m_expectedSeconds(expectedSeconds)
    {}

    /// Announces the next measurement.
    /// \return false if the benchmark was canceled
    bool begin(const std::string& what)
    {
        m_what = what;
        return shouldContinue();
    }
    /// Reports progress and returns false if the benchmark was canceled.
    [[nodiscard]] bool shouldContinue()
    {
        m_stopped = m_stopped || !m_progress(m_what, std::min(0.99, secondsSince(m_start) / m_expectedSeconds));
        return !m_stopped;
    }
    /// Calls round() repeatedly for \p seconds, and at least three times, sampling the background load in between.
    template <class Round>
    void runRounds(double seconds, Round round)
    {
        const auto start = Clock::now();
        for (int i = 0; shouldContinue() && (i < 3 || secondsSince(start) < seconds); ++i) {
            m_loadMonitor.sample();
            round();
        }
    }
    [[nodiscard]] BackgroundLoad backgroundLoad() const { return m_loadMonitor.result(); }

private:
    const BenchProgress& m_progress;
    double m_expectedSeconds;
    Clock::time_point m_start = Clock::now();
    std::string m_what;
    bool m_stopped = false;
    LoadMonitor m_loadMonitor;
};

}  // namespace gossip::bench

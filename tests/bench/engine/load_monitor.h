// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/platform/system_info.h"
#include "tests/bench/engine/bench.h"

#include <chrono>
#include <vector>

namespace gossip::bench {

/// Processor time of the whole system since boot, summed over all cores. Zero if the system does not report it.
struct SystemCpuUsage {
    double busySeconds = 0.0;
    double stolenSeconds = 0.0;  ///< Steal time, which the hypervisor gave to other virtual machines.
};
SystemCpuUsage systemCpuUsage();

/// Monitors other activity on the computer, starting at its construction.
class LoadMonitor {
public:
    /// Times a fixed loop of about 0.2 ms.
    void sample();
    [[nodiscard]] BackgroundLoad result() const;

private:
    std::chrono::steady_clock::time_point m_start = std::chrono::steady_clock::now();
    platform::ProcessUsage m_process = platform::processUsage();
    SystemCpuUsage m_machine = systemCpuUsage();
    std::vector<double> m_loops;
};

}  // namespace gossip::bench

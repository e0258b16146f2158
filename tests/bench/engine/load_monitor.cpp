// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/engine/load_monitor.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <fstream>
#include <string>

namespace gossip::bench {
namespace {

/// Keeps the processor busy without memory accesses. The result depends on every iteration, so none can be optimized
/// away.
std::uint64_t spin(std::uint64_t state)
{
    for (int i = 0; i < 200'000; ++i) {
        state = state * 6364136223846793005U + 1442695040888963407U;
    }
    return state;
}

}  // namespace

SystemCpuUsage systemCpuUsage()
{
    SystemCpuUsage use;
    // "cpu user nice system idle iowait irq softirq steal …", in clock ticks
    std::ifstream stat("/proc/stat");
    std::string name;
    std::array<double, 8> ticks{};
    stat >> name;
    for (double& tick : ticks) {
        stat >> tick;
    }
    const double ticksPerSecond = 100.0;  // USER_HZ
    if (stat && name == "cpu") {
        use.busySeconds = (ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6]) / ticksPerSecond;
        use.stolenSeconds = ticks[7] / ticksPerSecond;
    }
    return use;
}

void LoadMonitor::sample()
{
    const auto start = std::chrono::steady_clock::now();
    volatile std::uint64_t kept = spin(m_loops.size());
    static_cast<void>(kept);
    m_loops.push_back(std::chrono::duration<double>(std::chrono::steady_clock::now() - start).count());
}

BackgroundLoad LoadMonitor::result() const
{
    const platform::ProcessUsage process = platform::processUsage();
    const SystemCpuUsage machine = systemCpuUsage();
    BackgroundLoad quiet;
    quiet.seconds = std::chrono::duration<double>(std::chrono::steady_clock::now() - m_start).count();
    quiet.switches = process.involuntarySwitches - m_process.involuntarySwitches;
    const double own = process.cpuSeconds - m_process.cpuSeconds;
    quiet.othersCores = std::max(0.0, (machine.busySeconds - m_machine.busySeconds - own) / quiet.seconds);
    quiet.stolenShare = (machine.stolenSeconds - m_machine.stolenSeconds) / (quiet.seconds * platform::coreCount());
    if (!m_loops.empty()) {
        std::vector<double> loops = m_loops;
        const auto middle = loops.begin() + std::ptrdiff_t(loops.size() / 2);
        std::nth_element(loops.begin(), middle, loops.end());
        quiet.spread = *middle / *std::min_element(loops.begin(), loops.end()) - 1.0;
    }
    return quiet;
}

}  // namespace gossip::bench

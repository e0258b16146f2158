// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

/// Information about threads, processor time and memory, as reported by the operating system.
namespace gossip::platform {

/// Lowers the priority of the calling thread below that of the GUI thread. Best effort.
void lowerThreadPriority();

/// Number of processor cores that this process may use; at least 1.
int coreCount();

/// Seconds of processor time that the calling thread has used so far.
double threadCpuSeconds();

/// Resources that this process has used so far.
struct ProcessUsage {
    double cpuSeconds = 0.0;
    std::uint64_t involuntarySwitches = 0;  ///< Number of times one of its threads was preempted.
    std::size_t residentBytes = 0;          ///< Current resident memory, or 0 if the system does not report it.
    std::size_t peakResidentBytes = 0;      ///< Peak resident memory.
};
ProcessUsage processUsage();

/// Memory of the whole system in bytes. Zero if the system does not report it.
struct SystemMemory {
    double total = 0.0;
    double available = 0.0;  ///< Memory available for new allocations, including free swap space.
};
SystemMemory systemMemory();

/// The processor's name and the number of cores, e.g. "AMD EPYC, 2 cores".
std::string cpuDescription();

}  // namespace gossip::platform

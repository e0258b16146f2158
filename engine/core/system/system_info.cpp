// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/system_info.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <string_view>
#include <thread>

#ifdef _WIN32
#define NOMINMAX
#include <windows.h>
#else
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>
#endif
#ifdef __linux__
#include <sched.h>
#endif

namespace gossip::platform {

namespace {

/// Returns the text after \p separator in the first line that starts with \p key, or an empty string if there is none.
std::string readSystemFileValue(const char* path, std::string_view key, std::string_view separator)
{
    std::ifstream file(path);
    for (std::string line; std::getline(file, line);) {
        const std::size_t end = line.find(separator);
        if (line.starts_with(key) && end != std::string::npos) {
            return line.substr(end + separator.size());
        }
    }
    return {};
}

std::string processorName()
{
    const std::string name = readSystemFileValue("/proc/cpuinfo", "model name", ": ");
    return name.empty() ? "unknown processor" : name;
}

}  // namespace

void lowerThreadPriority()
{
#if defined(_WIN32)
    ::SetThreadPriority(::GetCurrentThread(), THREAD_PRIORITY_BELOW_NORMAL);
#elif defined(__linux__)
    // On Linux, setpriority() accepts a thread ID. A process started with an even lower priority keeps it.
    // This is enough for the window to come first. At 10, other programs would leave a run a tenth of a core.
    constexpr int kNice = 4;
    const id_t thread = id_t(::gettid());
    ::setpriority(PRIO_PROCESS, thread, std::max(kNice, ::getpriority(PRIO_PROCESS, thread)));
#endif
}

int coreCount()
{
#ifdef __linux__
    cpu_set_t allowed;
    if (::sched_getaffinity(0, sizeof(allowed), &allowed) == 0) {
        return std::max(1, CPU_COUNT(&allowed));
    }
#endif
    return std::max(1, int(std::thread::hardware_concurrency()));
}

double threadCpuSeconds()
{
#ifdef _WIN32
    FILETIME created, ended, kernel, user;
    if (!::GetThreadTimes(::GetCurrentThread(), &created, &ended, &kernel, &user)) {
        return 0.0;
    }
    const auto seconds = [](const FILETIME& t) {
        return double((std::uint64_t(t.dwHighDateTime) << 32) | t.dwLowDateTime) * 1e-7;
    };
    return seconds(kernel) + seconds(user);
#else
    timespec used{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return double(used.tv_sec) + double(used.tv_nsec) * 1e-9;
#endif
}

ProcessUsage processUsage()
{
    ProcessUsage use;
#ifndef _WIN32
    rusage used{};
    ::getrusage(RUSAGE_SELF, &used);
    use.cpuSeconds = double(used.ru_utime.tv_sec + used.ru_stime.tv_sec) +
                     double(used.ru_utime.tv_usec + used.ru_stime.tv_usec) * 1e-6;
    use.involuntarySwitches = std::uint64_t(used.ru_nivcsw);
    use.peakResidentBytes = std::size_t(used.ru_maxrss) * 1024;  // Linux counts kilobytes
    std::size_t total = 0;
    std::size_t resident = 0;
    if (std::ifstream("/proc/self/statm") >> total >> resident) {
        use.residentBytes = resident * std::size_t(::sysconf(_SC_PAGESIZE));
    }
#endif
    return use;
}

SystemMemory systemMemory()
{
    const auto bytes = [](std::string_view key) {
        // The file reports kilobytes.
        return 1024.0 * std::strtod(readSystemFileValue("/proc/meminfo", key, ":").c_str(), nullptr);
    };
    return {bytes("MemTotal"), bytes("MemAvailable") + bytes("SwapFree")};
}

std::string cpuDescription()
{
    const int cores = coreCount();
    return processorName() + ", " + std::to_string(cores) + (cores == 1 ? " core" : " cores");
}

}  // namespace gossip::platform

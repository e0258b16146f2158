// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/process.h"

#include "engine/core/mutex.h"
#include "engine/core/system/system_info.h"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <filesystem>
#include <system_error>
#include <thread>
#include <vector>

#ifdef _WIN32
#define NOMINMAX
#include <windows.h>
#else
#include <fcntl.h>
#include <sys/resource.h>
#endif

namespace gossip {

namespace {

std::atomic<int> g_threadBudgetLimit = 0;

std::filesystem::path executablePath()
{
#ifdef _WIN32
    std::wstring name(32768, L'\0');  // The maximum path length.
    name.resize(::GetModuleFileNameW(nullptr, name.data(), DWORD(name.size())));
    return name;
#else
    std::error_code unknown;
    return std::filesystem::read_symlink("/proc/self/exe", unknown);
#endif
}

}  // namespace

void prepareProcess()
{
#ifndef _WIN32
    for (int stream = 0; stream <= 2; ++stream) {
        if (::fcntl(stream, F_GETFD) < 0 && errno == EBADF) {
            // open() returns the lowest free descriptor.
            [[maybe_unused]] const int same = ::open("/dev/null", O_RDWR);
        }
    }
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN);
#endif
}

void limitThreadBudget(int threads)
{
    g_threadBudgetLimit = threads;
}

int threadBudget()
{
    const int limit = g_threadBudgetLimit;
    return limit > 0 ? std::min(limit, platform::coreCount()) : platform::coreCount();
}

Result<void> checkThreadsAvailable(int count)
{
    Mutex gate;
    std::vector<std::jthread> threads;
    const Lock closed(gate);  // Keeps all threads alive at once; released before they are joined.
    try {
        for (int i = 0; i < count; ++i) {
            threads.emplace_back([&gate] { const Lock pass(gate); });
        }
    } catch (const std::system_error&) {
        return threadLimitError();
    }
    return {};
}

Error threadLimitError()
{
#ifndef _WIN32
    rlimit limit{};
    if (::getrlimit(RLIMIT_NPROC, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY) {
        return error(GOSSIP_TEXT("Cannot create another thread: this user is limited to %1 processes and threads "
                                 "(ulimit -u). Close other programs, raise the limit, or use fewer threads."),
                     {std::to_string(limit.rlim_cur)});
    }
#endif
    return error(GOSSIP_TEXT("Cannot create another thread: the system or container limit has been reached. Close "
                             "other programs, raise the limit, or use fewer threads."));
}

std::string resourceFolder()
{
    return (executablePath().parent_path().parent_path() / "share" / "gossiplab").string();
}

}  // namespace gossip

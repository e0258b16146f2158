// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/process.h"

#include "engine/core/mutex.h"
#include "engine/core/platform/system_info.h"

#include <algorithm>
#include <atomic>
#include <filesystem>
#include <system_error>
#include <thread>
#include <vector>

namespace gossip {

namespace {

std::atomic<int> g_threadBudgetLimit = 0;

}  // namespace

void limitThreadBudget(int threads)
{
    g_threadBudgetLimit = threads;
}

int threadBudget()
{
    const int limit = g_threadBudgetLimit;
    const int cores = platform::coreCount();
    return limit > 0 ? std::min(limit, cores) : cores;
}

Result<void> checkThreadsAvailable(int count)
{
    Mutex gate;
    std::vector<std::jthread> threads;
    // The threads wait for this lock, so that they all exist at once. It is released before they are joined.
    const Lock closed(gate);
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
    if (const std::optional<std::uint64_t> limit = platform::userThreadLimit()) {
        return error(GOSSIP_TEXT("Cannot create another thread: this user is limited to %1 processes and threads "
                                 "(ulimit -u). Close other programs, raise the limit, or use fewer threads."),
                     {std::to_string(*limit)});
    }
    return error(GOSSIP_TEXT("Cannot create another thread: the system or container limit has been reached. Close "
                             "other programs, raise the limit, or use fewer threads."));
}

std::string resourceFolder()
{
    return (platform::executablePath().parent_path().parent_path() / "share" / "gossiplab").string();
}

}  // namespace gossip

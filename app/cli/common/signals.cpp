// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/signals.h"

#include <atomic>
#include <csignal>
#include <cstdlib>

#include <unistd.h>

namespace gossip::cli {
namespace {

/// Atomic because the system may run the handler on any thread, as it does after SIGCONT.
std::atomic<int> g_stopSignal = 0;
static_assert(std::atomic<int>::is_always_lock_free, "all else is forbidden to a signal handler");

constexpr int kSignalExitBase = 128;

extern "C" void onSignal(int number)
{
    // Only Ctrl-C gives up saving, because programs such as timeout send their signal twice.
    if (g_stopSignal.exchange(number) != 0 && number == SIGINT) {
        std::_Exit(kSignalExitBase + SIGINT);
    }
}

}  // namespace

void installSignalHandlers()
{
    std::signal(SIGINT, onSignal);
    std::signal(SIGTERM, onSignal);
    // Closing the terminal also stops the run cleanly, unless the process was started with nohup.
    if (std::signal(SIGHUP, onSignal) == SIG_IGN) {
        std::signal(SIGHUP, SIG_IGN);
    }
}

bool stopRequested()
{
    return g_stopSignal != 0;
}

int signalExitCodeOr(int otherwise)
{
    return stopRequested() ? kSignalExitBase + g_stopSignal : otherwise;
}

bool isStderrTerminal()
{
    return isatty(STDERR_FILENO) != 0;
}

bool canAskUser()
{
    return isatty(STDIN_FILENO) != 0 && isStderrTerminal();
}

}  // namespace gossip::cli

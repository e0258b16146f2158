// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/signals.h"

#include "engine/core/system/system_info.h"

#include <atomic>
#include <csignal>
#include <cstdlib>
#include <iostream>

namespace gossip::cli {
namespace {

/// Atomic because the system may run the handler on any thread, as it does after SIGCONT.
std::atomic<int> g_stopSignal = 0;
static_assert(std::atomic<int>::is_always_lock_free, "all else is forbidden to a signal handler");
std::atomic<int> g_openQuestions = 0;

constexpr int kSignalExitBase = 128;

extern "C" void onSignal(int number)
{
    // Only Ctrl-C gives up saving, because programs such as timeout send their signal twice.
    if (g_openQuestions > 0 || (g_stopSignal.exchange(number) != 0 && number == SIGINT)) {
        std::_Exit(kSignalExitBase + number);
    }
}

}  // namespace

void installSignalHandlers()
{
    platform::catchStopSignals(onSignal);
}

std::optional<std::string> readAnswer()
{
    std::string answer;
    ++g_openQuestions;
    std::getline(std::cin, answer);
    --g_openQuestions;
    return std::cin ? std::optional(answer) : std::nullopt;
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
    return platform::isTerminal(2);
}

bool canAskUser()
{
    return platform::isTerminal(0) && isStderrTerminal();
}

}  // namespace gossip::cli

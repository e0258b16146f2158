// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/common/signals.h"

#include "engine/core/platform/system_info.h"

#include <atomic>
#include <csignal>
#include <cstdlib>
#include <iostream>

namespace gossip::cli {
namespace {

/// Atomic because the system may run the handler on any thread, as it does after SIGCONT.
std::atomic<int> g_stopSignal = 0;
static_assert(std::atomic<int>::is_always_lock_free, "a signal handler may use only lock-free atomics");
/// The number of calls of readAnswer() that are waiting for input.
std::atomic<int> g_openQuestions = 0;

constexpr int kSignalExitBase = 128;  // Shells report a process that signal N has ended as 128 + N.
constexpr int kStdinDescriptor = 0;
constexpr int kStderrDescriptor = 2;

extern "C" void onSignal(int number)
{
    // Only Ctrl-C gives up saving, because programs such as timeout send their signal twice.
    const bool isSecondCtrlC = g_stopSignal.exchange(number) != 0 && number == SIGINT;
    if (isSecondCtrlC || g_openQuestions > 0) {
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
    // The signal may come while the question is still being printed. Like the handler, this writes its own variable
    // before it reads the other, so that one of the two always notices.
    ++g_openQuestions;
    if (stopRequested()) {
        std::_Exit(kSignalExitBase + g_stopSignal);
    }
    std::getline(std::cin, answer);
    --g_openQuestions;
    if (!std::cin) {
        return std::nullopt;
    }
    return answer;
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
    return platform::isTerminal(kStderrDescriptor);
}

bool canAskUser()
{
    return platform::isTerminal(kStdinDescriptor) && isStderrTerminal();
}

}  // namespace gossip::cli

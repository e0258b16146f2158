// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/common/signals.h"

#include <chrono>
#include <thread>

namespace gossip::cli {

/// Blocks until a run or a comparison has ended. The first Ctrl-C asks it to stop, which \p status reports.
/// \param onPoll  Called repeatedly meanwhile.
template <class Work, class Status, class PollCallback>
void pollUntilEnded(Work& work, Status& status, const PollCallback& onPoll)
{
    constexpr std::chrono::milliseconds kPoll{50};
    bool stopping = false;
    while (!work.hasEnded()) {
        if (stopRequested() && !stopping) {
            stopping = true;
            work.requestStop();
            status.stopping();
        }
        onPoll();
        std::this_thread::sleep_for(kPoll);
    }
}

}  // namespace gossip::cli

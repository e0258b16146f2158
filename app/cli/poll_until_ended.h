// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/common/signals.h"

#include <chrono>
#include <optional>
#include <thread>

namespace gossip::cli {

/// Blocks until a run or an experiment has ended. The first Ctrl-C asks it to stop, which \p status reports.
/// \param onPoll  Called repeatedly with the status to update, or with null if there is none or the work is stopping.
template <class Work, class Status, class PollCallback>
void pollUntilEnded(Work& work, std::optional<Status>& status, const PollCallback& onPoll)
{
    constexpr std::chrono::milliseconds kPoll{50};
    bool stopping = false;
    while (!work.hasEnded()) {
        if (stopRequested() && !stopping) {
            stopping = true;
            work.requestStop();
            if (status) {
                status->stopping();
            }
        }
        onPoll(status && !stopping ? &*status : nullptr);
        std::this_thread::sleep_for(kPoll);
    }
}

}  // namespace gossip::cli

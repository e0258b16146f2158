// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/clocks/scheduler.h"

#include "engine/run/clocks/live_scheduler.h"
#include "engine/run/clocks/simulated_scheduler.h"

#include <utility>

namespace gossip {

std::unique_ptr<Scheduler> makeScheduler(const GroupSetup& setup, std::shared_ptr<const nn::Net> net,
                                         const SchedulerOptions& options)
{
    if (setup.scenario.clock == Clock::simulated) {
        return std::make_unique<SimulatedScheduler>(setup, std::move(net), options);
    }
    return std::make_unique<LiveScheduler>(setup, std::move(net), options);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/clocks/simulated_scheduler.h"
#include "tests/support/group_rig.h"

namespace gossip::test {

/// A worker group with a vector workload on the simulated clock, without a recorder.
struct SimulatedRig {
    /// \param ownWork  Replaces the scenario's workload, unless it is null.
    explicit SimulatedRig(const Scenario& wanted, std::shared_ptr<const WorkFactory> ownWork = {})
        : scenario(wanted),
          work(ownWork ? std::move(ownWork) : makeWorkFactory(scenario, nullptr, nullptr)),
          ledger(work->parameterCount()),
          simulated({scenario, work, listener, ledger}, nullptr, {.threads = 1}),
          group(simulated.group())
    {}
    void runTo(double timeS)
    {
        simulated.start();
        while (toTicks(simulated.now()) < toTicks(timeS) && !simulated.ended()) {
            simulated.advance(timeS);
        }
    }
    [[nodiscard]] std::uint64_t stepsOf(int worker) const { return group.statuses()[std::size_t(worker)].steps; }

    Scenario scenario;
    std::shared_ptr<const WorkFactory> work;
    Listener listener;
    FullLedger ledger;
    SimulatedScheduler simulated;
    WorkerGroup& group;
};

}  // namespace gossip::test

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/clocks/simulated_scheduler.h"
#include "engine/run/workers/lost_weight_ledger.h"

#include <cstdint>
#include <memory>

namespace gossip::bench {

/// A single-threaded simulated cluster whose workers only hold and exchange vectors. Nothing is recorded, so that only
/// the simulator itself is measured.
class VectorGroup {
public:
    static constexpr double kStepS = 0.01;
    static constexpr double kJitter = 0.1;
    static constexpr double kProbability = 0.5;  ///< Probability of an exchange after each step.

    /// \param workload  averaging or randomWalk
    /// \param numbers  length of each worker's vector
    VectorGroup(Workload workload, int workers, int numbers);

    void runFor(double virtualS);
    /// Steps done and messages delivered since the start.
    [[nodiscard]] std::uint64_t events();

private:
    struct NullListener : GroupListener {
        void onEvent(const Event&) override {}
        void onMessage(const MessageTrace&) override {}
    };
    const Scenario m_scenario;
    const std::shared_ptr<const WorkFactory> m_work;
    NullListener m_listener;
    LostWeightLedger m_ledger;
    SimulatedScheduler m_simulated;
};

}  // namespace gossip::bench

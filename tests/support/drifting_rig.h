// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/clocks/simulated_scheduler.h"
#include "tests/support/group_rig.h"
#include "tests/support/run_files.h"

namespace gossip::test {

/// Returns a pseudo-random number: a worker's initial value (step −1), or the amount that a step adds to it.
inline double driftOf(int worker, int step, std::size_t place)
{
    return double(
        float(RandomStream(place, RandomPurpose::noise, std::uint32_t(worker), std::uint64_t(step + 1)).normal()));
}

/// A complete run on the simulated clock in which each step adds driftOf(), or nothing for the averaging workload.
/// Records the vector of each worker at each of its steps.
class DriftingRig {
public:
    enum class Start { apart, alike };

    /// \param settings  overrides of the defaults: 8 workers, 12 numbers each, 10 ms per step, one second in total
    explicit DriftingRig(const std::vector<std::string>& settings, Start start = Start::apart)
        : scenario(scenarioFrom(
              R"({"workload": "random-walk", "workload_options": {"dimension": 12}, "clock": "simulated", "stop": {"seconds": 1}})",
              settings)),
          held(std::size_t(scenario.workers.count)),
          ledger(std::size_t(scenario.dimension)),
          simulated({scenario, std::make_shared<Factory>(*this, start), listener, ledger}, nullptr, {.threads = 1})
    {
        simulated.start();
        while (!simulated.ended()) {
            simulated.advance(scenario.stop.seconds);
        }
    }
    [[nodiscard]] double at(int worker, int step, std::size_t place = 0) const
    {
        return double(held[std::size_t(worker)].at(std::size_t(step))[place]);
    }
    [[nodiscard]] int stepsOf(int worker) const { return int(held[std::size_t(worker)].size()); }
    /// Returns the traces of the messages at the time they were sent.
    [[nodiscard]] std::vector<MessageTrace> sent() const
    {
        std::vector<MessageTrace> all = listener.traces;
        std::erase_if(all, [](const MessageTrace& each) { return each.status != MessageStatus::inFlight; });
        return all;
    }

    Scenario scenario;
    std::vector<std::vector<FlatArray>> held;  ///< [worker][step], before that step's drift
    Listener listener;
    FullLedger ledger;
    SimulatedScheduler simulated;

private:
    struct Work : LocalWork {
        Work(DriftingRig& owner, int number) : rig(owner), worker(number) {}
        void prepareStep(const StepInput&) override {}
        float compute(std::span<const float>, nn::ExecutionSlot*) override { return 0.0F; }
        void apply(std::span<float> x) override
        {
            const int step = rig.stepsOf(worker);
            rig.held[std::size_t(worker)].emplace_back(x.begin(), x.end());
            for (std::size_t i = 0; i < x.size() && rig.scenario.workload == Workload::randomWalk; ++i) {
                x[i] += float(driftOf(worker, step, i));
            }
        }
        DriftingRig& rig;
        int worker;
    };
    struct Factory : WorkFactory {
        Factory(DriftingRig& owner, Start how) : rig(owner), start(how) {}
        [[nodiscard]] std::size_t parameterCount() const override { return std::size_t(rig.scenario.dimension); }
        [[nodiscard]] int samplesPerStep() const override { return 0; }
        [[nodiscard]] std::size_t samplesPerEpoch() const override { return 0; }
        void initialize(int worker, std::span<float> x) const override
        {
            for (std::size_t i = 0; i < x.size(); ++i) {
                x[i] = float(driftOf(start == Start::apart ? worker : 0, -1, i));
            }
        }
        [[nodiscard]] std::unique_ptr<LocalWork> makeLocal(int worker) const override
        {
            return std::make_unique<Work>(rig, worker);
        }
        DriftingRig& rig;
        Start start;
    };
};

}  // namespace gossip::test

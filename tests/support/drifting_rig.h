// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/simulated_scheduler.h"
#include "tests/support/cluster_rig.h"
#include "tests/support/run_files.h"

namespace gossip::test {

/// A number that has nothing to do with any other: where a worker starts (step −1), or how a step moves it.
inline double driftOf(int worker, int step, std::size_t place)
{
    return double(
        float(RandomStream(place, RandomPurpose::noise, std::uint32_t(worker), std::uint64_t(step + 1)).normal()));
}

/// A whole run on the simulated clock in which steps add driftOf(), or nothing where the workload is averaging. Keeps
/// what each worker held at each of its steps, whenever that was.
class DriftingRig {
public:
    enum class Start { apart, alike };

    /// \param settings  over 8 workers with 12 numbers, 10 ms a step, for one second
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
    /// Messages as they left.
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
        [[nodiscard]] std::size_t flatSize() const override { return std::size_t(rig.scenario.dimension); }
        [[nodiscard]] std::size_t parameterCount() const override { return flatSize(); }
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

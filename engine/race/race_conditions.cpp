// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/race_conditions.h>

#include <utility>

namespace gossip {

namespace {

constexpr double kSlowSpeed = 0.25;
constexpr double kBandwidthMbps = 100.0;
constexpr double kLatencyMs = 20.0;
constexpr double kStepMs = 10.0;
constexpr int kWorkerSamples = 100;  // what is raced for is the output model's accuracy
constexpr double kMostEpochs = 8.0;

}  // namespace

std::vector<std::string> usualRacers()
{
    return {"gosgd", "easgd", "allreduce", "isolated"};
}

Scenario onClock(Scenario scenario, Clock clock)
{
    scenario.clock = clock;
    if (clock == Clock::simulated && scenario.workers.stepMs <= 0.0) {
        scenario.workers.stepMs = kStepMs;
    }
    return scenario;
}

Scenario usualRaceConditions(const Scenario& scenario)
{
    Scenario race = onClock(scenario, Clock::simulated);
    race.workers.speed.assign(std::size_t(race.workers.count), 1.0);
    race.workers.speed.back() = kSlowSpeed;
    race.network.bandwidthMbps = kBandwidthMbps;
    race.network.latencyMs = kLatencyMs;
    race.faults.clear();
    race.measured = {};
    race.evaluation.workerSamples = kWorkerSamples;
    if (race.stop.epochs <= 0.0 || race.stop.epochs > kMostEpochs) {
        race.stop.epochs = kMostEpochs;
    }
    return race;
}

}  // namespace gossip

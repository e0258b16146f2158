// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_conditions.h>

#include "experiment/race_metrics.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

constexpr double kStragglerSpeed = 0.25;
constexpr double kBandwidthMbps = 100.0;
constexpr double kLatencyMs = 20.0;
constexpr double kStepMs = 10.0;
constexpr int kWorkerSamples = 100;  // Few samples suffice, because a race compares the accuracy of the output model.
constexpr double kMaxEpochs = 8.0;

}  // namespace

std::vector<std::string> defaultRaceProtocols(const Scenario& scenario)
{
    std::vector<std::string> protocols{"gosgd", "easgd", "allreduce", "isolated"};
    const std::string& own = scenario.protocol.id;
    if (race::isGossip(own) && std::ranges::count(protocols, own) == 0) {
        protocols.insert(protocols.begin(), own);
    }
    return protocols;
}

Scenario withClock(Scenario scenario, Clock clock)
{
    scenario.clock = clock;
    if (clock == Clock::simulated && scenario.workers.stepMs <= 0.0) {
        scenario.workers.stepMs = kStepMs;
    }
    return scenario;
}

std::uint64_t stepBudgetOf(const Scenario& scenario)
{
    const bool isBudget = scenario.workload == Workload::training && scenario.stop.epochs <= 0.0;
    return isBudget ? scenario.stop.steps : 0;
}

Scenario withDefaultRaceConditions(const Scenario& scenario)
{
    Scenario race = withClock(scenario, Clock::simulated);
    race.workers.speed.assign(std::size_t(race.workers.count), 1.0);
    race.workers.speed.back() = kStragglerSpeed;
    race.network.bandwidthMbps = kBandwidthMbps;
    race.network.latencyMs = kLatencyMs;
    race.faults.clear();
    race.traces = {};
    race.evaluation.workerSamples = kWorkerSamples;
    if (stepBudgetOf(race) == 0 && (race.stop.epochs <= 0.0 || race.stop.epochs > kMaxEpochs)) {
        race.stop.epochs = kMaxEpochs;
    }
    return race;
}

}  // namespace gossip

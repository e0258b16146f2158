// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/faults.h"
#include "tests/support/random_fault.h"
#include "tests/support/run_files.h"

#include <QString>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <string>
#include <thread>

/// Helpers that run protocols on the live clock through the public interface.
namespace gossip::test {

/// Returns a scenario that trains a small network on the stripes dataset with kFaultWorkers workers until it is
/// stopped.
inline Scenario liveScenario(const std::string& protocol)
{
    Scenario scenario = scenarioFrom(R"({"schema_version": 1, "clock": "live", "dataset": {"id": "stripes"},
        "model": {"layers": [{"kind": "linear", "units": 32}, {"kind": "relu"}, {"kind": "linear", "units": 4}]}, "workers": {"count": 8}, "protocol": {"id": ")" +
                                     protocol + R"(", "timeout_s": 0.05}, "stop": {"epochs": 100000},
        "training": {"clip_norm": 0, "batch": 16, "learning_rate": 0.1}, "evaluation": {"every_s": 2, "samples": 200}, "recording": {"every_s": 0.05}})");
    if (protocol == "eamsgd" || protocol == "downpour") {
        scenario.training.learningRate *= 0.1;  // Momentum or eight workers' pushes add up many steps.
    }
    return scenario;
}

/// Returns a random fault whose durations and delays are shortened to suit a test in real time.
inline Intervention randomLiveFault(RandomStream& random, bool server)
{
    Intervention fault = randomFault(random, true, server);
    if (fault.forS) {
        *fault.forS /= 100.0;
    }
    for (auto* delay : {&fault.latencyMs, &fault.jitterMs}) {
        if (*delay) {
            **delay /= 200.0;
        }
    }
    if (fault.bandwidthMbps) {
        *fault.bandwidthMbps *= 1e5;
    }
    return fault;
}

/// Posts \p faults random faults at random intervals, mixed with pauses.
inline void postRandomFaults(Run& run, RandomStream& random, int faults, bool server)
{
    RunUpdate update;
    for (int i = 0; i < faults; ++i) {
        run.post(randomLiveFault(random, server));
        if (random.below(20) == 0) {
            run.pause();
        }
        run.resume();
        run.drain(update);
        std::this_thread::sleep_for(std::chrono::milliseconds(random.below(8)));
    }
}

/// Ends all faults and restarts every crashed node.
inline void recoverFromAllFaults(Run& run, bool server)
{
    for (int time = 0; time < 2; ++time) {
        for (const Intervention& fault : recoveryFaults(kFaultWorkers, server)) {
            run.post(fault);
        }
        if (time == 0) {
            // Timed faults last up to 0.21 s of real time, and their end may bring back an earlier fault.
            std::this_thread::sleep_for(std::chrono::milliseconds(300));
        }
    }
}

/// Waits up to 20 s until every worker has made \p more steps or has diverged, as corrupted workers may.
/// \return false on a timeout
inline bool waitUntilAllWorkersStep(Run& run, std::uint64_t more)
{
    RunUpdate update;
    run.drain(update);
    const std::vector<WorkerStatus> before = update.status.workers;
    for (int i = 0; i < 2000; ++i) {
        run.drain(update);
        const bool all = std::equal(before.begin(), before.end(), update.status.workers.begin(),
                                    [&](const WorkerStatus& old, const WorkerStatus& now) {
                                        return now.steps >= old.steps + more || now.state == WorkerState::diverged;
                                    });
        if (all) {
            return true;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    return false;
}

/// Applies \p faults random faults to a live run and ends them again.
/// \return a description of what is wrong afterwards, or an empty string
inline QString surviveLiveFaults(const std::string& protocol, std::uint64_t seed, int faults)
{
    Scenario scenario = liveScenario(protocol);
    scenario.training.learningRate *= 0.01;  // Prevents divergence, however stale the models get.
    const auto run = startRun(scenario, {.folder = {}, .threads = 3, .waitWhenStalled = true});
    RunUpdate update;
    run->drain(update);
    const bool server = update.status.server.has_value();
    RandomStream random(seed, RandomPurpose::link, 7);
    postRandomFaults(*run, random, faults, server);
    recoverFromAllFaults(*run, server);
    if (!waitUntilAllWorkersStep(*run, 5)) {
        return QStringLiteral("a living worker never stepped again");
    }
    run->requestStop();
    const Summary& summary = run->wait();
    if (summary.outcome != RunState::stopped) {
        return QString::fromStdString("it ended by itself: " + summary.reason.str());
    }
    for (const WorkerRow& row : summary.final.workers) {
        if (row.distanceToMean && !std::isfinite(*row.distanceToMean)) {
            return QStringLiteral("worker %1 is not finite").arg(row.worker);
        }
    }
    return {};
}

}  // namespace gossip::test

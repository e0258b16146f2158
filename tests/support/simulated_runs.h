// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/scenario.h"
#include "tests/support/group_rig.h"
#include "tests/support/run_files.h"

#include <QTest>

#include <cstdint>

namespace gossip::test {

/// Returns a vector scenario on the simulated clock with steps of 10 ms.
inline Scenario simulated(Workload workload, int workers, double probability, std::uint64_t seed = 1)
{
    Scenario scenario = vectorScenario(workload, workers, 16, probability, seed);
    scenario.clock = Clock::simulated;
    scenario.workers.stepMs = 10.0;
    return scenario;
}

/// A training scenario with workers of unequal speed on a network with latency and loss.
inline constexpr const char* kTraining = R"({"dataset": {"id": "stripes"}, "clock": "simulated",
    "model": {"layers": [{"kind": "linear", "units": 32}, {"kind": "relu"}, {"kind": "linear", "units": 4}]},
    "workers": {"count": 8, "step_jitter": 0.2, "speed": [1, 1, 0.5, 2, 1, 1, 1, 1]}, "protocol": {"probability": 0.2},
    "training": {"clip_norm": 0, "batch": 8, "momentum": 0.5}, "network": {"latency_ms": 3, "jitter_ms": 2, "bandwidth_mbps": 200, "loss": 0.1},
    "stop": {"seconds": 3}, "recording": {"every_s": 0.25}, "evaluation": {"every_s": 0.5, "samples": 50}})";

inline void compare(const CsvFiles& actual, const CsvFiles& expected)
{
    for (const auto& [name, content] : expected) {
        QVERIFY2(!content.isEmpty(), name.c_str());
        QVERIFY2(actual.at(name) == content, name.c_str());
    }
}

}  // namespace gossip::test

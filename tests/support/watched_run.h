// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/network/event_format.h"
#include "engine/run/run.h"
#include "tests/support/run_files.h"

#include <algorithm>
#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <thread>
#include <vector>

/// Small scenarios for the live clock, and an observer for their runs.
namespace gossip::test {

inline Scenario vectors(int workers, double stepMs, double probability)
{
    Scenario scenario;
    scenario.workload = Workload::averaging;
    scenario.dimension = 16;
    scenario.workers.count = workers;
    scenario.workers.stepMs = stepMs;
    scenario.protocol.parameters = {{"probability", probability}};
    scenario.recordingEveryS = 0.05;
    return scenario;
}

inline Scenario training(const char* overrides = "")
{
    const std::string json = std::string(R"({"schema_version": 1, "dataset": {"id": "stripes"},
        "model": {"layers": [{"kind": "linear", "units": 32}, {"kind": "relu"}, {"kind": "linear", "units": 4}]},
        "workers": {"count": 4}, "protocol": {"id": "gosgd", "probability": 0.2}, "training": {"clip_norm": 0, "batch": 16, "learning_rate": 0.1},
        "evaluation": {"every_s": 0.1, "samples": 100}, "recording": {"every_s": 0.05})") +
                             overrides + "}";
    Result<Scenario> parsed = parseScenario(json);
    if (!parsed) {
        qFatal("%s", parsed.error().str().c_str());
    }
    return *parsed;
}

/// Collects a run's events and records. until() polls the run until its condition holds, for at most 20 s.
struct Watcher {
    explicit Watcher(Run& watched) : run(watched) {}
    bool until(const std::function<bool()>& done)
    {
        for (int i = 0; i < 2000; ++i) {
            run.drain(update);
            events.insert(events.end(), update.delta.events.begin(), update.delta.events.end());
            records.insert(records.end(), update.delta.records.begin(), update.delta.records.end());
            if (done()) {
                return true;
            }
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
        }
        return false;
    }
    [[nodiscard]] bool saw(const std::string& kind) const
    {
        return std::any_of(events.begin(), events.end(), [&](const Event& e) { return eventKindName(e) == kind; });
    }
    [[nodiscard]] std::optional<Record> newestEvaluated() const
    {
        const auto found = std::find_if(records.rbegin(), records.rend(),
                                        [](const Record& r) { return r.metrics.testAccuracy.has_value(); });
        return found == records.rend() ? std::nullopt : std::optional(*found);
    }
    Run& run;
    RunUpdate update;
    std::vector<Event> events;
    std::vector<Record> records;
};

}  // namespace gossip::test

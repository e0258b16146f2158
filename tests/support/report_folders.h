// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/comparison.h"
#include "tests/support/comparisons.h"
#include "tests/support/run_files.h"

#include <string>
#include <vector>

/// Creates run and comparison folders for the report tests, each within a fraction of a second.
namespace gossip::test {

/// Returns a scenario in which one worker crashes and restarts.
inline Scenario crashing(int workers = 4)
{
    return scenarioFrom(
        R"({"schema_version": 1, "name": "crashing", "title": {"en": "One of them fails", "ja": "1台が故障"},
        "dataset": {"id": "stripes"}, "clock": "simulated", "workers": {"step_ms": 10},
        "model": {"layers": [{"kind": "linear", "units": 16}, {"kind": "relu"}, {"kind": "linear", "units": 4}]},
        "protocol": {"id": "gosgd", "probability": 0.3}, "evaluation": {"every_s": 0.25, "goal": 0.5},
        "recording": {"every_s": 0.1}, "stop": {"seconds": 3},
        "faults": [{"at_s": 1, "kind": "crash", "workers": [1], "for_s": 1}]})",
        {"workers.count=" + std::to_string(workers)});
}

inline std::string runIn(const QTemporaryDir& dir, const Scenario& scenario)
{
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    startRun(scenario, {.folder = folder, .threads = 2})->wait();
    return folder;
}

inline std::string protocolsComparedIn(const QTemporaryDir& dir, const std::vector<std::string>& protocols,
                                       const std::vector<std::uint64_t>& seeds, const Scenario& scenario = crashing(),
                                       const Settings& settings = {})
{
    const std::string folder = dir.filePath(QStringLiteral("protocols")).toStdString();
    const Result<ComparisonPlan> plan = planComparison(
        {.scenario = *ScenarioDocument(scenario).with(settings), .protocols = protocols, .seeds = seeds});
    const auto load = [](const Scenario&) -> Result<DatasetPtr> { return stripes(); };
    const Result<std::unique_ptr<Comparison>> started =
        plan ? Comparison::start(*plan, load, {.folder = folder, .threads = 2}) : plan.error();
    if (!started) {
        qFatal("%s", started.error().str().c_str());
    }
    (*started)->wait();
    return folder;
}

/// \param json  a comparison file, for example from smallComparison()
inline std::string comparisonIn(const QTemporaryDir& dir, const std::string& json)
{
    const std::string folder = dir.filePath(QStringLiteral("settings")).toStdString();
    const auto load = [](const Scenario&) -> Result<DatasetPtr> { return stripes(); };
    const Result<std::unique_ptr<Comparison>> started =
        Comparison::start(planOf(json), load, {.folder = folder, .threads = 2});
    if (!started) {
        qFatal("%s", started.error().str().c_str());
    }
    (*started)->wait();
    return folder;
}

}  // namespace gossip::test

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/platform/atomic_file.h"
#include "engine/run/folder/cluster_result.h"
#include "tests/support/run_files.h"

#include <filesystem>
#include <string>

/// Hand-made results of runs on several PCs.
namespace gossip::test {

/// Returns a partial result: "nagoya" was cut off, "osaka" has no dents, and no site has stains.
inline ClusterResult threeSites()
{
    return {.scenarioName = "ours",
            .classNames = {"scratch", "good", "dent", "stain"},
            .goodClass = 1,
            .sites = {{"tokyo", true, {{10, 9, 1}, {80, 76, 76}, {10, 5, 3}, {}}},
                      {"osaka", true, {{40, 10, 30}, {60, 60, 60}, {}, {}}},
                      {"nagoya", false, {}}}};
}

inline void writeTestFile(const std::string& path, const std::string& bytes)
{
    if (!platform::writeFileAtomically(path, bytes)) {
        qFatal("cannot write %s", path.c_str());
    }
}

inline void writeClusterResult(const ClusterResult& result, const std::string& folder)
{
    for (const auto& [name, bytes] : clusterResultFiles(result)) {
        writeTestFile(folder + "/" + name, bytes);
    }
}

/// Writes a folder like that of the leader of a run on several PCs, but without sites.json.
inline void writeObserverFolder(const std::string& folder)
{
    const Scenario scenario = scenarioFrom(R"({"schema_version": 1, "name": "ours", "dataset": {"id": "stripes"},
        "clock": "simulated", "model": {"id": "mlp"}, "workers": {"count": 3, "step_ms": 10},
        "evaluation": {"every_s": 0.25, "goal": 0.5}, "stop": {"seconds": 1}})");
    startRun(scenario, {.folder = folder, .threads = 1})->wait();
    std::filesystem::remove_all(folder + "/checkpoint");
    Scenario distributed = scenario;
    distributed.clock = Clock::distributed;
    writeTestFile(folder + "/scenario.json", toJson(distributed));
}

}  // namespace gossip::test

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/run_files.h"

namespace gossip::test {

/// A short run on real, non-IID data: each of four workers has three of the ten digits.
inline constexpr const char* kDigitRun = R"({"clock": "simulated", "model": {"id": "softmax"},
    "dataset": {"id": "digits", "partition": {"kind": "labels", "labels_per_worker": 3}},
    "workers": {"count": 4, "step_ms": 10}, "evaluation": {"every_s": 500, "goal": 0}, "recording": {"every_s": 500},
    "stop": {"steps": 1200, "epochs": 0}})";

/// Runs kDigitRun to its end.
/// \param settings  As for --set, separated by spaces.
inline Summary runOnDigits(const QString& settings)
{
    std::vector<std::string> list;
    for (const QString& each : settings.split(' ')) {
        list.push_back(each.toStdString());
    }
    const Scenario scenario = scenarioFrom(kDigitRun, list);
    const Result<std::unique_ptr<Run>> run =
        Run::start(scenario, *datasets::load(scenario.dataset), {.folder = {}, .threads = 1});
    if (!run) {
        qFatal("%s", run.error().str().c_str());
    }
    return (*run)->wait();
}

}  // namespace gossip::test

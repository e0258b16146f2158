// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/experiment/experiment_plan.h>
#include <gossip/experiment/sweep_result.h>

#include <QByteArray>
#include <QByteArrayList>
#include <QTest>

#include <string>
#include <vector>

namespace gossip::test {

/// A scenario in which four workers learn the stripes dataset within a few hundredths of a second.
inline const std::string kSmallScenario =
    R"({"name": "small", "dataset": {"id": "stripes"}, "model": {"id": "softmax"}, "workers": {"count": 4},
    "protocol": {"probability": 0.2}, "training": {"clip_norm": 0, "batch": 8, "learning_rate": 0.05}, "stop": {"steps": 200},
    "recording": {"every_s": 0.1}, "evaluation": {"every_s": 0.1, "samples": 100, "goal": 0.5}})";

/// Returns a sweep specification for kSmallScenario with the JSON members \p rest, such as "keys". It has one
/// seed unless they say otherwise.
inline std::string smallSweep(const std::string& rest, const std::string& scenario = kSmallScenario)
{
    const char* seeds = rest.find("\"seeds\"") == std::string::npos ? R"(, "seeds": [1], )" : ", ";
    return "{\"scenario\": " + scenario + seeds + rest + "}";
}

/// Returns kSmallScenario without its target accuracy.
inline std::string smallWithoutTarget()
{
    std::string scenario = kSmallScenario;
    return scenario.replace(scenario.find("\"goal\": 0.5"), 11, "\"goal\": 0");
}

inline Result<ExperimentPlan> tryPlan(const std::string& json)
{
    return readSweep(json, "/nowhere", [](const std::string& name) -> Result<ScenarioText> {
        return name == "small" ? Result<ScenarioText>(ScenarioText{kSmallScenario, "/scenarios"})
                               : error("There is no scenario %1", {name});
    });
}

inline ExperimentPlan planOf(const std::string& json)
{
    Result<ExperimentPlan> plan = tryPlan(json);
    if (!plan) {
        qFatal("%s", plan.error().str().c_str());
    }
    return *plan;
}

/// Returns the row of a run that reached the target accuracy after \p timeS (0 for never) and \p bytes.
inline TrialResult rowOf(std::size_t run, double timeS, double bytes, double accuracy)
{
    TrialResult row;
    row.run = run;
    if (timeS > 0.0) {
        row.timeToTargetS = timeS;
        row.bytesToTarget = bytes;
    }
    row.bytesSent = 2.0 * bytes;
    row.timeS = 100.0;
    row.messages = 1;
    row.score = row.testAccuracy = accuracy;
    return row;
}

/// Returns the rows of a sweep with three seeds, in which all seeds of a setting have that setting's row.
inline std::vector<TrialResult> withThreeSeeds(const std::vector<TrialResult>& settings)
{
    std::vector<TrialResult> rows;
    for (const TrialResult& setting : settings) {
        for (std::size_t seed = 0; seed < 3; ++seed) {
            rows.emplace_back(setting).run = 3 * setting.run + seed;
        }
    }
    return rows;
}

/// Returns an experiment's table without its last column, the only one that depends on wall-clock time.
inline QByteArray withoutWallTime(const QByteArray& csv)
{
    QByteArrayList lines = csv.split('\n');
    for (QByteArray& line : lines) {
        line.truncate(std::max<qsizetype>(0, line.lastIndexOf(',')));
    }
    return lines.join('\n');
}

}  // namespace gossip::test

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/plan/comparison_plan.h"

#include <QByteArray>
#include <QDir>
#include <QFile>
#include <QMap>
#include <QTest>

#include <string>

namespace gossip::test {

/// A scenario in which four workers learn the stripes dataset within a few hundredths of a second.
inline const std::string kSmallScenario =
    R"({"name": "small", "dataset": {"id": "stripes"}, "model": {"id": "softmax"}, "workers": {"count": 4},
    "protocol": {"probability": 0.2}, "training": {"clip_norm": 0, "batch": 8, "learning_rate": 0.05}, "stop": {"steps": 200},
    "recording": {"every_s": 0.1}, "evaluation": {"every_s": 0.1, "samples": 100, "goal": 0.5}})";

/// Returns a comparison file for kSmallScenario with the JSON members \p rest, such as "vary". It has one
/// seed unless they say otherwise.
inline std::string smallComparison(const std::string& rest, const std::string& scenario = kSmallScenario)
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

inline Result<ComparisonPlan> tryPlan(const std::string& json)
{
    return readComparison(json, "/nowhere", [](const std::string& name) -> Result<ScenarioText> {
        return name == "small" ? Result<ScenarioText>(ScenarioText{kSmallScenario, "/scenarios"})
                               : error("There is no scenario %1", {name});
    });
}

inline ComparisonPlan planOf(const std::string& json)
{
    Result<ComparisonPlan> plan = tryPlan(json);
    if (!plan) {
        qFatal("%s", plan.error().str().c_str());
    }
    return *plan;
}

/// Returns the contents of the files directly in an experiment's \p folder, by name.
inline QMap<QString, QByteArray> resultFiles(const QString& folder)
{
    QMap<QString, QByteArray> files;
    for (const QFileInfo& each : QDir(folder).entryInfoList(QDir::Files)) {
        QFile file(each.filePath());
        files[each.fileName()] = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    return files;
}

}  // namespace gossip::test

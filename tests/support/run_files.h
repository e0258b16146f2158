// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/catalog/catalog.h"
#include "engine/learning/model_files/onnx_reader.h"
#include "engine/run/run.h"
#include "engine/scenario/parser.h"
#include "engine/scenario/scenario_document.h"

#include <QByteArray>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace gossip::test {

inline ScenarioDocument documentFrom(const std::string& json, const Settings& settings = {})
{
    Result<ScenarioDocument> parsed = ScenarioDocument::parse(json, settings);
    if (!parsed) {
        qFatal("%s", parsed.error().str().c_str());
    }
    return *parsed;
}

inline Scenario scenarioFrom(const std::string& json, const Settings& settings = {})
{
    return documentFrom(json, settings).scenario();
}

/// Sets one key of a document that spells out \p scenario. On error, \p scenario is unchanged.
inline Result<void> setKey(Scenario& scenario, const std::string& path, const std::string& json)
{
    const Result<ScenarioDocument> changed = ScenarioDocument(scenario).with({path + "=" + json});
    GOSSIP_TRY(changed);
    scenario = changed->scenario();
    return {};
}

inline DatasetPtr stripes()
{
    DatasetSpec spec;
    spec.id = "stripes";
    static const DatasetPtr data = *datasets::load(spec);
    return data;
}

inline std::unique_ptr<Run> startRun(const Scenario& scenario, const RunOptions& options = {})
{
    Result<std::unique_ptr<Run>> run =
        Run::start(scenario, scenario.workload == Workload::training ? stripes() : nullptr, options);
    if (!run) {
        qFatal("%s", run.error().str().c_str());
    }
    return std::move(*run);
}

inline QByteArray contentOf(const std::string& path)
{
    QFile file(QString::fromStdString(path));
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

using CsvFiles = std::map<std::string, QByteArray>;

/// The CSV files of a run folder, by name.
inline CsvFiles csvFiles(const std::string& folder)
{
    CsvFiles files;
    for (const char* name : {"metrics.csv", "workers.csv", "exchanges.csv", "events.csv", "groups.csv"}) {
        files[name] = contentOf(folder + "/" + name);
    }
    return files;
}

/// Runs a scenario to its end and returns the CSV files that it wrote.
inline CsvFiles filesOf(const Scenario& scenario, int threads)
{
    const QTemporaryDir dir;
    const std::string folder = dir.filePath(QStringLiteral("run")).toStdString();
    startRun(scenario, {.folder = folder, .threads = threads})->wait();
    return csvFiles(folder);
}

/// Returns the model in the exported file \p path as a run's folder would hold it, with a fixed input size.
inline QByteArray asStoredModel(const std::string& path)
{
    const Result<TrainedModel> model = readModel(path);
    if (!model) {
        qFatal("%s", model.error().str().c_str());
    }
    return QByteArray::fromStdString(*toOnnx(*model, kFixedSizeOptions));
}

}  // namespace gossip::test

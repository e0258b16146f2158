// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/export/runs_export.h"

#include "engine/compare/long_table.h"
#include "engine/core/platform/file_set.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/report/export/run_export.h"
#include "engine/run/folder/csv_reader.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/run_tables.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <map>

namespace gossip {

namespace {

/// The probability is read from the workers' table, so that it follows sliders, schedules and adaptive protocols.
LongTable<MetricsRow>::Labeler probabilityLabeler(const std::string& folder)
{
    std::map<double, double> highestByTime;
    CsvReader reader(folder + '/' + workersTable().fileName);
    while (reader.next()) {
        const std::optional<WorkerRow> row = workersTable().parse(reader.fields());
        if (row && row->probability) {
            double& highest = highestByTime[row->timeS];
            highest = std::max(highest, *row->probability);
        }
    }
    return [highestByTime](CsvBuilder& line, const MetricsRow& row) {
        const auto highest = highestByTime.find(row.timeS);
        line.field(highest == highestByTime.end() ? std::nullopt : std::optional(highest->second));
    };
}

/// Returns the side of the network partition that each worker is on, by the time from which that holds.
std::map<double, std::vector<int>> partitionSidesOverTime(const ExportedRun& run)
{
    ActiveInterventions interventions(run.scenario, findProtocol(run.scenario.protocol.id)->hasServer);
    std::map<double, std::vector<int>> sidesByTime = {{-HUGE_VAL, interventions.sides()}};
    const auto follow = [&](const Event& event) {
        if (event.intervention) {
            interventions.replay(event);
            sidesByTime[event.timeS] = interventions.sides();
        }
    };
    if (!readRunFolder(run.folder, follow)) {
        return {};
    }
    return sidesByTime;
}

/// Gives a row of the workers' table the name of its worker, and the number of others on the same side of a partition.
LongTable<WorkerRow>::Labeler workerLabeler(const ExportedRun& run)
{
    return [&scenario = run.scenario, sidesByTime = partitionSidesOverTime(run)](CsvBuilder& line,
                                                                                 const WorkerRow& row) {
        const int workerCount = effectiveWorkerCount(scenario);
        if (row.worker >= workerCount || sidesByTime.empty()) {
            line.field("").field("");
            return;
        }
        const std::vector<int>& sides = std::prev(sidesByTime.upper_bound(row.timeS))->second;
        const auto others = std::count(sides.begin(), sides.begin() + workerCount, sides[std::size_t(row.worker)]) - 1;
        line.field(scenario.workerName(row.worker)).field(others);
    };
}

/// Returns the CSV fields with which each row of \p run begins.
CsvBuilder labelsOfExportedRun(const ExportedRun& run, const std::vector<std::string>& keys)
{
    CsvBuilder labels;
    labels.field(run.number).field(run.name);
    for (const std::string& key : keys) {
        const std::string json = settingValue(run.settings, key).value_or(std::string());
        const auto value = nlohmann::json::parse(json, nullptr, false);
        if (value.is_number_float()) {
            labels.field(value.get<double>());
        } else if (value.is_string()) {
            labels.field(value.get<std::string>());
        } else {
            labels.field(json);
        }
    }
    return labels;
}

}  // namespace

Result<std::vector<LocalizedText>> exportRuns(const std::vector<ExportedRun>& runs, ExportedCurves curves,
                                              const std::string& path, const std::string& eventsPath)
{
    const bool isOfWorkers = curves == ExportedCurves::workers;
    const std::string table = isOfWorkers ? workersTable().fileName : metricsTable().fileName;
    std::vector<const RunSettings*> settings;
    for (const ExportedRun& run : runs) {
        GOSSIP_TRY(checkKeepsSources(path, run.folder));
        settings.push_back(&run.settings);
    }
    const std::vector<std::string> keys = differingSettings(settings);

    std::vector<LocalizedText> notes;
    const auto labelNames = [&keys](std::initializer_list<std::string> ofRows) {
        std::vector<std::string> names = {"run", "name"};
        names.insert(names.end(), keys.begin(), keys.end());
        names.insert(names.end(), ofRows);
        return names;
    };
    LongTable events(eventsTable(), labelNames({}));
    LongTable workers(workersTable(), labelNames({"worker_name", "connected_workers"}));
    LongTable metrics(metricsTable(), labelNames({"gossip_probability"}));
    for (const ExportedRun& run : runs) {
        if (!CsvReader(run.folder + '/' + table).isOpen()) {
            notes.push_back({GOSSIP_TEXT("Run %1 is left out, because %2 has no %3."),
                             {std::to_string(run.number), run.folder, table}});
            continue;
        }
        const CsvBuilder labels = labelsOfExportedRun(run, keys);
        const bool hasAllCurves = isOfWorkers ? workers.add(run.folder, labels, workerLabeler(run))
                                              : metrics.add(run.folder, labels, probabilityLabeler(run.folder));
        if (!events.add(run.folder, labels) || !hasAllCurves) {
            notes.push_back(
                {GOSSIP_TEXT("Run %1 is incomplete, because a table in %2 is damaged or was saved by another program."),
                 {std::to_string(run.number), run.folder}});
        }
    }

    platform::FileSet files;
    GOSSIP_TRY(files.add(eventsPath, events.text()));
    GOSSIP_TRY(files.add(path, isOfWorkers ? workers.text() : metrics.text()));
    GOSSIP_TRY(files.commit());
    return notes;
}

}  // namespace gossip

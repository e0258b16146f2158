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

using LineLabeler = decltype(LabeledRun::labelOfLine);

/// Returns the field \p index of a line whose fields up to that one are numbers, and so are not quoted.
std::string numericFieldOf(std::string_view line, int index)
{
    for (int skipped = 0; skipped < index; ++skipped) {
        line.remove_prefix(line.find(',') + 1);
    }
    return std::string(line.substr(0, line.find(',')));
}

/// The probability is read from the workers' table, so that it follows sliders, schedules and adaptive protocols.
LineLabeler probabilityLabeler(const std::string& folder)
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
    return [highestByTime](std::string_view line) {
        double timeS = 0.0;
        if (!parseCsvField(numericFieldOf(line, 0), timeS) || !highestByTime.contains(timeS)) {
            return std::string();
        }
        return CsvBuilder().field(highestByTime.at(timeS)).text();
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
LineLabeler workerLabeler(const ExportedRun& run)
{
    return [&scenario = run.scenario, sidesByTime = partitionSidesOverTime(run)](std::string_view line) {
        const int workerCount = effectiveWorkerCount(scenario);
        double timeS = 0.0;
        int worker = 0;
        const bool isValid =
            parseCsvField(numericFieldOf(line, 0), timeS) && parseCsvField(numericFieldOf(line, 1), worker);
        if (!isValid || worker >= workerCount || sidesByTime.empty()) {
            return std::string(",");
        }
        const std::vector<int>& sides = std::prev(sidesByTime.upper_bound(timeS))->second;
        const auto others = std::count(sides.begin(), sides.begin() + workerCount, sides[std::size_t(worker)]) - 1;
        return CsvBuilder().field(scenario.workerName(worker)).field(others).text();
    };
}

/// Returns the CSV fields with which each row of \p run begins.
std::string labelsOfExportedRun(const ExportedRun& run, const std::vector<std::string>& keys)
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
    return labels.text();
}

}  // namespace

Result<std::vector<LocalizedText>> exportRuns(const std::vector<ExportedRun>& runs, ExportedCurves curves,
                                              const std::string& path, const std::string& eventsPath)
{
    const bool isOfWorkers = curves == ExportedCurves::workers;
    const std::string table = isOfWorkers ? workersTable().fileName : metricsTable().fileName;
    const std::vector<std::string> columns = isOfWorkers ? workersTable().columnNames() : metricsTable().columnNames();
    std::vector<const RunSettings*> settings;
    for (const ExportedRun& run : runs) {
        GOSSIP_TRY(checkKeepsSources(path, run.folder));
        settings.push_back(&run.settings);
    }
    const std::vector<std::string> keys = differingSettings(settings);

    std::vector<LocalizedText> notes;
    std::vector<LabeledRun> withCurves;
    std::vector<LabeledRun> withEvents;
    for (const ExportedRun& run : runs) {
        if (!CsvReader(run.folder + '/' + table).isOpen()) {
            notes.push_back({GOSSIP_TEXT("Run %1 is left out, because %2 has no %3."),
                             {std::to_string(run.number), run.folder, table}});
            continue;
        }
        const std::string labels = labelsOfExportedRun(run, keys);
        const LineLabeler labeler = isOfWorkers ? workerLabeler(run) : probabilityLabeler(run.folder);
        withCurves.push_back({run.folder, labels, labeler});
        withEvents.push_back({run.folder, labels});
    }

    std::vector<std::string> labelNames = {"run", "name"};
    labelNames.insert(labelNames.end(), keys.begin(), keys.end());
    platform::FileSet files;
    GOSSIP_TRY(
        files.add(eventsPath, longTable(labelNames, eventsTable().columnNames(), eventsTable().fileName, withEvents)));
    if (isOfWorkers) {
        labelNames.insert(labelNames.end(), {"worker_name", "connected_workers"});
    } else {
        labelNames.emplace_back("gossip_probability");
    }
    GOSSIP_TRY(files.add(path, longTable(labelNames, columns, table, withCurves)));
    GOSSIP_TRY(files.commit());
    return notes;
}

}  // namespace gossip

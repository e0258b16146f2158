// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/export/runs_export.h"

#include "engine/compare/long_table.h"
#include "engine/core/text/string_utils.h"
#include "engine/report/export/run_export.h"
#include "engine/run/folder/csv_reader.h"
#include "engine/run/folder/run_tables.h"

#include <nlohmann/json.hpp>

#include <algorithm>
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

LineLabeler workerNameLabeler(const Scenario& scenario)
{
    return [&scenario](std::string_view line) {
        int worker = 0;
        if (!parseCsvField(numericFieldOf(line, 1), worker) || worker >= scenario.workers.count) {
            return std::string();
        }
        return csvField(scenario.workerName(worker));
    };
}

/// Returns the CSV fields with which each row of \p run begins.
std::string labelsOfExportedRun(const ExportedRun& run, const std::vector<std::string>& keys)
{
    CsvBuilder labels;
    labels.field(run.number).field(run.name);
    for (const std::string& key : keys) {
        const std::string json = run.settings.contains(key) ? run.settings.at(key) : std::string();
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
        const LineLabeler labeler = isOfWorkers ? workerNameLabeler(run.scenario) : probabilityLabeler(run.folder);
        withCurves.push_back({run.folder, labels, labeler});
        withEvents.push_back({run.folder, labels});
    }

    std::vector<std::string> labelNames = {"run", "name"};
    labelNames.insert(labelNames.end(), keys.begin(), keys.end());
    GOSSIP_TRY(writeLongTable(eventsPath, labelNames, eventsTable().columnNames(), eventsTable().fileName, withEvents));
    labelNames.emplace_back(isOfWorkers ? "worker_name" : "gossip_probability");
    GOSSIP_TRY(writeLongTable(path, labelNames, columns, table, withCurves));
    return notes;
}

}  // namespace gossip

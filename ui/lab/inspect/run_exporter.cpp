// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/inspect/run_exporter.h"

#include "datasets/catalog/catalog.h"
#include "engine/core/text/string_utils.h"
#include "engine/report/export/run_export.h"
#include "engine/report/export/runs_export.h"
#include "engine/scenario/effective_settings.h"
#include "ui/common/engine_text.h"
#include "ui/common/language.h"
#include "ui/common/model/site_question.h"
#include "ui/common/save_dialog.h"
#include "ui/lab/inspect/run_model.h"
#include "ui/lab/session/run_comparison.h"
#include "ui/lab/session/run_texts.h"
#include "ui/report/report_file.h"

#include <QDir>
#include <QTemporaryDir>
#include <QWidget>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <filesystem>

namespace gossip::ui {

namespace {

using ExportResult = Result<std::vector<LocalizedText>>;  // The value holds the warnings.
using ExportTask = std::function<ExportResult()>;

QString exportPathWithoutExtension(const std::vector<LabRunPtr>& runs)
{
    QString name;
    for (const QChar character : QString::fromStdString(runs.back()->scenario.name)) {
        name += character.isLetterOrNumber() ? character : QChar(u'-');
    }
    const auto [first, last] = std::ranges::minmax(runs, {}, &LabRun::number);
    if (first == last) {
        return QDir::home().filePath(QStringLiteral("%1-run-%2").arg(name).arg(first->number));
    }
    return QDir::home().filePath(QStringLiteral("%1-runs-%2-%3").arg(name).arg(first->number).arg(last->number));
}

/// Writes a workbook, or a CSV file of the curves with one of the events beside it.
ExportResult exportTables(const std::vector<ExportedRun>& runs, ExportedCurves curves, const std::string& path)
{
    if (lowercaseExtension(path) == "csv") {
        return exportRuns(runs, curves, path, std::filesystem::path(path).replace_extension("events.csv").string());
    }
    if (lowercaseExtension(path) != "xlsx") {
        return error(QT_TRANSLATE_NOOP("engine", "%1: the file extension selects the format; use one of %2"),
                     {path, ".csv, .xlsx"});
    }
    if (runs.size() == 1) {  // The workbook of a single run has all its tables, and charts.
        return exportFolder(runs.front().folder, path);
    }
    // A workbook is made from a folder, and gets one sheet per table.
    const QTemporaryDir tables;
    if (!tables.isValid()) {
        return error(QT_TRANSLATE_NOOP("engine", "%1 cannot be written: %2"),
                     {path, tables.errorString().toStdString()});
    }
    const std::string folder = tables.path().toStdString();
    GOSSIP_TRY_ASSIGN(auto notes, exportRuns(runs, curves, folder + "/curves.csv", folder + "/events.csv"));
    GOSSIP_TRY_ASSIGN(const auto workbookNotes, exportFolder(folder, path));
    notes.insert(notes.end(), workbookNotes.begin(), workbookNotes.end());
    return notes;
}

ExportTask makeTablesTask(const std::vector<LabRunPtr>& runs, const RunComparison& names, ExportedCurves curves,
                          const std::string& path)
{
    std::vector<ExportedRun> exported;
    for (const LabRunPtr& run : runs) {
        const QString name = run->name.isEmpty() ? names.label(*run) : run->name;
        exported.push_back({.folder = run->folder.toStdString(),
                            .number = run->number,
                            .name = RunTexts::withVersion(name, run->totals().version).toStdString(),
                            .scenario = run->scenario,
                            .settings = run->settings()});
        // The table of the events has the details, which would otherwise fill every row.
        const QStringList faults = RunTexts::faultLabels(withoutUnusedInterventions(run->repeatedScenario()));
        exported.back().settings["faults"] = nlohmann::json(faults.join(QLatin1String("; ")).toStdString()).dump();
    }
    std::ranges::sort(exported, {}, &ExportedRun::number);
    return [exported, curves, path] { return exportTables(exported, curves, path); };
}

ExportTask makeReportTask(const std::string& folder, const std::string& path)
{
    return [folder, path, language = Language::current().toStdString()]() -> ExportResult {
        GOSSIP_TRY_ASSIGN(const report::Document document, report::buildReport(folder, datasets::infoOf));
        GOSSIP_TRY(writeReport(document, path, language));
        return std::vector<LocalizedText>();
    };
}

}  // namespace

RunExporter::RunExporter(QWidget* window) : QObject(window), m_window(window) {}

void RunExporter::exportAs(Kind kind, const std::vector<LabRunPtr>& runs, const RunComparison& names)
{
    if (kind == Kind::model) {
        exportModel(runs.front());
        return;
    }
    const QString path = askForPath(kind, exportPathWithoutExtension(runs));
    if (path.isEmpty()) {
        return;
    }
    if (kind == Kind::report) {
        start(makeReportTask(runs.front()->folder.toStdString(), path.toStdString()), path, runs);
        return;
    }
    const ExportedCurves curves = kind == Kind::csv ? ExportedCurves::runs : ExportedCurves::workers;
    start(makeTablesTask(runs, names, curves, path.toStdString()), path, runs);
}

void RunExporter::exportModel(const LabRunPtr& run)
{
    if (!RunModel(*run).exists()) {
        Q_EMIT failed(tr("This run has no trained model. Start a run that trains one."));
        return;
    }
    const ModelChoice choice{ModelChoice::kDefault};
    const std::vector<std::string> sites = RunModel(*run, choice).sites();
    const std::optional<std::string> site = askForSite(m_window, tr("At which site will the model be used?"), sites);
    if (!site) {
        return;
    }
    const QString path = askForPath(Kind::model, exportPathWithoutExtension({run}));
    if (path.isEmpty()) {
        return;
    }
    // The run may have ended while the dialogs were open.
    const RunModel model(*run, choice);
    start([model, path, site] { return model.save(path.toStdString(), *site); }, path, {run});
}

void RunExporter::start(const ExportTask& task, const QString& path, const std::vector<LabRunPtr>& runs)
{
    // The task holds the engines, because a temporary folder is deleted with its engine.
    std::vector<std::shared_ptr<Run>> engines;
    std::ranges::transform(runs, std::back_inserter(engines), &LabRun::engine);
    m_job.start([this, path, task, engines]() -> BackgroundJob::Completion {
        return [this, path, written = task()] { reportOutcome(path, written); };
    });
}

void RunExporter::reportOutcome(const QString& path, const Result<std::vector<LocalizedText>>& written)
{
    if (!written) {
        Q_EMIT failed(engineText(written.error()));
        return;
    }
    QStringList warnings;
    for (const LocalizedText& note : *written) {
        warnings << engineText(note);
    }
    Q_EMIT exported(path, warnings);
}

QString RunExporter::askForPath(Kind kind, const QString& suggestion) const
{
    const auto ask = [&](const QString& title, const char* extension, const QStringList& filters) {
        return askWhereToSave(m_window, title, suggestion + QLatin1String(extension),
                              filters.join(QLatin1String(";;")));
    };
    if (kind == Kind::model) {
        return ask(tr("Export the model"), ".onnx",
                   {tr("ONNX model (*.onnx)"), QStringLiteral("safetensors (*.safetensors)")});
    }
    if (kind == Kind::csv || kind == Kind::workersCsv) {
        const char* ending = kind == Kind::csv ? ".csv" : "-workers.csv";
        return ask(tr("Export the metrics"), ending, {tr("CSV table (*.csv)"), tr("Excel workbook (*.xlsx)")});
    }
    return ask(tr("Export the report"), ".pdf",
               {tr("PDF report (*.pdf)"), tr("Charts as PNG (*.png)"), tr("Charts as SVG (*.svg)")});
}

}  // namespace gossip::ui

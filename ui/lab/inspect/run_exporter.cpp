// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/inspect/run_exporter.h"

#include "engine/compare/long_table.h"
#include "engine/core/text/string_utils.h"
#include "engine/report/export/run_export.h"
#include "engine/run/folder/run_tables.h"
#include "engine/run/metrics/learning_check.h"
#include "ui/common/engine_text.h"
#include "ui/common/language.h"
#include "ui/common/runs_folder.h"
#include "ui/common/save_dialog.h"
#include "ui/lab/inspect/run_model.h"
#include "ui/lab/session/run_texts.h"
#include "ui/report/report_file.h"

#include <QDir>
#include <QMessageBox>
#include <QPushButton>
#include <QTemporaryDir>
#include <QWidget>

#include <filesystem>

namespace gossip::ui {

namespace {

using ExportResult = Result<std::vector<LocalizedText>>;  // The value holds the warnings.
using ExportTask = std::function<ExportResult()>;

QString exportPathWithoutExtension(const LabRun& run)
{
    QString name;
    for (const QChar character : QString::fromStdString(run.scenario.name)) {
        name += character.isLetterOrNumber() ? character : QChar(u'-');
    }
    return QDir::home().filePath(QStringLiteral("%1-run-%2").arg(name).arg(run.number));
}

/// Writes the curves and the events of all \p runs as two CSV files.
Result<void> writeRaceTables(const std::vector<LabeledRun>& runs, const std::string& curvesPath,
                             const std::string& eventsPath)
{
    const auto write = [&runs](const std::string& path, const auto& table) {
        return writeLongTable(path, {"run", "variant", "protocol"}, table.columnNames(), table.fileName, runs);
    };
    GOSSIP_TRY(write(curvesPath, metricsTable()));
    GOSSIP_TRY(write(eventsPath, eventsTable()));
    return {};
}

/// Writes a workbook, or a CSV file of the curves with one of the events beside it.
ExportResult exportRaceTables(const std::vector<LabeledRun>& runs, const std::string& path)
{
    for (const LabeledRun& run : runs) {
        GOSSIP_TRY(checkKeepsSources(path, run.folder));
    }
    if (lowercaseExtension(path) == "csv") {
        const std::string eventsPath = std::filesystem::path(path).replace_extension("events.csv").string();
        GOSSIP_TRY(writeRaceTables(runs, path, eventsPath));
        return std::vector<LocalizedText>();
    }
    // A workbook is made from a folder, and gets one sheet per table.
    const QTemporaryDir tables;
    if (!tables.isValid()) {
        return error(QT_TRANSLATE_NOOP("engine", "%1 cannot be written: %2"),
                     {path, tables.errorString().toStdString()});
    }
    const std::string folder = tables.path().toStdString();
    GOSSIP_TRY(writeRaceTables(runs, folder + "/curves.csv", folder + "/events.csv"));
    return exportFolder(folder, path);
}

/// Like the export of the tables of one run, with the rows of both runs of a race.
ExportTask makeRaceTablesTask(const LabRun& first, const LabRun& second, const std::string& path)
{
    std::vector<LabeledRun> runs;
    for (const LabRun* run : {&first, &second}) {
        CsvBuilder labels;
        labels.field(run->number).field(RunTexts::shortName(*run).toStdString()).field(run->scenario.protocol.id);
        runs.push_back({run->folder.toStdString(), labels.text()});
    }
    return [runs, path] { return exportRaceTables(runs, path); };
}

ExportTask makeExportTask(RunExporter::Kind kind, const LabRun& run, ModelChoice choice, const std::string& path)
{
    const std::string folder = run.folder.toStdString();
    if (choice.worker == ModelChoice::kBeforeLoss) {
        return [folder, path, choice] { return exportFolder(folder, path, choice); };
    }
    if (kind == RunExporter::Kind::model) {
        return [model = RunModel(run), path] { return model.save(path); };
    }
    const LabRunPtr rival = run.opponent.lock();
    const bool isTable = lowercaseExtension(path) == "csv" || lowercaseExtension(path) == "xlsx";
    if (rival && isTable) {
        if (run.number < rival->number) {
            return makeRaceTablesTask(run, *rival, path);
        }
        return makeRaceTablesTask(*rival, run, path);
    }
    if (kind == RunExporter::Kind::csv) {
        return [folder, path] { return exportFolder(folder, path); };
    }
    return [folder, path, language = Language::current().toStdString()]() -> ExportResult {
        GOSSIP_TRY_ASSIGN(const report::Document document, report::buildReport(folder));
        GOSSIP_TRY(writeReport(document, path, language));
        return std::vector<LocalizedText>();
    };
}

}  // namespace

RunExporter::RunExporter(QWidget* window) : QObject(window), m_window(window) {}

// The pointer is taken by value because the Lab may forget the run while the file dialog is open.
void RunExporter::exportAs(Kind kind, std::shared_ptr<const LabRun> run)
{
    if (kind == Kind::model && !RunModel(*run).exists()) {
        Q_EMIT failed(tr("This run has no trained model. Start a run that trains one."));
        return;
    }
    const std::optional<ModelChoice> choice = kind == Kind::model ? askForModel(*run) : ModelChoice();
    if (!choice) {
        return;
    }
    const QString path = askForPath(kind, *run);
    if (path.isEmpty()) {
        return;
    }
    // The task holds the engines, because a temporary folder is deleted with its engine.
    std::vector<std::shared_ptr<Run>> engines = {run->engine};
    // An exported run no longer counts as unsaved, so its folder is not cleaned up; see kMaxUnsavedRuns.
    keepRunFolder(run->folder);
    if (const LabRunPtr rival = run->opponent.lock()) {
        keepRunFolder(rival->folder);
        engines.push_back(rival->engine);
    }
    const ExportTask task = makeExportTask(kind, *run, *choice, path.toStdString());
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

/// Asks only if the run had a better model before a loss of workers. Returns nullopt if the user cancels.
std::optional<ModelChoice> RunExporter::askForModel(const LabRun& run) const
{
    if (!run.summary || !run.summary->beforeLoss || !run.summary->hasWarning(RunWarning::forgetting)) {
        return ModelChoice();
    }
    QMessageBox box(QMessageBox::Question, tr("Export the model"), engineText(describeLoss(*run.summary->beforeLoss)),
                    QMessageBox::NoButton, m_window);
    const QPushButton* earlier = box.addButton(tr("Model from before the failure"), QMessageBox::AcceptRole);
    const QPushButton* last = box.addButton(tr("Final model"), QMessageBox::AcceptRole);
    box.addButton(tr("Cancel"), QMessageBox::RejectRole);
    box.exec();
    if (box.clickedButton() == earlier) {
        return ModelChoice{ModelChoice::kBeforeLoss};
    }
    if (box.clickedButton() == last) {
        return ModelChoice();
    }
    return std::nullopt;
}

QString RunExporter::askForPath(Kind kind, const LabRun& run) const
{
    const auto ask = [&](const QString& title, const char* extension, const QStringList& filters) {
        return askWhereToSave(m_window, title, exportPathWithoutExtension(run) + QLatin1String(extension),
                              filters.join(QLatin1String(";;")));
    };
    if (kind == Kind::model) {
        return ask(tr("Export the model"), ".onnx",
                   {tr("ONNX model (*.onnx)"), QStringLiteral("safetensors (*.safetensors)")});
    }
    if (kind == Kind::csv) {
        return ask(tr("Export the metrics"), ".csv", {tr("CSV table (*.csv)"), tr("Excel workbook (*.xlsx)")});
    }
    return ask(tr("Export the report"), ".pdf",
               {tr("PDF report (*.pdf)"), tr("Charts as PNG (*.png)"), tr("Charts as SVG (*.svg)")});
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/report/export/xlsx_writer.h"

#include "engine/compare/comparison.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/report/export/study_sheets.h"
#include "engine/report/export/workbook_file.h"
#include "engine/report/report.h"
#include "engine/report/sites_result.h"
#include "engine/run/folder/csv_reader.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/primary_metric.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/provenance.h"
#include "engine/study/study_folder.h"

#include <nlohmann/json.hpp>
#include <xlsxwriter.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <filesystem>
#include <optional>
#include <sstream>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

namespace gossip {

namespace {

namespace fs = std::filesystem;

// Texts are cut to one character less than their limit, because truncateForDisplay() then appends "…".
constexpr std::size_t kMaxCellLength = 32767;  // In characters. This and the next two are limits of Excel.
constexpr std::size_t kMaxSheetNameLength = 31;
constexpr lxw_row_t kMaxSheetRows = LXW_ROW_MAX;

/// Describes a worksheet that has been written.
struct SheetInfo {
    std::string name;
    std::vector<std::string> columns;            ///< Their names, which need not be distinct.
    lxw_row_t rows = 0;                          ///< Including the header row.
    std::optional<LocalizedText> omission = {};  ///< Says why the sheet lacks rows of its table.
};

/// Returns the directory's CSV files: the most important ones first, then the rest by name.
std::vector<fs::path> listCsvFiles(const std::string& folder)
{
    constexpr std::array<std::string_view, 7> kFirst{"metrics", "comparison", "runs",     "curves",
                                                     "workers", "events",     "exchanges"};
    const auto sortKey = [&](const fs::path& path) {
        const auto rank = std::find(kFirst.begin(), kFirst.end(), path.stem().string()) - kFirst.begin();
        return std::pair(rank, path);
    };
    std::vector<fs::path> tables;
    std::error_code unreadable;
    for (const auto& entry : fs::directory_iterator(folder, unreadable)) {
        if (entry.path().extension() == ".csv") {
            tables.push_back(entry.path());
        }
    }
    std::ranges::sort(tables, {}, sortKey);
    return tables;
}

/// Returns true if a column holds names, which stay text even if they look like numbers, such as "007" or "1e5".
/// \param study  Null unless the table belongs to a study.
bool holdsNames(const std::string& table, const std::string& column, const Study* study)
{
    constexpr std::array<std::string_view, 15> kNameColumns{
        "sample",           "site",   "part",    "class",       "was",  "source",
        "content",          "name",   "variant", "worker_name", "data", "model",
        "untested_classes", "faults", "subject"};
    if (table == "predictions") {  // It has the indices of the samples and classes.
        return false;
    }
    if (table == "scores" && study != nullptr && !study->data.goodClass) {  // The models answer with a class.
        return column != "fold";
    }
    const auto isTextKey = [&column](const FieldInfo& field) {
        return field.path == column && field.type == FieldInfo::Type::text;
    };
    return std::ranges::count(kNameColumns, column) > 0 || std::ranges::any_of(scenarioFields(), isTextKey);
}

/// Writes \p text as a number if it is one and is no name. An empty text leaves the cell blank.
void writeCell(lxw_worksheet* sheet, lxw_row_t row, lxw_col_t column, const std::string& text, bool isName)
{
    const std::optional<double> number = isName ? std::nullopt : parseCsvNumber(text);
    if (number && std::isfinite(*number)) {
        worksheet_write_number(sheet, row, column, *number, nullptr);
    } else if (!text.empty()) {
        worksheet_write_string(sheet, row, column, truncateForDisplay(text, kMaxCellLength - 1).c_str(), nullptr);
    }
}

/// Copies the CSV file \p path to a new sheet of the same name.
SheetInfo writeTable(lxw_workbook* book, const fs::path& path, const Study* study, lxw_format* heading)
{
    constexpr double kWidth = 14.0;
    SheetInfo written{.name = truncateForDisplay(path.stem().string(), kMaxSheetNameLength - 1), .columns = {}};
    lxw_worksheet* sheet = workbook_add_worksheet(book, written.name.c_str());
    CsvReader reader(path.string());
    if (sheet == nullptr || !reader.next()) {
        return written;
    }
    std::vector<bool> areNames;
    for (const std::string& name : reader.fields()) {
        const auto column = lxw_col_t(written.columns.size());
        written.columns.push_back(name);
        areNames.push_back(holdsNames(written.name, name, study));
        worksheet_write_string(sheet, 0, column, truncateForDisplay(name, kMaxCellLength - 1).c_str(), heading);
    }
    worksheet_set_column(sheet, 0, lxw_col_t(std::max<std::size_t>(written.columns.size(), 1) - 1), kWidth, nullptr);
    worksheet_freeze_panes(sheet, 1, 0);
    for (written.rows = 1; reader.next(); ++written.rows) {
        if (written.rows == kMaxSheetRows) {
            written.omission = {GOSSIP_TEXT("%1 exceeds Excel's row limit; only its first %2 rows were written."),
                                {path.filename().string(), std::to_string(kMaxSheetRows - 1)}};
            break;
        }
        const std::vector<std::string>& fields = reader.fields();
        for (std::size_t i = 0; i < std::min(fields.size(), written.columns.size()); ++i) {
            writeCell(sheet, written.rows, lxw_col_t(i), fields[i], areNames[i]);
        }
    }
    if (reader.isMalformed()) {
        written.omission = {GOSSIP_TEXT("%1, line %2: invalid line; it and all following lines were skipped."),
                            {path.filename().string(), std::to_string(reader.lineNumber())}};
    }
    return written;
}

std::optional<RunScore> readFinalScore(const fs::path& folder)
{
    const Result<RunFiles> run = readRunFolder(folder.string());
    if (!run || !run->summary) {
        return std::nullopt;
    }
    return finalScore(run->scenario, *run->summary);
}

/// Writes the run's result above the charts.
void writeScore(lxw_workbook* book, lxw_worksheet* page, const RunScore& score, lxw_format* heading)
{
    constexpr double kWidth = 24.0;
    lxw_format* percent = workbook_add_format(book);
    format_set_num_format(percent, "0.0%");
    worksheet_set_column(page, 0, 0, kWidth, nullptr);
    worksheet_write_string(page, 0, 0, metricTitle(score.metric), heading);
    worksheet_write_number(page, 0, 1, score.value, percent);
    worksheet_write_string(page, 0, 2, "mean of the local models", nullptr);
    if (score.interval) {
        worksheet_write_string(page, 1, 0, "95 % confidence interval", nullptr);
        worksheet_write_number(page, 1, 1, score.interval->low, percent);
        worksheet_write_number(page, 1, 2, score.interval->high, percent);
    }
}

/// Writes the result of a run on several PCs for readers. The sheet of sites.csv has the same values as numbers.
void writeClusterResult(lxw_workbook* book, const ClusterResult& result, lxw_format* heading)
{
    constexpr double kWidth = 22.0;
    lxw_worksheet* sheet = workbook_add_worksheet(book, "result");
    lxw_row_t row = 0;
    const auto addRow = [&](const std::vector<LocalizedText>& cells, lxw_format* format) {
        for (std::size_t i = 0; i < cells.size(); ++i) {
            worksheet_write_string(sheet, row, lxw_col_t(i), cells[i].str().c_str(), format);
        }
        ++row;
    };
    for (const report::Block& block : report::sitesResult(result)) {
        if (const auto* paragraph = std::get_if<report::Paragraph>(&block)) {
            const bool isPlain = paragraph->kind == report::Paragraph::Kind::plain;
            for (const LocalizedText& sentence : paragraph->sentences) {
                addRow({sentence}, isPlain ? nullptr : heading);
            }
        } else if (const auto* table = std::get_if<report::Table>(&block)) {
            worksheet_set_column(sheet, 0, lxw_col_t(table->columns.size() - 1), kWidth, nullptr);
            addRow(table->header(), heading);
            for (const report::Table::Row& each : table->rows) {
                addRow(each.cells, nullptr);
            }
        }
    }
}

/// Returns the columns of metrics.csv that hold \p metric.
std::vector<const char*> scoreColumns(Metric metric)
{
    if (metric == Metric::balancedAccuracy) {
        return {"balanced_accuracy", "worker_balanced_accuracy_min", "averaged_model_balanced_accuracy"};
    }
    if (metric == Metric::detectionRate) {
        return {"detection_rate", "worker_detection_rate_min", "averaged_model_detection_rate"};
    }
    return {"test_accuracy", "worker_accuracy_min", "averaged_model_accuracy"};
}

/// Adds a chart of \p columns of metrics.csv over time. \p position is its vertical slot on the sheet.
void addChart(lxw_workbook* book, lxw_worksheet* page, int position, const SheetInfo& metrics, const char* title,
              const std::vector<const char*>& columns)
{
    constexpr int kFirstRow = 3;  // The result is above.
    constexpr int kRowsEach = 22;
    lxw_chart* chart = workbook_add_chart(book, LXW_CHART_SCATTER_STRAIGHT);
    for (const char* column : columns) {
        const auto found = std::ranges::find(metrics.columns, std::string_view(column));
        if (found != metrics.columns.end()) {
            const auto index = lxw_col_t(found - metrics.columns.begin());
            lxw_chart_series* series = chart_add_series(chart, nullptr, nullptr);
            chart_series_set_categories(series, metrics.name.c_str(), 1, 0, metrics.rows - 1, 0);
            chart_series_set_values(series, metrics.name.c_str(), 1, index, metrics.rows - 1, index);
            chart_series_set_name(series, column);
        }
    }
    chart_title_set_name(chart, title);
    chart_axis_set_name(chart->x_axis, "time_s");
    chart_show_blanks_as(chart, LXW_CHART_BLANKS_AS_CONNECTED);  // Most rows have no evaluation.
    lxw_chart_options size{};
    size.x_scale = 1.6;
    size.y_scale = 1.4;
    worksheet_insert_chart_opt(page, lxw_row_t(kFirstRow + position * kRowsEach), 0, chart, &size);
}

/// Writes a sheet with the scenario's scalar keys for readers, and then the conditions of the result in \p folder. The
/// complete scenario is in the workbook's properties.
void writeSettings(lxw_workbook* book, const Scenario& scenario, const fs::path& folder, lxw_format* heading)
{
    constexpr double kWidth = 32.0;
    lxw_worksheet* sheet = workbook_add_worksheet(book, "settings");
    worksheet_set_column(sheet, 0, 1, kWidth, nullptr);
    worksheet_write_string(sheet, 0, 0, "key", heading);
    worksheet_write_string(sheet, 0, 1, "value", heading);
    lxw_row_t row = 0;
    const auto add = [&](const std::string& key, const nlohmann::json& value) {
        if (!hasEffect(scenario, key)) {
            return;
        }
        ++row;
        writeCell(sheet, row, 0, key, /*isName=*/true);
        writeCell(sheet, row, 1, value.is_string() ? value.get<std::string>() : value.dump(), value.is_string());
    };
    for (const FieldInfo& field : scenarioFields()) {
        add(field.path, nlohmann::json::parse(fieldValue(scenario, field.path), nullptr, false));
    }
    for (const auto& [name, value] : scenario.protocol.parameters) {
        add("protocol." + name, value);
    }
    // The tables of a damaged folder are still worth exporting.
    if (const Result<std::vector<LocalizedText>> conditions = report::readAssumedConditions(folder.string())) {
        for (const LocalizedText& sentence : *conditions) {
            add("conditions", sentence.str());
        }
    }
}

/// Writes a sheet whose row numbers are the line numbers of the rule.
void writeRule(lxw_workbook* book, const std::string& script)
{
    lxw_worksheet* sheet = workbook_add_worksheet(book, "rule");
    std::istringstream lines(script);
    lxw_row_t row = 0;
    for (std::string line; std::getline(lines, line); ++row) {
        worksheet_write_string(sheet, row, 0, line.c_str(), nullptr);
    }
}

/// Adds the sheet for the charts of the run in \p folder, with its result at the top.
lxw_worksheet* addChartsSheet(lxw_workbook* book, const fs::path& folder, lxw_format* heading)
{
    lxw_worksheet* page = workbook_add_worksheet(book, "charts");
    if (const std::optional<RunScore> score = readFinalScore(folder)) {
        writeScore(book, page, *score, heading);
    }
    return page;
}

/// Adds all sheets to \p book, and returns a note for each table that lacks rows.
/// \param tables  In the order of listCsvFiles(). Only a study may have none.
/// \param scenario  Null if the directory has no single scenario.
/// \param study  Null unless the directory holds a study.
std::vector<LocalizedText> addSheets(lxw_workbook* book, const std::vector<fs::path>& tables, const Scenario* scenario,
                                     const Study* study, const TextTranslator& translate)
{
    lxw_format* heading = workbook_add_format(book);
    format_set_bold(heading);
    if (study != nullptr) {
        writeStudySheets(book, *study, translate);
    } else if (const std::optional<ClusterResult> sites = readClusterResult(tables.front().parent_path().string())) {
        writeClusterResult(book, *sites, heading);
    }
    // listCsvFiles() puts metrics.csv first. The sheet of charts is added now so that it comes before the tables, and
    // gets its charts once the number of rows is known.
    const bool isRun = study == nullptr && tables.front().stem() == "metrics";
    lxw_worksheet* page = nullptr;
    if (isRun) {
        page = addChartsSheet(book, tables.front().parent_path(), heading);
    }
    std::vector<LocalizedText> notes;
    for (const fs::path& table : tables) {
        const SheetInfo sheet = writeTable(book, table, study, heading);
        if (sheet.omission) {
            notes.push_back(*sheet.omission);
        }
        if (sheet.name == "metrics" && page != nullptr && sheet.rows > 1) {
            const Metric metric = scenario != nullptr ? scenario->evaluation.metric : Metric::accuracy;
            addChart(book, page, 0, sheet, metricTitle(metric), scoreColumns(metric));
            addChart(book, page, 1, sheet, "Parameter divergence", {"consensus_distance"});
        }
    }
    if (scenario != nullptr) {
        writeSettings(book, *scenario, tables.front().parent_path(), heading);
    }
    if (isRun && scenario != nullptr && scenario->protocol.id == kRuleId) {
        writeRule(book, scriptOf(scenario->protocol));
    }
    return notes;
}

}  // namespace

Result<std::vector<LocalizedText>> writeWorkbook(const std::string& folder, const std::string& path,
                                                 const StudyExportOptions& options)
{
    std::optional<Study> study;
    if (isStudyFolder(folder)) {
        GOSSIP_TRY_ASSIGN(study, readStudy(folder));
    }
    const std::vector<fs::path> tables = listCsvFiles(folder);
    if (tables.empty() && !study) {
        return error(GOSSIP_TEXT("%1 holds no tables (CSV files)."), {folder});
    }
    const Result<Scenario> scenario = study ? study->scenario : readFolderScenario(folder);
    std::string provenance;
    if (scenario) {
        provenance = provenanceJson(*scenario, fs::path(path).parent_path().string());
    }
    // The arms of a study differ in their settings, so one sheet of settings would mislead.
    const Scenario* settings = scenario && !study ? &*scenario : nullptr;
    std::vector<LocalizedText> notes;
    const auto fill = [&](lxw_workbook* book) {
        lxw_doc_properties properties{};
        properties.comments = provenance.data();
        workbook_set_properties(book, &properties);
        notes = addSheets(book, tables, settings, study ? &*study : nullptr, options.translate);
    };
    GOSSIP_TRY(writeWorkbookFile(path, fill));
    return notes;
}

}  // namespace gossip

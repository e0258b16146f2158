// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_checks.h"

#include "datasets/common/label_names.h"
#include "datasets/tables/cell_numbers.h"
#include "datasets/tables/column_summary.h"
#include "datasets/tables/table_preprocessing.h"
#include "datasets/tables/target_leakage.h"
#include "engine/core/text/ascii.h"
#include "engine/core/text/key_hint.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <utility>

namespace gossip::datasets {

namespace {

std::vector<std::size_t> usableRowsOf(const Manifest& manifest)
{
    std::vector<std::size_t> used;
    for (std::size_t row = 0; row < manifest.samples.size(); ++row) {
        if (manifest.samples[row].isUsable()) {
            used.push_back(row);
        }
    }
    return used;
}

Result<void> checkClassColumn(const TableRows& rows, std::span<const std::size_t> used, std::size_t label)
{
    constexpr std::size_t kMaxClasses = 1000;
    constexpr std::size_t kFewClasses = 20;
    const TableFile& file = rows.firstFile();
    const std::string& name = rows.columns()[label];
    const auto isNumber = [&](const std::string& each) {
        return parseShownNumber(each, file.table.format.decimal.front()).has_value();
    };
    const auto hasNameAsClass = [&](std::size_t row) { return rows.cell(row, label) == name; };
    // Columns can have numbers as names. So the header counts as a sample only if the name of the class column also
    // occurs as a class.
    const bool headerHoldsData =
        std::ranges::any_of(rows.columns(), isNumber) && std::ranges::any_of(used, hasNameAsClass);
    if (headerHoldsData) {
        return error(
            GOSSIP_TEXT("%1, row %2 holds data rather than names. Insert a row above it that names the columns"),
            {file.name, std::to_string(file.table.format.headerRow)});
    }
    const CellSummary cells = summarizeCells(rows, used, label);
    const bool hardlyRepeats = 2 * cells.distinct > cells.filled;
    const bool looksLikeQuantity = cells.distinct > kFewClasses && (cells.hasFractions || hardlyRepeats);
    if (cells.distinct > kMaxClasses || looksLikeQuantity) {
        return error(GOSSIP_TEXT("%1: the column \"%2\" has %3 distinct values in %4 rows. Gossip Lab predicts "
                                 "classes, not quantities; add a column that assigns each row to one of a few classes"),
                     {file.name, name, std::to_string(cells.distinct), std::to_string(cells.filled)});
    }
    return {};
}

/// Returns true if every cell of a row is filled with text that does not begin with a digit.
bool looksLikeHeaderRow(const TableRows& rows, std::size_t row)
{
    for (std::size_t column = 0; column < rows.columns().size(); ++column) {
        const std::string_view cell = rows.cell(row, column);
        if (cell.empty() || isAsciiDigit(cell.front()) || rows.number(row, column)) {
            return false;
        }
    }
    return true;
}

Error notANumberError(const TableRows& rows, std::size_t row, std::size_t column)
{
    constexpr std::size_t kShownCharacters = 40;
    const std::string& file = rows.files()[rows.fileOf(row)]->name;
    if (looksLikeHeaderRow(rows, row)) {
        return error(GOSSIP_TEXT("%1, row %2 has no numbers. If the table begins there, make it the header row "
                                 "(dataset.import.header_row); otherwise delete it"),
                     {file, rows.numberOf(row)});
    }
    const char* text =
        rows.tableOf(row).isAmbiguous(rows.cell(row, column))
            ? GOSSIP_TEXT(
                  "%1, row %2: \"%3\" in the column \"%4\" can have a decimal separator or a thousands separator. "
                  "Write it like the other numbers, or choose the decimal separator (dataset.import.decimal)")
            : GOSSIP_TEXT("%1, row %2: \"%3\" in the column \"%4\" is no number or is an overload code. Write "
                          "numbers without units and with one kind of decimal separator, and leave a cell empty if it "
                          "has no value");
    return error(text, {file, rows.numberOf(row), truncateForDisplay(rows.cell(row, column), kShownCharacters),
                        rows.columns()[column]});
}

void askAboutSheet(Manifest& manifest, const TableRows& rows, const TextFormat& options)
{
    const CsvTable& first = rows.firstFile().table;
    if (options.sheet.empty() && first.likelySheets.size() > 1) {
        Question question{
            .kind = Question::Kind::format,
            .text = {GOSSIP_TEXT("Which sheet holds the table?"), {}},
            .detail = {GOSSIP_TEXT(
                           "Only one sheet is read. For one table per site, save each sheet as a file of its own."),
                       {}},
            .choices = {}};
        for (const std::string& sheet : first.likelySheets) {
            question.choices.push_back({{"%1", {sheet}}, {tableSetting("sheet", sheet)}});
        }
        manifest.questions.push_back(std::move(question));
    }
}

/// Asks about the first file whose decimal sign could also be a thousands separator.
void askAboutDecimalSign(Manifest& manifest, const TableRows& rows, const TextFormat& options)
{
    if (options.decimal != "auto") {
        return;
    }
    for (const TableFile* file : rows.files()) {
        if (file->table.ambiguousNumber.empty()) {
            continue;
        }
        const std::string& sign = file->table.format.decimal;
        const std::string otherSign = sign == "," ? "." : ",";
        manifest.questions.push_back(
            {.kind = Question::Kind::format,
             .text = {GOSSIP_TEXT("Is \"%1\" the decimal separator in %2?"), {sign, file->name}},
             .detail = {GOSSIP_TEXT("A number such as %1 can have a decimal separator or a thousands separator."),
                        {file->table.ambiguousNumber}},
             .choices = yesOrNoChoices(tableSetting("decimal", sign), tableSetting("decimal", otherSign))});
        return;
    }
}

/// Returns true if the class changes less than half as often as in shuffled rows, but more often than in sorted ones.
bool classesComeInRuns(const Manifest& manifest, std::span<const std::size_t> used)
{
    constexpr std::size_t kMinRunsPerClass = 4;
    std::map<std::string, double> counts;
    std::size_t changes = 0;
    for (std::size_t i = 0; i < used.size(); ++i) {
        const std::string& name = manifest.samples[used[i]].foundClass;
        counts[name] += 1.0;
        if (i > 0 && name != manifest.samples[used[i - 1]].foundClass) {
            ++changes;
        }
    }
    // After shuffling, a row is followed by another class with a probability of about 1 − (the share of its class).
    double changesIfShuffled = 0.0;
    for (const auto& [name, count] : counts) {
        changesIfShuffled += count * (1.0 - count / double(used.size()));
    }
    return changes >= kMinRunsPerClass * counts.size() && 2.0 * double(changes) < changesIfShuffled;
}

void askAboutTimeOrder(Manifest& manifest, const ColumnRoles& roles, std::span<const std::size_t> used)
{
    // With a part column, runs of one class are to be expected and say nothing about time.
    const bool mayBeTimeSeries =
        roles.hasTimeColumn || (!roles.find(Column::Role::part) && classesComeInRuns(manifest, used));
    if (!mayBeTimeSeries) {
        return;
    }
    manifest.questions.push_back(
        {.kind = Question::Kind::timeOrder,
         .text = {GOSSIP_TEXT("Are the rows in time order?"), {}},
         .detail =
             {GOSSIP_TEXT(
                  "Neighboring rows of a time series are alike, so a random split gives too good a test result. With "
                  "\"Yes\", the last rows are tested; sort the rows by time first."),
              {}},
         .choices = {{{GOSSIP_TEXT("No"), {}}, {"dataset.split.time_order=no"}},
                     {{GOSSIP_TEXT("Yes"), {}}, {"dataset.split.time_order=yes"}}}});
}

void askAboutLeaks(Manifest& manifest, const TargetLeakage& leakage, const ImportSpec& options)
{
    const auto withSuspects = [&leakage](std::vector<std::string> names) {
        names.insert(names.end(), leakage.suspects.begin(), leakage.suspects.end());
        return names;
    };
    if (!leakage.suspects.empty()) {
        manifest.questions.push_back(
            {.kind = Question::Kind::leak,
             .text = {GOSSIP_TEXT("Are these columns known before the class is: %1?"),
                      {formatNameList(leakage.suspects)}},
             .detail =
                 {GOSSIP_TEXT(
                      "They give the class away. If they are filled in afterward, the model is useless in production."),
                  {}},
             .choices = {
                 {{GOSSIP_TEXT("Yes, use them"), {}}, {tableListSetting("confirmed", withSuspects(options.confirmed))}},
                 {{GOSSIP_TEXT("No, leave them out"), {}},
                  {tableListSetting("leave_out", withSuspects(options.leaveOut))}}}});
    }
    if (!leakage.measurements.empty()) {
        manifest.warnings.push_back(
            {.kind = DataWarning::Kind::shortcut,
             .text = {GOSSIP_TEXT("Each of these columns alone nearly decides the class: %1. Leave out "
                                  "any that is filled in after the class is known"),
                      {formatNameList(leakage.measurements)}}});
    }
}

/// Returns the rows whose number is a usual error code and lies far outside the range of all other numbers.
std::vector<std::size_t> rowsWithErrorCodes(const TableRows& rows, std::size_t column)
{
    std::vector<std::size_t> found;
    double low = std::numeric_limits<double>::infinity();
    double high = -low;
    for (std::size_t row = 0; row < rows.count(); ++row) {
        const std::optional<double> number = rows.number(row, column);
        if (!number || rows.hasProblem(row)) {
            continue;
        }
        if (isErrorCode(*number)) {
            found.push_back(row);
        } else {
            low = std::min(low, *number);
            high = std::max(high, *number);
        }
    }
    if (low >= high) {  // Without a range, nothing can be said to lie outside of it.
        return {};
    }
    const double middle = (low + high) / 2.0;
    // A code must lie more than 1.5 times the range beyond either end of it. A smaller margin would blank real values,
    // and a larger one would let codes into the training.
    const double maxDistance = 2.0 * (high - low);
    std::erase_if(found, [&](std::size_t row) { return std::abs(*rows.number(row, column) - middle) <= maxDistance; });
    return found;
}

void warnAboutFilledCells(Manifest& manifest, const TableRows& rows, const ColumnRoles& roles,
                          const ImportSpec& options)
{
    std::vector<std::string> names;
    std::size_t cells = 0;
    const std::vector<std::size_t> used = usableRowsOf(manifest);
    for (const std::size_t column : roles.features(options)) {
        const auto isMissing = [&](std::size_t row) {
            return isMissingCell(rows, row, column, roles.columns[column].role);
        };
        const auto count = std::size_t(std::ranges::count_if(used, isMissing));
        if (count > 0) {
            names.push_back(rows.columns()[column]);
            cells += count;
        }
    }
    if (cells > 0) {
        manifest.warnings.push_back({.kind = DataWarning::Kind::changedData,
                                     .text = {GOSSIP_TEXT("Empty cells are filled with a typical value: %1 in %2"),
                                              {std::to_string(cells), formatNameList(names)}}});
    }
}

void warnAboutUnusedColumns(Manifest& manifest, const ColumnRoles& roles)
{
    std::vector<std::string> names;
    for (const Column& column : roles.columns) {
        if (!column.reason.text.empty()) {
            names.push_back(column.name);
        }
    }
    if (!names.empty()) {
        manifest.warnings.push_back(
            {.kind = DataWarning::Kind::unusedData,
             .text = {
                 GOSSIP_TEXT(
                     "These columns are not used, because they hold identifiers, times, free text or a constant: %1"),
                 {formatNameList(names)}}});
    }
}

}  // namespace

std::vector<DataWarning> blankErrorCodes(TableRows& rows, const ColumnRoles& roles, const ImportSpec& options)
{
    std::vector<DataWarning> warnings;
    for (const std::size_t column : roles.features(options)) {
        const std::string& name = roles.columns[column].name;
        const bool isConfirmed = std::ranges::find(options.confirmed, name) != options.confirmed.end();
        if (roles.columns[column].role != Column::Role::number || isConfirmed) {
            continue;
        }
        const std::vector<std::size_t> found = rowsWithErrorCodes(rows, column);
        if (found.empty()) {
            continue;
        }
        const LocalizedText text{
            GOSSIP_TEXT("In the column \"%1\", %2 is read as a code for a missing value. If it "
                        "was measured, list the column as confirmed%3"),
            {name, std::string(rows.cell(found.front(), column)), keyHint("dataset.import.confirmed")}};
        warnings.push_back({.kind = DataWarning::Kind::changedData, .text = text, .samples = found});
        for (const std::size_t row : found) {
            rows.blank(row, column);
        }
    }
    return warnings;
}

Result<void> checkTableCells(const TableRows& rows, const ColumnRoles& roles, const Manifest& manifest)
{
    const std::vector<std::size_t> used = usableRowsOf(manifest);
    if (used.empty()) {
        return error(GOSSIP_TEXT("%1: no row can be used. Each lacks its class, its site or, as dataset.import.missing "
                                 "is \"drop\", a value"),
                     {rows.firstFile().name});
    }
    for (const std::size_t row : used) {
        for (std::size_t column = 0; column < roles.columns.size(); ++column) {
            const bool isNumeric = roles.columns[column].role == Column::Role::number;
            if (isNumeric && !rows.number(row, column) && !isMissingNumber(rows.cell(row, column))) {
                return notANumberError(rows, row, column);
            }
        }
    }
    return checkClassColumn(rows, used, *roles.find(Column::Role::label));
}

Result<void> reviewTable(Manifest& manifest, const TableRows& rows, const ColumnRoles& roles, const DatasetSpec& spec,
                         const LoadProgress& progress)
{
    const std::vector<std::size_t> used = usableRowsOf(manifest);
    askAboutSheet(manifest, rows, spec.import->text);
    askAboutDecimalSign(manifest, rows, spec.import->text);
    if (spec.split.isInTimeOrder == Answer::unanswered && !manifest.samples[used.front()].givenSplit) {
        askAboutTimeOrder(manifest, roles, used);
    }
    GOSSIP_TRY_ASSIGN(const TargetLeakage leakage,
                      findTargetLeakage(rows, roles, *spec.import, manifest.samples, progress));
    askAboutLeaks(manifest, leakage, *spec.import);
    warnAboutFilledCells(manifest, rows, roles, *spec.import);
    warnAboutUnusedColumns(manifest, roles);
    return {};
}

}  // namespace gossip::datasets

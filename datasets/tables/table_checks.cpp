// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_checks.h"

#include "datasets/common/label_names.h"
#include "datasets/tables/column_summary.h"
#include "datasets/tables/table_preprocessing.h"
#include "datasets/tables/target_leakage.h"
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
        return parsePlainNumber(each, file.table.format.decimal).has_value();
    };
    const auto hasNameAsClass = [&](std::size_t row) { return rows.cell(row, label) == name; };
    if (std::ranges::any_of(rows.columns(), isNumber) && std::ranges::any_of(used, hasNameAsClass)) {
        return error(
            GOSSIP_TEXT("%1, row %2 holds data rather than names. Insert a row above it that names the columns"),
            {file.name, std::to_string(file.table.format.headerRow)});
    }
    const CellSummary cells = summarizeCells(rows, used, label);
    if (cells.distinct > kMaxClasses ||
        (cells.distinct > kFewClasses && (cells.hasFractions || 2 * cells.distinct > cells.filled))) {
        return error(GOSSIP_TEXT("%1: the column \"%2\" has %3 distinct values in %4 rows. Gossip Lab predicts "
                                 "classes, not quantities; add a column that assigns each row to one of a few classes"),
                     {file.name, name, std::to_string(cells.distinct), std::to_string(cells.filled)});
    }
    return {};
}

Error notANumberError(const TableRows& rows, std::size_t row, std::size_t column)
{
    constexpr std::size_t kShownCharacters = 40;
    const std::string& file = rows.files()[rows.fileOf(row)]->name;
    bool looksLikeHeader = true;
    for (std::size_t each = 0; each < rows.columns().size(); ++each) {
        const std::string_view cell = rows.cell(row, each);
        looksLikeHeader =
            looksLikeHeader && !cell.empty() && cell.find_first_of("0123456789") != 0 && !rows.number(row, each);
    }
    if (looksLikeHeader) {
        return error(GOSSIP_TEXT("%1, row %2 has no numbers. If the table begins there, make it the header row "
                                 "(dataset.import.header_row); otherwise delete it"),
                     {file, rows.numberOf(row)});
    }
    return error(
        GOSSIP_TEXT("%1, row %2: \"%3\" in the column \"%4\" is not a plain number or is an overload code. Write "
                    "numbers without units or thousands separators, and leave a cell empty if it has no value"),
        {file, rows.numberOf(row), truncateForDisplay(rows.cell(row, column), kShownCharacters),
         rows.columns()[column]});
}

void askAboutTableFormat(Manifest& manifest, const TableRows& rows, const TextFormat& options)
{
    const CsvTable& first = rows.firstFile().table;
    if (options.sheet.empty() && first.sheets.size() > 1) {
        Question question{
            Question::Kind::format,
            {GOSSIP_TEXT("Which sheet holds the table?"), {}},
            {GOSSIP_TEXT("Only one sheet is read. For one table per site, save each sheet as a file of its own."), {}},
            {}};
        for (const std::string& sheet : first.sheets) {
            question.choices.push_back({{"%1", {sheet}}, {tableSetting("sheet", sheet)}});
        }
        manifest.questions.push_back(std::move(question));
    }
    for (const TableFile* file : rows.files()) {
        if (const std::string& sign = file->table.format.decimal;
            options.decimal == "auto" && isDecimalSignInDoubt(file->table)) {
            manifest.questions.push_back(
                {Question::Kind::format,
                 {GOSSIP_TEXT("Is \"%1\" the decimal separator in %2?"), {sign, file->name}},
                 {GOSSIP_TEXT("It is always followed by three digits, so it could also separate thousands."), {}},
                 {{{GOSSIP_TEXT("Yes"), {}}, {tableSetting("decimal", sign)}},
                  {{GOSSIP_TEXT("No"), {}}, {tableSetting("decimal", sign == "," ? "." : ",")}}}});
            return;
        }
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
        changes += i > 0 && name != manifest.samples[used[i - 1]].foundClass ? 1U : 0U;
    }
    double expected = 0.0;
    for (const auto& [name, count] : counts) {
        expected += count * (1.0 - count / double(used.size()));
    }
    return changes >= kMinRunsPerClass * counts.size() && 2.0 * double(changes) < expected;
}

void askAboutTimeOrder(Manifest& manifest, const ColumnRoles& roles, std::span<const std::size_t> used)
{
    if (roles.timeColumn.empty() && (roles.find(Column::Role::part) || !classesComeInRuns(manifest, used))) {
        return;
    }
    manifest.questions.push_back(
        {Question::Kind::timeOrder,
         {GOSSIP_TEXT("Are the rows in time order?"), {}},
         {GOSSIP_TEXT(
              "Neighboring rows of a time series are alike, so a random split gives too good a test result. With "
              "\"Yes\", the last rows are tested; sort the rows by time first."),
          {}},
         {{{GOSSIP_TEXT("No"), {}}, {"dataset.split.time_order=no"}},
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
            {Question::Kind::leak,
             {GOSSIP_TEXT("Are these columns known before the class is: %1?"), {formatNameList(leakage.suspects)}},
             {GOSSIP_TEXT(
                  "They give the class away. If they are filled in afterward, the model is useless in production."),
              {}},
             {{{GOSSIP_TEXT("Yes, use them"), {}}, {tableListSetting("confirmed", withSuspects(options.confirmed))}},
              {{GOSSIP_TEXT("No, leave them out"), {}},
               {tableListSetting("leave_out", withSuspects(options.leaveOut))}}}});
    }
    if (!leakage.measurements.empty()) {
        manifest.warnings.push_back({DataWarning::Kind::shortcut,
                                     false,
                                     {GOSSIP_TEXT("Each of these columns alone nearly decides the class: %1. Leave out "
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
        const std::optional<double> number = rows.problemOf(row).text.empty() ? rows.number(row, column) : std::nullopt;
        if (number && isErrorCode(*number)) {
            found.push_back(row);
        } else if (number) {
            low = std::min(low, *number);
            high = std::max(high, *number);
        }
    }
    std::erase_if(found, [&](std::size_t row) {
        return low >= high || std::abs(*rows.number(row, column) - (low + high) / 2.0) <= 2.0 * (high - low);
    });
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
            return isMissingCell(rows.cell(row, column), roles.columns[column].role);
        };
        if (const auto count = std::size_t(std::ranges::count_if(used, isMissing)); count > 0) {
            names.push_back(rows.columns()[column]);
            cells += count;
        }
    }
    if (cells > 0) {
        manifest.warnings.push_back({DataWarning::Kind::changedData,
                                     false,
                                     {GOSSIP_TEXT("Empty cells are filled with a typical value: %1 in %2"),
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
            {DataWarning::Kind::unusedData,
             false,
             {GOSSIP_TEXT(
                  "These columns are not used, because they hold identifiers, times, free text or a constant: %1"),
              {formatNameList(names)}}});
    }
}

}  // namespace

std::vector<DataWarning> blankErrorCodes(TableRows& rows, const ColumnRoles& roles, const ImportSpec& options)
{
    std::vector<DataWarning> warnings;
    for (const std::size_t column : roles.features(options)) {
        const auto& [name, role, reason] = roles.columns[column];
        const bool isChecked = role == Column::Role::number && std::ranges::count(options.confirmed, name) == 0;
        const std::vector<std::size_t> found =
            isChecked ? rowsWithErrorCodes(rows, column) : std::vector<std::size_t>();
        if (!found.empty()) {
            const LocalizedText text{
                GOSSIP_TEXT("In the column \"%1\", %2 is read as a code for a missing value. If it "
                            "was measured, list the column as confirmed%3"),
                {name, std::string(rows.cell(found.front(), column)), keyHint("dataset.import.confirmed")}};
            warnings.push_back({DataWarning::Kind::changedData, false, text, found});
        }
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
            if (roles.columns[column].role == Column::Role::number && !rows.number(row, column) &&
                !isBlank(rows.cell(row, column))) {
                return notANumberError(rows, row, column);
            }
        }
    }
    return checkClassColumn(rows, used, *roles.find(Column::Role::label));
}

void reviewTable(Manifest& manifest, const TableRows& rows, const ColumnRoles& roles, const DatasetSpec& spec)
{
    const std::vector<std::size_t> used = usableRowsOf(manifest);
    askAboutTableFormat(manifest, rows, spec.import.text);
    if (spec.split.isInTimeOrder == Answer::unanswered && !manifest.samples[used.front()].givenSplit) {
        askAboutTimeOrder(manifest, roles, used);
    }
    askAboutLeaks(manifest, findTargetLeakage(rows, roles, spec.import, manifest.samples), spec.import);
    warnAboutFilledCells(manifest, rows, roles, spec.import);
    warnAboutUnusedColumns(manifest, roles);
}

}  // namespace gossip::datasets

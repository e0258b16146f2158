// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_values.h"

#include "datasets/common/label_names.h"
#include "datasets/tables/csv_table.h"
#include "datasets/tables/table_preprocessing.h"
#include "engine/core/text/utf8.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kMaxQuotedCharacters = 60;

Result<std::vector<std::size_t>> findFeatureColumns(const TablePreprocessing& encoding, const CsvTable& table)
{
    std::vector<std::size_t> places;
    for (const FeatureColumn& column : encoding.columns) {
        const std::optional<std::size_t> place = table.columnNamed(column.name);
        const std::string shown = truncateForDisplay(column.name, kMaxQuotedCharacters);
        if (!place) {
            return error(GOSSIP_TEXT("The column \"%1\" is missing; the model was trained with it"), {shown});
        }
        const std::string twin = column.name + " (2)";
        if (table.columnNamed(twin) && std::ranges::count(encoding.columns, twin, &FeatureColumn::name) == 0) {
            return error(GOSSIP_TEXT("Several columns are called \"%1\"; rename those that the model should not use"),
                         {shown});
        }
        places.push_back(*place);
    }
    return places;
}

Result<CsvTable> readForPrediction(const TablePreprocessing& encoding, std::span<const std::uint8_t> bytes,
                                   const std::string& source)
{
    Result<CsvTable> table = readCsv(bytes, source);
    if (encoding.headerRow > 1 && !(table && findFeatureColumns(encoding, *table))) {
        table = readCsv(bytes, source, {.headerRow = encoding.headerRow});
    }
    if (table && isDecimalSignInDoubt(*table)) {
        table->format.decimal = encoding.decimal;
    }
    return table;
}

LocalizedText cellText(const char* text, std::string_view column, std::string_view cell)
{
    return {text, {truncateForDisplay(column, kMaxQuotedCharacters), truncateForDisplay(cell, kMaxQuotedCharacters)}};
}

struct CellProblem {
    const char* text = nullptr;  ///< It takes the column and the cell as arguments. It is null if there is no problem.
    bool isRejection = false;
};

/// \param value  The result of FeatureColumn::read().
/// \param input  The index of the column's first model input.
CellProblem findCellProblem(const FeatureColumn& column, std::string_view cell, std::optional<double> value,
                            const InputStatistics& training, std::size_t input)
{
    constexpr double kMaxDeviations = 6.0;
    if (!value) {
        return isBlank(cell)
                   ? CellProblem{GOSSIP_TEXT("\"%1\" is missing, so a typical value was used")}
                   : CellProblem{GOSSIP_TEXT("\"%1\" is \"%2\", which is not a plain number or is an overload code"),
                                 true};
    }
    if (!column.categories.empty()) {
        return {*value == double(column.width()) ? GOSSIP_TEXT("\"%1\" is \"%2\", which did not occur in training")
                                                 : nullptr};
    }
    if (input >= std::min(training.mean.size(), training.deviation.size()) ||
        std::abs(*value - column.offset - double(training.mean[input])) <=
            kMaxDeviations * double(training.deviation[input])) {
        return {};
    }
    return isErrorCode(*value) ? CellProblem{GOSSIP_TEXT("\"%1\" is \"%2\", which is an overload or error code"), true}
                               : CellProblem{GOSSIP_TEXT("\"%1\" is \"%2\", which is far outside the training range")};
}

/// Appends the site and the product of a row to \p rows, warns if either is unknown, and returns their statistics.
InputStatistics findNominalValues(const TablePreprocessing& encoding, const CsvTable& table, std::size_t row,
                                  const SiteCalibration* site, std::span<const SiteCalibration> sites,
                                  PreparedRows& rows)
{
    const auto warn = [&](const char* text, std::size_t place) {
        if (rows.warnings.back().text.empty()) {
            rows.warnings.back() = cellText(text, table.columns[place], table.cell(row, place));
        }
    };
    if (const std::optional<std::size_t> place = table.columnNamed(encoding.siteColumn); place && !site->name.empty()) {
        const auto named = std::ranges::find(sites, table.cell(row, *place), &SiteCalibration::name);
        if (named == sites.end()) {
            warn(GOSSIP_TEXT("\"%1\" is \"%2\", a site for which this model has no settings"), *place);
        } else {
            site = &*named;
        }
    }
    std::uint16_t product = 0;
    if (const auto column = std::ranges::find(encoding.columns, encoding.productColumn, &FeatureColumn::name);
        column != encoding.columns.end() && !column->categories.empty()) {
        const std::size_t place = *table.columnNamed(column->name);
        const std::optional<double> value = column->read(table.cell(row, place), {});
        product = std::uint16_t(value.value_or(column->usual));
        if (!value || !site->scaling.has(product)) {
            warn(GOSSIP_TEXT("\"%1\" is \"%2\", a product whose nominal values are not known here"), place);
        }
    }
    rows.sites.push_back(site);
    rows.samples.products.push_back(product);
    return {site->scaling.of(product).mean, site->scaling.of(product).deviation};
}

}  // namespace

Result<PreparedRows> applyTablePreprocessing(std::string_view preprocessing, std::span<const std::uint8_t> bytes,
                                             const std::string& source, const InputStatistics& training)
{
    GOSSIP_TRY_ASSIGN(const TablePreprocessing encoding, parseTablePreprocessing(preprocessing));
    GOSSIP_TRY_ASSIGN(const CsvTable table, readForPrediction(encoding, bytes, source));
    GOSSIP_TRY_ASSIGN(const std::vector<std::size_t> places, findFeatureColumns(encoding, table));
    if (table.rowCount() == 0) {
        return error(GOSSIP_TEXT("%1 has no rows below its header"), {source});
    }
    PreparedRows rows;
    if (table.sheets.size() > 1) {
        rows.notes.push_back({GOSSIP_TEXT("Only the sheet \"%1\" is read"), {table.format.sheet}});
    }
    const auto site = std::ranges::find(training.sites, training.site, &SiteCalibration::name);
    rows.samples.labels.assign(table.rowCount(), 0);
    for (std::size_t row = 0; row < table.rowCount(); ++row) {
        rows.rowNumbers.push_back(table.rowNumber(row));
        rows.rejections.push_back(table.problemOf(row));
        rows.warnings.emplace_back();
        const InputStatistics usual = site == training.sites.end()
                                          ? training
                                          : findNominalValues(encoding, table, row, &*site, training.sites, rows);
        const std::size_t start = rows.samples.values.size();
        for (std::size_t i = 0; i < places.size(); ++i) {
            const FeatureColumn& column = encoding.columns[i];
            const std::string_view cell = table.cell(row, places[i]);
            const std::optional<double> value = column.read(cell, table.format.decimal);
            const std::size_t input = rows.samples.values.size() - start;
            const CellProblem problem = findCellProblem(column, cell, value, usual, input);
            LocalizedText& first = problem.isRejection ? rows.rejections.back() : rows.warnings.back();
            if (problem.text != nullptr && first.text.empty()) {
                first = cellText(problem.text, column.name, cell);
            }
            column.encode(value, rows.samples.values);
            if (!value && column.categories.empty() && !rows.sites.empty() && input < usual.mean.size()) {
                rows.samples.values.back() = usual.mean[input];
            }
        }
    }
    return rows;
}

}  // namespace gossip::datasets

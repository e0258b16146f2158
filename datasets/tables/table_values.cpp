// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_values.h"

#include "datasets/tables/table_columns.h"
#include "datasets/tables/table_preprocessing.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <set>
#include <utility>

namespace gossip::datasets {

namespace {

/// Replaces the fitted categories of a column by the \p listed ones; see ImportSpec::categories.
Result<void> useListedCategories(FeatureColumn& column, std::vector<std::string> listed, const CsvTable& table,
                                 std::span<const std::size_t> rows)
{
    column.hasOthers = std::erase(listed, kOtherCategories) > 0;
    column.categories = listed;
    std::ranges::sort(column.categories);
    column.usual = double(std::ranges::find(column.categories, listed.front()) - column.categories.begin());
    std::set<std::string_view> unlisted;
    for (const std::size_t row : rows) {
        if (const std::string_view cell = table.cell(row, column.place);
            column.read(cell, table.decimal) == double(column.width())) {
            unlisted.insert(cell);
        }
    }
    if (!unlisted.empty()) {
        return error(GOSSIP_TEXT("dataset.import.categories: the column \"%1\" also has %2. List these too, or add "
                                 "\"*\" for all other values"),
                     {column.name, formatNameList(std::vector<std::string>(unlisted.begin(), unlisted.end()))});
    }
    return {};
}

Result<TablePreprocessing> fitTablePreprocessing(const CsvTable& table, const std::vector<ColumnReport>& columns,
                                                 std::span<const std::size_t> rows, const ImportSpec& options)
{
    TablePreprocessing encoding{formatOf(table), {}};
    for (std::size_t place = 0; place < columns.size(); ++place) {
        const bool isNumber = columns[place].role == ColumnReport::Role::number;
        if (!isNumber && columns[place].role != ColumnReport::Role::category) {
            continue;
        }
        FeatureColumn& column = encoding.columns.emplace_back(fitFeatureColumn(table, place, isNumber, rows));
        const auto listed =
            std::ranges::find_if(options.categories, [&](const auto& each) { return each.first == column.name; });
        if (listed != options.categories.end()) {
            GOSSIP_TRY(useListedCategories(column, listed->second, table, rows));
        } else if (isNumber && options.fill.contains(column.name)) {
            column.usual = options.fill.at(column.name);
        }
    }
    if (!options.columns.empty()) {
        // What is detected in one site's file must not get into the description, which all sites share.
        std::ranges::sort(encoding.columns, {}, [&](const FeatureColumn& column) {
            return std::ranges::find(options.columns, column.name) - options.columns.begin();
        });
        encoding.text = options.text;
        encoding.text.header = table.hasHeader ? "yes" : "no";
        encoding.hasPlaces = !table.hasHeader;
    }
    return encoding;
}

/// Returns Dataset::isImputed for the given rows.
std::vector<bool> findImputedValues(const TablePreprocessing& encoding, const CsvTable& table,
                                    std::span<const std::size_t> rows)
{
    std::vector<bool> isImputed;
    for (const std::size_t row : rows) {
        for (const FeatureColumn& column : encoding.columns) {
            const bool isMissing =
                column.categories.empty() && !column.read(table.cell(row, column.place), table.decimal);
            isImputed.insert(isImputed.end(), column.width(), isMissing);
        }
    }
    return isImputed;
}

}  // namespace

Result<void> encodeTableFeatures(Dataset& data, const CsvTable& table, const std::vector<ColumnReport>& columns,
                                 const std::vector<SampleReport>& samples, const ImportSpec& options)
{
    const auto rowsOf = [&samples](Split part) {
        std::vector<std::size_t> rows;  // In the order of SampleReport::indexInSplit.
        for (std::size_t row = 0; row < samples.size(); ++row) {
            if (samples[row].part == part) {
                rows.push_back(row);
            }
        }
        return rows;
    };
    const std::vector<std::size_t> training = rowsOf(Split::training);
    const Result<TablePreprocessing> encoding = fitTablePreprocessing(table, columns, training, options);
    GOSSIP_TRY(encoding);
    std::vector<std::size_t> places(encoding->columns.size());
    std::ranges::transform(encoding->columns, places.begin(), &FeatureColumn::place);
    data.shape = {int(encoding->width()), 1, 1};
    data.train.values = encoding->encodeRows(table, places, training);
    data.validation.values = encoding->encodeRows(table, places, rowsOf(Split::validation));
    data.test.values = encoding->encodeRows(table, places, rowsOf(Split::test));
    data.isImputed = findImputedValues(*encoding, table, training);
    data.preprocessing = toJson(*encoding);
    return {};
}

Result<PreparedRows> applyTablePreprocessing(std::string_view preprocessing, std::span<const std::uint8_t> bytes,
                                             const std::string& source)
{
    const Result<TablePreprocessing> encoding = parseTablePreprocessing(preprocessing);
    GOSSIP_TRY(encoding);
    std::vector<std::string> inputs(encoding->columns.size());
    std::ranges::transform(encoding->columns, inputs.begin(), &FeatureColumn::name);
    Result<CsvTable> table = readCsv(bytes, source, encoding->text, inputs);
    if (const std::size_t unknown = table ? encoding->countUnknownCells(*table) : 0; !table || unknown > 0) {
        Result<CsvTable> autodetected = readCsv(bytes, source, {}, inputs);
        if (!table || (autodetected && encoding->countUnknownCells(*autodetected) < unknown)) {
            table = std::move(autodetected);
        }
    }
    GOSSIP_TRY(table);
    const Result<std::vector<std::size_t>> places = encoding->columnIndicesIn(*table);
    GOSSIP_TRY(places);
    const std::vector<std::size_t> all = allRows(*table);
    PreparedRows rows;
    rows.samples.values = encoding->encodeRows(*table, *places, all);
    rows.samples.labels.assign(all.size(), 0);
    for (const std::size_t row : all) {
        rows.rowNumbers.push_back(table->rowNumber(row));
    }
    return rows;
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_values.h"

#include "datasets/tables/table_columns.h"
#include "datasets/tables/table_preprocessing.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <limits>
#include <optional>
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
        if (const std::string_view cell = table.cell(row, column.place); column.read(cell) == double(column.width())) {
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

/// Removes from a column's description whatever would reveal a cell or differ between sites that share a model.
Result<void> makeShareable(FeatureColumn& column, const CsvTable& table, std::span<const std::size_t> rows)
{
    constexpr std::size_t kMinDistinct = 11;  // With fewer values, a site tells only their order of magnitude.
    column.isPartOfLabel = false;
    std::set<double> values;
    for (std::size_t i = 0; column.offset != 0.0 && i < rows.size() && values.size() < kMinDistinct; ++i) {
        if (const std::optional<double> value = column.read(table.cell(rows[i], column.place))) {
            values.insert(*value);
        }
    }
    column.offset = values.size() == kMinDistinct ? column.usual : 0.0;
    column.format.overloads.clear();
    column.format.units = unitsConvertibleTo(column.unit);
    if (!column.unit.empty() && column.format.units.empty()) {
        return error(GOSSIP_TEXT("dataset.import.columns: the numbers in the column \"%1\" have a unit that is not a "
                                 "standard one. Remove it from the cells"),
                     {column.name});
    }
    return {};
}

Result<TablePreprocessing> fitTablePreprocessing(const CsvTable& table, const std::vector<FeatureColumn>& columns,
                                                 std::span<const std::size_t> rows, const ImportSpec& options)
{
    TablePreprocessing encoding{formatOf(table), columns};
    for (FeatureColumn& column : encoding.columns) {
        const bool isNumber = column.categories.empty();
        (isNumber ? fitNumbers : fitCategories)(column, table, rows);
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
            const bool isMissing = column.categories.empty() && !column.read(table.cell(row, column.place));
            isImputed.insert(isImputed.end(), column.width(), isMissing);
        }
    }
    return isImputed;
}

/// Counts the non-empty feature cells that the model cannot interpret. A high count suggests that the table was read in
/// the wrong format. Returns the maximum value if it could not be read or lacks a column.
std::size_t countUnknownCells(TablePreprocessing encoding, const Result<CsvTable>& table)
{
    const Result<std::vector<std::size_t>> places = table ? encoding.columnIndicesIn(*table) : table.error();
    if (!places) {
        return std::numeric_limits<std::size_t>::max();
    }
    encoding.adaptDecimalsTo(*table, *places);
    std::size_t unknown = 0;
    for (std::size_t row = 0; row < table->rowCount(); ++row) {
        for (std::size_t i = 0; i < encoding.columns.size(); ++i) {
            const std::vector<std::string>& categories = encoding.columns[i].categories;
            const std::string_view cell = table->cell(row, (*places)[i]);
            const std::optional<double> value = encoding.columns[i].read(cell);
            unknown += cell.empty() || (value && (categories.empty() || *value < double(categories.size()))) ? 0 : 1;
        }
    }
    return unknown;
}

Result<CsvTable> readForPrediction(const TablePreprocessing& encoding, std::span<const std::uint8_t> bytes,
                                   const std::string& source)
{
    TextFormat text = encoding.text;
    text.decimal = "auto";  // See TablePreprocessing::adaptDecimalsTo().
    std::vector<std::string> inputs(encoding.columns.size());
    std::ranges::transform(encoding.columns, inputs.begin(), &FeatureColumn::name);
    Result<CsvTable> table = readCsv(bytes, source, text, inputs);
    const std::size_t unknown = countUnknownCells(encoding, table);
    if (unknown == 0) {
        return table;
    }
    Result<CsvTable> detected = readCsv(bytes, source, {}, inputs);
    // An unreadable first row must not disappear by being taken for a header.
    const bool losesRow = table && detected && encoding.columnIndicesIn(*table) &&
                          detected->rowCount() < table->rowCount() &&
                          !detected->columnNamed(encoding.columns.front().name);
    return !table || (!losesRow && countUnknownCells(encoding, detected) < unknown) ? std::move(detected)
                                                                                    : std::move(table);
}

}  // namespace

Result<void> encodeTableFeatures(Dataset& data, const CsvTable& table, const std::vector<FeatureColumn>& columns,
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
    Result<TablePreprocessing> encoding = fitTablePreprocessing(table, columns, training, options);
    GOSSIP_TRY(encoding);
    // The overloads of this table are not shared, but they are still left out of its samples.
    TablePreprocessing described = *encoding;
    for (std::size_t i = 0; i < described.columns.size() && !options.columns.empty(); ++i) {
        GOSSIP_TRY(makeShareable(described.columns[i], table, training));
        encoding->columns[i].offset = described.columns[i].offset;
    }
    std::vector<std::size_t> places(encoding->columns.size());
    std::ranges::transform(encoding->columns, places.begin(), &FeatureColumn::place);
    data.shape = {int(encoding->width()), 1, 1};
    data.train.values = encoding->encodeRows(table, places, training);
    data.validation.values = encoding->encodeRows(table, places, rowsOf(Split::validation));
    data.test.values = encoding->encodeRows(table, places, rowsOf(Split::test));
    data.isImputed = findImputedValues(*encoding, table, training);
    data.preprocessing = toJson(described);
    return {};
}

Result<PreparedRows> applyTablePreprocessing(std::string_view preprocessing, std::span<const std::uint8_t> bytes,
                                             const std::string& source, const InputStatistics& training)
{
    Result<TablePreprocessing> encoding = parseTablePreprocessing(preprocessing);
    GOSSIP_TRY(encoding);
    const Result<CsvTable> table = readForPrediction(*encoding, bytes, source);
    GOSSIP_TRY(table);
    const Result<std::vector<std::size_t>> places = encoding->columnIndicesIn(*table);
    GOSSIP_TRY(places);
    if (table->rowCount() == 0) {
        return error(GOSSIP_TEXT("%1 has no rows below its header"), {source});
    }
    for (const std::string& name : table->repeatedNames) {
        const auto isInput = [&](const std::string& each) {
            return std::ranges::count(encoding->columns, each, &FeatureColumn::name) > 0;
        };
        if (isInput(name) && !isInput(name + " (2)")) {
            return error(GOSSIP_TEXT("Several columns are called \"%1\"; rename those that the model should not use"),
                         {name});
        }
    }
    encoding->adaptDecimalsTo(*table, *places);
    const std::vector<std::size_t> all = allRows(*table);
    PreparedRows rows;
    for (const DataWarning& warning : table->warnings) {
        rows.notes.push_back(warning.text);
    }
    rows.samples.values = encoding->encodeRows(*table, *places, all);
    rows.samples.labels.assign(all.size(), 0);
    for (const std::size_t row : all) {
        rows.rowNumbers.push_back(table->rowNumber(row));
        RowCheck check = checkRow(*encoding, training, *table, *places, row);
        rows.rejections.push_back(std::move(check.rejection));
        rows.warnings.push_back(std::move(check.warning));
    }
    return rows;
}

}  // namespace gossip::datasets

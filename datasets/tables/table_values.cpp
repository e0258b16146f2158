// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_values.h"

#include "datasets/tables/table_columns.h"
#include "datasets/tables/table_preprocessing.h"

#include <utility>

namespace gossip::datasets {

void encodeTableFeatures(Dataset& data, const CsvTable& table, const std::vector<ColumnReport>& columns,
                         const std::vector<SampleReport>& samples)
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
    TablePreprocessing encoding{formatOf(table), {}};
    std::vector<std::size_t> places;
    for (std::size_t column = 0; column < columns.size(); ++column) {
        const ColumnReport::Role role = columns[column].role;
        if (role == ColumnReport::Role::number || role == ColumnReport::Role::category) {
            encoding.columns.push_back(fitFeatureColumn(table, column, role == ColumnReport::Role::number, training));
            places.push_back(column);
        }
    }
    data.shape = {int(encoding.width()), 1, 1};
    data.train.values = encoding.encodeRows(table, places, training);
    data.validation.values = encoding.encodeRows(table, places, rowsOf(Split::validation));
    data.test.values = encoding.encodeRows(table, places, rowsOf(Split::test));
    data.preprocessing = toJson(encoding);
}

Result<PreparedRows> applyTablePreprocessing(std::string_view preprocessing, std::span<const std::uint8_t> bytes,
                                             const std::string& source)
{
    const Result<TablePreprocessing> encoding = parseTablePreprocessing(preprocessing);
    GOSSIP_TRY(encoding);
    Result<CsvTable> table = readCsv(bytes, source, encoding->text);
    if (const std::size_t unknown = table ? encoding->countUnknownCells(*table) : 0; !table || unknown > 0) {
        Result<CsvTable> autodetected = readCsv(bytes, source);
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

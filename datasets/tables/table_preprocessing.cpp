// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_preprocessing.h"

#include "datasets/common/label_names.h"
#include "datasets/io/json_numbers.h"
#include "datasets/tables/csv_table.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cmath>
#include <limits>
#include <numeric>

namespace gossip::datasets {

namespace {

using Json = nlohmann::ordered_json;

Json featureColumnToJson(const FeatureColumn& column)
{
    Json document{{"name", column.name}};
    if (!column.isNumeric()) {
        document["categories"] = column.categories;
        document["others"] = column.hasOthers;
    }
    if (column.offset != 0.0) {
        document["offset"] = column.offset;
    }
    document["usual"] = column.usual;
    return document;
}

/// Throws if a field is missing or has the wrong type.
FeatureColumn featureColumnFromJson(const Json& document)
{
    return {.name = document.at("name").get<std::string>(),
            .categories = document.value("categories", std::vector<std::string>()),
            .hasOthers = document.value("others", false),
            .usual = document.at("usual").get<double>(),
            .offset = document.value("offset", 0.0)};
}

bool isValidFeatureColumn(const FeatureColumn& column)
{
    // encode() converts a number minus the offset to a float. The factor of 2 leaves room for the number of any cell.
    const bool fitsInFloat =
        std::abs(column.usual) + std::abs(column.offset) <= double(std::numeric_limits<float>::max()) / 2.0;
    if (column.isNumeric()) {
        return fitsInFloat;
    }
    const bool areCategoriesValid =
        column.categories.size() <= kMaxProducts && std::ranges::is_sorted(column.categories);
    const bool isUsualAnIndex = column.usual >= 0.0 && column.usual < double(column.width());
    return fitsInFloat && areCategoriesValid && isUsualAnIndex;
}

/// Returns nullopt if \p json is malformed or does not describe a table.
std::optional<TablePreprocessing> tablePreprocessingFromJson(std::string_view json)
try {
    constexpr std::size_t kMaxJsonBytes = std::size_t{1} << 26U;
    const Json document = Json::parse(json.substr(0, kMaxJsonBytes));
    if (document.at("kind") != "table") {
        return std::nullopt;
    }
    TablePreprocessing preprocessing;
    preprocessing.decimal = document.value("decimal", ".") == "," ? "," : ".";
    preprocessing.siteColumn = document.value("site_column", "");
    preprocessing.productColumn = document.value("product_column", "");
    preprocessing.labelColumn = document.value("label_column", "");
    if (document.contains("header_row")) {
        preprocessing.headerRow = int(std::min<std::uint64_t>(jsonUnsigned(document["header_row"]), kMaxCsvRows));
    }
    for (const Json& column : document.at("columns")) {
        preprocessing.columns.push_back(featureColumnFromJson(column));
    }
    return preprocessing;
} catch (const Json::exception&) {
    return std::nullopt;
}

bool areValidFeatureColumns(const std::vector<FeatureColumn>& columns)
{
    return !columns.empty() && columns.size() <= kMaxCsvColumns && std::ranges::all_of(columns, isValidFeatureColumn);
}

}  // namespace

bool isMissingCell(std::string_view cell, Column::Role role)
{
    return role == Column::Role::number ? isBlank(cell) : cell.empty();
}

bool isErrorCode(double number)
{
    constexpr std::array kCodes{999.0, 999.9, 999.99, 9999.0, 9999.9, 99999.0, 999999.0, 32767.0, 32768.0, 65535.0};
    return std::ranges::find(kCodes, std::abs(number)) != kCodes.end();
}

std::optional<double> FeatureColumn::read(std::string_view cell, std::string_view decimal) const
{
    // An empty cell of a category takes this branch too, because it is no number and so gives nullopt.
    if (isNumeric() || cell.empty()) {
        return parsePlainNumber(cell, decimal);
    }
    return double(std::ranges::find(categories, cell) - categories.begin());
}

void FeatureColumn::encode(std::optional<double> value, std::vector<float>& values) const
{
    if (isNumeric()) {
        values.push_back(float(value.value_or(usual) - offset));
        return;
    }
    // Without a slot for others, an unknown category is encoded as all zeros.
    for (std::size_t slot = 0; slot < width(); ++slot) {
        values.push_back(double(slot) == value.value_or(usual) ? 1.0F : 0.0F);
    }
}

std::size_t TablePreprocessing::width() const
{
    return std::accumulate(columns.begin(), columns.end(), std::size_t{0},
                           [](std::size_t sum, const FeatureColumn& column) { return sum + column.width(); });
}

std::string toJson(const TablePreprocessing& preprocessing)
{
    Json document{{"kind", "table"}, {"decimal", preprocessing.decimal}, {"header_row", preprocessing.headerRow}};
    for (const FeatureColumn& column : preprocessing.columns) {
        document["columns"].push_back(featureColumnToJson(column));
    }
    if (!preprocessing.siteColumn.empty()) {
        document["site_column"] = preprocessing.siteColumn;
    }
    if (!preprocessing.productColumn.empty()) {
        document["product_column"] = preprocessing.productColumn;
    }
    if (!preprocessing.labelColumn.empty()) {
        document["label_column"] = preprocessing.labelColumn;
    }
    return document.dump();
}

Result<TablePreprocessing> parseTablePreprocessing(std::string_view json)
{
    std::optional<TablePreprocessing> preprocessing = tablePreprocessingFromJson(json);
    if (!preprocessing || !areValidFeatureColumns(preprocessing->columns)) {
        return error(GOSSIP_TEXT(
            "The model has no valid column information; it was not trained on a table, or has been modified"));
    }
    return std::move(*preprocessing);
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/table_preprocessing.h"

#include "datasets/io/json_numbers.h"

#include <gossip/core/utf8.h>

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <numeric>

namespace gossip::datasets {

namespace {

using Json = nlohmann::ordered_json;

constexpr std::size_t kMaxShownNameLength = 60;
constexpr std::size_t kMaxPreprocessingJsonBytes = std::size_t{1} << 26U;

Json featureColumnToJson(const FeatureColumn& column, bool hasPlace, const std::string& decimal)
{
    Json document{{"name", column.name}};
    if (hasPlace) {
        document["place"] = column.place;
    }
    if (!column.categories.empty()) {
        document["categories"] = column.categories;
        document["others"] = column.hasOthers;
    } else {
        document["units"] = column.format.units;
        if (!column.unit.empty()) {
            document["unit"] = column.unit;
        }
        if (const std::string own(1, column.format.decimal); decimal != "auto" && own != decimal) {
            document["decimal"] = own;
        }
        if (column.offset != 0.0) {
            document["offset"] = column.offset;
        }
        if (!column.format.overloads.empty()) {
            document["overloads"] = column.format.overloads;
        }
    }
    if (column.isPartOfLabel) {
        document["part_of_label"] = true;
    }
    document["usual"] = column.usual;
    return document;
}

/// Throws if a field is missing or has the wrong type.
FeatureColumn featureColumnFromJson(const Json& document, const std::string& decimal)
{
    FeatureColumn column;
    document.at("name").get_to(column.name);
    column.place = document.contains("place") ? jsonUnsigned(document["place"]) : 0;
    document.at("usual").get_to(column.usual);
    if (document.contains("categories")) {
        document["categories"].get_to(column.categories);
        document.at("others").get_to(column.hasOthers);
    }
    column.format.units = document.value("units", std::map<std::string, double>());
    column.format.decimal = document.value("decimal", decimal) == "," ? ',' : '.';
    column.format.overloads = document.value("overloads", std::vector<double>());
    column.unit = document.value("unit", "");
    column.offset = document.value("offset", 0.0);
    column.isPartOfLabel = document.value("part_of_label", false);
    return column;
}

TextFormat textFormatFromJson(const Json& document)
{
    TextFormat text;
    const Json& fields = document.at("text");
    fields.at("encoding").get_to(text.encoding);
    fields.at("separator").get_to(text.separator);
    fields.at("decimal").get_to(text.decimal);
    fields.at("header").get_to(text.header);
    return text;
}

bool isValidFeatureColumn(const FeatureColumn& column)
{
    const bool isNumber = column.categories.empty();
    return column.place < kMaxCsvColumns && column.categories.size() <= kMaxCategories &&
           std::is_sorted(column.categories.begin(), column.categories.end()) &&
           std::abs(column.usual) + std::abs(column.offset) <= double(std::numeric_limits<float>::max()) &&
           (isNumber || (column.usual >= 0.0 && column.usual < double(column.width())));
}

}  // namespace

std::optional<double> FeatureColumn::read(std::string_view cell) const
{
    if (cell.empty()) {
        return std::nullopt;
    }
    if (categories.empty()) {
        const Measurement number = format.read(cell);
        return number.hasValue() ? std::optional(number.value) : std::nullopt;
    }
    const auto found = std::lower_bound(categories.begin(), categories.end(), cell);
    return double(found != categories.end() && *found == cell ? std::size_t(found - categories.begin())
                                                              : categories.size());
}

std::size_t TablePreprocessing::width() const
{
    return std::accumulate(columns.begin(), columns.end(), std::size_t{0},
                           [](std::size_t sum, const FeatureColumn& column) { return sum + column.width(); });
}

Result<std::vector<std::size_t>> TablePreprocessing::columnIndicesIn(const CsvTable& table) const
{
    std::vector<std::size_t> places;
    for (const FeatureColumn& column : columns) {
        const std::optional<std::size_t> place = !hasPlaces || (table.hasHeader && text.header != "no")
                                                     ? table.columnNamed(column.name)
                                                     : std::optional(column.place);
        if (!place || *place >= table.columns.size()) {
            return error(GOSSIP_TEXT("The column \"%1\" is missing; the model was trained with it"),
                         {truncateForDisplay(column.name, kMaxShownNameLength)});
        }
        places.push_back(*place);
    }
    return places;
}

void TablePreprocessing::adaptDecimalsTo(const CsvTable& table, std::span<const std::size_t> places)
{
    const auto isProven = [&](std::size_t i) {
        return columns[i].categories.empty() && table.decimalOf(places[i]).basis == ColumnDecimal::Basis::proven;
    };
    // Cells such as 50,125 prove nothing, but only one of their readings is of the size that training has seen.
    std::ptrdiff_t votes = 0;
    for (std::size_t i = 0; i < columns.size(); ++i) {
        const FeatureColumn& column = columns[i];
        NumberFormat suggested = column.format;
        suggested.decimal = table.decimalOf(places[i]).separator;
        if (!column.categories.empty() || column.usual == 0.0 || suggested.decimal == column.format.decimal) {
            continue;
        }
        const auto distance = [&column](double value) { return std::abs(std::log(std::abs(value / column.usual))); };
        for (std::size_t row = 0; row < table.rowCount(); ++row) {
            const Measurement trained = column.format.read(table.cell(row, places[i]));
            const Measurement other = suggested.read(table.cell(row, places[i]));
            if (trained.hasValue() && other.hasValue() && trained.value != other.value) {
                votes += distance(other.value) < distance(trained.value) ? 1 : -1;
            }
        }
    }
    bool isWrittenDifferently = text.decimal == "auto" || votes > 0;
    for (std::size_t i = 0; i < columns.size(); ++i) {
        isWrittenDifferently =
            isWrittenDifferently || (isProven(i) && table.decimalOf(places[i]).separator != columns[i].format.decimal);
    }
    for (std::size_t i = 0; i < columns.size() && isWrittenDifferently; ++i) {
        columns[i].format.decimal = table.decimalOf(places[i]).separator;
    }
}

std::vector<float> TablePreprocessing::encodeRows(const CsvTable& table, std::span<const std::size_t> places,
                                                  std::span<const std::size_t> rows) const
{
    std::vector<float> values(rows.size() * width(), 0.0F);
    float* sample = values.data();
    for (const std::size_t row : rows) {
        for (std::size_t i = 0; i < columns.size(); ++i) {
            const FeatureColumn& column = columns[i];
            const double value = column.read(table.cell(row, places[i])).value_or(column.usual);
            if (column.categories.empty()) {
                *sample = float(value - column.offset);
            } else if (value < double(column.width())) {  // An unseen category is encoded as all zeros.
                sample[std::size_t(value)] = 1.0F;
            }
            sample += column.width();
        }
    }
    return values;
}

std::string toJson(const TablePreprocessing& preprocessing)
{
    Json columns = Json::array();
    for (const FeatureColumn& column : preprocessing.columns) {
        columns.push_back(featureColumnToJson(column, preprocessing.hasPlaces, preprocessing.text.decimal));
    }
    const Json text{{"encoding", preprocessing.text.encoding},
                    {"separator", preprocessing.text.separator},
                    {"decimal", preprocessing.text.decimal},
                    {"header", preprocessing.text.header}};
    return Json{{"kind", "table"}, {"text", text}, {"columns", std::move(columns)}}.dump();
}

Result<TablePreprocessing> parseTablePreprocessing(std::string_view json)
{
    TablePreprocessing preprocessing;
    try {
        if (json.size() <= kMaxPreprocessingJsonBytes) {
            const Json document = Json::parse(json);
            if (document.at("kind") == "table") {
                preprocessing.text = textFormatFromJson(document);
                for (const Json& column : document.at("columns")) {
                    preprocessing.columns.push_back(featureColumnFromJson(column, preprocessing.text.decimal));
                    preprocessing.hasPlaces = preprocessing.hasPlaces && column.contains("place");
                }
            }
        }
    } catch (const Json::exception&) {
        preprocessing.columns.clear();
    }
    if (preprocessing.columns.empty() || preprocessing.columns.size() > kMaxCsvColumns ||
        !std::all_of(preprocessing.columns.begin(), preprocessing.columns.end(), isValidFeatureColumn)) {
        return error(GOSSIP_TEXT(
            "The model has no valid column information; it was not trained on a table, or has been modified"));
    }
    return preprocessing;
}

}  // namespace gossip::datasets

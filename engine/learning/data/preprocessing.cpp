// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/preprocessing.h"

#include "engine/core/json/json_numbers.h"
#include "engine/core/spec/import_spec.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

namespace gossip {

namespace {

template <class E>
std::optional<E> enumeratorIn(const nlohmann::json& name)
{
    if (!name.is_string()) {
        return std::nullopt;
    }
    return enumFromName<E>(name.get<std::string>());
}

/// Whole numbers are written without a decimal point.
nlohmann::json levelToJson(double level)
{
    if (level == std::round(level)) {
        return std::llround(level);
    }
    return level;
}

nlohmann::json imagePreprocessingToJson(const ImagePreprocessing& settings)
{
    nlohmann::json document{{"kind", "images"},
                            {"height", settings.shape.height},
                            {"width", settings.shape.width},
                            {"colour", settings.shape.channels == 1 ? "grey" : "rgb"},
                            {"fit", nameOf(settings.fit)},
                            {"range", {levelToJson(settings.levels.black), levelToJson(settings.levels.white)}}};
    for (const PixelType type : settings.types) {
        document["pixel_types"].push_back(nameOf(type));
    }
    if (settings.hasMissingPixels) {
        document["missing_pixels"] = true;
    }
    if (const ImageArea& crop = settings.crop; !crop.isWhole()) {
        document["crop"] = {crop.left, crop.top, crop.right, crop.bottom};
    }
    return document;
}

bool isValidImagePreprocessing(const ImagePreprocessing& settings)
{
    const auto [black, white] = settings.levels;
    const bool hasValidLevels = -kMaxPixelValue <= black && black < white && white <= kMaxPixelValue;
    return hasValidSides(settings.shape) && hasValidLevels && settings.crop.isValid();
}

/// Throws if a field is missing or has the wrong type.
ImagePreprocessing imagePreprocessingFromJson(const nlohmann::json& document)
{
    ImagePreprocessing settings;
    settings.shape.channels = document.at("colour") == "rgb" ? 3 : 1;
    settings.shape.height = int(jsonUnsigned(document.at("height")));
    settings.shape.width = int(jsonUnsigned(document.at("width")));
    settings.fit = enumeratorIn<ImportFit>(document.at("fit")).value_or(settings.fit);
    settings.levels = {document.at("range").at(0).get<double>(), document.at("range").at(1).get<double>()};
    for (const nlohmann::json& name : document.value("pixel_types", nlohmann::json::array())) {
        if (const std::optional<PixelType> type = enumeratorIn<PixelType>(name)) {
            settings.types.insert(*type);
        }
    }
    settings.hasMissingPixels = document.value("missing_pixels", false);
    const auto [left, top, right, bottom] = document.value("crop", std::array{0.0, 0.0, 1.0, 1.0});
    settings.crop = {left, top, right, bottom};
    return settings;
}

nlohmann::ordered_json featureColumnToJson(const FeatureColumn& column)
{
    nlohmann::ordered_json document{{"name", column.name}};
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
FeatureColumn featureColumnFromJson(const nlohmann::json& document)
{
    return {.name = document.at("name").get<std::string>(),
            .categories = document.value("categories", std::vector<std::string>()),
            .hasOthers = document.value("others", false),
            .usual = document.at("usual").get<double>(),
            .offset = document.value("offset", 0.0)};
}

bool isValidFeatureColumn(const FeatureColumn& column)
{
    // encodeCell() converts a number minus the offset to a float. The factor of 2 leaves room for the number of any
    // cell.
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

nlohmann::ordered_json tablePreprocessingToJson(const TablePreprocessing& table)
{
    nlohmann::ordered_json document{{"kind", "table"}, {"decimal", table.decimal}, {"header_row", table.headerRow}};
    for (const FeatureColumn& column : table.columns) {
        document["columns"].push_back(featureColumnToJson(column));
    }
    if (!table.siteColumn.empty()) {
        document["site_column"] = table.siteColumn;
    }
    if (!table.productColumn.empty()) {
        document["product_column"] = table.productColumn;
    }
    if (!table.labelColumn.empty()) {
        document["label_column"] = table.labelColumn;
    }
    return document;
}

/// Throws if a field is missing or has the wrong type.
TablePreprocessing tablePreprocessingFromJson(const nlohmann::json& document)
{
    TablePreprocessing table;
    table.decimal = document.value("decimal", ".") == "," ? "," : ".";
    table.siteColumn = document.value("site_column", "");
    table.productColumn = document.value("product_column", "");
    table.labelColumn = document.value("label_column", "");
    if (document.contains("header_row")) {
        table.headerRow = int(std::min<std::uint64_t>(jsonUnsigned(document["header_row"]), kMaxCsvRows));
    }
    for (const nlohmann::json& column : document.at("columns")) {
        table.columns.push_back(featureColumnFromJson(column));
    }
    return table;
}

bool areValidFeatureColumns(const std::vector<FeatureColumn>& columns)
{
    return !columns.empty() && columns.size() <= kMaxCsvColumns && std::ranges::all_of(columns, isValidFeatureColumn);
}

}  // namespace

ImagePreprocessing defaultPreprocessing(const ImageShape& shape)
{
    return {.shape = shape, .types = {PixelType::uint8}};
}

std::size_t TablePreprocessing::width() const
{
    return std::accumulate(columns.begin(), columns.end(), std::size_t{0},
                           [](std::size_t sum, const FeatureColumn& column) { return sum + column.width(); });
}

std::string toJson(const Preprocessing& preprocessing)
{
    if (const TablePreprocessing* table = preprocessing.table()) {
        return tablePreprocessingToJson(*table).dump();
    }
    if (const ImagePreprocessing* images = preprocessing.images()) {
        return imagePreprocessingToJson(*images).dump();
    }
    return {};
}

std::optional<Preprocessing> parsePreprocessing(std::string_view json)
try {
    constexpr std::size_t kMaxJsonBytes = std::size_t{1} << 26U;
    if (json.empty()) {
        return Preprocessing();
    }
    const nlohmann::json document = nlohmann::json::parse(json.substr(0, kMaxJsonBytes));
    if (document.at("kind") == "table") {
        const TablePreprocessing table = tablePreprocessingFromJson(document);
        if (areValidFeatureColumns(table.columns)) {
            return Preprocessing{table};
        }
        return std::nullopt;
    }
    // The settings must serialize to the same document, which rejects unknown, misspelled and rounded values.
    const ImagePreprocessing images = imagePreprocessingFromJson(document);
    if (isValidImagePreprocessing(images) && imagePreprocessingToJson(images) == document) {
        return Preprocessing{images};
    }
    return std::nullopt;
} catch (const nlohmann::json::exception&) {
    return std::nullopt;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/odd_cells.h"

#include "datasets/tables/formats/row_words.h"

#include <gossip/core/string_utils.h>
#include <gossip/core/utf8.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace gossip::datasets {

namespace {

enum class Oddity { text, overload, otherUnit, limit, converted, withoutUnit, outlier };

/// One text per Oddity. %1 is the column, %2 the number of cells, %3 examples, %4 their rows and %5 the unit.
constexpr std::array kOddityTexts{
    GOSSIP_TEXT("In the column \"%1\", cells that are not numbers count as empty: %2, such as %3 (row %4)"),
    GOSSIP_TEXT("In the column \"%1\", overload or error codes count as empty: %2, such as %3 (row %4)"),
    GOSSIP_TEXT("In the column \"%1\", cells in a unit that cannot be converted count as empty: %2, such as %3 (row "
                "%4). Write the whole column in one unit"),
    GOSSIP_TEXT("In the column \"%1\", limits count as the number that they name: %2, such as %3 (row %4)"),
    GOSSIP_TEXT("In the column \"%1\", cells in other units are converted to %5: %2, such as %3 (row %4)"),
    GOSSIP_TEXT("In the column \"%1\", numbers without a unit are taken to be in %5: %2, such as %3 (row %4). If that "
                "is wrong, write the whole column in one unit"),
    GOSSIP_TEXT("In the column \"%1\", extreme outliers are kept, and they hide the differences between the other "
                "values: %2, such as %3 (row %4). If they are not real measurements, correct or empty these cells")};

std::optional<Oddity> oddityOf(const Measurement& cell, const DetectedFormat& detected)
{
    switch (cell.kind) {
    case Measurement::Kind::missing:
        return std::nullopt;
    case Measurement::Kind::text:
        return Oddity::text;
    case Measurement::Kind::overload:
        return Oddity::overload;
    case Measurement::Kind::otherUnit:
        return Oddity::otherUnit;
    case Measurement::Kind::limit:
        return Oddity::limit;
    case Measurement::Kind::number:
        break;
    }
    if (std::ranges::binary_search(detected.outliers, cell.value)) {
        return Oddity::outlier;
    }
    if (cell.unit == detected.unit || (cell.unit.empty() && cell.value == 0.0)) {
        return std::nullopt;
    }
    return cell.unit.empty() ? Oddity::withoutUnit : Oddity::converted;
}

DataWarning describeOddCells(const LabeledRows& samples, std::size_t column, const std::string& unit, Oddity oddity,
                             std::vector<std::size_t> rows)
{
    constexpr std::size_t kExamples = 3;
    constexpr std::size_t kMaxExampleLength = 30;
    std::vector<std::string> examples;
    std::string numbers;
    for (std::size_t i = 0; i < rows.size() && examples.size() < kExamples; ++i) {
        std::string cell = truncateForDisplay(samples.table.cell(rows[i], column), kMaxExampleLength);
        const bool isNew = std::ranges::count(examples, cell) == 0;
        if (isNew || i < kExamples) {
            numbers += (i == 0 ? "" : ", ") + std::to_string(samples.table.rowNumber(rows[i]));
        }
        if (isNew) {
            examples.push_back(std::move(cell));
        }
    }
    // Losing one value in twenty is tolerable. A doubtful unit or scale is not.
    const bool isSerious = oddity == Oddity::text || oddity == Oddity::overload
                               ? rows.size() * 20 > samples.rows.size()
                               : oddity != Oddity::limit && oddity != Oddity::converted;
    LocalizedText text{
        kOddityTexts[std::size_t(oddity)],
        {samples.table.columns[column], std::to_string(rows.size()), formatNameList(examples), numbers, unit}};
    return {DataWarning::Kind::oddCells, isSerious, std::move(text), std::move(rows)};
}

/// \param lost  For each class, the number of cells that count as empty.
std::optional<DataWarning> findClassOfLostCells(const LabeledRows& samples, std::size_t column,
                                                const std::vector<std::size_t>& lost)
{
    constexpr double kMinShare = 0.8;
    const double minEvidence = std::log(200.0);
    std::size_t all = 0;
    for (const std::size_t count : lost) {
        all += count;
    }
    if (all == 0) {
        return std::nullopt;
    }
    const auto label = std::size_t(std::ranges::max_element(lost) - lost.begin());
    const double share = double(lost[label]) / double(all);
    const double chance = double(std::ranges::count(samples.labels, label)) / double(samples.labels.size());
    if (share < kMinShare || share <= chance || double(all) * bernoulliDivergence(share, chance) < minEvidence) {
        return std::nullopt;
    }
    return DataWarning{
        DataWarning::Kind::oddCells,
        true,
        {GOSSIP_TEXT("In the column \"%1\", %2 of the %3 cells that count as empty belong to the class \"%4\". They "
                     "carry information that the model does not get: write them as a limit, such as >100, or add a "
                     "column that marks them"),
         {samples.table.columns[column], std::to_string(lost[label]), std::to_string(all), samples.classNames[label]}}};
}

/// A column called "unit" may also name machines, such as A and B or U1 and U2, and single letters may be grades.
bool holdsUnits(const std::string& name, const std::vector<std::string>& values)
{
    const bool areKnown = std::ranges::all_of(values, [](const std::string& value) {
        return isColumnAnnotation(value) || !unitsConvertibleTo(value).empty();
    });
    const bool areWords = std::ranges::any_of(values, [](const std::string& value) {
        return value.size() > 1 && value.find_first_of("0123456789 ") == std::string::npos;
    });
    const std::string lower = toLowerAscii(name);
    const bool isNamed =
        lower.ends_with("unit") || lower.ends_with("units") || lower.ends_with("単位") || lower == "uom";
    return isNamed ? areKnown || areWords : areKnown && areWords;
}

using RowsByUnit = std::map<std::string_view, std::vector<std::size_t>>;

/// Returns true if most numbers of one unit are clearly larger than most numbers of another.
bool changesWithUnit(const CsvTable& table, const FeatureColumn& feature, const RowsByUnit& rowsByUnit)
{
    constexpr double kMinRatio = 1.3;
    std::vector<double> lows;
    std::vector<double> highs;
    for (const auto& [unit, rows] : rowsByUnit) {
        std::vector<double> sizes;
        for (const std::size_t row : rows) {
            if (const double value = feature.read(table.cell(row, feature.place)).value_or(0.0); value != 0.0) {
                sizes.push_back(std::abs(value));
            }
        }
        if (!sizes.empty()) {
            std::ranges::sort(sizes);
            lows.push_back(sizes[sizes.size() / 4]);
            highs.push_back(sizes[sizes.size() * 3 / 4]);
        }
    }
    return !lows.empty() && std::ranges::max(lows) > kMinRatio * std::ranges::min(highs);
}

}  // namespace

std::optional<DataWarning> findMixedUnits(const LabeledRows& samples, std::size_t column,
                                          std::span<const FeatureColumn> features)
{
    RowsByUnit rowsByUnit;
    std::vector<std::string> units;
    for (const std::size_t row : samples.rows) {
        if (const std::string_view unit = samples.table.cell(row, column); !unit.empty()) {
            if (!rowsByUnit.contains(unit)) {
                units.emplace_back(unit);
            }
            rowsByUnit[unit].push_back(row);
        }
    }
    const std::string& name = samples.table.columns[column];
    if (units.size() < 2 || !holdsUnits(name, units)) {
        return std::nullopt;
    }
    std::vector<std::string> changing;
    for (const FeatureColumn& feature : features) {
        if (feature.categories.empty() && changesWithUnit(samples.table, feature, rowsByUnit)) {
            changing.push_back(feature.name);
        }
    }
    if (changing.empty()) {
        return std::nullopt;
    }
    return DataWarning{
        DataWarning::Kind::oddCells,
        true,
        {GOSSIP_TEXT("The column \"%1\" names several units (%2), and the numbers in %3 change with them. They are not "
                     "converted, so they cannot be compared. Convert all rows to one unit"),
         {name, formatNameList(units), formatNameList(changing)}}};
}

std::vector<DataWarning> findOddCells(const LabeledRows& samples, std::size_t column, const DetectedFormat& detected)
{
    std::array<std::vector<std::size_t>, kOddityTexts.size()> rows;
    std::vector<std::size_t> lost(samples.classNames.size());
    for (std::size_t i = 0; i < samples.rows.size(); ++i) {
        const Measurement cell = detected.format.read(samples.table.cell(samples.rows[i], column));
        if (const std::optional<Oddity> oddity = oddityOf(cell, detected)) {
            rows[std::size_t(*oddity)].push_back(samples.rows[i]);
            lost[samples.labels[i]] += cell.hasValue() ? 0 : 1;
        }
    }
    std::vector<DataWarning> warnings;
    const std::string& name = samples.table.columns[column];
    if (samples.table.decimalOf(column).basis == ColumnDecimal::Basis::ambiguous) {
        warnings.push_back({DataWarning::Kind::ambiguous,
                            true,
                            {GOSSIP_TEXT("The numbers in the column \"%1\" can be read in two ways, and \"%2\" is used "
                                         "as the decimal separator. Confirm or change it with dataset.import.decimal"),
                             {name, std::string(1, detected.format.decimal)}}});
    }
    if (!detected.unit.empty()) {
        warnings.push_back({DataWarning::Kind::assumed,
                            false,
                            {GOSSIP_TEXT("The column \"%1\" is read as numbers in %2"), {name, detected.unit}}});
    }
    for (std::size_t oddity = 0; oddity < rows.size(); ++oddity) {
        if (!rows[oddity].empty()) {
            warnings.push_back(
                describeOddCells(samples, column, detected.unit, Oddity(oddity), std::move(rows[oddity])));
        }
    }
    if (std::optional<DataWarning> warning = findClassOfLostCells(samples, column, lost)) {
        warnings.push_back(std::move(*warning));
    }
    return warnings;
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
// Implements encodeTable() of table_source.h.
#include "datasets/tables/table_preprocessing.h"
#include "datasets/tables/table_source.h"
#include "engine/core/spec/import_spec.h"
#include "engine/core/text/string_utils.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>
#include <utility>

namespace gossip::datasets {

namespace {

/// Returns the rows of a split in the order of Sample::indexInSplit.
std::vector<std::size_t> rowsInSplit(std::span<const Sample> samples, Split split)
{
    std::vector<std::size_t> found;
    for (std::size_t row = 0; row < samples.size(); ++row) {
        if (samples[row].split == split) {
            found.push_back(row);
        }
    }
    std::ranges::stable_sort(found, {}, [samples](std::size_t row) { return samples[row].indexInSplit; });
    return found;
}

/// Reorders \p numbers.
double medianOfCells(std::vector<double>& numbers)
{
    if (numbers.empty()) {
        return 0.0;
    }
    const auto upper = numbers.begin() + std::ssize(numbers) / 2;
    std::ranges::nth_element(numbers, upper);
    return numbers.size() % 2 == 1 ? *upper : (*std::max_element(numbers.begin(), upper) + *upper) / 2.0;
}

/// Sets the fill value of a numeric column, and an offset if its numbers are too close together for a float.
void fitNumbers(FeatureColumn& feature, std::vector<double> numbers, const ImportSpec& options)
{
    constexpr double kMinRelativeSpread = 1e-5;  // About a hundred steps of a float.
    constexpr std::size_t kMinShared = 11;       // An offset from fewer values would reveal a cell to other sites.
    const double median = medianOfCells(numbers);
    const auto given = options.fill.find(feature.name);
    feature.usual = given == options.fill.end() ? median : given->second;
    double distances = 0.0;
    for (const double number : numbers) {
        distances += std::abs(number - median);
    }
    const bool isSpreadEnough = distances >= kMinRelativeSpread * std::abs(median) * double(numbers.size());
    if (distances == 0.0 || isSpreadEnough) {
        return;
    }
    // Listed columns mean that several sites may share the encoding, so one site's own median cannot be the offset.
    if (options.columns.empty()) {
        feature.offset = median;
    } else if (std::set(numbers.begin(), numbers.end()).size() >= kMinShared) {
        feature.offset = feature.usual;  // All sites agree on it.
    }
}

/// Returns the most frequent values first, in the form of ImportSpec::categories.
std::vector<std::string> frequentCategories(const std::map<std::string, std::size_t>& counts, std::size_t limit)
{
    std::vector<std::string> names;
    for (const auto& [name, count] : counts) {
        names.push_back(name);
    }
    std::ranges::stable_sort(names, std::greater<>(), [&counts](const std::string& name) { return counts.at(name); });
    // A column that is empty in the training rows gets the empty string as its only category.
    names.resize(std::clamp<std::size_t>(names.size(), 1, limit));
    return names;
}

/// Sets the categories of a column: those that the settings list, or else the \p limit most frequent ones. The first of
/// them becomes the fill value.
Result<void> fitCategories(FeatureColumn& feature, const std::map<std::string, std::size_t>& counts, std::size_t limit,
                           const ImportSpec& options)
{
    const auto listed =
        std::ranges::find_if(options.categories, [&](const auto& each) { return each.first == feature.name; });
    std::vector<std::string>& names = feature.categories;
    if (listed != options.categories.end()) {
        names = listed->second;
        const std::size_t wildcards = std::erase(names, kOtherCategories);
        feature.hasOthers = wildcards > 0;
    } else {
        names = frequentCategories(counts, limit);
        feature.hasOthers = counts.size() > names.size();
    }
    const std::string usual = names.front();
    std::ranges::sort(names);
    feature.usual = double(std::ranges::find(names, usual) - names.begin());
    std::vector<std::string> unlisted;
    for (const auto& [name, count] : counts) {
        if (!feature.hasOthers && !std::ranges::binary_search(names, name)) {
            unlisted.push_back(name);
        }
    }
    if (!unlisted.empty()) {
        return error(GOSSIP_TEXT("dataset.import.categories: the column \"%1\" also has %2. List these too, or add "
                                 "\"*\" for all other values"),
                     {feature.name, formatNameList(unlisted)});
    }
    return {};
}

Result<FeatureColumn> fitFeature(const TableRows& rows, std::span<const std::size_t> training, std::size_t column,
                                 Column::Role role, const ImportSpec& options)
{
    FeatureColumn feature{rows.columns()[column]};
    if (role == Column::Role::number) {
        std::vector<double> numbers;
        for (const std::size_t row : training) {
            if (const std::optional<double> number = rows.number(row, column)) {
                numbers.push_back(*number);
            }
        }
        fitNumbers(feature, std::move(numbers), options);
        return feature;
    }
    std::map<std::string, std::size_t> counts;
    for (const std::size_t row : training) {
        ++counts[std::string(rows.cell(row, column))];
    }
    counts.erase("");
    const std::size_t limit = role == Column::Role::product ? kMaxProducts : kMaxCategories;
    GOSSIP_TRY(fitCategories(feature, counts, limit, options));
    return feature;
}

/// Decides how rows are encoded. The result has one column for each of ColumnRoles::features(), in that order.
Result<TablePreprocessing> fitTablePreprocessing(const TableRows& rows, const ColumnRoles& roles,
                                                 const ImportSpec& options, std::span<const Sample> samples,
                                                 const LoadProgress& progress)
{
    // With listed columns, several sites share the description, so it must hold nothing that is found in one file.
    const bool isShared = !options.columns.empty();
    const TextFormat& format = isShared ? options.text : rows.firstFile().table.format;
    TablePreprocessing encoding;
    encoding.decimal = format.decimal == "," ? "," : ".";
    encoding.headerRow = std::max(format.headerRow, 1);
    const std::optional<std::size_t> site = roles.find(Column::Role::site);
    if (site && (!isShared || !options.siteColumn.empty())) {
        encoding.siteColumn = rows.columns()[*site];
    }
    if (!isShared || !options.labelColumn.empty()) {
        encoding.labelColumn = rows.columns()[*roles.find(Column::Role::label)];
    }
    const std::optional<std::size_t> product = roles.find(Column::Role::product);
    if (product) {
        encoding.productColumn = rows.columns()[*product];
    }
    const std::vector<std::size_t> training = rowsInSplit(samples, Split::training);
    // A study trains on the test rows too, and a rare product must keep its name there.
    std::vector<std::size_t> testAndTraining = rowsInSplit(samples, Split::test);
    testAndTraining.insert(testAndTraining.end(), training.begin(), training.end());
    for (const std::size_t column : roles.features(options)) {
        GOSSIP_TRY(reportProgress(progress, double(column) / double(roles.columns.size())));
        const std::vector<std::size_t>& fitted = column == product ? testAndTraining : training;
        GOSSIP_TRY_ASSIGN(FeatureColumn feature, fitFeature(rows, fitted, column, roles.columns[column].role, options));
        encoding.columns.push_back(std::move(feature));
    }
    return encoding;
}

/// Appends the encoded inputs of the rows \p wanted to \p set.
void appendEncodedRows(LabeledSamples& set, const std::vector<std::size_t>& wanted, const TableRows& rows,
                       const ColumnRoles& roles, const ImportSpec& options, const TablePreprocessing& encoding)
{
    const std::vector<std::size_t> features = roles.features(options);
    const std::optional<std::size_t> product = roles.find(Column::Role::product);
    set.origins.resize(wanted.size());
    set.values.reserve(wanted.size() * encoding.width());
    for (std::size_t sample = 0; sample < wanted.size(); ++sample) {
        const std::size_t row = wanted[sample];
        SampleOrigin& origin = set.origins[sample];
        const std::size_t firstValue = set.values.size();
        for (std::size_t i = 0; i < features.size(); ++i) {
            const FeatureColumn& feature = encoding.columns[i];
            const std::optional<double> value =
                readCell(feature, rows.cell(row, features[i]), rows.number(row, features[i]));
            if (feature.isNumeric() && !value) {
                origin.imputedInputs.push_back(std::uint32_t(set.values.size() - firstValue));
            }
            encodeCell(feature, value, set.values);
            if (features[i] == product) {
                origin.product = std::uint16_t(value.value_or(feature.usual));
            }
        }
    }
}

}  // namespace

Result<void> encodeTable(Dataset& data, const AnalyzedTable& table, const DatasetSpec& spec,
                         std::span<const Sample> samples, const LoadProgress& progress)
{
    const ImportSpec& options = *spec.import;
    const TableRows& rows = table.rows;
    const ColumnRoles& roles = table.roles;
    GOSSIP_TRY_ASSIGN(const TablePreprocessing encoding,
                      fitTablePreprocessing(rows, roles, options, samples, progress));
    appendEncodedRows(data.train, rowsInSplit(samples, Split::training), rows, roles, options, encoding);
    appendEncodedRows(data.validation, rowsInSplit(samples, Split::validation), rows, roles, options, encoding);
    appendEncodedRows(data.test, rowsInSplit(samples, Split::test), rows, roles, options, encoding);
    data.shape = {int(encoding.width()), 1, 1};
    data.import.preprocessing = {encoding};
    data.import.labelColumn = rows.columns()[*roles.find(Column::Role::label)];
    return {};
}

}  // namespace gossip::datasets

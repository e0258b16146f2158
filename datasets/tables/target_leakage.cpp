// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/target_leakage.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <numeric>
#include <utility>

namespace gossip::datasets {

namespace {

constexpr std::size_t kLeakageBinCount = 20;               // Number of bins for numeric columns.
const double kLeakageSignificanceNats = std::log(1000.0);  // One false alarm in a thousand tables.

/// Rows that have the same value, or numbers in the same range.
struct ValueBin {
    std::vector<std::size_t> classCounts;
    std::size_t rows = 0;
    std::string value;  ///< The value that all rows share; empty for a numeric range.
};

/// Returns each row's number or category index. Empty cells get the column's fill value.
std::vector<double> imputedColumnValues(const LabeledRows& samples, const FeatureColumn& column)
{
    std::vector<double> values;
    values.reserve(samples.rows.size());
    for (const std::size_t row : samples.rows) {
        values.push_back(column.read(samples.table.cell(row, column.place)).value_or(column.usual));
    }
    return values;
}

std::vector<ValueBin> binRows(const LabeledRows& samples, const FeatureColumn& column)
{
    const std::vector<double> values = imputedColumnValues(samples, column);
    std::vector<std::size_t> order(values.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return values[a] < values[b]; });
    std::size_t distinct = order.empty() ? 0 : 1;
    for (std::size_t i = 1; i < order.size(); ++i) {
        distinct += values[order[i]] != values[order[i - 1]] ? 1 : 0;
    }
    const bool byValue = !column.categories.empty() || distinct <= kLeakageBinCount;
    std::vector<ValueBin> all;
    for (std::size_t i = 0; i < order.size(); ++i) {
        const double value = values[order[i]];
        const bool isNew = i == 0 || value != values[order[i - 1]];
        const bool isFull = all.empty() || byValue || i * kLeakageBinCount >= all.size() * order.size();
        if (isNew && isFull) {
            all.push_back({std::vector<std::size_t>(samples.classNames.size()), 0, {}});
        }
        ValueBin& bin = all.back();
        ++bin.classCounts[samples.labels[order[i]]];
        ++bin.rows;
        const bool isOther = !column.categories.empty() && value >= double(column.categories.size());
        if (byValue && !isOther && bin.value.empty()) {
            bin.value = samples.table.cell(samples.rows[order[i]], column.place);
        }
    }
    return all;
}

/// Returns how many rows of a bin are classified correctly by a leave-one-out majority vote.
std::size_t leaveOneOutCorrect(const ValueBin& bin)
{
    std::vector<std::size_t> counts = bin.classCounts;
    std::partial_sort(counts.begin(), counts.begin() + 2, counts.end(), std::greater<>());
    return counts[0] > counts[1] + 1 ? counts[0] : 0;
}

struct LeakageEvidence {
    std::vector<ValueBin> bins;
    std::vector<std::size_t> classCounts;  ///< Number of rows per class.
    std::size_t rows = 0;
    double thresholdNats = 0.0;  ///< Evidence that chance is very unlikely to reach.

    [[nodiscard]] double share(std::size_t count) const { return double(count) / double(rows); }
};

std::optional<LocalizedText> findFullLeakage(const LeakageEvidence& evidence, const std::string& column)
{
    constexpr double kMinErrorReduction = 0.8;  // Relative to always predicting the majority class.
    const std::size_t chance = *std::max_element(evidence.classCounts.begin(), evidence.classCounts.end());
    std::size_t right = 0;
    for (const ValueBin& bin : evidence.bins) {
        right += leaveOneOutCorrect(bin);
    }
    const bool isGood = double(right) >= double(chance) + kMinErrorReduction * double(evidence.rows - chance);
    if (!isGood || double(evidence.rows) * bernoulliDivergence(evidence.share(right), evidence.share(chance)) <
                       evidence.thresholdNats) {
        return std::nullopt;
    }
    return LocalizedText{GOSSIP_TEXT("The column \"%1\" alone gives away the class of %2 of %3 rows. If it is filled "
                                     "in after the class is known, leave it out (dataset.import.leave_out)"),
                         {column, std::to_string(right), std::to_string(evidence.rows)}};
}

/// Returns the class of a bin's rows if they all share it, it is not a majority class, and the bin covers a significant
/// part of it.
std::optional<std::size_t> leakedClassOf(const ValueBin& bin, const LeakageEvidence& evidence)
{
    constexpr double kMinClassFraction = 0.1;
    const auto most = std::max_element(bin.classCounts.begin(), bin.classCounts.end());
    const auto number = std::size_t(most - bin.classCounts.begin());
    const double share = evidence.share(evidence.classCounts[number]);
    const bool leaksClass =
        !bin.value.empty() && *most == bin.rows && share <= 0.5 &&
        double(bin.rows) >= kMinClassFraction * double(evidence.classCounts[number]) &&
        double(bin.rows) * -std::log(share) > evidence.thresholdNats + std::log(double(evidence.bins.size()));
    return leaksClass ? std::optional(number) : std::nullopt;
}

std::optional<LocalizedText> findSingleClassLeakage(const LeakageEvidence& evidence, const std::string& column,
                                                    const std::vector<std::string>& classNames)
{
    std::optional<LocalizedText> message;
    std::size_t most = 0;
    for (const ValueBin& bin : evidence.bins) {
        const std::optional<std::size_t> number = leakedClassOf(bin, evidence);
        if (!number || bin.rows <= most) {
            continue;
        }
        most = bin.rows;
        message = {
            GOSSIP_TEXT("Wherever the column \"%1\" says \"%2\", the class is \"%3\" (%4 of %5 rows of that class). "
                        "If it is filled in after the class is known, leave it out (dataset.import.leave_out)"),
            {column, bin.value, classNames[*number], std::to_string(bin.rows),
             std::to_string(evidence.classCounts[*number])}};
    }
    return message;
}

/// A column with two values, of which the rarer one counts as set.
struct FlagColumn {
    std::string_view setValue;
    std::vector<std::size_t> setRows;  ///< Indices into LabeledRows::rows.
    std::optional<std::size_t> impliedClass;
};

std::optional<FlagColumn> readAsFlag(const LabeledRows& samples, std::size_t column)
{
    constexpr double kMinPurity = 0.95;
    std::map<std::string_view, std::vector<std::size_t>> rowsByValue;
    for (std::size_t i = 0; i < samples.rows.size() && rowsByValue.size() <= 2; ++i) {
        rowsByValue[samples.table.cell(samples.rows[i], column)].push_back(i);
    }
    if (rowsByValue.size() != 2) {
        return std::nullopt;
    }
    auto& [value, rows] =
        *std::ranges::min_element(rowsByValue, {}, [](const auto& each) { return each.second.size(); });
    std::vector<std::size_t> counts(samples.classNames.size());
    for (const std::size_t i : rows) {
        ++counts[samples.labels[i]];
    }
    const auto label = std::size_t(std::ranges::max_element(counts) - counts.begin());
    const double purity = double(counts[label]) / double(rows.size());
    const double chance = double(std::ranges::count(samples.labels, label)) / double(samples.labels.size());
    const bool implies = purity >= kMinPurity && purity > chance &&
                         double(rows.size()) * bernoulliDivergence(purity, chance) >
                             kLeakageSignificanceNats + std::log(double(samples.columns));
    return FlagColumn{value, std::move(rows), implies ? std::optional(label) : std::nullopt};
}

using FlagColumns = std::map<std::size_t, FlagColumn>;  ///< By the index of the table's column.

/// Returns \p places, which are among \p flags, and the flags with the same set value that adjoin them.
std::vector<std::size_t> withAdjoiningFlags(std::vector<std::size_t> places, const FlagColumns& flags)
{
    for (std::size_t i = 0; i < places.size(); ++i) {
        for (const std::size_t beside : {places[i] - 1, places[i] + 1}) {
            const auto flag = flags.find(beside);
            if (flag != flags.end() && flag->second.setValue == flags.at(places[i]).setValue &&
                flag->second.setRows.size() <= 2 * flags.at(places[i]).setRows.size() &&
                std::ranges::count(places, beside) == 0) {
                places.push_back(beside);
            }
        }
    }
    std::ranges::sort(places);
    return places;
}

}  // namespace

double bernoulliDivergence(double right, double chance)
{
    return right >= 1.0 ? -std::log(chance)
                        : right * std::log(right / chance) + (1.0 - right) * std::log((1.0 - right) / (1.0 - chance));
}

std::optional<LabelFlags> findLabelFlags(const LabeledRows& samples, std::span<const FeatureColumn> columns)
{
    FlagColumns flags;
    for (const FeatureColumn& column : columns) {
        if (std::optional<FlagColumn> flag = readAsFlag(samples, column.place)) {
            flags.emplace(column.place, std::move(*flag));
        }
    }
    std::vector<std::size_t> places;
    std::vector<bool> isImplied(samples.classNames.size());
    std::vector<bool> isMarked(samples.rows.size());
    for (const auto& [place, flag] : flags) {
        if (flag.impliedClass) {
            places.push_back(place);
            isImplied[*flag.impliedClass] = true;
            for (const std::size_t i : flag.setRows) {
                isMarked[i] = isMarked[i] || samples.labels[i] == *flag.impliedClass;
            }
        }
    }
    const auto marked = std::ranges::count(isMarked, true);
    const auto all = std::ranges::count_if(samples.labels, [&](std::uint16_t label) { return bool(isImplied[label]); });
    if (places.size() < 2 || marked * 2 <= all) {
        return std::nullopt;
    }
    places = withAdjoiningFlags(std::move(places), flags);
    std::vector<std::string> names;
    for (const std::size_t place : places) {
        names.push_back(samples.table.columns[place]);
    }
    std::vector<std::string> classes;
    for (std::size_t label = 0; label < isImplied.size(); ++label) {
        if (isImplied[label]) {
            classes.push_back(samples.classNames[label]);
        }
    }
    LocalizedText text{GOSSIP_TEXT("Together, the columns %1 give away the class %2 in %3 of its %4 rows. If they are "
                                   "filled in after the class is known, leave them all out (dataset.import.leave_out)"),
                       {formatNameList(names), formatNameList(classes), std::to_string(marked), std::to_string(all)}};
    // The import page marks the columns that are among a warning's arguments.
    text.arguments.insert(text.arguments.end(), names.begin(), names.end());
    return LabelFlags{std::move(places), {DataWarning::Kind::tellingColumn, true, std::move(text)}};
}

std::optional<DataWarning> findTargetLeakage(const LabeledRows& samples, const FeatureColumn& column)
{
    LeakageEvidence evidence{binRows(samples, column), std::vector<std::size_t>(samples.classNames.size()),
                             samples.rows.size(), kLeakageSignificanceNats + std::log(double(samples.columns))};
    for (const std::uint16_t label : samples.labels) {
        ++evidence.classCounts[label];
    }
    if (std::count(evidence.classCounts.begin(), evidence.classCounts.end(), 0) + 1 >=
        std::ptrdiff_t(evidence.classCounts.size())) {
        return std::nullopt;  // There are fewer than two classes.
    }
    std::optional<LocalizedText> message = findFullLeakage(evidence, column.name);
    if (!message) {
        message = findSingleClassLeakage(evidence, column.name, samples.classNames);
    }
    // A measurement with a tolerance decides the class by right. What is filled in afterward has a usual value.
    const bool isSerious = std::ranges::any_of(
        evidence.bins, [&](const ValueBin& bin) { return !bin.value.empty() || bin.rows * 4 > evidence.rows; });
    return message ? std::optional(DataWarning{DataWarning::Kind::tellingColumn, isSerious, std::move(*message)})
                   : std::nullopt;
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/target_leakage.h"

#include "engine/learning/scores/inspection.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <map>
#include <ranges>
#include <set>
#include <utility>

namespace gossip::datasets {

namespace {

/// Rows that have the same value, or numbers in the same range.
struct ValueBin {
    std::map<std::size_t, std::size_t> classCounts;
    std::size_t rows = 0;
    std::size_t values = 0;  ///< The number of distinct values.
};

/// The usable rows of a table with their classes, which are numbered in the order of their first rows.
struct LabeledRows {
    std::vector<std::pair<std::size_t, std::size_t>> labels;  ///< Pairs of a row and its class.
    std::vector<std::size_t> classCounts;
    double thresholdNats = 0.0;  ///< Evidence that chance is very unlikely to reach.

    [[nodiscard]] double share(std::size_t count) const { return double(count) / double(labels.size()); }
};

/// \param columns  The number of columns that will be tested, each of which could raise a false alarm.
/// \param only  If not empty, all other classes count as one.
LabeledRows labelUsableRows(std::span<const Sample> samples, std::size_t columns, const std::string& only = {})
{
    constexpr double kTablesPerFalseAlarm = 1000.0;
    LabeledRows labeled;
    // This is the Bonferroni correction: each column is tested at the level exp(−threshold) = 1 / (1000 × columns).
    labeled.thresholdNats = std::log(kTablesPerFalseAlarm * double(columns));
    std::map<std::string, std::size_t> classes;
    for (std::size_t row = 0; row < samples.size(); ++row) {
        if (!samples[row].isUsable()) {
            continue;
        }
        std::string name = samples[row].foundClass;
        if (!only.empty() && name != only) {
            name.clear();
        }
        const auto entry = classes.try_emplace(std::move(name), classes.size()).first;
        const std::size_t label = entry->second;
        labeled.labels.emplace_back(row, label);
        labeled.classCounts.resize(classes.size());
        ++labeled.classCounts[label];
    }
    return labeled;
}

/// Returns the good class or, if it is not known, the most frequent one.
std::string usualClass(std::span<const Sample> samples, const ImportSpec& options)
{
    std::map<std::string, std::size_t> counts;
    for (const Sample& sample : samples) {
        if (sample.isUsable()) {
            ++counts[sample.foundClass];
        }
    }
    std::vector<std::string> names;
    for (const auto& [name, count] : counts) {
        names.push_back(name);
    }
    std::ranges::stable_sort(names, std::greater(), [&counts](const std::string& name) { return counts[name]; });
    if (names.empty()) {
        return {};
    }
    return names[std::size_t(findGoodClass(names, options.goodClass).value_or(0))];
}

/// The bins of one column, without their classes.
struct ColumnBins {
    std::vector<ValueBin> bins;
    std::vector<std::size_t> binOfCode;
};

/// Gives each value its own bin if there are few, and otherwise divides the numbers into ranges of equal size. Blank
/// cells count as one more value, because it can be telling that a cell was filled in at all.
ColumnBins divideIntoBins(const TableRows& rows, const LabeledRows& labeled, std::size_t column, bool isNumber)
{
    constexpr std::size_t kRanges = 20;
    constexpr double kBlank = std::numeric_limits<double>::lowest();
    using Value = std::pair<double, TableColumn::Code>;
    std::vector<Value> values;  // Categories are numbered in the order of their first rows.
    std::vector<std::size_t> counts(rows.codeCount(column));
    for (const auto& [row, label] : labeled.labels) {
        if (const TableColumn::Code code = rows.code(row, column); counts[code]++ == 0) {
            values.emplace_back(isNumber ? rows.number(row, column).value_or(kBlank) : double(values.size()), code);
        }
    }
    std::ranges::sort(values);
    // Cells such as 1.5 and 1.50 differ in their codes only.
    auto spellings = values | std::views::chunk_by([](const Value& a, const Value& b) { return a.first == b.first; });
    const bool usesRanges = isNumber && std::cmp_greater(std::ranges::distance(spellings), kRanges);
    const std::size_t binSize = usesRanges ? labeled.labels.size() / kRanges : 1;
    ColumnBins divided{.bins = {}, .binOfCode = std::vector<std::size_t>(counts.size())};
    for (const auto& equal : spellings) {
        std::size_t count = 0;
        for (const Value& value : equal) {
            count += counts[value.second];
        }
        // A value that fills a bin by itself gets its own, because hasRevealingValue() looks only at such bins.
        if (divided.bins.empty() || divided.bins.back().rows >= binSize || count >= binSize) {
            divided.bins.emplace_back();
        }
        divided.bins.back().rows += count;
        ++divided.bins.back().values;
        for (const Value& value : equal) {
            divided.binOfCode[value.second] = divided.bins.size() - 1;
        }
    }
    return divided;
}

std::vector<ValueBin> countClasses(const ColumnBins& divided, const TableRows& rows, const LabeledRows& labeled,
                                   std::size_t column)
{
    std::vector<ValueBin> bins = divided.bins;
    for (const auto& [row, label] : labeled.labels) {
        ++bins[divided.binOfCode[rows.code(row, column)]].classCounts[label];
    }
    return bins;
}

/// Returns true if an observed share is so far above chance that the Chernoff bound rules chance out.
bool isBeyondChance(double share, double chance, std::size_t rows, double thresholdNats)
{
    if (share <= chance) {
        return false;
    }
    // The bound is exp(-rows × D), where D is the Kullback-Leibler divergence of the two Bernoulli distributions.
    double missTerm = 0.0;
    if (share < 1.0) {
        missTerm = (1.0 - share) * std::log((1.0 - share) / (1.0 - chance));
    }
    const double divergence = share * std::log(share / chance) + missTerm;
    return double(rows) * divergence > thresholdNats;
}

/// Returns true if a leave-one-out majority vote within each bin gets nearly all rows right.
bool predictsNearlyAllRows(const std::vector<ValueBin>& bins, const LabeledRows& labeled)
{
    constexpr double kMinErrorReduction = 0.8;  // Relative to always predicting the majority class.
    std::size_t correct = 0;
    for (const ValueBin& bin : bins) {
        std::vector<std::size_t> counts{0};  // With the zero, even a bin of one class has a runner-up.
        for (const auto& [label, count] : bin.classCounts) {
            counts.push_back(count);
        }
        std::ranges::sort(counts, std::greater<>());
        const bool winsWithoutOwnVote = counts[0] > counts[1] + 1;
        if (winsWithoutOwnVote) {
            correct += counts[0];
        }
    }
    const double chance = labeled.share(std::ranges::max(labeled.classCounts));
    const double accuracy = labeled.share(correct);
    return accuracy >= chance + kMinErrorReduction * (1.0 - chance) &&
           isBeyondChance(accuracy, chance, labeled.labels.size(), labeled.thresholdNats);
}

/// Returns true if nearly all rows with one value have the same minority class, and are a tenth of it or more.
bool hasRevealingValue(const std::vector<ValueBin>& bins, const LabeledRows& labeled)
{
    constexpr double kMinPurity = 0.95;
    // Each bin is another chance for a false alarm.
    const double thresholdNats = labeled.thresholdNats + std::log(double(bins.size()));
    return std::ranges::any_of(bins, [&](const ValueBin& bin) {
        const auto& [label, count] =
            *std::ranges::max_element(bin.classCounts, {}, [](const auto& each) { return each.second; });
        const double purity = double(count) / double(bin.rows);
        const double chance = labeled.share(labeled.classCounts[label]);
        const bool isPureValue = bin.values == 1 && purity >= kMinPurity;
        const bool isMinorityClass = chance <= 0.5;
        const bool coversATenth = 10 * count >= labeled.classCounts[label];
        return isPureValue && isMinorityClass && coversATenth &&
               isBeyondChance(purity, chance, bin.rows, thresholdNats);
    });
}

bool revealsTheClass(const std::vector<ValueBin>& bins, const LabeledRows& labeled)
{
    return predictsNearlyAllRows(bins, labeled) || hasRevealingValue(bins, labeled);
}

/// Returns true for a flag: a column with two values, of which one is rare.
bool isFlagColumn(const std::vector<ValueBin>& bins, const LabeledRows& labeled)
{
    constexpr double kRareShare = 0.1;
    return bins.size() == 2 && labeled.share(std::min(bins[0].rows, bins[1].rows)) < kRareShare;
}

/// Returns true if a column has many values, and none of them is very frequent.
bool looksLikeMeasurement(const std::vector<ValueBin>& bins, const LabeledRows& labeled)
{
    constexpr double kUsualShare = 0.25;
    const auto isRange = [](const ValueBin& bin) { return bin.values > 1; };
    const auto isUsual = [&](const ValueBin& bin) { return labeled.share(bin.rows) > kUsualShare; };
    return std::ranges::any_of(bins, isRange) && std::ranges::none_of(bins, isUsual);
}

/// Adds the flags that adjoin a suspect flag, because they were recorded in the same way.
void addAdjoiningFlags(std::set<std::size_t>& suspects, const std::set<std::size_t>& flags)
{
    const std::set<std::size_t> starts = suspects;
    for (const std::size_t start : starts) {
        for (std::size_t column = start; flags.contains(column); ++column) {
            suspects.insert(column);
        }
        // Below column 0, the index wraps around to a number that is no flag, which ends the loop.
        for (std::size_t column = start; flags.contains(column); --column) {
            suspects.insert(column);
        }
    }
}

}  // namespace

Result<TargetLeakage> findTargetLeakage(const TableRows& rows, const ColumnRoles& roles, const ImportSpec& options,
                                        std::span<const Sample> samples, const LoadProgress& progress)
{
    const std::vector<std::size_t> features = roles.features(options);
    const LabeledRows labeled = labelUsableRows(samples, features.size());
    if (labeled.classCounts.size() < 2) {
        return TargetLeakage();
    }
    // A column may give away whether a part is good without telling the defect type.
    const LabeledRows goodOrNot = labelUsableRows(samples, features.size(), usualClass(samples, options));
    TargetLeakage leakage;
    std::set<std::size_t> suspects;
    std::set<std::size_t> flags;
    for (const std::size_t column : features) {
        const Column& feature = roles.columns[column];
        const bool isConfirmed = std::ranges::find(options.confirmed, feature.name) != options.confirmed.end();
        if (isConfirmed) {
            continue;
        }
        GOSSIP_TRY(reportProgress(progress, double(column) / double(roles.columns.size())));
        const ColumnBins divided = divideIntoBins(rows, labeled, column, feature.role == Column::Role::number);
        const std::vector<ValueBin> bins = countClasses(divided, rows, labeled, column);
        if (isFlagColumn(bins, labeled)) {
            flags.insert(column);
        }
        const bool revealsGood = labeled.classCounts.size() > 2 &&
                                 revealsTheClass(countClasses(divided, rows, goodOrNot, column), goodOrNot);
        if (!revealsGood && !revealsTheClass(bins, labeled)) {
            continue;
        }
        if (looksLikeMeasurement(bins, labeled)) {
            leakage.measurements.push_back(feature.name);
        } else {
            suspects.insert(column);
        }
    }
    // Several suspects suggest a block of result columns, such as one flag per defect type. The flag of a rare type can
    // have too few rows to be found by itself.
    if (suspects.size() > 1) {
        addAdjoiningFlags(suspects, flags);
    }
    for (const std::size_t column : suspects) {
        leakage.suspects.push_back(roles.columns[column].name);
    }
    return leakage;
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/tables/target_leakage.h"

#include "engine/learning/scores/inspection.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <limits>
#include <map>
#include <set>
#include <string_view>
#include <utility>

namespace gossip::datasets {

namespace {

/// Rows that have the same value, or numbers in the same range.
struct ValueBin {
    std::map<std::size_t, std::size_t> classCounts;
    std::size_t rows = 0;
    std::size_t values = 0;
};

struct LabeledRows {
    std::vector<std::pair<std::size_t, std::size_t>> labels;  ///< Pairs of a row and its class.
    std::vector<std::size_t> classCounts;
    double thresholdNats = 0.0;  ///< Evidence that chance is very unlikely to reach.

    [[nodiscard]] double share(std::size_t count) const { return double(count) / double(labels.size()); }
};

/// \param only  If not empty, all other classes count as one.
LabeledRows labelUsableRows(std::span<const Sample> samples, std::size_t columns, const std::string& only = {})
{
    constexpr double kTablesPerFalseAlarm = 1000.0;
    LabeledRows labeled{{}, {}, std::log(kTablesPerFalseAlarm * double(columns))};
    std::map<std::string, std::size_t> classes;
    for (std::size_t row = 0; row < samples.size(); ++row) {
        if (samples[row].isUsable()) {
            const std::string& name = samples[row].foundClass;
            const std::size_t label =
                classes.try_emplace(only.empty() || name == only ? name : "", classes.size()).first->second;
            labeled.labels.emplace_back(row, label);
            labeled.classCounts.resize(classes.size());
            ++labeled.classCounts[label];
        }
    }
    return labeled;
}

/// Returns the good class or, if it is not known, the most frequent one.
std::string usualClass(std::span<const Sample> samples, const ImportSpec& options)
{
    std::map<std::string, std::size_t> counts;
    for (const Sample& sample : samples) {
        ++counts[sample.foundClass];
    }
    std::vector<std::string> names;
    for (const auto& [name, count] : counts) {
        names.push_back(name);
    }
    std::ranges::stable_sort(names, std::greater(), [&counts](const std::string& name) { return counts[name]; });
    return names.empty() ? "" : names[std::size_t(findGoodClass(names, options.goodClass).value_or(0))];
}

/// Gives each value its own bin if there are few, and otherwise divides the numbers into ranges of equal size. Blank
/// cells count as one more value, because it can be telling that a cell was filled in at all.
std::vector<ValueBin> binRows(const TableRows& rows, const LabeledRows& labeled, std::size_t column, bool isNumber)
{
    constexpr std::size_t kRanges = 20;
    constexpr double kBlank = std::numeric_limits<double>::lowest();
    std::map<std::string_view, double> codes;
    std::map<double, std::vector<std::size_t>> labelsByValue;
    for (const auto& [row, label] : labeled.labels) {
        const double value = isNumber ? rows.number(row, column).value_or(kBlank)
                                      : codes.try_emplace(rows.cell(row, column), double(codes.size())).first->second;
        labelsByValue[value].push_back(label);
    }
    const std::size_t binSize = isNumber && labelsByValue.size() > kRanges ? labeled.labels.size() / kRanges : 1;
    std::vector<ValueBin> bins;
    for (const auto& [value, labels] : labelsByValue) {
        if (bins.empty() || bins.back().rows >= binSize || labels.size() >= binSize) {
            bins.emplace_back();
        }
        bins.back().rows += labels.size();
        ++bins.back().values;
        for (const std::size_t label : labels) {
            ++bins.back().classCounts[label];
        }
    }
    return bins;
}

/// Returns true if an observed share is so far above chance that the Chernoff bound rules chance out.
bool isBeyondChance(double share, double chance, std::size_t rows, double thresholdNats)
{
    const double rest = share < 1.0 ? (1.0 - share) * std::log((1.0 - share) / (1.0 - chance)) : 0.0;
    return share > chance && double(rows) * (share * std::log(share / chance) + rest) > thresholdNats;
}

/// Tests a leave-one-out majority vote within each bin.
bool predictsNearlyAllRows(const std::vector<ValueBin>& bins, const LabeledRows& labeled)
{
    constexpr double kMinErrorReduction = 0.8;  // Relative to always predicting the majority class.
    std::size_t right = 0;
    for (const ValueBin& bin : bins) {
        std::vector<std::size_t> counts{0};
        for (const auto& [label, count] : bin.classCounts) {
            counts.push_back(count);
        }
        std::ranges::sort(counts, std::greater<>());
        right += counts[0] > counts[1] + 1 ? counts[0] : 0;
    }
    const double chance = labeled.share(std::ranges::max(labeled.classCounts));
    return labeled.share(right) >= chance + kMinErrorReduction * (1.0 - chance) &&
           isBeyondChance(labeled.share(right), chance, labeled.labels.size(), labeled.thresholdNats);
}

/// Returns true if nearly all rows with one value have the same minority class, and are a tenth of it or more.
bool hasTellingValue(const std::vector<ValueBin>& bins, const LabeledRows& labeled)
{
    constexpr double kMinPurity = 0.95;
    return std::ranges::any_of(bins, [&](const ValueBin& bin) {
        const auto& [label, count] =
            *std::ranges::max_element(bin.classCounts, {}, [](const auto& each) { return each.second; });
        const double purity = double(count) / double(bin.rows);
        const double chance = labeled.share(labeled.classCounts[label]);
        return bin.values == 1 && purity >= kMinPurity && chance <= 0.5 && 10 * count >= labeled.classCounts[label] &&
               isBeyondChance(purity, chance, bin.rows, labeled.thresholdNats + std::log(double(bins.size())));
    });
}

/// Adds the flags that adjoin a suspect flag, because they were recorded in the same way.
void addAdjoiningFlags(std::set<std::size_t>& suspects, const std::set<std::size_t>& flags)
{
    for (const std::size_t start : std::set(suspects)) {
        for (std::size_t column = start; flags.contains(column); ++column) {
            suspects.insert(column);
        }
        for (std::size_t column = start; flags.contains(column); --column) {
            suspects.insert(column);
        }
    }
}

}  // namespace

TargetLeakage findTargetLeakage(const TableRows& rows, const ColumnRoles& roles, const ImportSpec& options,
                                std::span<const Sample> samples)
{
    constexpr double kRareShare = 0.1;
    constexpr double kUsualShare = 0.25;
    const std::vector<std::size_t> features = roles.features(options);
    const LabeledRows labeled = labelUsableRows(samples, features.size());
    // A column may give away whether a part is good without telling the kind of defect.
    const LabeledRows judged = labelUsableRows(samples, features.size(), usualClass(samples, options));
    TargetLeakage leakage;
    std::set<std::size_t> suspects;
    std::set<std::size_t> flags;
    for (const std::size_t column : features) {
        const Column& feature = roles.columns[column];
        if (labeled.classCounts.size() < 2 || std::ranges::count(options.confirmed, feature.name) > 0) {
            continue;
        }
        const std::vector<ValueBin> bins = binRows(rows, labeled, column, feature.role == Column::Role::number);
        if (bins.size() == 2 && labeled.share(std::min(bins[0].rows, bins[1].rows)) < kRareShare) {
            flags.insert(column);
        }
        const std::vector<ValueBin> verdicts = binRows(rows, judged, column, feature.role == Column::Role::number);
        if (!predictsNearlyAllRows(bins, labeled) && !hasTellingValue(bins, labeled) &&
            !predictsNearlyAllRows(verdicts, judged) && !hasTellingValue(verdicts, judged)) {
            continue;
        }
        const auto isSingleValue = [](const ValueBin& bin) { return bin.values == 1; };
        const auto isUsual = [&](const ValueBin& bin) { return labeled.share(bin.rows) > kUsualShare; };
        if (std::ranges::all_of(bins, isSingleValue) || std::ranges::any_of(bins, isUsual)) {
            suspects.insert(column);
        } else {
            leakage.measurements.push_back(feature.name);
        }
    }
    if (suspects.size() > 1) {
        addAdjoiningFlags(suspects, flags);
    }
    for (const std::size_t column : suspects) {
        leakage.suspects.push_back(roles.columns[column].name);
    }
    return leakage;
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/time_split.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <string_view>
#include <unordered_map>
#include <utility>

namespace gossip::datasets {
namespace {

/// With shorter runs of test rows, a good part of them has a neighbor in training.
constexpr std::size_t kMinTestRunLength = 5;

/// A row, or the rows of a lot, in the order of time.
using TimeUnit = std::vector<std::size_t>;

std::vector<std::size_t> orderBySiteAndTime(std::span<const SplitCandidate> samples)
{
    std::vector<std::size_t> order(samples.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::sort(order, {}, [&](std::size_t i) { return std::pair(samples[i].site, samples[i].timeRank); });
    return order;
}

/// Moves the latest training units of each site, or of each class at each site, to \p part until it has \p share.
std::vector<Split> withLatestIn(Split part, double share, bool perClass, std::span<const SplitCandidate> samples,
                                std::span<const TimeUnit> units, std::vector<Split> splits)
{
    struct Stratum {
        double wanted = 0.0;
        std::size_t taken = 0;
        std::size_t trainingUnits = 0;
    };
    std::map<std::pair<std::string_view, std::string_view>, Stratum> strata;
    const auto stratumOf = [&](const TimeUnit& unit) -> Stratum& {
        return strata[{samples[unit.front()].site, perClass ? samples[unit.front()].foundClass : std::string_view()}];
    };
    for (const TimeUnit& unit : units) {
        Stratum& stratum = stratumOf(unit);
        stratum.wanted += share * double(unit.size());
        stratum.taken += splits[unit.front()] == part ? unit.size() : 0;
        stratum.trainingUnits += splits[unit.front()] == Split::training ? 1 : 0;
    }
    for (auto unit = units.rbegin(); unit != units.rend(); ++unit) {
        Stratum& stratum = stratumOf(*unit);
        if (splits[unit->front()] == Split::training && stratum.trainingUnits > 1 &&
            (stratum.taken == 0 || double(stratum.taken) + 0.5 < stratum.wanted)) {
            stratum.taken += unit->size();
            --stratum.trainingUnits;
            for (const std::size_t i : *unit) {
                splits[i] = part;
            }
        }
    }
    return splits;
}

/// Returns true if \p part has several classes and, like the training split, some of each class that is not tiny.
bool coversClasses(Split part, std::span<const SplitCandidate> samples, std::span<const Split> splits)
{
    constexpr std::size_t kMinClassSize = 5;
    constexpr std::size_t kMaxRowsPerTrainingRow = 10;
    std::map<std::string_view, ClassReport> classes;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        ClassReport& counts = classes[samples[i].foundClass];
        counts.training += splits[i] == Split::training ? 1 : 0;
        counts.test += splits[i] == part ? 1 : 0;
    }
    return std::ranges::count_if(classes, [](const auto& each) { return each.second.test > 0; }) > 1 &&
           std::ranges::all_of(classes, [](const auto& each) {
               const std::size_t total = each.second.training + each.second.test;
               return total < kMinClassSize ||
                      (each.second.test > 0 && each.second.training * kMaxRowsPerTrainingRow >= total);
           });
}

/// Warns if the class changes so rarely that the test rows amount to a few observations.
std::optional<DataWarning> findFewTestPeriods(std::span<const SplitCandidate> samples,
                                              std::span<const std::size_t> order)
{
    constexpr std::size_t kEnoughPeriods = 10;
    std::map<std::string_view, std::pair<std::size_t, std::size_t>> rowsAndPeriods;
    std::optional<std::string_view> previous;
    std::size_t periods = 0;
    for (const std::size_t i : order) {
        if (samples[i].givenSplit == Split::test) {
            const std::size_t begins = std::exchange(previous, samples[i].foundClass) != samples[i].foundClass ? 1 : 0;
            ++rowsAndPeriods[samples[i].foundClass].first;
            rowsAndPeriods[samples[i].foundClass].second += begins;
            periods += begins;
        }
    }
    if (periods >= kEnoughPeriods || std::ranges::any_of(rowsAndPeriods, [](const auto& each) {
            return each.second.first < kMinTestRunLength * each.second.second;
        })) {
        return std::nullopt;
    }
    return DataWarning{
        DataWarning::Kind::tooFewSamples,
        true,
        {GOSSIP_TEXT("The class rarely changes in the test rows (stretches of the same class: %1). Neighboring rows "
                     "are alike, so the test result can be far off by chance. Record a longer period"),
         {std::to_string(periods)}}};
}

/// Returns for each sample whether it is in a block of frozen test rows. Rows that were drawn at random form none.
std::vector<bool> frozenBlocks(std::span<const SplitCandidate> samples, std::span<const std::size_t> order)
{
    constexpr std::size_t kMinBlock = 10;
    std::vector<bool> isInBlock(samples.size(), false);
    std::size_t start = 0;
    for (std::size_t end = 0; end <= order.size(); ++end) {
        if (end == order.size() || !samples[order[end]].inFrozenTest) {
            for (std::size_t k = start; k < end; ++k) {
                isInBlock[order[k]] = end - start >= kMinBlock;
            }
            start = end + 1;
        }
    }
    return isInBlock;
}

std::vector<TimeUnit> timeUnitsOf(std::span<const SplitCandidate> samples, std::span<const std::size_t> order)
{
    std::vector<TimeUnit> units;
    std::unordered_map<std::string_view, std::size_t> lots;
    for (const std::size_t i : order) {
        const std::size_t unit =
            samples[i].lot.empty() ? units.size() : lots.try_emplace(samples[i].lot, units.size()).first->second;
        units.resize(std::max(units.size(), unit + 1));
        units[unit].push_back(i);
    }
    return units;
}

}  // namespace

std::vector<DataWarning> assignSplitsByTime(std::span<SplitCandidate> samples, const SplitSpec& spec,
                                            const std::string& column)
{
    const std::vector<std::size_t> order = orderBySiteAndTime(samples);
    const std::vector<TimeUnit> units = timeUnitsOf(samples, order);
    const std::vector<bool> isFrozen = frozenBlocks(samples, order);
    std::vector<Split> frozen(samples.size(), Split::training);
    for (const TimeUnit& unit : units) {
        if (std::ranges::any_of(unit, [&](std::size_t i) { return isFrozen[i]; })) {
            std::ranges::for_each(unit, [&](std::size_t i) { frozen[i] = Split::test; });
        }
    }
    std::vector<Split> splits = withLatestIn(Split::test, spec.testShare, false, samples, units, frozen);
    const bool perClass = !coversClasses(Split::test, samples, splits);
    if (perClass) {
        splits = withLatestIn(Split::test, spec.testShare, true, samples, units, frozen);
    }
    if (spec.validationShare > 0.0) {
        const std::vector<Split> latest =
            withLatestIn(Split::validation, spec.validationShare, perClass, samples, units, splits);
        splits = coversClasses(Split::validation, samples, latest)
                     ? latest
                     : withLatestIn(Split::validation, spec.validationShare, true, samples, units, splits);
        dropOneClassValidation(samples, splits);
    }
    for (std::size_t i = 0; i < samples.size(); ++i) {
        samples[i].givenSplit = splits[i];
    }
    std::vector<DataWarning> warnings{
        {DataWarning::Kind::assumed, false,
         column.empty()
             ? LocalizedText{GOSSIP_TEXT(
                                 "The rows are treated as a time series in the order of the file, and are split by "
                                 "time: the first are for training, the last for testing. A random split would put "
                                 "similar neighboring rows on both sides and make the test result too good"),
                             {}}
             : LocalizedText{GOSSIP_TEXT("The rows are a time series, and are split by the time in \"%1\": the "
                                         "earliest are for training, the latest for testing"),
                             {column}}}};
    if (perClass) {
        warnings.push_back({DataWarning::Kind::leak,
                            true,
                            {GOSSIP_TEXT("Some classes occur only early or only late, so the last block of each class "
                                         "is tested instead. Slow drift can then pass for a class and make the test "
                                         "result too good. Record every class at several times"),
                             {}}});
    } else if (std::optional<DataWarning> few = findFewTestPeriods(samples, order)) {
        warnings.push_back(std::move(*few));
    }
    return warnings;
}

std::optional<DataWarning> findInterleavedRows(std::span<const SplitCandidate> samples,
                                               std::span<const Split> assignments)
{
    std::size_t rows = 0;
    std::size_t runs = 0;
    bool wasTest = false;
    for (const std::size_t i : orderBySiteAndTime(samples)) {
        const bool isTest = assignments[i] == Split::test;
        rows += isTest ? 1 : 0;
        runs += isTest && !wasTest ? 1 : 0;
        wasTest = isTest;
    }
    if (runs < 2 || rows >= kMinTestRunLength * runs) {
        return std::nullopt;
    }
    return DataWarning{DataWarning::Kind::leak,
                       true,
                       {GOSSIP_TEXT("The rows are a time series, and test rows lie between neighboring training rows "
                                    "that are alike, so the test result will be too good. Set dataset.split.kind to "
                                    "time"),
                        {}}};
}

}  // namespace gossip::datasets

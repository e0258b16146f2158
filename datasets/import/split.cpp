// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/split.h"

#include "datasets/folders/class_pattern.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>
#include <unordered_map>
#include <utility>

namespace gossip::datasets {
namespace {

/// Pairs of class index and sample count.
using ClassCountList = std::vector<std::pair<std::size_t, int>>;

/// Samples that must stay in the same split: one lot, or a set of duplicates.
struct SplitUnit {
    std::string_view name;  ///< The lot's name, or the alphabetically first duplicate's.
    std::uint64_t rank = 0;
    std::vector<std::size_t> samples;
    ClassCountList classes;
    bool inFrozenTest = false;
    bool wasTrainedOn = false;
};

/// Draws stratified splits from the training samples without separating a SplitUnit.
class Splitter {
public:
    Splitter(std::span<const SplitCandidate> samples, std::uint64_t seed)
        : assignments(samples.size(), Split::training),
          m_samples(samples),
          m_seed(seed)
    {
        std::map<std::string_view, std::size_t> numbers;
        for (const SplitCandidate& sample : samples) {
            numbers.emplace(sample.foundClass, 0);
        }
        for (auto& [name, number] : numbers) {
            number = m_total.size();
            m_total.push_back(0);
        }
        for (const SplitCandidate& sample : samples) {
            m_classes.push_back(numbers.at(sample.foundClass));
            ++m_total[m_classes.back()];
        }
    }

    std::vector<Split> assignments;  ///< One entry per sample.

    /// Moves \p share of each class to \p part, drawing from the training samples for which \p free is true. Every
    /// class keeps some training samples.
    void draw(Split part, double share, const std::vector<bool>& free)
    {
        std::vector<SplitUnit> units = unitsOf(free);
        if (part == Split::test) {
            std::ranges::stable_sort(units, {}, &SplitUnit::wasTrainedOn);
        }
        std::vector<int> left(m_total.size(), 0);  // Units per class that remain for training.
        for (const SplitUnit& unit : units) {
            for (const auto& [number, count] : unit.classes) {
                ++left[number];
            }
        }
        std::vector<double> wanted;  // Samples still needed per class; the target is at least one.
        std::transform(m_total.begin(), m_total.end(), std::back_inserter(wanted),
                       [share](int total) { return std::max(1.0, share * total); });
        std::vector<bool> has(m_total.size(), false);
        for (std::size_t i = 0; i < assignments.size(); ++i) {
            if (assignments[i] == part) {
                has[m_classes[i]] = true;
                wanted[m_classes[i]] -= 1.0;
            }
        }
        const auto assignUnit = [&](SplitUnit& unit) {
            for (const auto& [number, count] : unit.classes) {
                wanted[number] -= count;
                --left[number];
                has[number] = true;
            }
            for (const std::size_t sample : unit.samples) {
                assignments[sample] = part;
            }
            unit.samples.clear();
        };
        for (SplitUnit& unit : units) {
            if (unit.inFrozenTest && part == Split::test) {
                assignUnit(unit);
            }
        }
        for (SplitUnit& unit : units) {
            if (!unit.samples.empty() && !isLastOfAnyClass(unit, left) && deviationChange(unit, wanted) < -1e-9) {
                assignUnit(unit);
            }
        }
        // Lots larger than twice the share were all rejected above. A class that has no unit yet gets the best-fitting
        // one.
        for (std::size_t number = 0; number < has.size(); ++number) {
            SplitUnit* best = nullptr;
            for (SplitUnit& unit : units) {
                if (!has[number] && !unit.samples.empty() && containsClass(unit, number) &&
                    !isLastOfAnyClass(unit, left) &&
                    (best == nullptr || deviationChange(unit, wanted) < deviationChange(*best, wanted))) {
                    best = &unit;
                }
            }
            if (best != nullptr) {
                assignUnit(*best);
            }
        }
    }

private:
    [[nodiscard]] std::vector<SplitUnit> unitsOf(const std::vector<bool>& free) const
    {
        std::vector<SplitUnit> units;
        std::unordered_map<std::string_view, std::size_t> lots;
        std::unordered_map<std::uint64_t, std::size_t> copies;
        for (std::size_t i = 0; i < m_samples.size(); ++i) {
            if (!free[i] || assignments[i] != Split::training) {
                continue;
            }
            const SplitCandidate& sample = m_samples[i];
            const std::size_t number = sample.lot.empty()
                                           ? copies.try_emplace(sample.contentHash, units.size()).first->second
                                           : lots.try_emplace(sample.lot, units.size()).first->second;
            if (number == units.size()) {
                units.push_back({sample.lot.empty() ? sample.name : sample.lot, 0, {}, {}});
            }
            SplitUnit& unit = units[number];
            unit.name = sample.lot.empty() ? std::min(unit.name, sample.name) : unit.name;
            unit.samples.push_back(i);
            unit.inFrozenTest = unit.inFrozenTest || sample.inFrozenTest;
            unit.wasTrainedOn = unit.wasTrainedOn || sample.wasTrainedOn;
            const auto known = std::find_if(unit.classes.begin(), unit.classes.end(),
                                            [&](const auto& each) { return each.first == m_classes[i]; });
            if (known == unit.classes.end()) {
                unit.classes.emplace_back(m_classes[i], 1);
            } else {
                ++known->second;
            }
        }
        for (SplitUnit& unit : units) {
            unit.rank = samplingRank(unit.name, m_seed);
        }
        std::sort(units.begin(), units.end(), [](const SplitUnit& a, const SplitUnit& b) {
            return std::tie(a.rank, a.name) < std::tie(b.rank, b.name);
        });
        return units;
    }

    static bool isLastOfAnyClass(const SplitUnit& unit, const std::vector<int>& left)
    {
        return std::any_of(unit.classes.begin(), unit.classes.end(),
                           [&](const auto& each) { return left[each.first] <= 1; });
    }

    static bool containsClass(const SplitUnit& unit, std::size_t number)
    {
        return std::any_of(unit.classes.begin(), unit.classes.end(),
                           [number](const auto& each) { return each.first == number; });
    }

    /// Returns how much drawing the unit would increase the deviation from the wanted class counts, relative to class
    /// size. A negative value is an improvement.
    [[nodiscard]] double deviationChange(const SplitUnit& unit, const std::vector<double>& wanted) const
    {
        double further = 0.0;
        for (const auto& [number, count] : unit.classes) {
            further += (std::abs(wanted[number] - count) - std::abs(wanted[number])) / m_total[number];
        }
        return further;
    }

    std::span<const SplitCandidate> m_samples;
    std::uint64_t m_seed;
    std::vector<std::size_t> m_classes;  ///< Class index of each sample; classes are numbered alphabetically.
    std::vector<int> m_total;            ///< Number of samples per class.
};

/// Returns the priority of a split (test, then validation, then training). Duplicates are kept only in the split of
/// highest priority.
int splitPriority(Split part)
{
    return part == Split::test ? 2 : part == Split::validation ? 1 : 0;
}

/// Returns the split of highest priority in which each content hash occurs.
std::unordered_map<std::uint64_t, Split> highestSplitByContent(std::span<const SplitCandidate> samples,
                                                               const std::vector<std::optional<Split>>& parts)
{
    std::unordered_map<std::uint64_t, Split> highest;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (parts[i]) {
            Split& part = highest.try_emplace(samples[i].contentHash, *parts[i]).first->second;
            part = splitPriority(*parts[i]) > splitPriority(part) ? *parts[i] : part;
        }
    }
    return highest;
}

bool isGivenForAny(std::span<const SplitCandidate> samples, Split part)
{
    return std::ranges::any_of(samples, [part](const SplitCandidate& sample) { return sample.givenSplit == part; });
}

/// Returns the splits that the source specifies, or none if they would leave nothing to train or test on.
std::vector<std::optional<Split>> usableGivenSplits(std::span<const SplitCandidate> samples, const SplitSpec& splitSpec,
                                                    SplitResult& split)
{
    std::vector<std::optional<Split>> given(samples.size());
    if (splitSpec.kind != SplitKind::given) {
        return given;
    }
    std::set<std::string_view> all;
    std::set<std::string_view> trainingClasses;
    for (const SplitCandidate& sample : samples) {
        all.insert(sample.foundClass);
        if (!sample.givenSplit || sample.givenSplit == Split::training) {
            trainingClasses.insert(sample.foundClass);
        }
    }
    const bool tests = isGivenForAny(samples, Split::test);
    if (!hasGivenSplits(samples)) {
        return given;
    }
    if (trainingClasses.size() < 2 && all.size() > 1) {
        split.givenIgnored = true;
        return given;
    }
    split.validationUsedAsTest = !tests;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        given[i] = !tests && samples[i].givenSplit == Split::validation ? Split::test : samples[i].givenSplit;
    }
    const std::unordered_map<std::uint64_t, Split> highest = highestSplitByContent(samples, given);
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (const auto copy = highest.find(samples[i].contentHash); !given[i] && copy != highest.end()) {
            given[i] = copy->second;
        }
    }
    return given;
}

}  // namespace

void dropOneClassValidation(std::span<const SplitCandidate> samples, std::vector<Split>& assignments)
{
    std::set<std::string_view> classes;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (assignments[i] == Split::validation) {
            classes.insert(samples[i].foundClass);
        }
    }
    if (classes.size() < 2) {
        std::ranges::replace(assignments, Split::validation, Split::training);
    }
}

bool hasGivenSplits(std::span<const SplitCandidate> samples)
{
    return isGivenForAny(samples, Split::training) &&
           (isGivenForAny(samples, Split::test) || isGivenForAny(samples, Split::validation));
}

std::uint64_t samplingRank(std::string_view name, std::uint64_t seed)
{
    // FNV-1a followed by the SplitMix64 finalizer.
    std::uint64_t hash = 0xCBF29CE484222325U ^ (seed * 0x9E3779B97F4A7C15U);
    for (const char c : name) {
        hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001B3U;
    }
    hash = (hash ^ (hash >> 30U)) * 0xBF58476D1CE4E5B9U;
    hash = (hash ^ (hash >> 27U)) * 0x94D049BB133111EBU;
    return hash ^ (hash >> 31U);
}

SplitResult splitSamples(std::span<const SplitCandidate> samples, const SplitSpec& splitSpec)
{
    SplitResult split;
    const std::vector<std::optional<Split>> given = usableGivenSplits(samples, splitSpec, split);
    Splitter splitter(samples, splitSpec.seed);
    std::vector<bool> free(samples.size());
    bool validated = false;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        free[i] = !given[i];
        splitter.assignments[i] = given[i].value_or(Split::training);
        validated = validated || given[i] == Split::validation;
    }
    splitter.draw(Split::test, splitSpec.testShare, free);
    if (splitSpec.validationShare > 0.0 && !validated) {
        splitter.draw(Split::validation, splitSpec.validationShare, std::vector<bool>(samples.size(), true));
        dropOneClassValidation(samples, splitter.assignments);
    }
    split.assignments = std::move(splitter.assignments);
    const std::unordered_map<std::uint64_t, Split> highest =
        highestSplitByContent(samples, {split.assignments.begin(), split.assignments.end()});
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (highest.at(samples[i].contentHash) != split.assignments[i]) {
            split.assignments[i] = Split::excluded;
        }
    }
    return split;
}

Result<std::vector<std::string>> groupsByPattern(std::span<const std::string> names, const std::string& pattern)
{
    return captureInFileNames(std::vector<std::string_view>(names.begin(), names.end()), pattern,
                              "dataset.split.pattern");
}

}  // namespace gossip::datasets

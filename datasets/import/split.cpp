// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/split.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

/// The samples of one part, which move between the splits together.
struct SplitUnit {
    std::vector<std::size_t> samples;  ///< In ascending order.
    /// The samplingRank() of the part's name. Only holdOutByHash() sets it.
    std::uint64_t rank = 0;
};

/// Returns the parts of the usable samples in the order in which they begin.
std::vector<SplitUnit> collectUnits(std::span<const Sample> samples, const PartNumbers& parts)
{
    std::vector<SplitUnit> units;
    std::vector<std::optional<std::size_t>> unitOfPart(samples.size());  // A part has the number of one of its samples.
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (samples[i].isUsable()) {
            std::optional<std::size_t>& unit = unitOfPart[parts[i]];
            if (!unit) {
                unit = units.size();
                units.emplace_back();
            }
            units[*unit].samples.push_back(i);
        }
    }
    return units;
}

/// Returns the first Sample::part of a unit in sorted order or, if none of its samples has one, the first name.
std::string_view nameOfUnit(std::span<const Sample> samples, const SplitUnit& unit)
{
    const auto nameOfSample = [samples](std::size_t i) {
        const bool standsAlone = samples[i].part.empty();
        return std::pair<bool, std::string_view>(standsAlone, standsAlone ? samples[i].name : samples[i].part);
    };
    return nameOfSample(std::ranges::min(unit.samples, {}, nameOfSample)).second;
}

void assignUnit(std::span<Sample> samples, const SplitUnit& unit, Split split)
{
    for (const std::size_t i : unit.samples) {
        samples[i].split = split;
    }
}

/// The samples of one class, at one site or at all of them.
struct Stratum {
    double size = 0.0;
    double heldOut = 0.0;

    [[nodiscard]] double training() const { return size - heldOut; }
};

/// Moves units between the training data and one other split until no stratum is short of samples on either side.
class StratumBalancer {
public:
    /// \param units  In the order in which they are moved. They must outlive this object.
    StratumBalancer(std::span<Sample> samples, std::span<const SplitUnit> units, Split side, bool bySite);

    /// Gives both sides the minimum that follows from the held-out \p share.
    void balance(double share);
    /// Holds out one unit of each stratum that has none, unless that leaves a stratum without training samples.
    void holdOutAtLeastOne();

private:
    /// Returns true if a sample of \p unit is in a stratum for which \p isShort holds.
    template <class Predicate>
    [[nodiscard]] bool touches(const SplitUnit& unit, const Predicate& isShort) const
    {
        return std::ranges::any_of(unit.samples, [&](std::size_t i) { return isShort(*m_stratumOf[i]); });
    }
    template <class IsShort, class LacksTraining>
    void holdOutWhere(const IsShort& isShort, const LacksTraining& lacksTraining);
    void moveUnit(const SplitUnit& unit, Split split);

    std::span<Sample> m_samples;
    std::span<const SplitUnit> m_units;
    Split m_side;
    std::map<std::pair<std::string_view, std::string_view>, Stratum> m_strata;
    std::vector<Stratum*> m_stratumOf;  ///< One entry per sample.
};

StratumBalancer::StratumBalancer(std::span<Sample> samples, std::span<const SplitUnit> units, Split side, bool bySite)
    : m_samples(samples),
      m_units(units),
      m_side(side),
      m_stratumOf(samples.size())
{
    // The units are in random order, and going through the samples in theirs spares the cache.
    std::vector<bool> isInUnit(samples.size());
    for (const SplitUnit& unit : units) {
        for (const std::size_t i : unit.samples) {
            isInUnit[i] = true;
        }
    }
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (isInUnit[i]) {
            const std::string_view site = bySite ? std::string_view(samples[i].site) : std::string_view();
            m_stratumOf[i] = &m_strata[{site, samples[i].foundClass}];
            m_stratumOf[i]->size += 1.0;
            m_stratumOf[i]->heldOut += samples[i].split == side ? 1.0 : 0.0;
        }
    }
}

void StratumBalancer::moveUnit(const SplitUnit& unit, Split split)
{
    for (const std::size_t i : unit.samples) {
        if (m_samples[i].split == split) {
            continue;
        }
        m_samples[i].split = split;
        if (split == m_side) {
            m_stratumOf[i]->heldOut += 1.0;
        } else {
            m_stratumOf[i]->heldOut -= 1.0;
        }
    }
}

/// Holds out the units that a stratum is short of, but takes each move back if a stratum then lacks training samples.
template <class IsShort, class LacksTraining>
void StratumBalancer::holdOutWhere(const IsShort& isShort, const LacksTraining& lacksTraining)
{
    for (const SplitUnit& unit : m_units) {
        if (touches(unit, isShort) && m_samples[unit.samples.front()].split != m_side) {
            moveUnit(unit, m_side);
            if (touches(unit, lacksTraining)) {
                moveUnit(unit, Split::training);
            }
        }
    }
}

void StratumBalancer::balance(double share)
{
    // Training may lose twice the held-out share, but keeps at least half of its own. The latter is the stricter limit
    // for shares above a third.
    const double minTrainingShare = std::max(1.0 - 2.0 * share, (1.0 - share) / 2.0);
    const auto lacksTraining = [minTrainingShare](const Stratum& stratum) {
        return stratum.training() < std::max(1.0, std::round(minTrainingShare * stratum.size));
    };
    for (const SplitUnit& unit : m_units) {
        if (touches(unit, lacksTraining)) {
            moveUnit(unit, Split::training);
        }
    }
    const auto lacksHeldOut = [share](const Stratum& stratum) {
        return stratum.heldOut < std::round(share / 2.0 * stratum.size);
    };
    holdOutWhere(lacksHeldOut, lacksTraining);
}

void StratumBalancer::holdOutAtLeastOne()
{
    holdOutWhere([](const Stratum& stratum) { return stratum.heldOut < 1.0; },
                 [](const Stratum& stratum) { return stratum.training() < 1.0; });
}

void holdOutByHash(std::span<Sample> samples, std::vector<SplitUnit> units, Split side, double share,
                   std::uint64_t seed)
{
    // The validation set has hashes of its own, so that it does not depend on the test share.
    const std::uint64_t seedOfSide = side == Split::test ? seed : ~seed;
    for (SplitUnit& unit : units) {
        unit.rank = samplingRank(nameOfUnit(samples, unit), seedOfSide);
        const double uniform = std::ldexp(double(unit.rank), -64);  // From 0 to 1.
        if (uniform < share) {
            assignUnit(samples, unit, side);
        }
    }
    std::ranges::sort(units, {}, &SplitUnit::rank);
    StratumBalancer sites(samples, units, side, /*bySite=*/true);
    sites.balance(share);
    if (side == Split::test) {
        sites.holdOutAtLeastOne();
    }
    StratumBalancer classes(samples, units, side, /*bySite=*/false);
    classes.holdOutAtLeastOne();
}

/// Holds out the units that begin last at each site, but never all of them.
void holdOutLatest(std::span<Sample> samples, std::vector<SplitUnit> units, Split side, double share)
{
    std::map<std::string_view, Stratum> sites;
    for (const SplitUnit& unit : units) {
        sites[samples[unit.samples.front()].site].size += double(unit.samples.size());
    }
    std::reverse(units.begin(), units.end());
    for (const SplitUnit& unit : units) {
        Stratum& site = sites[samples[unit.samples.front()].site];
        const auto size = double(unit.samples.size());
        const double wanted = std::max(1.0, std::round(share * site.size));
        if (site.heldOut < wanted && site.training() > size) {
            site.heldOut += size;
            assignUnit(samples, unit, side);
        }
    }
}

/// Moves about \p share of the \p units, which are all in the training data, to \p side.
void holdOutShare(std::span<Sample> samples, std::vector<SplitUnit> units, Split side, const SplitSpec& spec)
{
    const double share = side == Split::test ? spec.testShare : spec.validationShare;
    if (spec.isInTimeOrder == Answer::yes) {
        holdOutLatest(samples, std::move(units), side, share);
    } else {
        holdOutByHash(samples, std::move(units), side, share, spec.seed);
    }
}

std::size_t countClassesIn(std::span<const Sample> samples, Split split)
{
    std::set<std::string_view> classes;
    for (const Sample& sample : samples) {
        if (sample.split == split) {
            classes.insert(sample.foundClass);
        }
    }
    return classes.size();
}

/// Puts each sample where the source says. Other samples follow their part, or else begin in the training data.
void applyGivenSplit(std::span<Sample> samples, std::span<const SplitUnit> units)
{
    for (const SplitUnit& unit : units) {
        Split ofPart = Split::training;
        for (const std::size_t i : unit.samples) {
            ofPart = std::max(ofPart, samples[i].givenSplit.value_or(Split::training));
        }
        for (const std::size_t i : unit.samples) {
            samples[i].split = samples[i].givenSplit.value_or(ofPart);
        }
    }
}

/// Returns true if the training data are empty, or hold a single class although the usable samples have more.
bool lacksClassesToTrainOn(std::span<const Sample> samples)
{
    const auto first = std::ranges::find(samples, Split::training, &Sample::split);
    if (first == samples.end()) {
        return true;
    }
    const auto isOtherClass = [first](const Sample& each) {
        return each.isUsable() && each.foundClass != first->foundClass;
    };
    return countClassesIn(samples, Split::training) < 2 && std::ranges::any_of(samples, isOtherClass);
}

/// Repairs a given split that cannot be used as it is, and says so.
std::optional<DataWarning> repairGivenSplit(std::span<Sample> samples)
{
    const auto moveAll = [samples](Split from, Split to) {
        for (Sample& sample : samples) {
            if (sample.split == from) {
                sample.split = to;
            }
        }
    };
    const bool hasTest = countClassesIn(samples, Split::test) > 0;
    const bool hasValidation = countClassesIn(samples, Split::validation) > 0;
    if ((hasTest || hasValidation) && lacksClassesToTrainOn(samples)) {
        moveAll(Split::validation, Split::training);
        moveAll(Split::test, Split::training);
        const char* text = GOSSIP_TEXT(
            "The given training data have fewer than two classes, so all samples were combined and split again");
        return DataWarning{DataWarning::Kind::changedData, true, {text, {}}};
    }
    if (hasValidation && !hasTest) {
        moveAll(Split::validation, Split::test);
        const char* text = GOSSIP_TEXT("There is no test set, so the validation set is used instead");
        return DataWarning{DataWarning::Kind::changedData, false, {text, {}}};
    }
    return std::nullopt;
}

void holdOutValidation(std::span<Sample> samples, std::vector<SplitUnit> units, const SplitSpec& spec)
{
    std::erase_if(units, [samples](const SplitUnit& unit) {
        return std::ranges::any_of(unit.samples,
                                   [samples](std::size_t i) { return samples[i].split != Split::training; });
    });
    holdOutShare(samples, units, Split::validation, spec);
    if (countClassesIn(samples, Split::validation) < 2) {  // A constant answer would be perfect on it.
        for (const SplitUnit& unit : units) {
            assignUnit(samples, unit, Split::training);
        }
    }
}

}  // namespace

std::uint64_t samplingRank(std::string_view name, std::uint64_t seed)
{
    // This is FNV-1a with the SplitMix64 finalizer. Another hash would move images that existing models were trained on
    // into the test set.
    std::uint64_t hash = 0xCBF29CE484222325U ^ (seed * 0x9E3779B97F4A7C15U);
    for (const char c : name) {
        hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001B3U;
    }
    hash = (hash ^ (hash >> 30U)) * 0xBF58476D1CE4E5B9U;
    hash = (hash ^ (hash >> 27U)) * 0x94D049BB133111EBU;
    return hash ^ (hash >> 31U);
}

std::optional<DataWarning> splitSamples(std::span<Sample> samples, const PartNumbers& parts, const SplitSpec& spec)
{
    std::vector<SplitUnit> units = collectUnits(samples, parts);
    applyGivenSplit(samples, units);
    std::optional<DataWarning> repair = repairGivenSplit(samples);
    // If the source gives a test set, only the parts that it says nothing about may be added to it.
    std::vector<SplitUnit> undecided = units;
    if (countClassesIn(samples, Split::test) > 0) {
        std::erase_if(undecided, [samples](const SplitUnit& unit) {
            return std::ranges::any_of(unit.samples,
                                       [samples](std::size_t i) { return samples[i].givenSplit.has_value(); });
        });
    }
    holdOutShare(samples, std::move(undecided), Split::test, spec);
    if (spec.validationShare > 0.0 && countClassesIn(samples, Split::validation) == 0) {
        holdOutValidation(samples, std::move(units), spec);
    }
    return repair;
}

}  // namespace gossip::datasets

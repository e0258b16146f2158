// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/sample_groups.h"

#include "datasets/import/lots.h"

#include <gossip/core/string_utils.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <unordered_map>
#include <utility>

namespace gossip::datasets {
namespace {

/// A union-find structure over sample indices.
class DisjointSets {
public:
    explicit DisjointSets(std::size_t count) : m_parents(count)
    {
        std::iota(m_parents.begin(), m_parents.end(), std::size_t{0});
    }
    void join(std::size_t a, std::size_t b)
    {
        const std::size_t root = rootOf(a);
        m_parents[rootOf(b)] = root;
    }
    /// Returns for each index one member of its set, which is the same for the whole set.
    std::vector<std::size_t> roots()
    {
        for (std::size_t i = 0; i < m_parents.size(); ++i) {
            m_parents[i] = rootOf(i);
        }
        return m_parents;
    }

private:
    std::size_t rootOf(std::size_t i)
    {
        while (m_parents[i] != i) {
            m_parents[i] = m_parents[m_parents[i]];
            i = m_parents[i];
        }
        return i;
    }
    std::vector<std::size_t> m_parents;
};

DataWarning swallowedClassWarning(const std::vector<std::string>& classes, std::vector<std::size_t> pairs)
{
    return {DataWarning::Kind::leak,
            true,
            {GOSSIP_TEXT("Nearly all samples of %1 belong to one part, lot or chain of near duplicates. It was divided "
                         "between training and testing, so the test result will be too good. Add samples of other "
                         "parts or lots"),
             {formatNameList(classes)}},
            std::move(pairs)};
}

}  // namespace

SampleGroups::SampleGroups(std::span<const SampleReport> samples, const SourceSamples& input, const SplitSpec& spec)
    : m_samples(samples),
      m_input(input),
      m_spec(spec),
      m_names(samples.size())
{
    std::vector<std::size_t> groups = joinSamples();
    for (std::set<std::string_view>* released : {&m_releasedFromLots, &m_releasedFromAll}) {
        *released = swallowedClasses(groups);
        if (!released->empty()) {
            groups = joinSamples();
        }
    }
    std::vector<std::size_t> sizes(samples.size(), 0);
    std::vector<std::pair<bool, std::string_view>> first(samples.size());  // A lot sorts before any sample name.
    for (std::size_t i = 0; i < samples.size(); ++i) {
        const std::pair<bool, std::string_view> name(!followsLot(i),
                                                     followsLot(i) ? input.origins[i].lot : samples[i].name);
        first[groups[i]] = sizes[groups[i]]++ == 0 ? name : std::min(name, first[groups[i]]);
    }
    for (std::size_t i = 0; i < samples.size(); ++i) {
        m_names[i] = sizes[groups[i]] > 1 || followsLot(i) ? first[groups[i]].second : std::string_view();
    }
}

bool SampleGroups::followsLot(std::size_t sample) const
{
    return m_samples[sample].reason.text.empty() && !m_input.origins[sample].lot.empty() &&
           (m_spec.kind == SplitKind::group ||
            (m_spec.keepSimilarTogether && !m_releasedFromLots.contains(m_samples[sample].foundClass)));
}

std::vector<std::size_t> SampleGroups::joinSamples() const
{
    DisjointSets sets(m_samples.size());
    std::unordered_map<std::string_view, std::size_t> lots;
    std::unordered_map<std::uint64_t, std::size_t> contents;
    for (std::size_t i = 0; i < m_samples.size(); ++i) {
        if (followsLot(i)) {
            sets.join(lots.try_emplace(m_input.origins[i].lot, i).first->second, i);
        }
        // A duplicate does not join lots that the user has chosen; splitSamples() leaves it out of training instead.
        if (m_samples[i].reason.text.empty() && !(followsLot(i) && m_spec.kind == SplitKind::group)) {
            sets.join(contents.try_emplace(m_input.origins[i].contentHash, i).first->second, i);
        }
    }
    for (const auto& [a, b] : m_input.nearDuplicates) {
        if (m_spec.keepSimilarTogether && !m_releasedFromAll.contains(m_samples[a].foundClass) &&
            !m_releasedFromAll.contains(m_samples[b].foundClass)) {
            sets.join(a, b);
        }
    }
    return sets.roots();
}

std::set<std::string_view> SampleGroups::swallowedClasses(std::span<const std::size_t> groups) const
{
    constexpr double kMaxShareOfClass = 0.8;
    std::map<std::string_view, std::unordered_map<std::size_t, std::size_t>> classes;
    for (std::size_t i = 0; i < m_samples.size(); ++i) {
        if (m_samples[i].reason.text.empty()) {
            ++classes[m_samples[i].foundClass][groups[i]];
        }
    }
    std::set<std::string_view> swallowed;
    for (const auto& [name, sizes] : classes) {
        std::size_t total = 0;
        std::size_t largest = 0;
        for (const auto& [group, size] : sizes) {
            total += size;
            largest = std::max(largest, size);
        }
        if (double(largest) > kMaxShareOfClass * double(total)) {
            swallowed.insert(name);
        }
    }
    return swallowed;
}

std::vector<std::size_t> SampleGroups::nearDuplicateGroups() const
{
    DisjointSets sets(m_samples.size());
    for (const auto& [a, b] : m_input.nearDuplicates) {
        sets.join(a, b);
    }
    for (std::size_t i = 0; i < m_samples.size(); ++i) {
        sets.join(m_samples[i].copyOf < 0 ? i : std::size_t(m_samples[i].copyOf), i);
    }
    return sets.roots();
}

/// Returns the classes of \p samples that were released, unless the source has put such a sample where it is.
std::vector<std::string> SampleGroups::releasedClassesOf(std::span<const std::size_t> samples) const
{
    std::set<std::string> names;
    for (const std::size_t i : samples) {
        const bool isGiven = m_spec.kind == SplitKind::given && m_input.origins[i].givenSplit;
        if (m_spec.keepSimilarTogether && !isGiven && m_releasedFromLots.contains(m_samples[i].foundClass)) {
            names.insert(m_samples[i].foundClass);
        }
    }
    return {names.begin(), names.end()};
}

void SampleGroups::warnAboutNearDuplicates(std::vector<DataWarning>& warnings) const
{
    constexpr std::size_t kMaxShownSamples = 2000;
    const std::vector<std::size_t> groups = nearDuplicateGroups();
    std::unordered_map<std::size_t, std::size_t> firstUsed;
    std::set<std::size_t> all;
    std::set<std::size_t> divided;
    std::vector<std::size_t> pairs;
    std::vector<std::size_t> dividedPairs;
    for (std::size_t i = 0; i < m_samples.size(); ++i) {
        const std::size_t first = m_samples[i].label < 0 ? i : firstUsed.try_emplace(groups[i], i).first->second;
        if (m_input.origins[first].contentHash == m_input.origins[i].contentHash) {
            continue;
        }
        all.insert(groups[i]);
        pairs.insert(pairs.end(), {first, i});
        if (m_samples[first].part != m_samples[i].part) {
            divided.insert(groups[i]);
            dividedPairs.insert(dividedPairs.end(), {first, i});
        }
    }
    if (all.empty()) {
        return;
    }
    const std::vector<std::string> released = releasedClassesOf(dividedPairs);
    const std::string images = std::to_string(all.size() + pairs.size() / 2);
    std::vector<std::size_t>& shown = divided.empty() ? pairs : dividedPairs;
    shown.resize(std::min(shown.size(), kMaxShownSamples));
    if (!released.empty()) {
        return warnings.push_back(swallowedClassWarning(released, std::move(shown)));
    }
    const char* text =
        divided.empty()
            ? GOSSIP_TEXT("Near duplicates, such as repeated exposures or flipped copies: %1 images in %2 groups. Each "
                          "group stays on one side of the split")
        : m_spec.keepSimilarTogether
            ? GOSSIP_TEXT("Near duplicates: %1 images in %2 groups. The split given with the data divides %3 of these "
                          "groups, such as %4 and %5, so the test result will be too good. Set dataset.split.kind to "
                          "random, which keeps each group on one side")
            : GOSSIP_TEXT("Near duplicates: %1 images in %2 groups. The split divides %3 of these groups, such as %4 "
                          "and %5, so the test result will be too good. Set dataset.split.keep_similar_together to "
                          "true");
    std::vector<TextArgument> arguments{images, std::to_string(all.size())};
    if (!divided.empty()) {
        arguments.insert(arguments.end(),
                         {std::to_string(divided.size()), m_samples[shown[0]].name, m_samples[shown[1]].name});
    }
    warnings.push_back(
        {DataWarning::Kind::nearCopies, !divided.empty(), {text, std::move(arguments)}, std::move(shown)});
}

void SampleGroups::warnAboutLots(std::vector<DataWarning>& warnings) const
{
    std::set<std::string_view> lots;
    bool hasOthers = false;
    for (std::size_t i = 0; i < m_samples.size(); ++i) {
        if (m_samples[i].label >= 0 && m_input.origins[i].lot.empty()) {
            hasOthers = true;
        } else if (m_samples[i].label >= 0) {
            lots.insert(m_input.origins[i].lot);
        }
    }
    if (lots.empty() || (lots.size() == 1 && !hasOthers)) {
        return;  // A name that all samples share tells nothing about them.
    }
    if (std::optional<DataWarning> shared = findSharedLots(m_samples, m_input.origins)) {
        const std::vector<std::string> released = releasedClassesOf(shared->samples);
        warnings.push_back(released.empty() ? *shared : swallowedClassWarning(released, shared->samples));
    } else if (m_spec.kind != SplitKind::group) {
        warnings.push_back({DataWarning::Kind::assumed,
                            false,
                            {GOSSIP_TEXT("Parts or lots: %1, such as %2. Each stays on one side of the split"),
                             {std::to_string(lots.size()), std::string(*lots.begin())}}});
    }
}

std::vector<DataWarning> SampleGroups::warnings() const
{
    std::vector<DataWarning> found;
    warnAboutNearDuplicates(found);
    warnAboutLots(found);
    if (!found.empty() && m_spec.keepSimilarTogether && m_spec.validationShare > 0.0 &&
        std::ranges::count(m_samples, Split::validation, &SampleReport::part) == 0) {
        found.push_back({DataWarning::Kind::smallClass,
                         true,
                         {GOSSIP_TEXT("There are too few independent parts or lots for a validation set, so there is "
                                      "none. Add samples of other parts or lots"),
                          {}}});
    }
    return found;
}

void unfreezeDividedGroups(std::span<SplitCandidate> samples, double testShare)
{
    constexpr double kTolerance = 1.5;
    struct Counts {
        std::size_t frozen = 0;
        std::size_t all = 0;
    };
    std::unordered_map<std::string_view, Counts> groups;
    for (const SplitCandidate& sample : samples) {
        Counts& counts = groups[sample.lot];
        counts.frozen += sample.inFrozenTest ? 1 : 0;
        ++counts.all;
    }
    Counts drawn;
    for (const auto& [name, counts] : groups) {
        drawn.frozen += counts.frozen;
        drawn.all += name.empty() || counts.frozen == 0 ? counts.frozen : counts.all;
    }
    const double usual = std::max(double(drawn.frozen), testShare * double(samples.size()));
    if (double(drawn.all) <= std::min(kTolerance * usual, (usual + double(samples.size())) / 2.0)) {
        return;
    }
    for (SplitCandidate& sample : samples) {
        const Counts& counts = groups.at(sample.lot);
        if (sample.inFrozenTest && !sample.lot.empty() && counts.frozen * 2 <= counts.all) {
            sample.inFrozenTest = false;
        }
    }
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "datasets/import/dataset_builder.h"
#include "datasets/import/split.h"

#include <set>
#include <span>
#include <string>
#include <vector>

namespace gossip::datasets {

/// The groups of samples that stay on one side of a drawn split: lots, near duplicates and exact duplicates, joined
/// where they overlap. A class that lies almost entirely in one group could not be both trained and tested, so its
/// samples are released, first from their lots and then from their near duplicates.
class SampleGroups {
public:
    /// The arguments must outlive this object. Samples with a reason for exclusion belong to no group.
    SampleGroups(std::span<const SampleReport> samples, const SourceSamples& input, const SplitSpec& spec);

    /// Returns the value for SplitCandidate::lot: the group's first lot or else sample name, alphabetically. It is
    /// empty for a sample that stands alone.
    [[nodiscard]] std::string_view nameOf(std::size_t sample) const { return m_names[sample]; }

    /// Says which groups were kept together and, seriously, which were not. Call it once the samples have their final
    /// splits and labels.
    [[nodiscard]] std::vector<DataWarning> warnings() const;

private:
    [[nodiscard]] bool followsLot(std::size_t sample) const;
    [[nodiscard]] std::vector<std::size_t> joinSamples() const;
    [[nodiscard]] std::set<std::string_view> swallowedClasses(std::span<const std::size_t> groups) const;
    [[nodiscard]] std::vector<std::size_t> nearDuplicateGroups() const;
    [[nodiscard]] std::vector<std::string> releasedClassesOf(std::span<const std::size_t> samples) const;
    void warnAboutNearDuplicates(std::vector<DataWarning>& warnings) const;
    void warnAboutLots(std::vector<DataWarning>& warnings) const;

    std::span<const SampleReport> m_samples;
    const SourceSamples& m_input;
    const SplitSpec& m_spec;
    std::set<std::string_view> m_releasedFromLots;
    std::set<std::string_view> m_releasedFromAll;
    std::vector<std::string_view> m_names;
};

/// A frozen test set that was drawn without regard to groups touches most of them, and would draw them all into the
/// test split. In that case, only groups that are mostly frozen stay so.
void unfreezeDividedGroups(std::span<SplitCandidate> samples, double testShare);

}  // namespace gossip::datasets

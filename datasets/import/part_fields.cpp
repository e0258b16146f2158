// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/part_fields.h"

#include "datasets/folders/name_fields.h"

#include <algorithm>
#include <cstdint>
#include <numeric>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace gossip::datasets {
namespace {

// A PartNumbers divides the samples into groups. Each group has the index of one of its samples as its number.

/// Returns the groups that each field forms. A sample that is unusable or lacks the field is a group of its own.
std::vector<PartNumbers> groupsByField(std::span<const Sample> samples)
{
    PartNumbers alone(samples.size());
    std::iota(alone.begin(), alone.end(), 0U);
    std::vector<PartNumbers> groups;
    std::vector<std::unordered_map<std::string_view, std::uint32_t>> firstWithValue;
    for (std::uint32_t i = 0; i < samples.size(); ++i) {
        if (!samples[i].isUsable()) {
            continue;
        }
        const std::vector<std::string_view> fields = fieldsOfName(samples[i]);
        groups.resize(std::max(groups.size(), fields.size()), alone);
        firstWithValue.resize(groups.size());
        for (std::size_t field = 0; field < fields.size(); ++field) {
            groups[field][i] = firstWithValue[field].try_emplace(fields[field], i).first->second;
        }
    }
    return groups;
}

/// Returns the groups of the samples that are together in both \p a and \p b.
PartNumbers commonGroups(const PartNumbers& a, const PartNumbers& b)
{
    std::unordered_map<std::uint64_t, std::uint32_t> firstWithBoth;
    PartNumbers common(a.size());
    for (std::uint32_t i = 0; i < a.size(); ++i) {
        const std::uint64_t both = std::uint64_t{a[i]} * a.size() + b[i];
        common[i] = firstWithBoth.try_emplace(both, i).first->second;
    }
    return common;
}

std::size_t countGroups(const PartNumbers& groups)
{
    std::size_t count = 0;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        if (groups[i] == i) {
            ++count;
        }
    }
    return count;
}

std::vector<std::size_t> sizesOfGroups(const PartNumbers& groups)
{
    std::vector<std::size_t> sizes(groups.size());
    for (const std::uint32_t group : groups) {
        ++sizes[group];
    }
    return sizes;
}

/// Returns true if \p finer divides some of the \p groups, and hardly ever between images that look alike.
bool separatesOtherParts(const PartNumbers& groups, const PartNumbers& finer, const PartNumbers& alike)
{
    const std::size_t cuts = countGroups(finer) - countGroups(groups);
    const std::size_t cutsBetweenAlike =
        countGroups(commonGroups(finer, alike)) - countGroups(commonGroups(groups, alike));
    return 10 * cutsBetweenAlike < cuts;
}

/// Returns the number of images in the confirmed groups, which are those of which more than half look alike. It is 0
/// unless there are several such groups, and they hold most of the images that share a group.
std::size_t countConfirmedImages(const PartNumbers& groups, const PartNumbers& alike)
{
    constexpr std::size_t kMinConfirmedGroups = 5;  // Fewer may be days or machines, and could not fill five folds.
    const std::vector<std::size_t> sizes = sizesOfGroups(groups);
    const std::vector<std::size_t> alikeSizes = sizesOfGroups(commonGroups(groups, alike));
    std::size_t sharing = 0;
    std::size_t confirmed = 0;
    std::size_t confirmedGroups = 0;
    for (std::size_t i = 0; i < groups.size(); ++i) {
        const std::size_t size = sizes[groups[i]];
        if (size < 2) {
            continue;
        }
        ++sharing;
        if (2 * alikeSizes[i] > size) {  // This holds for at most one sample of a group.
            confirmed += size;
            ++confirmedGroups;
        }
    }
    const bool isConvincing = confirmedGroups >= kMinConfirmedGroups && 2 * confirmed > sharing;
    return isConvincing ? confirmed : 0;
}

/// Some fields, and the groups of the samples that agree in all of them.
struct FieldGroups {
    FieldNumbers fields;
    PartNumbers groups;
};

/// Returns \p field together with the earlier fields in which its values restart.
FieldGroups withEnclosingFields(std::size_t field, std::span<const PartNumbers> byField, const PartNumbers& alike)
{
    FieldGroups found{{}, byField[field]};
    for (std::size_t earlier = 0; earlier < field; ++earlier) {
        PartNumbers finer = commonGroups(found.groups, byField[earlier]);
        if (separatesOtherParts(found.groups, finer, alike)) {
            found.fields.push_back(earlier);
            found.groups = std::move(finer);
        }
    }
    found.fields.push_back(field);
    return found;
}

}  // namespace

FieldNumbers proposePartFields(std::span<const Sample> samples, std::span<const SamplePair> similar)
{
    const PartNumbers alike = findParts(samples, similar);
    if (countGroups(alike) == samples.size()) {
        return {};
    }
    const std::vector<PartNumbers> byField = groupsByField(samples);
    FieldNumbers best;
    std::size_t mostConfirmed = 0;
    for (std::size_t field = 1; field < byField.size(); ++field) {
        const FieldGroups candidate = withEnclosingFields(field, byField, alike);
        const std::size_t confirmed = countConfirmedImages(candidate.groups, alike);
        if (confirmed > mostConfirmed && findClassesInOnePart(samples, candidate.groups).empty()) {
            best = candidate.fields;
            mostConfirmed = confirmed;
        }
    }
    return best;
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/lots.h"

#include "datasets/import/split.h"

#include <algorithm>
#include <map>
#include <string_view>
#include <utility>

namespace gossip::datasets {

Result<void> findLots(const SplitSpec& splitSpec, std::span<const SampleReport> samples,
                      std::span<SampleOrigin> origins)
{
    if (splitSpec.groupFrom != GroupSource::pattern || splitSpec.pattern.empty()) {
        return {};
    }
    std::vector<std::string> names;
    for (const SampleReport& sample : samples) {
        names.push_back(sample.name);
    }
    Result<std::vector<std::string>> lots = groupsByPattern(names, splitSpec.pattern);
    if (!lots) {
        return splitSpec.kind == SplitKind::group ? Result<void>(lots.error()) : Result<void>();
    }
    for (std::size_t i = 0; i < lots->size(); ++i) {
        origins[i].lot = std::move((*lots)[i]);
    }
    return {};
}

std::optional<DataWarning> findSharedLots(std::span<const SampleReport> samples, std::span<const SampleOrigin> origins)
{
    constexpr std::size_t kMaxShown = 1000;
    struct Sides {
        std::optional<std::size_t> trained;
        std::optional<std::size_t> tested;
    };
    std::map<std::string_view, Sides> lots;
    for (std::size_t i = 0; i < samples.size(); ++i) {
        if (samples[i].label >= 0 && !origins[i].lot.empty()) {
            Sides& sides = lots[origins[i].lot];
            std::optional<std::size_t>& first = samples[i].part == Split::test ? sides.tested : sides.trained;
            first = first.value_or(i);
        }
    }
    std::erase_if(lots, [](const auto& lot) { return !lot.second.trained || !lot.second.tested; });
    if (lots.empty()) {
        return std::nullopt;
    }
    std::vector<std::size_t> pairs;
    for (const auto& [name, sides] : lots) {
        if (pairs.size() < 2 * kMaxShown) {
            pairs.insert(pairs.end(), {*sides.trained, *sides.tested});
        }
    }
    return DataWarning{
        DataWarning::Kind::leak,
        true,
        {GOSSIP_TEXT("Parts, lots or days for training and for testing at once: %1, such as %2. What belongs "
                     "together looks alike, so the test will look better than the line: split by groups"),
         {std::to_string(lots.size()), std::string(lots.begin()->first)}},
        std::move(pairs)};
}

}  // namespace gossip::datasets

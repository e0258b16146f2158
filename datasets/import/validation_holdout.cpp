// SPDX-License-Identifier: GPL-3.0-or-later
#include "datasets/import/validation_holdout.h"

#include "datasets/import/split.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <string>
#include <tuple>
#include <vector>

namespace gossip::datasets {
namespace {

/// Returns for each training image whether it is held out.
std::vector<bool> drawHeldOut(const Dataset& data, const SplitSpec& split)
{
    const LabeledSamples& train = data.train;
    using Member = std::tuple<int, std::uint64_t, std::size_t>;  // Site, random rank and index.
    std::vector<std::vector<Member>> classes(data.classNames.size());
    for (std::size_t i = 0; i < train.count(); ++i) {
        const int site = train.groups.empty() ? 0 : train.groups[i];
        classes[train.labels[i]].emplace_back(site, samplingRank(std::to_string(i), split.seed), i);
    }
    std::erase_if(classes, [](const std::vector<Member>& members) { return members.size() < 2; });
    std::vector<bool> isHeldOut(train.count(), false);
    if (classes.size() < 2) {
        return isHeldOut;
    }
    for (std::vector<Member>& members : classes) {
        std::ranges::sort(members);
        const auto share = std::size_t(std::llround(split.validationShare * double(members.size())));
        const std::size_t wanted = std::clamp<std::size_t>(share, 1, members.size() - 1);
        for (std::size_t k = 0; k < wanted; ++k) {  // Even spacing gives each site its share.
            const std::size_t position = (2 * k + 1) * members.size() / (2 * wanted);
            const auto [site, rank, image] = members[position];
            isHeldOut[image] = true;
        }
    }
    return isHeldOut;
}

/// Moves the held-out rows of \p from, each of \p width elements, to \p to. Works in place, because a second copy of
/// the training images may not fit into memory.
template <class T>
void moveHeldOutRows(std::vector<T>& from, std::vector<T>& to, std::size_t width, const std::vector<bool>& isHeldOut)
{
    auto kept = from.begin();
    for (std::size_t i = 0; i < from.size() / width; ++i) {
        const auto row = from.begin() + std::ptrdiff_t(i * width);
        const auto end = row + std::ptrdiff_t(width);
        if (isHeldOut[i]) {
            to.insert(to.end(), row, end);
        } else if (kept == row) {  // No row has been held out yet, so this one stays in place.
            kept = end;
        } else {
            kept = std::copy(row, end, kept);
        }
    }
    from.erase(kept, from.end());
}

}  // namespace

void holdOutValidationSet(Dataset& data, const SplitSpec& split)
{
    if (split.validationShare <= 0.0) {
        return;
    }
    const std::vector<bool> isHeldOut = drawHeldOut(data, split);
    moveHeldOutRows(data.train.pixels, data.validation.pixels, data.shape.size(), isHeldOut);
    moveHeldOutRows(data.train.values, data.validation.values, data.shape.size(), isHeldOut);
    moveHeldOutRows(data.train.labels, data.validation.labels, 1, isHeldOut);
    moveHeldOutRows(data.train.groups, data.validation.groups, 1, isHeldOut);
}

}  // namespace gossip::datasets

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/dataset.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <vector>

/// The prototypes of a site are averages of similar patches of its good images, such as those of one edge of the part.
namespace gossip {

struct GoodImage {
    const PatchFeatures* features = nullptr;
    std::uint64_t part = 0;
};

/// A division of patches into clusters, by the features of one block of the backbone.
struct Clusters {
    std::vector<float> means = {};  ///< Clusters × width.
    std::vector<float> sizes = {};  ///< The number of patches in each.
    /// The means that draw on at least three parts, so that none is a copy of one part's patch. A few stray patches do
    /// not count: no two parts may have more than nine tenths of the cluster.
    std::vector<float> prototypes = {};
};

/// Clusters the patches of \p images by k-means, with one cluster for 40 patches and at most 512. The means follow the
/// images in a single pass (MacQueen, 1967), which detects defects as well as five rounds of Lloyd's algorithm.
/// There are no clusters if none would give a prototype. Returns nullopt as soon as \p shouldContinue returns false.
/// Threading: it is pure and uses one thread.
/// \param first, width  The features of the block.
std::optional<Clusters> clusterPatches(std::span<const GoodImage> images, std::size_t first, std::size_t width,
                                       const std::function<bool()>& shouldContinue);

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/learning/data/standardization.h"

#include <cstddef>
#include <span>
#include <vector>

namespace gossip::data {

/// For each block, prototypes × width values, after the standardization and the whitening of their Gaussian. A block
/// without any has the site's mean as its prototype.
using Prototypes = std::vector<std::vector<float>>;

/// The distribution of the good patches at one site; see backbone/patch_gaussian.h.
struct PatchGaussian {
    /// It is added to each squared distance to keep its logarithm finite.
    static constexpr float kLeastDistance = 1e-6F;

    Standardization scaling;  ///< Per feature.
    /// One lower triangular matrix per block of the backbone, features × width in all. It whitens standardized
    /// features.
    std::vector<float> whitening;
    HeatScale heatScale = {};
    Prototypes prototypes = {};  ///< They never leave their site.

    [[nodiscard]] std::size_t width() const { return whitening.size() / scaling.mean.size(); }  ///< Of a block.
    [[nodiscard]] std::span<const float> prototypesOf(std::size_t block) const
    {
        return block < prototypes.size() ? prototypes[block] : std::span<const float>();
    }
};

}  // namespace gossip::data

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/learning/backbone/prototypes.h"
#include "engine/learning/data/dataset.h"
#include "engine/learning/data/good_patches.h"

#include <optional>
#include <span>
#include <vector>

/// For each block of the backbone, the patches of good images scatter around their site's prototypes, with one
/// covariance. The Mahalanobis distance from the nearest prototype gives a heat map that needs no image of a defect,
/// and which the patch head then corrects. With the mean as the only prototype, this is PaDiM (Defard et al., arXiv
/// 2011.08785) with one distribution for all positions.
/// Threading: every function is pure and uses one thread.
namespace gossip {

/// The covariance of each block's features around their site's prototypes, summed over images. Sites pool it by adding.
struct CovarianceSum {
    std::uint32_t images = 0;
    std::vector<float> triangles = {};  ///< Each block's lower triangle, row by row. Empty without images.
    std::vector<float> variances = {};  ///< Of each feature around the site's mean. Empty without images.

    /// These return false, and change nothing, if \p other has another size or cannot be a part of this sum.
    bool add(const CovarianceSum& other);
    bool subtract(const CovarianceSum& other);
    /// Returns the size of the sum that \p gaussian was fitted to.
    static std::size_t bytes(const data::PatchGaussian& gaussian);

    void serialize(Archive& archive) { archive(images, triangles, variances); }
};

/// What a site's good images look like.
struct UsualPatches {
    std::vector<float> mean;
    std::vector<Clusters> blocks;
    CovarianceSum covariance;
};

/// Sums over images, from which the mean and the covariance of their patches follow. They can be added, so that one
/// pass over the features serves all folds.
class PatchMoments {
public:
    /// \param nearMean  Per feature. It only reduces rounding errors, and must be equal in moments that are added.
    /// \param blocks  The number of the backbone's blocks that give features.
    PatchMoments(std::span<const float> nearMean, std::size_t blocks);

    void add(const PatchFeatures& image);
    void add(const PatchMoments& other);

    /// Finds the prototypes and the covariance around them. Returns nullopt as soon as \p shouldContinue returns false.
    /// \param images  Those that were added, at least one.
    [[nodiscard]] std::optional<UsualPatches> describe(std::span<const GoodImage> images,
                                                       const std::function<bool()>& shouldContinue) const;

private:
    data::Standardization m_shift;  ///< Subtracts `nearMean`, which gives the shifted features x. Its deviations are 1.
    std::size_t m_width;            ///< Of a block.
    std::uint32_t m_images = 0;
    std::vector<double> m_sums;  ///< The sum over the images of the mean of x over their patches.
    /// The same sum for x xᵀ. It has one square matrix per block, of which the lower triangle is valid.
    std::vector<float> m_products;
};

/// Returns the Gaussian of a site with a neutral heat scale, or nullopt if the untrusted \p sum is no covariance of
/// such features.
std::optional<data::PatchGaussian> fitGaussian(const UsualPatches& site, const CovarianceSum& sum);

/// Returns the logarithm of each patch's squared distance from the nearest prototype, summed over the blocks.
std::vector<float> logDistances(const data::PatchGaussian& gaussian, const PatchFeatures& image);

/// Returns the scale at which the hottest patches of a site's good images have a standard deviation of 1, and the
/// log-odds of those images are −1 on average. The odds of an image are the mean odds of its patches.
///
/// \param goodImages  The logDistances() of at least one image.
data::HeatScale fitHeatScale(const std::vector<std::vector<float>>& goodImages);

/// Returns \p image with the scaling of \p gaussian and its heat map.
/// \param distances  The image's logDistances().
PatchFeatures withGaussian(PatchFeatures image, const std::shared_ptr<const data::PatchGaussian>& gaussian,
                           std::vector<float> distances);

}  // namespace gossip

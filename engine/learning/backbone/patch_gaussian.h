// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/learning/data/dataset.h"

#include <optional>
#include <span>
#include <vector>

/// One Gaussian for each block of the backbone describes the patches of good images. The Mahalanobis distance from it
/// gives a heat map that needs no image of a defect, and which the patch head then corrects. This is PaDiM (Defard et
/// al., arXiv 2011.08785) with one distribution for all positions.
/// Threading: every function is pure and uses one thread.
namespace gossip {

namespace data {

/// The distribution of the good patches at one site.
struct PatchGaussian {
    static constexpr float kLeastDistance =
        1e-6F;  ///< It is added to each squared distance to keep its logarithm finite.

    Standardization scaling;  ///< Per feature.
    /// One lower triangular matrix per block of the backbone, features × width in all. It whitens standardized
    /// features.
    std::vector<float> whitening;
    HeatScale heatScale = {};
};
}  // namespace data

/// The covariance of each block's features around their site's mean, summed over images. Sites pool it by adding.
struct CovarianceSum {
    std::uint32_t images = 0;
    std::vector<float> triangles = {};  ///< Each block's lower triangle, row by row. Empty without images.

    /// Returns false, and changes nothing, if the two have different sizes.
    bool add(const CovarianceSum& other);
    /// Returns the size of `triangles` in bytes for this number of features.
    static std::size_t bytes(int features);
    void serialize(Archive& archive) { archive(images, triangles); }
};

/// Sums over images, from which the mean and the covariance of their patches follow. They can be added, so that one
/// pass over the features serves all folds.
class PatchMoments {
public:
    /// \param nearMean  Per feature. It only reduces rounding errors, and must be equal in moments that are added.
    explicit PatchMoments(std::span<const float> nearMean);

    void add(const PatchFeatures& image);
    void add(const PatchMoments& other);
    /// These two require at least one image.
    [[nodiscard]] std::vector<float> mean() const;
    [[nodiscard]] CovarianceSum covariance() const;

private:
    data::Standardization m_shift;  ///< Subtracts `nearMean`, which gives the shifted features x. Its deviations are 1.
    std::uint32_t m_images = 0;
    std::vector<double> m_sums;  ///< The sum over the images of the mean of x over their patches.
    /// The same sum for x xᵀ. It has one square matrix per block, of which the lower triangle is valid.
    std::vector<float> m_products;
};

/// Returns the Gaussian with a neutral heat scale, or nullopt if the untrusted \p sum is no covariance of such
/// features.
std::optional<data::PatchGaussian> fitGaussian(std::vector<float> mean, const CovarianceSum& sum);

/// Returns the logarithm of each patch's squared distance from the Gaussian, summed over the blocks.
std::vector<float> logDistances(const data::PatchGaussian& gaussian, const PatchFeatures& image);

/// Returns the scale at which the hottest patches of a site's good images have a standard deviation of 1, and the
/// log-odds of those images are −1 on average. The odds of an image are the mean odds of its patches.
///
/// \param goodImages  The logDistances() of at least one image.
data::HeatScale fitHeatScale(const std::vector<std::vector<float>>& goodImages);

/// Returns \p image with PatchFeatures::gaussian and its heat map.
/// \param distances  The image's logDistances().
PatchFeatures withGaussian(PatchFeatures image, std::shared_ptr<const data::PatchGaussian> gaussian,
                           std::vector<float> distances);

}  // namespace gossip

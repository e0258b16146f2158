// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/learning/backbone/patch_gaussian.h"
#include "engine/study/study.h"

#include <functional>
#include <map>

namespace gossip::study {

/// The Gaussians of a study's good patches, for each site and fold: from the site's own covariance for StudyArm::local,
/// and from the pooled one for the other arms. Mean and heat scale always belong to the site, and no Gaussian has seen
/// its fold. They are computed when they are first needed, which takes milliseconds per image.
/// Threading: thread-safe, except for setPooled().
class Gaussians {
public:
    struct Image {
        PatchFeatures features;
        int fold = -1;  ///< See Folds::Member.
        bool isGood = false;
    };

    /// \param sites  The images of each site on this PC.
    explicit Gaussians(std::vector<std::vector<Image>> sites);

    /// Returns what the sites on this PC contribute to the pooled covariance.
    [[nodiscard]] CovarianceSum sum(int fold) const;
    /// On several PCs, before anything is fitted: replaces sum() by that of all PCs. Returns false if the untrusted
    /// \p pooled is no covariance of these features.
    bool setPooled(int fold, CovarianceSum pooled);

    /// Computes what of() and withHeat() need for a training. Returns false as soon as \p shouldContinue does.
    bool prepare(StudyArm arm, int fold, const std::function<bool()>& shouldContinue) const;
    [[nodiscard]] std::shared_ptr<const data::PatchGaussian> of(std::size_t site, StudyArm arm, int fold) const;
    /// Returns one of the site's images with its Gaussian and that heat map.
    [[nodiscard]] const PatchFeatures& withHeat(std::size_t site, StudyArm arm, int fold,
                                                const PatchFeatures& image) const;

private:
    struct Fit {
        Mutex mutex;
        /// By the address of their values. Empty until the fit is complete.
        std::map<const std::int16_t*, PatchFeatures> images;
    };
    using FitsByFold = std::array<Fit, kAllData + 1>;
    struct Site {
        std::vector<Image> images;
        /// A site with hardly any good images takes all its images as good, since most patches of a defective one are.
        /// It then has no threshold, and does not contribute to the pooled covariance.
        bool hasGoodImages = false;
        Mutex mutex;
        std::map<int, PatchMoments> momentsByFold;  ///< Empty until they are complete.
        FitsByFold localFits;
        FitsByFold pooledFits;
    };

    /// Returns the moments of the site's good images outside \p fold, or nullopt if \p shouldContinue has returned
    /// false.
    static std::optional<PatchMoments> moments(Site& site, int fold, const std::function<bool()>& shouldContinue);
    /// Returns the sum that setPooled() has given, or else that of this PC.
    [[nodiscard]] CovarianceSum pooledCovariance(int fold) const;
    /// Fits the Gaussian unless that has been done. Returns null if \p shouldContinue has returned false.
    const Fit* fit(Site& site, StudyArm arm, int fold, const std::function<bool()>& shouldContinue) const;

    mutable std::vector<Site> m_sites;
    std::map<int, CovarianceSum> m_pooled;
};

}  // namespace gossip::study

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/learning/backbone/patch_gaussian.h"
#include "engine/study/study.h"

#include <bitset>
#include <functional>
#include <map>

namespace gossip::study {

/// The Gaussians of a study's good patches, for each site and fold: from the site's own covariance for StudyArm::local,
/// and from the pooled one for the other arms. Prototypes, mean and heat scale always belong to the site.
///
/// No image gets its heat map from a Gaussian that has seen it, since good training images would then look more usual
/// than new ones, and the head would learn from that gap. A site's parts form five groups, which are its folds if it
/// has them. While a fold trains, each other group is held out in turn. For that, a site replaces only its own term of
/// the pooled covariance, and sends nothing more.
///
/// Everything is computed when it is first needed, which takes milliseconds per image.
/// Threading: thread-safe, except for setPooled().
class Gaussians {
public:
    struct Image {
        PatchFeatures features;
        int fold = -1;  ///< See Folds::Member.
        bool isGood = false;
        std::uint64_t part = 0;
    };
    using ShouldContinue = std::function<bool()>;

    /// \param sites  The images of each site on this PC.
    /// \param blocks  The number of the backbone's blocks that give features.
    Gaussians(std::vector<std::vector<Image>> sites, std::size_t blocks);

    /// Finds the prototypes that the trainings of \p folds need, on all cores. This and prepare() return false as soon
    /// as \p shouldContinue does. They are optional, but the other members would do their work without a way to stop.
    bool findPrototypes(std::span<const int> folds, const ShouldContinue& shouldContinue) const;
    /// Computes what of() and withHeat() need for a training, on this many \p threads.
    bool prepare(StudyArm arm, int fold, int threads, const ShouldContinue& shouldContinue) const;

    /// Returns what the sites on this PC contribute to the pooled covariance.
    [[nodiscard]] CovarianceSum sum(int fold) const;
    /// On several PCs, before anything is fitted: replaces sum() by that of all PCs. Returns false if the untrusted
    /// \p pooled is no covariance of these features.
    bool setPooled(int fold, CovarianceSum pooled);

    /// Returns the Gaussian of all images that \p fold trains on.
    [[nodiscard]] std::shared_ptr<const data::PatchGaussian> of(std::size_t site, StudyArm arm, int fold) const;
    /// Returns one of the site's images with the scaling of that Gaussian, and with its heat map.
    [[nodiscard]] const PatchFeatures& withHeat(std::size_t site, StudyArm arm, int fold,
                                                const PatchFeatures& image) const;

private:
    /// A value that is computed once, unless that is stopped.
    template <class Value>
    class Cached {
    public:
        /// \param compute  Returns nullopt if it was stopped, and this function then returns null.
        const Value* get(const auto& compute)
        {
            const Lock lock(m_mutex);
            if (!m_value) {
                m_value = compute();
            }
            return m_value ? &*m_value : nullptr;
        }
        void set(Value value) { m_value = std::move(value); }

    private:
        Mutex m_mutex;
        std::optional<Value> m_value;
    };

    using Groups = std::bitset<kStudyFolds>;
    using Distances = std::vector<std::vector<float>>;  ///< The logDistances() of each image of a group.

    struct Fit {
        std::shared_ptr<const data::PatchGaussian> gaussian;
        std::map<const std::int16_t*, PatchFeatures> images;  ///< By the address of their values.
    };

    struct Arm {
        std::array<std::array<Cached<Distances>, kStudyFolds>, kStudyFolds> distances;  ///< By fold and group.
        std::array<Cached<Fit>, kAllData + 1> fits;
    };

    struct Site {
        std::array<std::vector<Image>, kStudyFolds> groups;
        Groups groupsWithGoodImages;
        /// A site with hardly any good images takes all its images as good, since most patches of a defective one are.
        /// It then has no threshold, and does not contribute to the pooled covariance.
        bool hasGoodImages = false;
        std::array<Cached<PatchMoments>, kStudyFolds> moments;        ///< Of the good images, by group.
        std::array<Cached<UsualPatches>, 1U << kStudyFolds> without;  ///< By the Groups that are held out.
        Arm local;
        Arm pooled;

        [[nodiscard]] Arm& of(StudyArm arm) { return arm == StudyArm::local ? local : pooled; }
        [[nodiscard]] std::vector<GoodImage> goodImagesWithout(Groups heldOut) const;
        /// Returns the groups that are held out to judge \p group in the training of \p fold.
        [[nodiscard]] Groups heldOutFor(int fold, int group) const;
    };

    // The functions that take shouldContinue return null if it has returned false.
    const UsualPatches* usual(Site& site, Groups heldOut, const ShouldContinue& shouldContinue) const;
    [[nodiscard]] data::PatchGaussian gaussianWithout(Site& site, StudyArm arm, int fold, Groups heldOut) const;
    const Distances* distances(Site& site, StudyArm arm, int fold, int group,
                               const ShouldContinue& shouldContinue) const;
    [[nodiscard]] const Fit& fit(Site& site, StudyArm arm, int fold) const;

    mutable std::vector<Site> m_sites;
    std::size_t m_blocks;
    mutable std::array<Cached<CovarianceSum>, kAllData + 1> m_pooled;  ///< By fold.
};

}  // namespace gossip::study

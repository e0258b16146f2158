// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/gaussians.h"

#include "engine/core/executor.h"
#include "engine/core/platform/process.h"

#include <algorithm>
#include <atomic>
#include <ranges>
#include <unordered_set>

namespace gossip::study {

namespace {

bool alwaysContinue()
{
    return true;
}

/// Returns the mean of an image's patches, which is the first half of its moments.
std::span<const float> meanOf(const PatchFeatures& image)
{
    return image.moments.first(image.moments.size() / 2);
}

/// Returns nullopt as soon as \p shouldContinue returns false.
std::optional<PatchMoments> addImages(PatchMoments moments, std::span<const GoodImage> images,
                                      const std::function<bool()>& shouldContinue)
{
    for (const GoodImage& image : images) {
        if (!shouldContinue()) {
            return std::nullopt;
        }
        moments.add(*image.features);
    }
    return moments;
}

bool canEveryFoldFitGaussian(const std::vector<Gaussians::Image>& images)
{
    constexpr int kMinGoodImages = 2;
    for (int fold = 0; fold < kStudyFolds; ++fold) {
        const auto isTrainedOn = [fold](const Gaussians::Image& image) { return image.isGood && image.fold != fold; };
        if (std::ranges::count_if(images, isTrainedOn) < kMinGoodImages) {
            return false;
        }
    }
    return true;
}

/// Returns the images by their group. A given test set is the first, and the other parts are dealt to the rest in turn.
std::array<std::vector<Gaussians::Image>, kStudyFolds> dealIntoGroups(std::vector<Gaussians::Image> images)
{
    std::map<std::uint64_t, std::size_t> turnOfPart;
    for (const bool isGood : {true, false}) {  // The good parts come first, so that they are spread evenly.
        for (const Gaussians::Image& image : images) {
            if (image.fold < 0 && image.isGood == isGood) {
                turnOfPart.try_emplace(image.part, turnOfPart.size());
            }
        }
    }
    std::array<std::vector<Gaussians::Image>, kStudyFolds> groups;
    for (Gaussians::Image& image : images) {
        const std::size_t group = image.fold < 0 ? 1 + turnOfPart.at(image.part) % (kStudyFolds - 1) : image.fold;
        groups[group].push_back(std::move(image));
    }
    return groups;
}

std::bitset<kStudyFolds> groupsOfFold(int fold)
{
    return fold == kAllData ? 0U : 1U << unsigned(fold);
}

/// Runs \p tasks, and returns true if all of them do.
bool succeedOn(int threads, const std::vector<std::function<bool()>>& tasks)
{
    std::atomic<bool> haveSucceeded = true;
    Executor executor(threads);
    for (const std::function<bool()>& task : tasks) {
        executor.enqueue([&haveSucceeded, &task] {
            if (haveSucceeded && !task()) {
                haveSucceeded = false;
            }
        });
    }
    executor.wait();
    return haveSucceeded;
}

}  // namespace

std::vector<GoodImage> Gaussians::Site::goodImagesWithout(Groups heldOut) const
{
    std::vector<GoodImage> good;
    for (std::size_t group = 0; group < groups.size(); ++group) {
        for (const Image& image : groups[group]) {
            if (image.isGood && !heldOut[group]) {
                good.push_back({&image.features, image.part});
            }
        }
    }
    return good;
}

/// If one group has all good images of the training, nothing else can judge them.
Gaussians::Groups Gaussians::Site::heldOutFor(int fold, int group) const
{
    const Groups both = groupsOfFold(fold) | groupsOfFold(group);
    return (groupsWithGoodImages & ~both).none() ? groupsOfFold(fold) : both;
}

Gaussians::Gaussians(std::vector<std::vector<Image>> sites, std::size_t blocks)
    : m_sites(sites.size()),
      m_blocks(blocks)
{
    for (std::size_t i = 0; i < sites.size(); ++i) {
        m_sites[i].hasGoodImages = canEveryFoldFitGaussian(sites[i]);
        if (!m_sites[i].hasGoodImages) {
            for (Image& image : sites[i]) {
                image.isGood = true;
            }
        }
        m_sites[i].groups = dealIntoGroups(std::move(sites[i]));
        for (std::size_t group = 0; group < kStudyFolds; ++group) {
            m_sites[i].groupsWithGoodImages[group] = std::ranges::any_of(m_sites[i].groups[group], &Image::isGood);
        }
    }
}

const UsualPatches* Gaussians::usual(Site& site, Groups heldOut, const ShouldContinue& shouldContinue) const
{
    return site.without[heldOut.to_ulong()].get([&]() -> std::optional<UsualPatches> {
        // Moments can be added only if they start from the same rough mean, so all are copies of these empty ones.
        const PatchMoments none(meanOf(*site.goodImagesWithout({}).front().features), m_blocks);
        PatchMoments training = none;
        for (int group = 0; group < kStudyFolds; ++group) {
            if (heldOut[group]) {
                continue;
            }
            const PatchMoments* moments = site.moments[group].get(
                [&] { return addImages(none, site.goodImagesWithout(~groupsOfFold(group)), shouldContinue); });
            if (moments == nullptr) {
                return std::nullopt;
            }
            training.add(*moments);
        }
        return training.describe(site.goodImagesWithout(heldOut), shouldContinue);
    });
}

bool Gaussians::findPrototypes(std::span<const int> folds, const ShouldContinue& shouldContinue) const
{
    std::vector<std::function<bool()>> tasks;
    for (Site& site : m_sites) {
        std::unordered_set<Groups> needed;
        for (const int fold : folds) {
            for (int group = 0; group <= kAllData; ++group) {
                needed.insert(site.heldOutFor(fold, group));
            }
        }
        for (const Groups heldOut : needed) {
            tasks.emplace_back([&, heldOut] { return usual(site, heldOut, shouldContinue) != nullptr; });
        }
    }
    return succeedOn(threadBudget(), tasks);
}

CovarianceSum Gaussians::sum(int fold) const
{
    CovarianceSum all;
    for (Site& site : m_sites) {
        if (site.hasGoodImages) {
            all.add(usual(site, groupsOfFold(fold), alwaysContinue)->covariance);
        }
    }
    return all;
}

bool Gaussians::setPooled(int fold, CovarianceSum pooled)
{
    if (pooled.images > 0 && !fitGaussian(*usual(m_sites.front(), groupsOfFold(fold), alwaysContinue), pooled)) {
        return false;
    }
    m_pooled[fold].set(std::move(pooled));
    return true;
}

data::PatchGaussian Gaussians::gaussianWithout(Site& site, StudyArm arm, int fold, Groups heldOut) const
{
    const UsualPatches& own = *usual(site, heldOut, alwaysContinue);
    std::optional<data::PatchGaussian> gaussian;
    if (arm != StudyArm::local) {
        CovarianceSum pooled = *m_pooled[fold].get([&] { return sum(fold); });
        const bool hasOtherTerm = site.hasGoodImages && heldOut != groupsOfFold(fold);
        if (hasOtherTerm && pooled.subtract(usual(site, groupsOfFold(fold), alwaysContinue)->covariance)) {
            pooled.add(own.covariance);
        }
        gaussian = fitGaussian(own, pooled);
    }
    // Without a pooled one, this is the local arm, or no site has contributed.
    return gaussian.or_else([&own] { return fitGaussian(own, own.covariance); }).value();
}

const Gaussians::Distances* Gaussians::distances(Site& site, StudyArm arm, int fold, int group,
                                                 const ShouldContinue& shouldContinue) const
{
    // A group that is held out from all data is judged as in the fold that tests it.
    const int judging = fold == kAllData ? group : fold;
    return site.of(arm).distances[judging][group].get([&]() -> std::optional<Distances> {
        const data::PatchGaussian gaussian = gaussianWithout(site, arm, judging, site.heldOutFor(judging, group));
        Distances all;
        for (const Image& image : site.groups[group]) {
            if (!shouldContinue()) {
                return std::nullopt;
            }
            all.push_back(logDistances(gaussian, image.features));
        }
        return all;
    });
}

const Gaussians::Fit& Gaussians::fit(Site& site, StudyArm arm, int fold) const
{
    return *site.of(arm).fits[fold].get([&] {
        const auto forEachImage = [&](const auto& visit) {
            for (int group = 0; group < kStudyFolds; ++group) {
                for (const auto& [image, ofImage] :
                     std::views::zip(site.groups[group], *distances(site, arm, fold, group, alwaysContinue))) {
                    visit(image, ofImage);
                }
            }
        };
        Distances ofGoodImages;
        forEachImage([&](const Image& image, const std::vector<float>& ofImage) {
            if (image.isGood && image.fold != fold) {
                ofGoodImages.push_back(ofImage);
            }
        });
        const auto gaussian =
            std::make_shared<data::PatchGaussian>(gaussianWithout(site, arm, fold, groupsOfFold(fold)));
        gaussian->heatScale = fitHeatScale(ofGoodImages);
        Fit result{gaussian, {}};
        forEachImage([&](const Image& image, const std::vector<float>& ofImage) {
            result.images[image.features.values.data()] = withGaussian(image.features, gaussian, ofImage);
        });
        return result;
    });
}

bool Gaussians::prepare(StudyArm arm, int fold, int threads, const ShouldContinue& shouldContinue) const
{
    std::vector<std::function<bool()>> tasks;
    for (Site& site : m_sites) {
        for (int group = 0; group < kStudyFolds; ++group) {
            tasks.emplace_back([&, group] { return distances(site, arm, fold, group, shouldContinue) != nullptr; });
        }
    }
    return succeedOn(threads, tasks);
}

std::shared_ptr<const data::PatchGaussian> Gaussians::of(std::size_t site, StudyArm arm, int fold) const
{
    return fit(m_sites[site], arm, fold).gaussian;
}

const PatchFeatures& Gaussians::withHeat(std::size_t site, StudyArm arm, int fold, const PatchFeatures& image) const
{
    return fit(m_sites[site], arm, fold).images.at(image.values.data());
}

}  // namespace gossip::study

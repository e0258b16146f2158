// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/gaussians.h"

#include <algorithm>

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

}  // namespace

Gaussians::Gaussians(std::vector<std::vector<Image>> sites) : m_sites(sites.size())
{
    for (std::size_t i = 0; i < sites.size(); ++i) {
        Site& site = m_sites[i];
        site.images = std::move(sites[i]);
        site.hasGoodImages = canEveryFoldFitGaussian(site.images);
        if (!site.hasGoodImages) {
            for (Image& image : site.images) {
                image.isGood = true;
            }
        }
    }
}

std::optional<PatchMoments> Gaussians::moments(Site& site, int fold, const std::function<bool()>& shouldContinue)
{
    // Moments can be added only if they start from the same rough mean, so all are copies of these empty ones.
    const PatchMoments none(meanOf(site.images.front().features));
    const Lock lock(site.mutex);
    if (site.momentsByFold.empty()) {
        std::map<int, PatchMoments> byFold;
        for (const Image& image : site.images) {
            if (!shouldContinue()) {
                return std::nullopt;
            }
            if (image.isGood) {
                byFold.try_emplace(image.fold, none).first->second.add(image.features);
            }
        }
        site.momentsByFold = std::move(byFold);
    }
    PatchMoments training = none;
    for (const auto& [otherFold, sums] : site.momentsByFold) {
        if (otherFold != fold) {
            training.add(sums);
        }
    }
    return training;
}

CovarianceSum Gaussians::sum(int fold) const
{
    CovarianceSum all;
    for (Site& site : m_sites) {
        if (site.hasGoodImages) {
            all.add(moments(site, fold, alwaysContinue)->covariance());
        }
    }
    return all;
}

bool Gaussians::setPooled(int fold, CovarianceSum pooled)
{
    // This fit only tests the sum, so any mean of the right size will do. fit() relies on the test, and does not expect
    // a failure.
    const std::span<const float> mean = meanOf(m_sites.front().images.front().features);
    if (pooled.images > 0 && !fitGaussian({mean.begin(), mean.end()}, pooled)) {
        return false;
    }
    m_pooled[fold] = std::move(pooled);
    return true;
}

CovarianceSum Gaussians::pooledCovariance(int fold) const
{
    if (m_pooled.contains(fold)) {
        return m_pooled.at(fold);
    }
    return sum(fold);
}

const Gaussians::Fit* Gaussians::fit(Site& site, StudyArm arm, int fold,
                                     const std::function<bool()>& shouldContinue) const
{
    const bool isLocal = arm == StudyArm::local;
    FitsByFold& fits = isLocal ? site.localFits : site.pooledFits;
    Fit& result = fits[std::size_t(fold)];
    const Lock lock(result.mutex);
    if (!result.images.empty()) {
        return &result;
    }
    const PatchMoments own = *moments(site, fold, alwaysContinue);
    CovarianceSum covariance;
    if (!isLocal) {
        covariance = pooledCovariance(fold);
    }
    // This is the local arm, or no site has contributed to the pooled covariance.
    if (covariance.images == 0) {
        covariance = own.covariance();
    }
    const auto gaussian = std::make_shared<data::PatchGaussian>(fitGaussian(own.mean(), covariance).value());
    std::vector<std::vector<float>> distances;
    std::vector<std::vector<float>> ofGoodImages;
    for (const Image& image : site.images) {
        if (!shouldContinue()) {
            return nullptr;
        }
        distances.push_back(logDistances(*gaussian, image.features));
        if (image.isGood && image.fold != fold) {
            ofGoodImages.push_back(distances.back());
        }
    }
    gaussian->heatScale = fitHeatScale(ofGoodImages);
    for (std::size_t i = 0; i < distances.size(); ++i) {
        const PatchFeatures& image = site.images[i].features;
        result.images[image.values.data()] = withGaussian(image, gaussian, std::move(distances[i]));
    }
    return &result;
}

bool Gaussians::prepare(StudyArm arm, int fold, const std::function<bool()>& shouldContinue) const
{
    // The moments of all sites come first, because a fit would compute them without a way to stop.
    for (Site& site : m_sites) {
        if (!moments(site, fold, shouldContinue)) {
            return false;
        }
    }
    for (Site& site : m_sites) {
        if (fit(site, arm, fold, shouldContinue) == nullptr) {
            return false;
        }
    }
    return true;
}

std::shared_ptr<const data::PatchGaussian> Gaussians::of(std::size_t site, StudyArm arm, int fold) const
{
    return withHeat(site, arm, fold, m_sites[site].images.front().features).gaussian;
}

const PatchFeatures& Gaussians::withHeat(std::size_t site, StudyArm arm, int fold, const PatchFeatures& image) const
{
    return fit(m_sites[site], arm, fold, alwaysContinue)->images.at(image.values.data());
}

}  // namespace gossip::study

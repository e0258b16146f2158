// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/study/gaussians.h"

#include <algorithm>

namespace gossip::study {

namespace {

bool neverStop()
{
    return true;
}

std::span<const float> meanOf(const PatchFeatures& image)
{
    return image.moments.first(image.moments.size() / 2);
}

}  // namespace

Gaussians::Gaussians(std::vector<std::vector<Image>> sites) : m_sites(sites.size())
{
    for (std::size_t i = 0; i < sites.size(); ++i) {
        Site& site = m_sites[i];
        site.images = std::move(sites[i]);
        site.hasGoodImages = true;
        for (int fold = 0; fold < kStudyFolds; ++fold) {
            const auto isTrainedOn = [fold](const Image& image) { return image.isGood && image.fold != fold; };
            site.hasGoodImages = site.hasGoodImages && std::ranges::count_if(site.images, isTrainedOn) >= 2;
        }
        for (Image& image : site.images) {
            image.isGood = image.isGood || !site.hasGoodImages;
        }
    }
}

std::optional<PatchMoments> Gaussians::moments(Site& site, int fold, const std::function<bool()>& shouldContinue)
{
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
    for (const auto& [each, sums] : site.momentsByFold) {
        if (each != fold) {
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
            all.add(moments(site, fold, neverStop)->covariance());
        }
    }
    return all;
}

bool Gaussians::setPooled(int fold, CovarianceSum pooled)
{
    const std::span<const float> mean = meanOf(m_sites.front().images.front().features);
    if (pooled.images > 0 && !fitGaussian({mean.begin(), mean.end()}, pooled)) {
        return false;
    }
    m_pooled[fold] = std::move(pooled);
    return true;
}

const Gaussians::Fit* Gaussians::fit(Site& site, StudyArm arm, int fold,
                                     const std::function<bool()>& shouldContinue) const
{
    const bool isAlone = arm == StudyArm::local;
    Fit& result = site.fits[isAlone ? 1 : 0][std::size_t(fold)];
    const Lock lock(result.mutex);
    if (!result.images.empty()) {
        return &result;
    }
    const PatchMoments own = *moments(site, fold, neverStop);
    const CovarianceSum pooled = isAlone ? CovarianceSum() : m_pooled.contains(fold) ? m_pooled.at(fold) : sum(fold);
    const auto gaussian = std::make_shared<data::PatchGaussian>(
        fitGaussian(own.mean(), pooled.images > 0 ? pooled : own.covariance()).value());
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
    return std::ranges::all_of(m_sites, [&](Site& site) { return moments(site, fold, shouldContinue).has_value(); }) &&
           std::ranges::all_of(m_sites, [&](Site& site) { return fit(site, arm, fold, shouldContinue) != nullptr; });
}

const data::PatchGaussian& Gaussians::of(std::size_t site, StudyArm arm, int fold) const
{
    return *judged(site, arm, fold, m_sites[site].images.front().features).gaussian;
}

const PatchFeatures& Gaussians::judged(std::size_t site, StudyArm arm, int fold, const PatchFeatures& image) const
{
    return fit(m_sites[site], arm, fold, neverStop)->images.at(image.values.data());
}

}  // namespace gossip::study

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/executor.h"
#include "engine/core/platform/process.h"
#include "engine/core/text/format.h"
#include "engine/learning/backbone/feature_cache.h"
#include "engine/learning/nn/table_data.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <ranges>
#include <span>

namespace gossip {

namespace {

constexpr std::array kAllSplits{&Dataset::train, &Dataset::validation, &Dataset::test};

/// \param count  The number of images in all splits.
Result<Dataset> extractAll(const Dataset& dataset, std::size_t count, const BackbonePtr& backbone,
                           const BackboneProgress& progress)
{
    Dataset features{backbone->checksum, backbone->featureShape(dataset.shape), dataset.classNames, {}, {}};
    const FeatureCache cache(backbone, dataset.shape);
    Executor executor(threadBudget());
    std::size_t begun = 0;
    for (const auto split : kAllSplits) {
        const LabeledSamples& images = dataset.*split;
        LabeledSamples& extracted = features.*split;
        extracted.labels = images.labels;
        extracted.patches.resize(images.count());
        std::span<const std::uint8_t> pixels = images.pixels;
        for (PatchFeatures& patches : extracted.patches) {
            if (progress && !progress(double(begun) / double(count))) {
                return error(GOSSIP_TEXT("Loading the dataset was canceled"));
            }
            ++begun;
            const std::span<const std::uint8_t> image = pixels.first(dataset.shape.size());
            executor.enqueue([&cache, &patches, image] { patches = cache.featuresOf(image); });
            // A short queue keeps the progress accurate and lets a cancellation take effect soon.
            executor.wait(std::size_t(executor.threads()));
            pixels = pixels.subspan(dataset.shape.size());
        }
    }
    executor.wait();
    cache.trim(2 * count);  // The images may be needed in both precisions.
    return features;
}

double meanSquaredDifference(const PatchFeatures& first, const PatchFeatures& second)
{
    double sum = 0.0;
    for (const auto& [one, other] : std::views::zip(first.values, second.values)) {
        sum += double(one - other) * (one - other);
    }
    return sum / double(first.values.size());
}

/// An image with its features.
struct DescribedImage {
    std::span<const std::uint8_t> pixels;
    const PatchFeatures* features = nullptr;
};

/// Returns some images of each class at each site. The choice follows from their contents, and not from the split.
std::vector<std::vector<DescribedImage>> examplesByClassAndSite(const Dataset& dataset, const Dataset& features)
{
    constexpr std::size_t kExamples = 10;
    std::map<std::pair<int, int>, std::map<std::uint64_t, DescribedImage>> byKey;
    for (const auto split : kAllSplits) {
        const LabeledSamples& images = dataset.*split;
        for (std::size_t i = 0; i < images.origins.size(); ++i) {
            const std::span pixels = std::span(images.pixels).subspan(i * dataset.shape.size(), dataset.shape.size());
            const int site = images.groups.empty() ? 0 : images.groups[i];
            byKey[{images.labels[i], site}][images.origins[i].key] = {pixels, &(features.*split).patches[i]};
        }
    }
    std::vector<std::vector<DescribedImage>> examples;
    for (const auto& images : byKey | std::views::values) {
        std::ranges::copy(images | std::views::values | std::views::take(kExamples),
                          std::back_inserter(examples.emplace_back()));
    }
    return examples;
}

/// Returns true if some of a user's images are so alike that the error of integers is a notable part of their
/// differences. An export, which computes with floats, would then not keep the rate of false alarms.
bool wouldRoundingShow(const Dataset& dataset, const Dataset& features, const BackbonePtr& exact)
{
    constexpr std::size_t kMinPairs = 4;
    constexpr double kMaxShareOfVariance = 0.08;  // Photos of real parts stay below 0.05.
    double leastVariance = HUGE_VAL;
    const DescribedImage* mostAlike = nullptr;
    const std::vector<std::vector<DescribedImage>> examples = examplesByClassAndSite(dataset, features);
    for (const std::vector<DescribedImage>& images : examples) {
        std::vector<double> variances;
        for (std::size_t i = 1; i < images.size(); ++i) {
            variances.push_back(meanSquaredDifference(*images[i - 1].features, *images[i].features) / 2.0);
        }
        std::ranges::sort(variances);
        if (variances.size() >= kMinPairs && variances[variances.size() / 2] < leastVariance) {
            leastVariance = variances[variances.size() / 2];
            mostAlike = &images.front();
        }
    }
    if (mostAlike == nullptr) {
        return false;
    }
    const PatchFeatures unrounded = FeatureCache(exact, dataset.shape).featuresOf(mostAlike->pixels);
    return meanSquaredDifference(*mostAlike->features, unrounded) > kMaxShareOfVariance * leastVariance;
}

}  // namespace

Result<void> addFeatures(Dataset& dataset, BackbonePtr backbone, const BackboneProgress& progress)
{
    constexpr std::size_t kMaxImages = 60'000;  // Linux allows a process 65,530 mappings.
    const std::size_t count = dataset.train.count() + dataset.validation.count() + dataset.test.count();
    if (isTable(dataset)) {
        return error(GOSSIP_TEXT("model.backbone applies only to images, but the data is a table; remove it"));
    }
    if (count > kMaxImages) {
        return error(
            GOSSIP_TEXT("model.backbone takes up to %1 images. Set dataset.train_limit, or train from scratch."),
            {formatCount(kMaxImages)});
    }
    GOSSIP_TRY(checkBackboneImages(dataset.shape));
    GOSSIP_TRY_ASSIGN(Dataset features, extractAll(dataset, count, backbone, progress));
    if (backbone->spec.precision == Precision::int8 && dataset.isFromUser()) {
        if (const BackbonePtr exact = withFloats(*backbone); wouldRoundingShow(dataset, features, exact)) {
            backbone = exact;
            GOSSIP_TRY_ASSIGN(features, extractAll(dataset, count, backbone, progress));
        }
    }
    dataset.backbone = backbone;
    dataset.features = std::make_shared<const Dataset>(std::move(features));
    return {};
}

}  // namespace gossip

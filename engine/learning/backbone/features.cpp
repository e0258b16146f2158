// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/executor.h"
#include "engine/core/platform/process.h"
#include "engine/core/text/format.h"
#include "engine/learning/backbone/feature_cache.h"
#include "engine/learning/nn/table_data.h"

#include <span>

namespace gossip {

Result<void> addFeatures(Dataset& dataset, const BackbonePtr& backbone, const BackboneProgress& progress)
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
    Dataset features{backbone->checksum, backbone->featureShape(dataset.shape), dataset.classNames, {}, {}};
    const FeatureCache cache(backbone, dataset.shape);
    Executor executor(threadBudget());
    std::size_t begun = 0;
    for (const auto split : {&Dataset::train, &Dataset::validation, &Dataset::test}) {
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
    cache.trim(count);
    dataset.backbone = backbone;
    dataset.features = std::make_shared<const Dataset>(std::move(features));
    return {};
}

}  // namespace gossip

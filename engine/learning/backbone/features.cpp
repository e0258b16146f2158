// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/executor.h"
#include "engine/core/system/process.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/feature_cache.h"
#include "engine/learning/nn/table_data.h"

#include <utility>

namespace gossip {
namespace {

/// An image and the place for its features.
struct FeatureJob {
    std::span<const std::uint8_t> image;
    std::span<float> features;
};

/// Makes room for the features in \p table and returns the images that are not in the cache.
std::vector<FeatureJob> readCachedFeatures(const Dataset& images, const FeatureCache& cache, Dataset& table)
{
    const std::size_t pixels = images.shape.size();
    const std::size_t features = table.shape.size();
    std::vector<FeatureJob> missing;
    for (const auto split : {&Dataset::train, &Dataset::validation, &Dataset::test}) {
        LabeledSamples& rows = table.*split;
        rows.labels = (images.*split).labels;
        rows.values.resize(rows.count() * features);
        for (std::size_t i = 0; i < rows.count(); ++i) {
            const FeatureJob job{std::span((images.*split).pixels).subspan(i * pixels, pixels),
                                 std::span(rows.values).subspan(i * features, features)};
            if (!cache.read(job.image, job.features)) {
                missing.push_back(job);
            }
        }
    }
    return missing;
}

/// Returns false if \p progress, which only the calling thread calls, cancels the work.
bool extractInParallel(const std::vector<FeatureJob>& jobs, const FeatureExtractor& extractor,
                       const FeatureCache& cache, const BackboneProgress& progress)
{
    Executor executor(threadBudget());
    std::size_t next = 0;
    for (; next < jobs.size() && (!progress || progress(double(next) / double(jobs.size()))); ++next) {
        executor.enqueue([&, job = jobs[next]] {
            extractor.extract(job.image, job.features);
            cache.write(job.image, job.features);
        });
        executor.wait(std::size_t(executor.threads()));
    }
    executor.wait();
    return next == jobs.size();
}

}  // namespace

Result<void> addFeatures(Dataset& dataset, const BackbonePtr& backbone, const BackboneProgress& progress)
{
    if (isTable(dataset)) {
        return error(GOSSIP_TEXT("model.backbone applies only to images, but the data is a table; remove it"));
    }
    const auto extractor = FeatureExtractor::compile(*backbone, dataset.shape);
    GOSSIP_TRY(extractor);
    Dataset table;
    table.id = backbone->checksum;
    table.shape = {(*extractor)->featureCount(), 1, 1};
    table.classNames = dataset.classNames;
    const FeatureCache cache(*backbone, dataset.shape);
    const std::vector<FeatureJob> jobs = readCachedFeatures(dataset, cache, table);

    if (!extractInParallel(jobs, **extractor, cache, progress)) {
        return error(GOSSIP_TEXT("Loading the dataset was canceled"));
    }
    if (!jobs.empty()) {
        cache.trim();
    }
    dataset.backbone = backbone;
    dataset.features = std::make_shared<const Dataset>(std::move(table));
    return {};
}

}  // namespace gossip

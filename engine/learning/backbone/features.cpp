// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/system/process.h"
#include "engine/learning/backbone/backbone.h"
#include "engine/learning/backbone/feature_cache.h"
#include "engine/learning/nn/table_data.h"

#include <algorithm>
#include <atomic>
#include <future>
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

/// Returns false if \p progress, which only the calling thread calls, cancels the work. The threads are not TBB's,
/// because ThreadSanitizer cannot see how tbb::parallel_for synchronizes.
bool extractInParallel(const std::vector<FeatureJob>& jobs, const FeatureExtractor& extractor,
                       const FeatureCache& cache, const BackboneProgress& progress)
{
    const auto threads = std::size_t(threadBudget());
    std::atomic<std::size_t> next = threads;
    const auto extractFrom = [&](std::size_t first, const BackboneProgress& report) {
        for (std::size_t i = first; i < jobs.size(); i = next++) {
            if (report && !report(double(i) / double(jobs.size()))) {
                next = jobs.size();
                return false;
            }
            extractor.extract(jobs[i].image, jobs[i].features);
            cache.write(jobs[i].image, jobs[i].features);
        }
        return true;
    };
    std::vector<std::future<bool>> helpers;
    for (std::size_t first = 1; first < std::min(threads, jobs.size()); ++first) {
        helpers.push_back(std::async(extractFrom, first, BackboneProgress()));
    }
    const bool isComplete = extractFrom(0, progress);
    for (std::future<bool>& helper : helpers) {
        helper.get();
    }
    return isComplete;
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

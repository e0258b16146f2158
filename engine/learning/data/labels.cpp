// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/learning/data/labels.h"

#include "engine/core/philox.h"
#include "engine/core/text/string_utils.h"
#include "engine/learning/data/partition.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace gossip::data {
namespace {

/// The noise streams are keyed by worker, so label noise uses an index that no worker has.
constexpr std::uint32_t kLabelNoiseStream = 0xFFFFFFFFU;

/// Assigns a different class to the given \p fraction of \p images, which are indices into \p labels.
void addNoise(std::vector<std::uint16_t>& labels, std::vector<std::uint32_t> images, int classes, double fraction,
              RandomStream random)
{
    if (classes < 2) {
        return;
    }
    // A partial Fisher–Yates shuffle changes exactly the requested fraction, and a smaller fraction changes a subset of
    // a larger one.
    const double count = double(images.size());
    const auto changed = std::size_t(std::clamp(std::round(fraction * count), 0.0, count));
    for (std::size_t i = 0; i < changed; ++i) {
        std::swap(images[i], images[i + random.below(std::uint32_t(images.size() - i))]);
        const std::uint32_t step = 1 + random.below(std::uint32_t(classes - 1));
        std::uint16_t& label = labels[images[i]];
        label = std::uint16_t((label + step) % std::uint32_t(classes));
    }
}

/// Returns the configured class weights before they are scaled to a mean of 1.
Result<std::vector<double>> givenWeights(const std::map<std::string, double>& byName,
                                         const std::vector<std::string>& classNames)
{
    std::vector<double> weights(classNames.size(), 1.0);
    for (const auto& [name, weight] : byName) {
        const auto found = std::find(classNames.begin(), classNames.end(), name);
        if (found == classNames.end()) {
            return error(GOSSIP_TEXT("training.class_weights: the data has no class \"%1\"; its classes are %2"),
                         {name, formatNameList(classNames)});
        }
        weights[std::size_t(found - classNames.begin())] = weight;
    }
    return weights;
}

}  // namespace

std::vector<std::uint16_t> noisyLabels(std::span<const std::uint16_t> labels, int classes, double fraction,
                                       std::uint64_t seed)
{
    std::vector<std::uint16_t> noisy(labels.begin(), labels.end());
    std::vector<std::uint32_t> all(labels.size());
    std::iota(all.begin(), all.end(), 0U);
    addNoise(noisy, std::move(all), classes, fraction, RandomStream(seed, RandomPurpose::noise, kLabelNoiseStream));
    return noisy;
}

Result<std::vector<std::uint16_t>> trainingLabels(const Scenario& scenario, const Dataset& dataset)
{
    const DatasetSpec& spec = scenario.dataset;
    const auto classes = int(dataset.classNames.size());
    if (spec.labelNoiseByWorker.empty()) {
        return noisyLabels(dataset.train.labels, classes, spec.labelNoise, scenario.seed);
    }
    // Centralized training must get the same wrong labels as the workers would, so the protocol is ignored here.
    Scenario divided = scenario;
    divided.protocol = {};
    GOSSIP_TRY_ASSIGN(const WorkerParts parts, partition(divided, dataset, scenario.workers.count));
    std::vector<std::uint16_t> labels = dataset.train.labels;
    for (std::size_t worker = 0; worker < parts.size(); ++worker) {
        const auto own = spec.labelNoiseByWorker.find(int(worker));
        const double fraction = own == spec.labelNoiseByWorker.end() ? spec.labelNoise : own->second;
        const std::uint64_t firstCounter = (worker + 1) << 32U;  // Each worker has its own counter range.
        addNoise(labels, parts[worker], classes, fraction,
                 RandomStream(scenario.seed, RandomPurpose::noise, kLabelNoiseStream, firstCounter));
    }
    return labels;
}

std::vector<double> classSizes(std::size_t classes, std::span<const std::uint16_t> labels,
                               std::span<const std::vector<std::uint32_t>> parts)
{
    std::vector<double> sizes(classes, 0.0);
    for (const std::vector<std::uint32_t>& part : parts) {
        for (const std::uint32_t sample : part) {
            ++sizes[labels[sample]];
        }
    }
    return sizes;
}

Result<std::vector<float>> classWeights(const TrainingSpec& training, const std::vector<std::string>& classNames,
                                        std::span<const std::uint16_t> labels, const WorkerParts& parts)
{
    if (training.classWeights == ClassWeights::none) {
        return std::vector<float>{};
    }
    std::vector<double> samples = classSizes(classNames.size(), labels, parts);
    if (training.sampling == Sampling::balanced) {
        // Every class that has samples is drawn about equally often.
        for (double& count : samples) {
            count = std::min(count, 1.0);
        }
    }
    GOSSIP_TRY_ASSIGN(std::vector<double> weights, givenWeights(training.classWeightsByName, classNames));
    if (training.classWeights == ClassWeights::balanced) {
        std::transform(samples.begin(), samples.end(), weights.begin(),
                       [](double count) { return 1.0 / std::max(count, 1.0); });
    }
    const double weightedCount = std::inner_product(samples.begin(), samples.end(), weights.begin(), 0.0);
    const double scale = std::accumulate(samples.begin(), samples.end(), 0.0) / weightedCount;
    std::vector<float> scaled(weights.size());
    std::transform(weights.begin(), weights.end(), scaled.begin(),
                   [scale](double weight) { return float(scale * weight); });
    return scaled;
}

}  // namespace gossip::data

// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/engine/bench_case.h"

#include "engine/core/philox.h"

#include <algorithm>

namespace gossip::bench {
namespace {

constexpr int kClasses = 10;
constexpr int kImages = 10'000;

LabeledSamples randomImages(const ImageShape& shape, int count, std::uint32_t stream)
{
    LabeledSamples images;
    RandomStream random(1, RandomPurpose::noise, stream);
    images.pixels.resize(shape.size() * std::size_t(count));
    std::generate(images.pixels.begin(), images.pixels.end(), [&] { return std::uint8_t(random.next() >> 24U); });
    for (int i = 0; i < count; ++i) {
        images.labels.push_back(std::uint16_t(i % kClasses));
    }
    return images;
}

}  // namespace

DatasetPtr makeRandomDataset(const BenchCase& subject, int train, int test)
{
    auto data = std::make_shared<Dataset>();
    data->id = "random";
    if (subject.model == kLenet5.model) {
        data->shape = ImageShape{1, 28, 28};
    } else if (subject.model == kCompactCnn.model) {
        data->shape = ImageShape{1, 64, 64};
    } else {
        data->shape = ImageShape{3, 32, 32};
    }
    for (int i = 0; i < kClasses; ++i) {
        data->classNames.push_back(std::to_string(i));
    }
    data->train = randomImages(data->shape, train, 0);
    data->test = randomImages(data->shape, test, 1);
    return data;
}

Scenario scenarioOf(const BenchCase& subject, int workers, double probability)
{
    constexpr double kNever = 1e4;  // seconds
    Scenario scenario;
    scenario.model.id = subject.model;
    scenario.training.batch = subject.batch;
    scenario.training.learningRate = 0.001;
    scenario.training.momentum = 0.9;
    if (subject.model == kEasgdCnn.model) {
        scenario.training.augment = {.crop = 28, .flip = true};
    }
    scenario.workers.count = workers;
    scenario.protocol.id = "gosgd";
    scenario.protocol.parameters = {{"probability", probability}};
    scenario.stop.seconds = kNever;
    scenario.recordingEveryS = 60.0;
    scenario.evaluation.everyS = 600.0;
    return scenario;
}

Result<RunSetup> prepareBenchRun(const BenchCase& subject)
{
    return prepareRun(scenarioOf(subject, 1, 0.0), makeRandomDataset(subject, kImages, kImages), 1);
}

}  // namespace gossip::bench

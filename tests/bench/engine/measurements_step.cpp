// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/engine/measurements.h"

#include "nn/profiler.h"
#include "nn/sgd.h"
#include "run/evaluation_job.h"

#include <numeric>

namespace gossip::bench {
namespace {

constexpr int kRepetitions = 2;  // Per round. The first repetition refills the caches after the previous round.

std::string nameOf(const LayerSpec& layer)
{
    const auto side = [](int n) { return std::to_string(n) + "×" + std::to_string(n); };
    switch (layer.kind) {
    case LayerKind::convolution:
        return "convolution " + side(layer.kernel) + ", " + std::to_string(layer.filters);
    case LayerKind::linear:
        return "linear " + std::to_string(layer.units);
    case LayerKind::maxPool:
        return "max pooling " + side(layer.kernel);
    case LayerKind::averagePool:
        return "average pooling " + side(layer.kernel);
    case LayerKind::relu:
        return "ReLU";
    case LayerKind::dropout:
        return "dropout";
    case LayerKind::subtractMean:
        return "mean subtraction";
    case LayerKind::globalAveragePool:
    case LayerKind::globalMaxPool:
    case LayerKind::globalAverageMaxPool:
        return "global pooling";
    case LayerKind::groupNorm:
    case LayerKind::frozenBatchNorm:
        return "normalization";
    case LayerKind::residual:
        return "residual block " + std::to_string(layer.filters);
    case LayerKind::flatten:
        break;
    }
    return "flatten";
}

std::string nameOf(nn::FastestKernel fastest)
{
    switch (fastest) {
    case nn::FastestKernel::custom:
        return "own";
    case nn::FastestKernel::oneDnnAsUsed:
        return "oneDNN";
    case nn::FastestKernel::oneDnnAnyLayout:
        return "oneDNN, free layouts";
    case nn::FastestKernel::none:
        break;
    }
    return "";
}

/// Converts pass timings to per-layer timings, omitting layers that cost nothing, such as flatten.
std::vector<LayerTime> layersOf(const std::vector<LayerSpec>& specs, const std::vector<nn::PassTime>& passes)
{
    std::vector<LayerTime> layers;
    for (std::size_t i = 0; i < specs.size(); ++i) {
        const nn::PassTime& forward = passes[2 * i];
        const nn::PassTime& backward = passes[2 * i + 1];
        if (forward.chained + backward.chained > 0.0) {
            layers.push_back({std::to_string(i) + " " + nameOf(specs[i]), forward.chained, backward.chained,
                              forward.limit, backward.limit, nameOf(forward.fastest), nameOf(backward.fastest)});
        }
    }
    const nn::PassTime& rest = passes.back();
    layers.push_back({"loss", rest.chained, 0.0, 0.0, 0.0, "", ""});
    return layers;
}

}  // namespace

Result<StepTime> measureStep(BenchSession& session, const RunSetup& setup, double seconds)
{
    const nn::NetOptions& options = setup.net->options();
    nn::Profiler profile(setup.net, true);
    nn::ExecutionSlot slot(setup.net);
    FlatArray x(setup.net->flatSize());
    setup.net->initialize(1, x);
    FlatArray velocity(x.size());
    FlatArray gradient(x.size());
    const auto work = setup.work->makeLocal(0);
    std::vector<std::uint32_t> images(std::size_t(options.batch));
    std::iota(images.begin(), images.end(), 0U);
    BestTime step;
    BestTime gather;
    BestTime update;
    std::uint64_t steps = 0;
    session.runRounds(seconds, [&] {
        for (int i = 0; i < kRepetitions; ++i) {
            step.time([&] {
                work->prepareStep({steps++, 0.0});
                work->compute(x, &slot);
                work->apply(x);
            });
        }
        profile.setInputs(x, slot.trainingInput());
        gather.time([&] { setup.data->gather(setup.data->dataset->train, images, slot.trainingInput()); });
        update.time([&] { nn::sgdUpdate(x, velocity, gradient, 0.001F, 0.9F, 0.0F, false); });
        profile.runRound();
    });
    StepTime time;
    time.model = setup.scenario.model.id;
    time.batch = options.batch;
    time.stepS = step.seconds();
    time.gatherS = gather.seconds();
    time.updateS = update.seconds();
    time.limitS = profile.limit();
    time.layers = layersOf(options.layers, profile.times());
    return time;
}

EvaluationTime measureEvaluation(BenchSession& session, const RunSetup& setup, double seconds)
{
    nn::Profiler profile(setup.net, false);
    nn::ExecutionSlot slot(setup.net);
    FlatArray x(setup.net->flatSize());
    setup.net->initialize(1, x);
    BestTime chunk;
    const int perChunk = setup.net->options().inferenceBatch;
    session.runRounds(seconds, [&] {
        EvaluationJob job(setup.net, setup.data);
        job.add(x, {.samples = kRepetitions * perChunk});
        for (int i = 0; i < kRepetitions; ++i) {
            chunk.time([&] { job.runChunk(slot); });
        }
        profile.runRound();
    });
    EvaluationTime time;
    time.model = setup.scenario.model.id;
    time.images = setup.data->dataset->test.count();
    const double chunks = double(time.images) / perChunk;
    time.seconds = chunk.seconds() * chunks;
    time.limitS = profile.limit() * chunks;
    return time;
}

}  // namespace gossip::bench

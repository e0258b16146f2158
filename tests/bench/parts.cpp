// SPDX-License-Identifier: GPL-3.0-or-later
// Microbenchmarks of the individual parts of a training step and of an exchange.
#include "engine/core/aligned.h"
#include "engine/core/philox.h"
#include "engine/core/vector_ops.h"
#include "engine/learning/data/batches.h"
#include "engine/learning/nn/net.h"
#include "engine/learning/nn/sgd.h"
#include "engine/learning/scores/score_accumulator.h"

#include <benchmark/benchmark.h>

#include <algorithm>
#include <numeric>

using namespace gossip;

namespace {

constexpr int kClasses = 10;

struct Model {
    const char* id;
    ImageShape input;
    int batch;
};
constexpr std::array kModels{Model{"easgd-cnn", {3, 28, 28}, 64}, Model{"lenet5", {1, 28, 28}, 32},
                             Model{"resnet20", {3, 32, 32}, 32}};

std::shared_ptr<const nn::Net> compile(const Model& model)
{
    nn::useOneThread();
    ModelSpec spec;
    spec.id = model.id;
    return *nn::Net::compile(
        {.layers = *resolveModel(spec, model.input, kClasses), .input = model.input, .batch = model.batch});
}

void gradient(benchmark::State& state, const Model& model)
{
    const auto net = compile(model);
    nn::ExecutionSlot slot(net);
    FlatArray x(net->parameterCount());
    FlatArray found(x.size());
    net->initialize(1, x);
    const std::vector<std::uint16_t> labels(std::size_t(model.batch), 3);
    std::uint64_t step = 0;
    for (auto turn : state) {
        benchmark::DoNotOptimize(slot.gradient(x, found, labels, {1, 0, step++}));
    }
    state.SetItemsProcessed(state.iterations() * model.batch);
}

void inference(benchmark::State& state, const Model& model)
{
    const auto net = compile(model);
    nn::ExecutionSlot slot(net);
    FlatArray x(net->parameterCount());
    net->initialize(1, x);
    const int count = net->options().inferenceBatch;
    for (auto turn : state) {
        benchmark::DoNotOptimize(slot.infer(x, count).data());
    }
    state.SetItemsProcessed(state.iterations() * count);
}

void gather(benchmark::State& state, const Model& model)
{
    LabeledSamples images;
    RandomStream random(1, RandomPurpose::noise, 0);
    images.pixels.resize(model.input.size() * 1000);
    std::generate(images.pixels.begin(), images.pixels.end(), [&] { return std::uint8_t(random.next() >> 24U); });
    images.labels.resize(1000);
    const data::BatchGatherer copy(model.input, model.input, data::computeStandardization(images, model.input));
    std::vector<std::uint32_t> indices(std::size_t(model.batch));
    std::generate(indices.begin(), indices.end(), [&] { return random.below(1000); });
    FlatArray out(indices.size() * model.input.size());
    for (auto turn : state) {
        copy(images, indices, out);
        benchmark::ClobberMemory();
    }
    state.SetItemsProcessed(state.iterations() * model.batch);
}

void scoring(benchmark::State& state)
{
    RandomStream random(1, RandomPurpose::noise, 0);
    std::vector<float> logits(250 * kClasses);
    std::generate(logits.begin(), logits.end(), [&] { return float(random.normal()); });
    for (auto turn : state) {
        ScoreAccumulator counted(kClasses);
        for (std::size_t i = 0; i < 250; ++i) {
            counted.add(std::span(logits).subspan(i * kClasses, kClasses), int(i % kClasses));
        }
        benchmark::DoNotOptimize(counted.result().accuracy);
    }
    state.SetItemsProcessed(state.iterations() * 250);
}

void philox(benchmark::State& state)
{
    RandomStream random(1, RandomPurpose::dropout, 0);
    std::uint32_t sum = 0;
    for (auto turn : state) {
        for (int i = 0; i < 1024; ++i) {
            sum += random.next();
        }
    }
    benchmark::DoNotOptimize(sum);
    state.SetItemsProcessed(state.iterations() * 1024);
}

/// Times a pass that reads or writes \p arrays flat arrays of state.range(0) bytes each.
template <class Pass>
void pass(benchmark::State& state, int arrays, Pass run)
{
    const auto floats = std::size_t(state.range(0)) / sizeof(float);
    FlatArray x(floats, 0.5F);
    FlatArray y(floats, 0.25F);
    for (auto turn : state) {
        run(x, y);
        benchmark::ClobberMemory();
    }
    state.SetBytesProcessed(state.iterations() * state.range(0) * arrays);
}

void registerPasses()
{
    const auto add = [](const char* name, auto function) {
        benchmark::RegisterBenchmark(name, function)->Arg(1'400'000)->Arg(64'000'000);
    };
    add("push", [](benchmark::State& state) {
        ArrayPool pool(std::size_t(state.range(0)) / sizeof(float));
        // A run reuses its arrays, so the allocation and the page faults of the first use are not timed.
        std::ranges::fill(*pool.acquire(), 0.0F);
        pass(state, 2, [&](FlatArray& x, FlatArray&) {
            const ArrayPool::PooledArray loan = pool.acquire();
            std::copy(x.begin(), x.end(), loan->begin());
        });
    });
    add("mix",
        [](benchmark::State& state) { pass(state, 3, [](FlatArray& x, FlatArray& y) { mixInto(y, x, 0.3F); }); });
    add("check", [](benchmark::State& state) {
        pass(state, 1, [](FlatArray& x, FlatArray&) { benchmark::DoNotOptimize(allFinite(x)); });
    });
    add("distance", [](benchmark::State& state) {
        pass(state, 2, [](FlatArray& x, FlatArray& y) { benchmark::DoNotOptimize(squaredDistance(x, y)); });
    });
    add("sgd", [](benchmark::State& state) {
        FlatArray velocity(std::size_t(state.range(0)) / sizeof(float));
        pass(state, 5, [&](FlatArray& x, FlatArray& gradient) {
            nn::sgdUpdate(x, velocity, gradient, 1e-6F, 0.9F, 0.0F, false);
        });
    });
}

}  // namespace

int main(int argc, char** argv)
{
    benchmark::Initialize(&argc, argv);
    if (benchmark::ReportUnrecognizedArguments(argc, argv)) {
        return 2;
    }
    for (const Model& model : kModels) {
        const auto add = [&](const char* what, auto function) {
            return benchmark::RegisterBenchmark(
                (std::string(what) + "/" + model.id).c_str(),
                [&model, function](benchmark::State& state) { function(state, model); });
        };
        add("gradient", gradient)->Unit(benchmark::kMillisecond);
        add("inference", inference)->Unit(benchmark::kMillisecond);
        add("gather", gather)->Unit(benchmark::kMicrosecond);
    }
    benchmark::RegisterBenchmark("scoring", scoring);
    benchmark::RegisterBenchmark("philox", philox);
    registerPasses();
    benchmark::RunSpecifiedBenchmarks();
    return 0;
}

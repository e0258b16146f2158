// SPDX-License-Identifier: GPL-3.0-or-later
// Events a second of the simulated clock on one thread, without training: steps of vectors and their messages'
// arrivals. Arguments: workers, numbers per worker. Step times vary by a tenth, one exchange in two steps, 1 ms of
// latency. And steps a second of simulated training. Arguments: workers, threads.
#include "tests/bench/engine/bench_case.h"

#include "tests/bench/engine/vector_cluster.h"

#include <gossip/run/run.h>

#include <benchmark/benchmark.h>
#include <malloc.h>

namespace {

using namespace gossip;

/// Whether a large block is mapped by itself depends on what was freed before: both kinds count.
std::size_t bytesInUse()
{
    const auto info = mallinfo2();
    return info.uordblks + info.hblkhd;
}

void simulate(benchmark::State& state, Workload workload)
{
    const auto workers = int(state.range(0));
    const std::size_t bytesBefore = bytesInUse();
    bench::VectorCluster cluster(workload, workers, int(state.range(1)));
    cluster.runFor(0.2);  // everybody has begun, pools have grown
    const std::uint64_t before = cluster.events();
    for (auto _ : state) {
        cluster.runFor(200.0 / double(workers));
    }
    state.SetItemsProcessed(std::int64_t(cluster.events() - before));
    state.counters["bytes_per_worker"] = double(bytesInUse() - bytesBefore) / double(workers);
}

void train(benchmark::State& state, const bench::BenchCase& subject)
{
    constexpr int kTestImages = 10;  // a run evaluates once at its start
    const auto workers = int(state.range(0));
    const DatasetPtr data = bench::makeRandomDataset(subject, subject.batch * workers, kTestImages);
    Scenario scenario = bench::scenarioOf(subject, workers, 0.1);
    scenario.clock = Clock::simulated;
    scenario.workers.stepMs = 10.0;
    scenario.workers.stepJitter = 0.1;
    scenario.stop.steps = 40 * std::uint64_t(workers);
    for (auto _ : state) {
        const auto run = Run::start(scenario, data, {.folder = {}, .threads = int(state.range(1))});
        (*run)->wait();
    }
    state.SetItemsProcessed(state.iterations() * std::int64_t(scenario.stop.steps));
}

void lenet5(benchmark::State& state)
{
    train(state, bench::kLenet5);
}
void averaging(benchmark::State& state)
{
    simulate(state, Workload::averaging);
}
void randomWalk(benchmark::State& state)
{
    simulate(state, Workload::randomWalk);
}

}  // namespace

BENCHMARK(averaging)->ArgsProduct({{100, 1000, 10000}, {16, 64}});
BENCHMARK(randomWalk)->ArgsProduct({{100, 1000, 10000}, {16, 64}});

BENCHMARK(lenet5)->Args({8, 1})->Args({8, 2})->UseRealTime();

BENCHMARK_MAIN();

// SPDX-License-Identifier: GPL-3.0-or-later
// Measures the simulator's events per second on one thread without training; the arguments are the number of workers
// and the vector length. Step times vary by a tenth, half of the steps exchange, and the latency is 1 ms.
// Also measures the steps per second of simulated training; the arguments are the numbers of workers and threads.
#include "engine/run/run.h"
#include "tests/bench/engine/bench_case.h"
#include "tests/bench/engine/vector_group.h"

#include <benchmark/benchmark.h>
#include <malloc.h>

namespace {

using namespace gossip;

/// Counts both heap and mmap allocations, because malloc's choice between them depends on earlier frees.
std::size_t bytesInUse()
{
    const auto info = mallinfo2();
    return info.uordblks + info.hblkhd;
}

void simulate(benchmark::State& state, Workload workload)
{
    const auto workers = int(state.range(0));
    const std::size_t bytesBefore = bytesInUse();
    bench::VectorGroup group(workload, workers, int(state.range(1)));
    group.runFor(0.2);  // Warm up until all workers have started and the pools have grown.
    const std::uint64_t before = group.events();
    for (auto _ : state) {
        group.runFor(200.0 / double(workers));
    }
    state.SetItemsProcessed(std::int64_t(group.events() - before));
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

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/platform/system_info.h"
#include "engine/learning/nn/net.h"
#include "engine/run/run.h"
#include "tests/bench/engine/measurements.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <thread>

namespace gossip::bench {
namespace {

constexpr std::chrono::milliseconds kPoll{2};
constexpr int kTestImages = 10;  // A run evaluates once at its start.
// Steps per worker before measuring, so that the initial evaluation and the first page faults are over.
constexpr std::uint64_t kWarmUpSteps = 2;
constexpr std::uint64_t kMinSteps = 5;  // Per worker, however long they take.

struct ProgressSample {
    double timeS = 0.0;
    std::uint64_t steps = 0;
    std::vector<std::uint64_t> stepsOf;  ///< Indexed by worker.
};

/// Waits until the run has done more steps than \p before, the run ends or the session is canceled.
ProgressSample waitForNextStep(BenchSession& session, Run& run, const ProgressSample& before)
{
    RunUpdate update;
    do {
        std::this_thread::sleep_for(kPoll);
        run.drain(update);
    } while (update.status.steps <= before.steps && !run.hasEnded() && session.shouldContinue());
    ProgressSample now{update.status.timeS, update.status.steps, {}};
    for (const WorkerStatus& worker : update.status.workers) {
        now.stepsOf.push_back(worker.steps);
    }
    return now;
}

ScalingRow rowOf(const Scenario& scenario, int threads, const ProgressSample& first, const ProgressSample& last,
                 double cpuSeconds)
{
    ScalingRow row{.workers = scenario.workers.count, .threads = threads};
    const double seconds = last.timeS - first.timeS;
    if (seconds <= 0.0) {
        return row;
    }
    std::vector<double> steps;
    for (std::size_t i = 0; i < first.stepsOf.size(); ++i) {
        steps.push_back(double(last.stepsOf[i] - first.stepsOf[i]));
    }
    const auto [fewest, most] = std::minmax_element(steps.begin(), steps.end());
    row.imagesPerSecond = double(last.steps - first.steps) * scenario.training.batch / seconds;
    row.cores = cpuSeconds / seconds;
    row.stepsEach = double(last.steps - first.steps) / double(steps.size());
    row.fairness = *most > 0.0 ? *fewest / *most : 0.0;
    return row;
}

/// What one or several live runs have done.
struct RunTotals {
    double seconds = 0.0;
    double images = 0.0;
    double evaluations = 0.0;
};

/// Runs \p scenario to its end, and adds what it has done before its final evaluation to \p totals.
Result<void> addWholeRun(BenchSession& session, const Scenario& scenario, const DatasetPtr& data, int threads,
                         RunTotals& totals)
{
    GOSSIP_TRY_ASSIGN(const std::unique_ptr<Run> run, Run::start(scenario, data, {.folder = {}, .threads = threads}));
    while (!run->hasEnded() && session.shouldContinue()) {
        std::this_thread::sleep_for(10 * kPoll);
    }
    run->requestStop();
    const MetricsRow end = run->wait().final.metrics;
    RunUpdate update;
    run->drain(update);
    const auto isEarlierEvaluation = [&end](const Record& record) {
        return record.metrics.testAccuracy && record.metrics.timeS < end.timeS;
    };
    totals.seconds += end.timeS;
    totals.images += double(end.steps) * scenario.training.batch;
    totals.evaluations += double(std::ranges::count_if(update.delta.records, isEarlierEvaluation));
    return {};
}

/// Runs one copy of the standalone training pass on each of \p threads threads for \p seconds.
/// \return the total number of passes per second
double measureBaselinePasses(const std::shared_ptr<const nn::Net>& net, int threads, double seconds)
{
    std::vector<double> rates(std::size_t(threads), 0.0);
    std::vector<std::jthread> workerThreads;
    for (double& rate : rates) {
        workerThreads.emplace_back([&rate, &net, seconds] {
            nn::useOneThread();
            platform::lowerThreadPriority();
            nn::ExecutionSlot slot(net);
            FlatArray x(net->parameterCount());
            FlatArray gradient(x.size());
            net->initialize(1, x);
            std::ranges::generate(slot.trainingInput(), [i = 0]() mutable { return std::sin(float(++i)); });
            const std::vector<std::uint16_t> labels(std::size_t(net->options().batch), 0);
            const auto start = Clock::now();
            int rounds = 0;
            while (rounds == 0 || secondsSince(start) < seconds) {
                slot.gradient(x, gradient, labels, {});
                ++rounds;
            }
            rate = rounds / secondsSince(start);
        });
    }
    workerThreads.clear();
    double sum = 0.0;
    for (const double rate : rates) {
        sum += rate;
    }
    return sum;
}

}  // namespace

Result<ScalingRow> measureRun(BenchSession& session, const Scenario& scenario, const DatasetPtr& data, int threads,
                              double seconds)
{
    const auto run = Run::start(scenario, data, {.folder = {}, .threads = threads});
    GOSSIP_TRY(run);
    const auto workers = std::uint64_t(scenario.workers.count);
    ProgressSample first = waitForNextStep(session, **run, {});
    while (session.shouldContinue() && first.steps < kWarmUpSteps * workers) {
        first = waitForNextStep(session, **run, first);
    }
    const double cpuSeconds = platform::processUsage().cpuSeconds;
    ProgressSample last = first;
    while (session.shouldContinue() &&
           (last.timeS - first.timeS < seconds || last.steps - first.steps < kMinSteps * workers)) {
        last = waitForNextStep(session, **run, last);
    }
    (*run)->requestStop();
    return rowOf(scenario, threads, first, last, platform::processUsage().cpuSeconds - cpuSeconds);
}

Result<GossipCost> measureGossip(BenchSession& session, int threads, double seconds)
{
    constexpr int kTurns = 3;
    GossipCost cost;
    cost.workers = std::max(2, threads);  // A single worker would not exchange.
    cost.probability = 0.1;
    const DatasetPtr data = makeRandomDataset(kEasgdCnn, kEasgdCnn.batch * cost.workers, kTestImages);
    for (int turn = 0; turn < kTurns && session.shouldContinue(); ++turn) {
        const auto isolated =
            measureRun(session, scenarioOf(kEasgdCnn, cost.workers, 0.0), data, threads, seconds / (2 * kTurns));
        const auto gossip = measureRun(session, scenarioOf(kEasgdCnn, cost.workers, cost.probability), data, threads,
                                       seconds / (2 * kTurns));
        if (!isolated || !gossip) {
            return isolated ? gossip.error() : isolated.error();
        }
        cost.isolated = std::max(cost.isolated, isolated->imagesPerSecond);
        cost.gossip = std::max(cost.gossip, gossip->imagesPerSecond);
    }
    return cost;
}

Result<EvaluationCost> measureEvaluationCost(BenchSession& session, int workers, int threads, double seconds)
{
    constexpr int kTurns = 4;
    const Scenario defaults;
    Scenario evaluated = scenarioOf(kLenet5, workers, 0.1);
    evaluated.stop.seconds = seconds / (2 * kTurns);
    evaluated.recordingEveryS = defaults.recordingEveryS;
    evaluated.evaluation = defaults.evaluation;
    // Every run is evaluated at its start. With one sample, that costs next to nothing.
    Scenario unevaluated = evaluated;
    unevaluated.evaluation = {.everyS = 3600.0, .samples = 1};
    const DatasetPtr data = makeRandomDataset(kLenet5, kLenet5.batch * workers, defaults.evaluation.samples);
    RunTotals with;
    RunTotals without;
    for (int turn = 0; turn < kTurns && session.shouldContinue(); ++turn) {
        GOSSIP_TRY(addWholeRun(session, unevaluated, data, threads, without));
        GOSSIP_TRY(addWholeRun(session, evaluated, data, threads, with));
    }
    return EvaluationCost{.workers = workers,
                          .without = without.images / without.seconds,
                          .with = with.images / with.seconds,
                          .intervalS = with.seconds / with.evaluations};
}

Result<ScalingReport> measureScaling(BenchSession& session, const BenchCase& subject, int threads, double seconds)
{
    constexpr int kTurns = 2;
    ScalingReport scaling;
    scaling.model = subject.model;
    for (const int workers : {1, threads, 8, 64}) {
        scaling.rows.push_back({.workers = workers, .threads = std::min(workers, threads)});
    }
    const DatasetPtr data = makeRandomDataset(subject, subject.batch * 64, kTestImages);
    const auto setup = prepareBenchRun(subject);
    GOSSIP_TRY(setup);
    const double turnS = seconds / (kTurns * double(scaling.rows.size() + 2));
    double one = 0.0;
    double all = 0.0;
    for (int turn = 0; turn < kTurns; ++turn) {
        for (ScalingRow& row : scaling.rows) {
            const auto reached = measureRun(session, scenarioOf(subject, row.workers, 0.1), data, row.threads, turnS);
            GOSSIP_TRY(reached);
            if (reached->imagesPerSecond > row.imagesPerSecond) {
                row = *reached;
            }
        }
        if (session.shouldContinue()) {
            one = std::max(one, measureBaselinePasses(setup->net, 1, turnS));
            all = std::max(all, measureBaselinePasses(setup->net, threads, turnS));
        }
    }
    scaling.baselineSpeedup = one > 0.0 ? all / one : 0.0;
    return scaling;
}

Result<MemoryReport> measureMemory(BenchSession& session, int threads)
{
    constexpr std::array kWorkers{8, 64};
    MemoryReport memory;
    memory.model = kEasgdCnn.model;
    const DatasetPtr data = makeRandomDataset(kEasgdCnn, kEasgdCnn.batch * kWorkers.back(), kTestImages);
    {
        const auto setup = prepareRun(scenarioOf(kEasgdCnn, 1, 0.0), data, 1);
        GOSSIP_TRY(setup);
        const std::size_t before = platform::processUsage().residentBytes;
        const nn::ExecutionSlot slot(setup->net);
        memory.slot = platform::processUsage().residentBytes - before;
        memory.slotComputed = setup->net->slotBytes();
        memory.parameters = setup->net->parameterCount();
        memory.workerComputed = 3 * setup->net->parameterCount() * sizeof(float);
    }
    std::array<std::size_t, 2> resident{};
    for (std::size_t i = 0; i < kWorkers.size() && session.shouldContinue(); ++i) {
        const auto run = Run::start(scenarioOf(kEasgdCnn, kWorkers[i], 0.1), data, {.folder = {}, .threads = threads});
        GOSSIP_TRY(run);
        ProgressSample progressed;
        while (session.shouldContinue() && progressed.steps < std::uint64_t(kWorkers[i] / 4)) {
            progressed = waitForNextStep(session, **run, progressed);
        }
        resident[i] = platform::processUsage().residentBytes;
    }
    memory.workers = kWorkers.back();
    memory.worker = (resident[1] - resident[0]) / std::size_t(kWorkers[1] - kWorkers[0]);
    memory.peak = platform::processUsage().peakResidentBytes;
    return memory;
}

}  // namespace gossip::bench

// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/engine/bench.h"

#include "engine/core/platform/process.h"
#include "engine/core/platform/system_info.h"
#include "engine/learning/nn/versions.h"
#include "tests/bench/engine/measurements.h"
#include "tests/bench/engine/multiply_adds.h"

namespace gossip::bench {
namespace {

constexpr double kExpectedSecondsFull = 130.0;
constexpr double kExpectedSecondsStepsOnly = 13.0;
constexpr std::size_t kLargeModel = 64'000'000;  // In bytes; larger than any cache.

Result<void> measureModel(BenchSession& session, BenchReport& report, const BenchCase& subject, double seconds,
                          bool stepsOnly)
{
    if (!session.begin("training step of " + subject.model)) {
        return {};
    }
    const Result<RunSetup> setup = prepareBenchRun(subject);
    GOSSIP_TRY(setup);
    const Result<StepTime> step = measureStep(session, *setup, seconds);
    GOSSIP_TRY(step);
    report.steps.push_back(*step);
    if (!report.multiplyAdds.empty()) {
        report.steps.back().physicalLimitS =
            multiplyAddsOfStep(setup->net->options()) / report.multiplyAdds.back().perSecond;
    }
    if (!stepsOnly && session.begin("evaluation of " + subject.model)) {
        report.evaluations.push_back(measureEvaluation(session, *setup, seconds / 3.0));
    }
    return {};
}

/// Runs one measurement and passes its result to \p keep, unless the benchmark was canceled in the meantime.
template <class Part, class Keep>
Result<void> measurePart(BenchSession& session, const std::string& what, Part part, Keep keep)
{
    if (!session.begin(what)) {
        return {};
    }
    auto measured = part();
    GOSSIP_TRY(measured);
    if (session.shouldContinue()) {
        keep(std::move(*measured));
    }
    return {};
}

/// Estimates the cost of exchanges as a fraction of the step time, from the array throughput measured at the model's
/// size.
double exchangeShareOf(const BenchReport& report)
{
    const ExchangeThroughput& passes = report.exchanges.front();
    const double size = double(passes.bytes);
    return report.gossip->probability * (2.0 * size / passes.push + size / passes.check + 3.0 * size / passes.mix) /
           report.steps.front().stepS;
}

Result<void> measureEvaluationCosts(BenchSession& session, BenchReport& report)
{
    for (const int workers : {8, 64}) {
        GOSSIP_TRY(measurePart(
            session, "cost of evaluation",
            [&] { return measureEvaluationCost(session, workers, report.threads, 32.0); },
            [&](EvaluationCost cost) { report.evaluationCosts.push_back(cost); }));
    }
    return {};
}

Result<void> measureAll(BenchSession& session, BenchReport& report, bool stepsOnly)
{
    Result<void> done;
    if (!stepsOnly) {
        done = measurePart(
            session, "memory", [&] { return measureMemory(session, report.threads); },
            [&](MemoryReport memory) { report.memory = std::move(memory); });
    }
    if (done && session.begin("multiplications")) {
        report.multiplyAdds = measureMultiplyAdds(session, 0.2);
    }
    done = done ? measureModel(session, report, kEasgdCnn, 10.0, stepsOnly) : done;
    done = done ? measureModel(session, report, kLenet5, 3.0, stepsOnly) : done;
    done = done ? measureModel(session, report, kCompactCnn, 4.0, stepsOnly) : done;
    done = done ? measureModel(session, report, kResnet20, 6.0, stepsOnly) : done;
    if (!done || stepsOnly) {
        return done;
    }
    for (const std::size_t bytes : {report.memory ? report.memory->workerComputed / 3 : 0, kLargeModel}) {
        if (session.begin("exchange")) {
            report.exchanges.push_back(measureExchange(session, bytes, 1.5));
        }
    }
    done = measurePart(
        session, "simulator", [&] { return Result<SimulatorThroughput>(measureSimulator(session, 2.0)); },
        [&](SimulatorThroughput time) { report.simulator = time; });
    if (!done) {
        return done;
    }
    done = measurePart(
        session, "gossip", [&] { return measureGossip(session, report.threads, 12.0); },
        [&](GossipCost cost) { report.gossip = cost; });
    if (done && report.gossip) {
        report.gossip->exchangeShare = exchangeShareOf(report);
    }
    for (const BenchCase& subject : {kEasgdCnn, kLenet5}) {
        done = done ? measurePart(
                          session, "scaling of " + subject.model,
                          [&] { return measureScaling(session, subject, report.threads, 12.0); },
                          [&](ScalingReport scaling) { report.scaling.push_back(std::move(scaling)); })
                    : done;
    }
    GOSSIP_TRY(done);
    return measureEvaluationCosts(session, report);
}

}  // namespace

Result<BenchReport> runBenchmarks(const BenchOptions& options, const BenchProgress& progress)
{
    nn::useOneThread();
    BenchReport report;
    report.threads = options.threads > 0 ? options.threads : platform::coreCount();
    GOSSIP_TRY(checkThreadsAvailable(report.threads));
    report.machine = platform::cpuDescription();
    report.versions = versions();
    BenchSession session(progress, options.stepsOnly ? kExpectedSecondsStepsOnly : kExpectedSecondsFull);
    GOSSIP_TRY(measureAll(session, report, options.stepsOnly));
    report.isComplete = session.shouldContinue();
    report.quiet = session.backgroundLoad();
    return report;
}

}  // namespace gossip::bench

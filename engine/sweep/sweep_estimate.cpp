// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/sweep.h>

#include "core/machine.h"
#include "sweep/data_shelf.h"
#include "sweep/halving.h"
#include "sweep/run_place.h"

#include <gossip/time_left.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <utility>

namespace gossip {

namespace {

using Steady = std::chrono::steady_clock;
using Cost = SweepEstimate::Cost;

constexpr std::size_t kMostTrials = 12;
constexpr double kTrialS = 1.5;     // that one trial takes
constexpr double kLongestS = 30.0;  // where a moment does not tell enough

/// What the files of a run take, by their lines as runs usually write them.
double bytesOf(const Scenario& scenario, double timeS, std::size_t parameters)
{
    constexpr double kMetricsLine = 170.0;
    constexpr double kWorkersLine = 85.0;
    constexpr double kOthers = 10'000.0;  // scenario.json, summary.json, events.csv
    const double evaluations = scenario.workload == Workload::training ? timeS / scenario.evaluation.everyS : 0.0;
    const double records = 2.0 + timeS / scenario.recordingEveryS + evaluations;
    const double model = scenario.workload == Workload::training ? 4.0 * double(parameters) : 0.0;
    return kOthers + model + records * (kMetricsLine + kWorkersLine * double(scenario.workers.count));
}

/// Runs a scenario for a moment, without a folder.
Result<Cost> tryOut(const Scenario& scenario, const DatasetPtr& data, int threads)
{
    const Steady::time_point began = Steady::now();
    const auto passedS = [began] { return std::chrono::duration<double>(Steady::now() - began).count(); };
    Result<std::unique_ptr<Run>> run =
        Run::start(scenario, data, {.folder = {}, .threads = threads, .keepsState = false, .horizonS = 0.0});
    if (!run) {
        return run.error();
    }
    const double beganS = passedS();
    TimeLeft left(scenario.stop);
    double share = 0.0;
    double timeS = 0.0;
    sweep::goOn(**run, [&](const RunUpdate& update) {
        left.take(update.now, Steady::now());
        share = shareDone(scenario.stop, update.now);
        timeS = update.now.timeS;
        const bool tellsEnough = left.seconds() || sweep::limitKeys(scenario.stop).empty();
        if (passedS() - beganS > (tellsEnough ? kTrialS : kLongestS)) {
            (*run)->requestStop();
        }
    });
    const double untilHereS = passedS();
    const Summary summary = (*run)->wait();
    Cost cost;
    if (summary.outcome == RunState::stopped) {
        const std::optional<double> rest = left.seconds();
        cost.seconds = rest ? std::optional(untilHereS + *rest) : std::nullopt;
        timeS = share > 0.0 ? timeS / share : timeS;
    } else {
        cost.seconds = untilHereS;
        timeS = summary.final.metrics.timeS;
    }
    cost.bytes = bytesOf(scenario, timeS, summary.modelParameters);
    return cost;
}

/// Which setting (protocol and values) each run has, by number.
std::vector<std::size_t> settingOfEachRun(const SweepPlan& plan)
{
    std::map<std::pair<std::string, std::vector<std::string>>, std::size_t> numbers;
    std::vector<std::size_t> settings;
    for (const SweepRun& run : plan.runs) {
        settings.push_back(numbers.try_emplace({run.protocol, run.values}, numbers.size()).first->second);
    }
    return settings;
}

}  // namespace

Result<SweepEstimate> estimateSweep(const SweepPlan& plan, const std::vector<std::size_t>& runs, const DataLoader& load,
                                    const SweepOptions& options, const std::function<bool(double share)>& progress)
{
    constexpr double kFiguresOnly = 8'000.0;  // scenario.json and summary.json
    const std::vector<std::size_t> settings = settingOfEachRun(plan);
    std::map<std::size_t, std::size_t> first;  // setting → a run that has it
    for (const std::size_t run : runs) {
        first.try_emplace(settings[run], run);
    }
    const std::size_t trials = std::min(first.size(), kMostTrials);
    const int allThreads = options.threads > 0 ? options.threads : platform::coreCount();
    const int threads = std::max(1, allThreads / options.workers);
    const double sideBySide = std::min(options.workers, allThreads);  // more take each other's time
    sweep::DataShelf shelf(load);
    SweepEstimate estimate;
    estimate.settings = first.size();
    std::map<std::size_t, Cost> costs;  // by setting
    Cost newest;
    std::size_t place = 0;
    for (const auto& [setting, run] : first) {
        if (place++ == estimate.tried * first.size() / trials && progress(double(estimate.tried) / double(trials))) {
            const Result<Scenario> scenario = sweepScenario(plan, plan.runs[run]);
            const Result<DatasetPtr> data = scenario ? shelf.get(*scenario) : scenario.error();
            const Result<Cost> cost = data ? tryOut(*scenario, *data, threads) : data.error();
            if (!cost) {
                return cost.error();
            }
            newest = *cost;
            ++estimate.tried;
        }
        costs[setting] = {newest.seconds, plan.keepsFolders ? newest.bytes : kFiguresOnly};
    }
    for (const std::size_t run : runs) {
        estimate.runs.push_back(costs[settings[run]]);
        estimate.seconds += estimate.runs.back().seconds.value_or(0.0) / sideBySide;
        estimate.bytes += estimate.runs.back().bytes;
    }
    if (plan.kind == SweepKind::halving) {  // the first round is known; each later one is longer
        const double beginners = double(plan.runs.size());
        estimate.seconds *=
            sweep::workOfAllRounds(plan.runs.size(), plan.seeds.size()) / (beginners * sweep::shareOf(0));
        estimate.bytes *= double(plan.allRuns) / beginners;
    }
    return estimate;
}

}  // namespace gossip

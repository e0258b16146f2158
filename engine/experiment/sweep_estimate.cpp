// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/experiment.h>

#include "core/system_info.h"
#include "experiment/dataset_cache.h"
#include "experiment/trial_directory.h"

#include <gossip/run/time_left.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <memory>
#include <utility>

namespace gossip {

namespace {

using Steady = std::chrono::steady_clock;
using Cost = SweepEstimate::Cost;

constexpr std::size_t kMaxTrials = 12;
constexpr double kTrialDurationS = 1.5;
constexpr double kMaxTrialDurationS = 30.0;  // Used while a trial has not produced an estimate yet.

/// Estimates the size of a run's files from typical line lengths.
double estimateRunBytes(const Scenario& scenario, double timeS, std::size_t parameters)
{
    constexpr double kMetricsLine = 170.0;
    constexpr double kWorkersLine = 85.0;
    constexpr double kOthers = 10'000.0;           // scenario.json, summary.json, events.csv
    constexpr double kModelCompanions = 12'000.0;  // The script and the description beside model.onnx.
    const bool isTraining = scenario.workload == Workload::training;
    const double evaluations = isTraining ? timeS / scenario.evaluation.everyS : 0.0;
    const double records = 2.0 + timeS / scenario.recordingEveryS + evaluations;
    const double model = isTraining ? 4.0 * double(parameters) + kModelCompanions : 0.0;
    return kOthers + model + records * (kMetricsLine + kWorkersLine * double(scenario.workers.count));
}

/// Runs a scenario briefly, without a folder, and extrapolates its cost.
Result<Cost> measureTrialCost(const Scenario& scenario, const DatasetPtr& data, int threads)
{
    const Steady::time_point began = Steady::now();
    const auto passedS = [began] { return std::chrono::duration<double>(Steady::now() - began).count(); };
    Result<std::unique_ptr<Run>> run =
        Run::start(scenario, data, {.folder = {}, .threads = threads, .writesCheckpoints = false, .horizonS = 0.0});
    GOSSIP_TRY(run);
    const double beganS = passedS();
    TimeLeft left(scenario.stop);
    double share = 0.0;
    double timeS = 0.0;
    double untilHereS = 0.0;
    Summary summary;
    std::vector<std::unique_ptr<Run>> runs;
    runs.push_back(std::move(*run));
    const auto onProgress = [&](std::size_t, Run& running, const RunUpdate& update) {
        left.update(update.status, Steady::now());
        share = shareDone(scenario.stop, update.status);
        timeS = update.status.timeS;
        const bool canEstimate =
            left.seconds() || (scenario.stop.epochs <= 0.0 && scenario.stop.seconds <= 0.0 && scenario.stop.steps == 0);
        if (passedS() - beganS > (canEstimate ? kTrialDurationS : kMaxTrialDurationS)) {
            running.requestStop();
        }
    };
    sweep::runToEnd(std::move(runs), onProgress, [&](std::size_t, const Summary& ended) {
        untilHereS = passedS();
        summary = ended;
    });
    Cost cost;
    if (summary.outcome == RunState::stopped) {
        const std::optional<double> rest = left.seconds();
        cost.seconds = rest ? std::optional(untilHereS + *rest) : std::nullopt;
        timeS = share > 0.0 ? timeS / share : timeS;
    } else {
        cost.seconds = untilHereS;
        timeS = summary.final.metrics.timeS;
    }
    cost.bytes = estimateRunBytes(scenario, timeS, summary.modelParameters);
    return cost;
}

/// Returns, for each run, the index of its setting (protocol and values).
std::vector<std::size_t> settingOfEachRun(const ExperimentPlan& plan)
{
    std::map<std::pair<std::string, std::vector<std::string>>, std::size_t> numbers;
    std::vector<std::size_t> settings;
    for (const Trial& run : plan.runs) {
        settings.push_back(numbers.try_emplace({run.protocol, run.values}, numbers.size()).first->second);
    }
    return settings;
}

}  // namespace

Result<SweepEstimate> estimateSweep(const ExperimentPlan& plan, const std::vector<std::size_t>& runs,
                                    const DataLoader& load, const ExperimentOptions& options,
                                    const std::function<bool(double share)>& progress)
{
    constexpr double kSummaryOnlyBytes = 8'000.0;  // scenario.json and summary.json
    const std::vector<std::size_t> settings = settingOfEachRun(plan);
    std::map<std::size_t, std::size_t> first;  // Maps each setting to its first run.
    for (const std::size_t run : runs) {
        first.try_emplace(settings[run], run);
    }
    const std::size_t trials = std::min(first.size(), kMaxTrials);
    const int allThreads = options.threads > 0 ? options.threads : platform::coreCount();
    const int automatic =
        plan.firstScenario.clock == Clock::simulated ? int(std::min(plan.totalRuns, std::size_t(allThreads))) : 1;
    const int workers = options.workers > 0 ? options.workers : automatic;
    const int threads = std::max(1, allThreads / workers);
    // More runs than threads give no further speedup.
    const double parallelRuns = std::min(workers, allThreads);
    sweep::DatasetCache datasetCache(load);
    SweepEstimate estimate;
    estimate.settings = first.size();
    std::map<std::size_t, Cost> costs;  // By setting.
    Cost newest;
    std::size_t place = 0;
    for (const auto& [setting, run] : first) {
        if (place++ == estimate.tried * first.size() / trials && progress(double(estimate.tried) / double(trials))) {
            const Result<Scenario> scenario = trialScenario(plan, plan.runs[run]);
            const Result<DatasetPtr> data = scenario ? datasetCache.get(*scenario) : scenario.error();
            const Result<Cost> cost = data ? measureTrialCost(*scenario, *data, threads) : data.error();
            GOSSIP_TRY(cost);
            newest = *cost;
            ++estimate.tried;
        }
        costs[setting] = {newest.seconds, plan.keepsFolders ? newest.bytes : kSummaryOnlyBytes};
    }
    for (const std::size_t run : runs) {
        estimate.runs.push_back(costs[settings[run]]);
        estimate.seconds += estimate.runs.back().seconds.value_or(0.0) / parallelRuns;
        estimate.bytes += estimate.runs.back().bytes;
    }
    if (!runs.empty()) {  // The runs that follow the tuning cost about as much as those that tune.
        const double later = double(plan.totalRuns - plan.runs.size()) / options.shards;
        const double scale = 1.0 + later / double(runs.size());
        estimate.seconds *= scale;
        estimate.bytes *= scale;
    }
    return estimate;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/trial_directory.h"

#include "engine/compare/comparison.h"
#include "engine/compare/comparison_migration.h"
#include "engine/compare/dataset_cache.h"
#include "engine/compare/search/search_space.h"
#include "engine/compare/trial_metrics.h"
#include "engine/core/elapsed.h"
#include "engine/core/json/json_document.h"
#include "engine/core/platform/files.h"
#include "engine/core/spec/data_path.h"
#include "engine/run/folder/run_files.h"
#include "engine/run/folder/summary_json.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <map>
#include <system_error>
#include <utility>
#include <vector>

namespace gossip::compare {

namespace {

namespace fs = std::filesystem;
using Steady = std::chrono::steady_clock;

constexpr double kFirstTrialSliceS = 0.01;  // On the run's clock.
constexpr double kProgressIntervalS = 0.1;  // In real time.

/// Returns a text that is equal for two runs of the same scenario, wherever their data are stored.
std::string scenarioIdentity(Scenario scenario)
{
    if (!scenario.dataset.path.empty()) {
        scenario.dataset.path = "data";
    }
    return toEffectiveJson(withoutFolders(std::move(scenario)));
}

/// Returns true if a failure to resume says nothing against the checkpoint, which must then be kept for a later
/// attempt.
bool isPassingObstacle(FailureKind kind)
{
    return kind == FailureKind::memory || kind == FailureKind::diskFull || kind == FailureKind::folder;
}

}  // namespace

TrialDirectory::TrialDirectory(const std::string& comparisonFolder, const ComparisonPlan& plan, std::size_t run)
    : m_plan(plan),
      m_run(run),
      m_folder(trialFolder(comparisonFolder, plan.runs[run]))
{}

Result<std::optional<TrialResult>> TrialDirectory::readRow(const Scenario& wanted) const
{
    const std::optional<SummaryFile> file = readSummaryFile(m_folder);
    // A run that was stopped or met an error has a summary too, but it is still to be resumed or repeated.
    const bool isUnfinished =
        file && (file->summary.outcome == RunState::stopped || file->summary.stoppedBy == StoppedBy::error);
    // The search of an earlier version lists only runs that have ended, some of them by being stopped.
    const bool isOfEarlierSearch = m_plan.searches && m_plan.version < kFirstVersionOfTodaysSearch;
    if (!file || (isUnfinished && !isOfEarlierSearch)) {
        return std::optional<TrialResult>();
    }
    const auto json = platform::readFile(m_folder + "/scenario.json", kMaxDocumentBytes);
    const Result<Scenario> there = parseScenario(json.value_or(""));
    // An earlier version may have derived another scenario from the same plan.
    const bool mustMatch = m_plan.version == kPlanVersion;
    if (!there || (mustMatch && scenarioIdentity(*there) != scenarioIdentity(wanted))) {
        return error(GOSSIP_TEXT("%1 holds a run of another comparison; choose another folder"), {m_folder});
    }
    TrialResult row = emptyRow(m_plan, m_run, TrialResult::State::ended);
    if (const Result<RunFiles> files = readRunFolder(m_folder)) {
        row.curve = curveOf(files->records, wanted.evaluation.metric);
        for (std::size_t i = 0; i < row.curve.size(); ++i) {  // The curve shows the score that has to reach the target.
            row.curve[i].accuracy = files->records[i].metrics.validationScore.value_or(row.curve[i].accuracy);
        }
    }
    addSummary(row, *file, wanted);
    return std::optional(std::move(row));
}

Result<std::unique_ptr<Run>> TrialDirectory::start(const Scenario& scenario, const DatasetPtr& data, int threads) const
{
    const bool isTuning = m_plan.runs[m_run].isTuning;
    RunOptions options{.folder = m_folder,
                       .threads = threads,
                       .writesPredictions = scenario.workload == Workload::training && !isTuning,
                       .writesLocalModels = false,
                       .writesBackbone = false,
                       .testsOnlyAtEnd = isTuning,
                       .search = searchLimitsOf(m_plan, m_plan.runs[m_run], scenario),
                       .horizonS = 0.0,
                       .document = m_plan.scenario};
    const RunFolderState before = runFolderState(m_folder);
    if (before == RunFolderState::interrupted || before == RunFolderState::finished) {
        options.resume = true;
        Result<std::unique_ptr<Run>> resumed = Run::start(scenario, data, options);
        if (resumed || isPassingObstacle(resumed.error().kind)) {
            return resumed;
        }
        options.resume = false;
    }
    // If another process is writing the folder, Run::start() reports that.
    if (runFolderState(m_folder) != RunFolderState::beingWritten) {
        std::error_code ignored;
        fs::remove_all(m_folder, ignored);
    }
    return Run::start(scenario, data, options);
}

void TrialDirectory::cleanUp() const
{
    std::error_code ignored;
    fs::remove_all(fs::path(m_folder) / "checkpoint", ignored);
}

Result<std::optional<TrialResult>> RowReader::read(const ComparisonPlan& plan, std::size_t run,
                                                   const std::string& folder)
{
    GOSSIP_TRY_ASSIGN(const Scenario scenario, trialScenario(plan, plan.runs[run]));
    Result<std::optional<TrialResult>> row = TrialDirectory(folder, plan, run).readRow(scenario);
    if (!row || !*row || (*row)->data.empty()) {
        return row;
    }
    const std::string& fingerprint = (*row)->data;
    const auto earliest = m_fingerprints.try_emplace(DatasetCache::keyOf(scenario), fingerprint).first;
    if (earliest->second != fingerprint) {
        return error(GOSSIP_TEXT("%1 used different data from the earlier runs, so they cannot be compared"),
                     {trialFolder(folder, plan.runs[run])});
    }
    return row;
}

Summary runToEnd(std::unique_ptr<Run> run, const std::function<void(Run&, const RunUpdate&)>& onProgress,
                 const std::stop_token& stop)
{
    const std::unique_ptr<Run> owned = std::move(run);
    const std::stop_callback onStop(stop, [&owned] { owned->requestStop(); });
    double untilS = 0.0;
    double slice = kFirstTrialSliceS;
    bool isRunning = true;
    while (isRunning) {
        RunUpdate update;
        owned->drain(update);
        onProgress(*owned, update);
        untilS = std::max(untilS, update.status.timeS) + slice;  // A resumed run does not start at time 0.
        const Steady::time_point began = Steady::now();
        isRunning = owned->runUntil(untilS);
        // The slice of simulated time grows or shrinks until it takes about one progress interval of real time.
        slice *= std::clamp(kProgressIntervalS / std::max(secondsSince(began), 1e-6), 0.5, 2.0);
    }
    return owned->wait();
}

}  // namespace gossip::compare

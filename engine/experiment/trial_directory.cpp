// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/trial_directory.h"

#include "core/files.h"
#include "run_store/summary_json.h"
#include "scenario/json_document.h"

#include <gossip/experiment/experiment.h>
#include <gossip/run_store/run_files.h>
#include <gossip/scenario/parser.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <system_error>
#include <vector>

namespace gossip::sweep {

namespace {

namespace fs = std::filesystem;
using Steady = std::chrono::steady_clock;

constexpr double kFirstTrialSliceS = 0.01;  // On the run's clock.
constexpr double kProgressIntervalS = 0.1;  // In real time.

/// Returns a text that is equal for two runs of the same scenario, wherever their data are stored.
std::string scenarioIdentity(Scenario scenario)
{
    scenario.dataset.path.clear();
    return toJson(scenario);
}

}  // namespace

TrialDirectory::TrialDirectory(const std::string& sweepFolder, const Trial& run)
    : m_folder(trialFolder(sweepFolder, run))
{}

Result<std::optional<TrialResult>> TrialDirectory::readRow(const Scenario& wanted) const
{
    const auto summary = io::readSummaryText(m_folder);
    const std::optional<TrialResult> row = summary ? parseSweepRow(*summary) : std::nullopt;
    if (!row) {
        return std::optional<TrialResult>();
    }
    const auto json = platform::readFile(m_folder + "/scenario.json", scenario::kMaxDocumentBytes);
    const Result<Scenario> there = parseScenario(json.value_or(""));
    if (!there || scenarioIdentity(*there) != scenarioIdentity(wanted)) {
        return error(GOSSIP_TEXT("%1 holds a run of another sweep; choose another folder"), {m_folder});
    }
    return row;
}

Result<std::unique_ptr<Run>> TrialDirectory::start(const Scenario& scenario, const DatasetPtr& data, int threads,
                                                   bool writesPredictions) const
{
    RunOptions options{.folder = m_folder, .threads = threads, .writesPredictions = writesPredictions, .horizonS = 0.0};
    const RunFolderState before = runFolderState(m_folder);
    if (before == RunFolderState::interrupted || before == RunFolderState::finished) {
        options.resume = true;
        Result<std::unique_ptr<Run>> resumed = Run::start(scenario, data, options);
        if (resumed) {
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

void TrialDirectory::cleanUp(bool keepsFolder) const
{
    std::error_code ignored;
    std::vector<fs::path> unneeded;
    for (const fs::directory_entry& entry : fs::directory_iterator(m_folder, ignored)) {
        const fs::path name = entry.path().filename();
        if (keepsFolder ? name == "checkpoint" : name != "scenario.json" && name != "summary.json") {
            unneeded.push_back(entry.path());
        }
    }
    for (const fs::path& path : unneeded) {
        fs::remove_all(path, ignored);
    }
}

Result<std::vector<TrialResult>> readFinishedRows(const ExperimentPlan& plan, std::size_t first,
                                                  const std::string& folder)
{
    std::vector<TrialResult> rows;
    for (std::size_t run = first; run < plan.runs.size(); ++run) {
        const Result<Scenario> scenario = trialScenario(plan, plan.runs[run]);
        const Result<std::optional<TrialResult>> row =
            scenario ? TrialDirectory(folder, plan.runs[run]).readRow(*scenario) : scenario.error();
        GOSSIP_TRY(row);
        if (*row) {
            rows.push_back(**row);
            rows.back().run = run;
        }
    }
    return rows;
}

void runToEnd(Run& run, const std::function<void(const RunUpdate&)>& onProgress)
{
    RunUpdate update;
    run.drain(update);  // A resumed run does not start at time 0.
    double slice = kFirstTrialSliceS;
    Steady::time_point began = Steady::now();
    for (double untilS = update.status.timeS + slice; run.runUntil(untilS); untilS += slice) {
        run.drain(update);
        const double tookS = std::chrono::duration<double>(Steady::now() - began).count();
        onProgress(update);
        slice *= std::clamp(kProgressIntervalS / std::max(tookS, 1e-6), 0.5, 2.0);
        began = Steady::now();
    }
}

}  // namespace gossip::sweep

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/mpi/rank_run.h"

#include "engine/core/spec/data_path.h"
#include "engine/remote/mpi/rank_agent.h"
#include "engine/remote/session/distribution.h"
#include "engine/run/folder/run_files.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

namespace gossip {

namespace {

/// What each rank works out for itself before the run.
struct RankPlan {
    Scenario scenario;  ///< Unlike the scenario in the manifest, it names the data.
    remote::RunManifest manifest;
    std::string identity;  ///< Equal on ranks that can work together.
};

Result<RankPlan> planRankRun(const RankLink& link, const Scenario& given, const Result<DatasetPtr>& loaded)
{
    GOSSIP_TRY(loaded);
    const DatasetPtr& dataset = *loaded;
    const int maxRanks = std::min(given.workers.count, kMaxMembers);
    if (link.size() > maxRanks) {
        return error(GOSSIP_TEXT("There are %1 ranks, but this run can use at most %2. Each rank needs a worker."),
                     {std::to_string(link.size()), std::to_string(maxRanks)});
    }
    RankPlan plan;
    std::vector<std::string> names;
    for (int rank = 0; rank < link.size(); ++rank) {
        names.push_back(remote::rankName(rank));
        plan.manifest.initialNodes[names.back()] = remote::processOfRank(rank);
    }
    Scenario unplaced = given;
    unplaced.nodes.hosts.clear();
    unplaced.nodes.minPeers = 0;
    GOSSIP_TRY_ASSIGN(const Scenario shared, makeDistributedScenario(unplaced, names));
    plan.manifest.scenario = toJson(shared);
    if (dataset && dataset->backbone) {
        plan.manifest.data.pixelStatistics = data::computeStandardization(dataset->train, dataset->shape);
    }
    plan.scenario = shared;
    plan.scenario.name = given.name;
    plan.scenario.dataset = given.dataset;
    // Every rank prepares the same share, so that their fingerprints can be compared.
    const NodeShare firstWorker{.workers = {0}};
    GOSSIP_TRY_ASSIGN(const RunSetup setup, prepareRun(plan.scenario, dataset, 1, firstWorker));
    plan.identity = plan.manifest.scenario + setup.fingerprint.str();
    return plan;
}

/// Fails on all ranks if \p own is an error on any of them. All ranks must call it.
template <class T>
Result<void> checkOnAllRanks(RankLink& link, const Result<T>& own)
{
    const std::vector<std::string> errors = link.allGather(own ? "" : own.error().str());
    GOSSIP_TRY(own);
    for (int rank = 0; rank < link.size(); ++rank) {
        if (const std::string& text = errors[std::size_t(rank)]; !text.empty()) {
            return error(GOSSIP_TEXT("%1: %2"), {remote::rankName(rank), text});
        }
    }
    return {};
}

Result<void> checkRanksMatch(RankLink& link, const RankPlan& plan)
{
    const std::vector<std::string> all = link.allGather(plan.identity);
    const auto other = std::ranges::find_if(all, [&all](const std::string& each) { return each != all.front(); });
    if (other != all.end()) {
        return error(GOSSIP_TEXT("%1 and %2 differ in their settings or data."),
                     {remote::rankName(0), remote::rankName(int(other - all.begin()))});
    }
    return {};
}

/// Returns a text that is equal for two attempts at a run, even on different numbers of ranks.
std::string attemptIdentity(Scenario scenario)
{
    scenario.nodes.hosts.clear();
    return toEffectiveJson(withoutFolders(std::move(scenario)));
}

/// Empties the folder if it holds an unfinished attempt at \p scenario. Run::start() refuses any other contents.
Result<void> moveEarlierAttempt(const Scenario& scenario, const RankRunOptions& options)
{
    namespace fs = std::filesystem;
    const Result<Scenario> earlier = readFolderScenario(options.folder);
    if (!earlier) {
        clearForNewRun(options.folder);  // The job may have been killed before it wrote its scenario.
        return {};
    }
    if (attemptIdentity(*earlier) != attemptIdentity(scenario) ||
        runFolderState(options.folder) == RunFolderState::beingWritten) {
        return {};
    }
    const Result<RunFiles> files = readRunFolder(options.folder);
    if (files && files->summary && files->summary->outcome != RunState::stopped &&
        files->summary->stoppedBy != StoppedBy::error) {
        return error(GOSSIP_TEXT("The run in %1 has already ended."), {options.folder}, FailureKind::alreadyFinished);
    }
    std::error_code failure;
    const std::string folder = fs::canonical(options.folder, failure).string();
    std::string aside = folder + ".attempt-1";
    for (int number = 2; fs::exists(aside, failure); ++number) {
        aside = folder + ".attempt-" + std::to_string(number);
    }
    fs::rename(folder, aside, failure);
    if (failure || !fs::create_directory(folder, failure)) {
        return error(GOSSIP_TEXT("%1: %2"), {options.folder, failure.message()}, FailureKind::folder);
    }
    options.notify({GOSSIP_TEXT("The run starts again. The unfinished attempt was moved to %1."), {aside}});
    return {};
}

}  // namespace

Result<std::unique_ptr<Run>> runOnRanks(RankLink& link, const Scenario& scenario, const Result<DatasetPtr>& dataset,
                                        const RankRunOptions& options)
{
    const Result<RankPlan> plan = planRankRun(link, scenario, dataset);
    GOSSIP_TRY(checkOnAllRanks(link, plan));
    GOSSIP_TRY(checkRanksMatch(link, *plan));
    // Only rank 0 records the run, but all ranks must take part in every check.
    const bool isRecorder = link.rank() == 0;
    Result<void> folderPrepared;
    if (isRecorder && options.resume) {
        folderPrepared = moveEarlierAttempt(plan->scenario, options);
    }
    GOSSIP_TRY(checkOnAllRanks(link, folderPrepared));

    remote::RankAgent agent(link, plan->manifest, options);
    Result<void> recorderStarted;
    if (isRecorder) {
        recorderStarted = agent.startRecorder(plan->scenario, *dataset);
    }
    GOSSIP_TRY(checkOnAllRanks(link, recorderStarted));
    GOSSIP_TRY(checkOnAllRanks(link, agent.startWorkers(plan->scenario, *dataset)));
    if (isRecorder) {
        std::ranges::for_each(distributionNotes(scenario, std::size_t(link.size())), options.notify);
    }
    return agent.serve();
}

}  // namespace gossip

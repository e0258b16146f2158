// SPDX-License-Identifier: GPL-3.0-or-later
// Sets up a study on several PCs, or reads it back, and hands it to a StudyLeader.
#include "engine/core/system/file_handle.h"
#include "engine/core/system/folder_lock.h"
#include "engine/core/text/string_utils.h"
#include "engine/core/text/utf8.h"
#include "engine/remote/node/site_study_options.h"
#include "engine/remote/node/study_leader.h"
#include "engine/remote/session/run_start.h"

#include <filesystem>
#include <utility>

namespace gossip {

namespace {

constexpr std::size_t kMaxSitesTitleLength = 40;
constexpr double kSitesValidationShare = 0.15;  ///< What the import proposes for enough data on one PC.

/// Returns \p given as a study trains it on the PCs \p sites: each gets one worker, with the steps of a worker so far.
Scenario scenarioForSites(const Scenario& given, const std::vector<std::string>& sites)
{
    Scenario scenario = studyScenario(given);
    scenario.stop.steps = scenario.stop.steps * sites.size() / std::uint64_t(scenario.workers.count);
    scenario.workers = {
        .count = int(sites.size()), .speed = {}, .stepMs = scenario.workers.stepMs, .names = sites, .groups = {}};
    scenario.dataset.partition = {};
    if (given.dataset.split.validationShare <= 0.0) {
        // The import has seen one site's data only, but a shared model's threshold is chosen on those of all sites.
        scenario.dataset.split.validationShare = kSitesValidationShare;
    }
    scenario.topology = {};
    scenario.topologyChanges.clear();
    scenario.protocolOverrides.erase("pooled");
    scenario.nodes = given.nodes;
    scenario.nodes.minPeers = 0;
    scenario.nodes.hosts.clear();
    std::string names;
    for (const std::string& site : sites) {
        scenario.nodes.hosts.emplace_back(site, std::vector{int(scenario.nodes.hosts.size())});
        names += (names.empty() ? "" : ", ") + site;
    }
    scenario.title = {{"en", truncateForDisplay(names, kMaxSitesTitleLength)}};  // The name is of this PC's data only.
    return scenario;
}

Result<study::SiteStudy> planSiteStudy(const NewSiteStudy& wanted, const ClusterStatus& status)
{
    const Scenario& given = wanted.scenario;
    if (const std::vector<std::string> absent = absentPcs(given, status); !absent.empty()) {
        return error(GOSSIP_TEXT("Invited, but not connected: %1. Start their nodes, or name the PCs of the study in "
                                 "nodes.hosts."),
                     {formatNameList(absent)});
    }
    study::SiteStudy sites;
    for (const auto& [name, workers] : given.nodes.hosts) {
        sites.data.sites.push_back(name);
    }
    if (sites.data.sites.empty()) {
        sites.data.sites = status.connectedNodes();
    }
    if (sites.data.sites.size() < 2 || given.workload != Workload::training || given.dataset.path.empty()) {
        return error(GOSSIP_TEXT("A study on several PCs needs at least two nodes with their own data, and a scenario "
                                 "that trains on a dataset.path."));
    }
    sites.runName = "study-" + std::to_string(transport::randomId());
    sites.scenario = scenarioForSites(given, sites.data.sites);
    sites.thresholdPrices = wanted.prices;
    sites.data.doubts = wanted.doubts;
    sites.seeds = wanted.seeds;
    for (std::size_t i = 0; wanted.seeds.empty() && i < kStudySeeds; ++i) {
        sites.seeds.push_back(given.seed + i);
    }
    return sites;
}

Result<void> createSiteStudyFolder(const std::string& folder)
{
    std::error_code failure;
    std::filesystem::create_directories(folder, failure);
    if (failure) {
        return platform::fileError(folder, failure);
    }
    if (!std::filesystem::is_empty(folder, failure)) {
        return error(GOSSIP_TEXT("%1 already exists and was not changed. Move it away, or choose another name."),
                     {folder});
    }
    return {};
}

}  // namespace

Result<void> NodeAgent::runStudy(const SiteStudyOptions& options)
{
    const ClusterStatus now = status();
    if (!now.roles.controller || !now.roles.observer) {
        return missingRoleError(now.self, now.roles.controller ? "observer" : "controller");
    }
    GOSSIP_TRY(options.newStudy ? createSiteStudyFolder(options.folder) : Result<void>());
    const auto lock = platform::FolderLock::acquire(options.folder);
    GOSSIP_TRY(lock);
    Result<study::SiteStudy> sites =
        options.newStudy ? planSiteStudy(*options.newStudy, now) : study::readSiteStudy(options.folder);
    GOSSIP_TRY(sites);
    GOSSIP_TRY(options.newStudy ? Result<Study>(Study()) : readStudy(options.folder));  // This checks the runs.
    return remote::StudyLeader(*this, *m_impl, options, std::move(*sites)).run();
}

}  // namespace gossip

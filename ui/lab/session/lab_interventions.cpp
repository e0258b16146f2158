// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_interventions.h"

#include "engine/core/spec/site_change.h"
#include "engine/core/spec/site_conditions.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/run/metrics/derived_metrics.h"
#include "engine/scenario/fields.h"
#include "ui/lab/session/run_session.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace gossip::ui {

namespace {

constexpr double kSlowdownFactor = 4.0;

/// \param replicas  Numbered as on the map, where the server follows the workers.
Intervention faultFor(InterventionKind kind, const RunStatus& status, std::vector<int> replicas)
{
    std::ranges::replace(replicas, int(status.workers.size()), kServerReplica);
    Intervention fault;
    fault.kind = kind;
    fault.workers = std::move(replicas);
    return fault;
}

/// Returns the command that makes the steps of \p replicas take \p factor times as long as normally.
Intervention slowdown(const RunStatus& status, const std::vector<int>& replicas, double factor)
{
    Intervention fault = faultFor(InterventionKind::slow, status, replicas);
    fault.factor = factor;
    return fault;
}

/// Returns the command that separates \p replicas from all others, in addition to any partition that exists.
Intervention disconnection(const RunStatus& status, const std::vector<int>& replicas)
{
    const int workers = int(status.workers.size());
    // A partition always leaves the server with worker 0, so these two lose their links instead.
    const auto isWorkerZeroOrServer = [workers](int replica) { return replica == 0 || replica == workers; };
    if (status.server && std::ranges::any_of(replicas, isWorkerZeroOrServer)) {
        Intervention fault = faultFor(InterventionKind::link, status, replicas);
        fault.loss = 1.0;
        return fault;
    }
    // Each side of the present partition is split into the workers that are cut off and the rest.
    std::map<std::pair<int, bool>, std::vector<int>> sides;
    for (int worker = 0; worker < workers; ++worker) {
        const int presentSide = status.interventions->sides()[std::size_t(worker)];
        const bool isCutOff = std::ranges::find(replicas, worker) != replicas.end();
        sides[{presentSide, isCutOff}].push_back(worker);
    }
    Intervention fault = faultFor(InterventionKind::partition, status, {});
    for (const auto& [side, members] : sides) {
        fault.groups.push_back(members);
    }
    return fault;
}

std::vector<int> divergedWorkers(const RunStatus& status)
{
    std::vector<int> diverged;
    for (std::size_t worker = 0; worker < status.workers.size(); ++worker) {
        if (status.workers[worker].state == WorkerState::diverged) {
            diverged.push_back(int(worker));
        }
    }
    return diverged;
}

/// Returns true for a worker that has diverged, or whose PC does not answer.
bool hasStopped(const RunStatus& status, int replica)
{
    const auto index = std::size_t(replica);
    if (index >= status.workers.size()) {
        return false;
    }
    const WorkerState state = status.workers[index].state;
    return state == WorkerState::diverged || state == WorkerState::crashed;
}

/// A PC that is always slow is a setting, which no recovery ends.
bool isSlowedByFault(const ActiveInterventions& interventions, int replica)
{
    const auto slowsReplica = [id = interventions.scenarioId(replica)](const InterventionInstance& each) {
        return each.isActive() && each.intervention.kind == InterventionKind::slow &&
               std::ranges::contains(each.intervention.workers, id);
    };
    return interventions.isSlowed(replica) && std::ranges::any_of(interventions.all(), slowsReplica);
}

/// Sites with links of their own are common, and must not cost a look at every pair of replicas.
bool mayHaveCutLinks(const ActiveInterventions& interventions)
{
    const auto cutsLinks = [](const InterventionInstance& each) {
        return each.isActive() && each.intervention.losesEverything();
    };
    return interventions.hasLinkFaults() &&
           (interventions.worstSiteLink().losesEverything() || std::ranges::any_of(interventions.all(), cutsLinks));
}

/// A replay could not end a random fault early, because no schedule holds it.
bool isRestorable(const Intervention& intervention)
{
    return !isSetting(intervention) && !intervention.isRandom;
}

/// Returns the values of \p site that have changed, or that a change for all sites would override.
SiteSpec changedValuesOf(const std::string& site, const Scenario& before, const Scenario& after)
{
    const auto ownOf = [&site](const Scenario& scenario) {
        return scenario.sites.contains(site) ? scenario.sites.at(site) : SiteSpec();
    };
    const SiteConditions now = gossip::conditionsOf(after, site);
    SiteSpec changed;
    const auto take = [&](auto own, auto value) {
        const bool haveAllChanged = gossip::conditionsOf(before).*value != gossip::conditionsOf(after).*value;
        if (haveAllChanged ? (ownOf(after).*own).has_value() : ownOf(before).*own != ownOf(after).*own) {
            changed.*own = now.*value;
        }
    };
    for (const LinkField& field : linkFields()) {
        take(field.change, field.value);
    }
    take(&SiteSpec::pc, &SiteConditions::pc);
    return changed;
}

/// A replica counts as disconnected if it and those that it can reach are fewer than half of all replicas. Of two equal
/// halves, the one without replica 0 counts as disconnected.
bool isDisconnected(const RunStatus& status, int replica)
{
    const int replicas = int(status.workers.size()) + (status.server ? 1 : 0);
    if (!status.interventions->isPartitioned() && !mayHaveCutLinks(*status.interventions)) {
        return false;
    }
    int reached = 1;
    for (int other = 0; other < replicas; ++other) {
        if (other != replica && status.interventions->canDeliver(replica, other)) {
            ++reached;
        }
    }
    if (2 * reached == replicas) {
        return replica != 0 && !status.interventions->canDeliver(replica, 0);
    }
    return 2 * reached < replicas;
}

/// The three buttons begin with different workers, so that their effects can be told apart.
int firstTarget(LabFault fault, int workerCount)
{
    switch (fault) {
    case LabFault::crash:
        return workerCount - 1;
    case LabFault::slowDown:
        return 0;
    case LabFault::disconnect:
        return workerCount / 2;
    }
    return 0;
}

/// Returns \p worker and those that are disconnected together with it, or none if it is the only worker. A site is cut
/// off as a whole. Without sites, the first target, which is the middle worker, may take the upper half with it.
std::vector<int> workersToDisconnect(const Scenario& scenario, int worker, int workerCount, bool isFirstTarget)
{
    for (const auto& [site, members] : scenario.workers.groups) {
        const bool isOwnSite = std::ranges::find(members, worker) != members.end();
        if (isOwnSite && int(members.size()) < workerCount) {
            return members;
        }
    }
    if (workerCount <= 1) {
        return {};
    }
    // On a curve, only the loss of many workers shows. The playground shows what a single one misses.
    const bool cutsHalf = isFirstTarget && workerCount > 3 && !scenario.dataset.isPoints();
    if (!cutsHalf) {
        return {worker};
    }
    std::vector<int> upperHalf(std::size_t(workerCount - worker));
    std::iota(upperHalf.begin(), upperHalf.end(), worker);
    return upperHalf;
}

}  // namespace

std::optional<Intervention> settingIntervention(const Scenario& scenario, const std::string& path)
{
    Intervention intervention;
    intervention.kind = InterventionKind::network;
    if (path == kProbabilitySliderKey) {
        intervention.kind = InterventionKind::probability;
        intervention.probability = initialExchangeProbability(scenario.protocol).value_or(0.0);
    } else if (path == kPacketLossSliderKey) {
        intervention.packetLoss = scenario.network.packetLoss;
    } else if (path == kLossSliderKey) {
        intervention.loss = scenario.network.loss;
    } else if (path == kLatencySliderKey) {
        intervention.latencyMs = scenario.network.latencyMs;
    } else if (path == kBandwidthSliderKey) {
        intervention.bandwidthMbps = scenario.network.bandwidthMbps;
    } else if (path == kUploadKey) {
        intervention.uploadMbps = scenario.network.uploadMbps;
    } else if (path == kDropoutsSliderKey) {
        intervention.dropouts = scenario.network.dropouts;
    } else if (path == kPcKindKey) {
        intervention.pc = scenario.pc.kind;
    } else {
        return std::nullopt;
    }
    return intervention;
}

std::vector<Intervention> settingInterventions(const Scenario& before, const Scenario& after)
{
    std::vector<Intervention> changes;
    for (const char* key : {kProbabilitySliderKey, kPacketLossSliderKey, kLossSliderKey, kLatencySliderKey,
                            kBandwidthSliderKey, kUploadKey, kDropoutsSliderKey, kPcKindKey}) {
        const Intervention change = *settingIntervention(after, key);
        const bool isMissing =
            change.kind == InterventionKind::probability &&
            !(initialExchangeProbability(before.protocol) && initialExchangeProbability(after.protocol));
        if (!isMissing && change != settingIntervention(before, key)) {
            changes.push_back(change);
        }
    }
    for (const auto& [site, workers] : allSites(after.workers)) {
        if (const SiteSpec values = changedValuesOf(site, before, after); values != SiteSpec()) {
            changes.push_back(changeOfSite(site, values));
        }
    }
    return changes;
}

bool isAffected(const RunStatus& status, LabFault fault, int replica)
{
    switch (fault) {
    case LabFault::crash:
        return status.interventions->isDown(replica) || hasStopped(status, replica);
    case LabFault::slowDown:
        return isSlowedByFault(*status.interventions, replica);
    case LabFault::disconnect:
        return isDisconnected(status, replica);
    }
    return false;
}

bool isOutOfContact(const Scenario& scenario, const RunStatus& status, int replica)
{
    const bool hasDiverged =
        replica < std::ssize(status.workers) && status.workers[std::size_t(replica)].state == WorkerState::diverged;
    const bool hasOtherCause = hasDiverged || status.interventions->isDown(replica);
    return scenario.clock == Clock::distributed && hasStopped(status, replica) && !hasOtherCause;
}

std::vector<int> defaultTargets(const Scenario& scenario, const RunStatus& status, LabFault fault)
{
    const int workers = int(status.workers.size());
    if (fault == LabFault::crash && status.server && !isAffected(status, fault, workers)) {
        return {workers};  // The server comes first, because it is the one PC that all depend on.
    }
    const int first = firstTarget(fault, workers);
    for (int i = 0; i < workers; ++i) {
        const int worker = (first + workers - i) % workers;  // The search goes downward, and wraps around.
        if (isAffected(status, fault, worker) || isAffected(status, LabFault::crash, worker)) {
            continue;
        }
        if (fault == LabFault::disconnect) {
            return workersToDisconnect(scenario, worker, workers, worker == first);
        }
        return {worker};
    }
    return {};
}

void injectFault(RunSession& run, LabFault fault, const std::vector<int>& replicas)
{
    const RunStatus& status = run.mainRun().latest.status;
    if (replicas.empty()) {
        return;
    }
    switch (fault) {
    case LabFault::crash:
        run.post(faultFor(InterventionKind::crash, status, replicas));
        break;
    case LabFault::slowDown:
        run.post(slowdown(status, replicas, kSlowdownFactor));
        break;
    case LabFault::disconnect:
        run.post(disconnection(status, replicas));
        break;
    }
}

void endFault(RunSession& run, LabFault fault, int replica)
{
    const RunStatus& status = run.mainRun().latest.status;
    switch (fault) {
    case LabFault::crash:
        run.post(faultFor(InterventionKind::rejoin, status, {replica}));
        break;
    case LabFault::slowDown:
        run.post(slowdown(status, {replica}, 1.0));
        break;
    case LabFault::disconnect:
        run.endInterventions([](const Intervention& each) {
            return each.kind == InterventionKind::partition || each.kind == InterventionKind::link;
        });
        break;
    }
}

bool hasFaults(const RunStatus& status)
{
    return std::ranges::any_of(status.interventions->active(), isRestorable, &InterventionInstance::intervention) ||
           !divergedWorkers(status).empty();
}

void restoreAll(RunSession& run)
{
    const RunStatus& status = run.mainRun().latest.status;
    run.endInterventions(isRestorable);
    if (const std::vector<int> diverged = divergedWorkers(status); !diverged.empty()) {
        run.post(faultFor(InterventionKind::rejoin, status, diverged));
    }
}

}  // namespace gossip::ui

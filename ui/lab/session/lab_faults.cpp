// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/lab/session/lab_faults.h"

#include "engine/run/metrics/derived_metrics.h"
#include "ui/lab/session/run_session.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace gossip::ui {

namespace {

constexpr double kSlowdownFactor = 4.0;

Fault faultFor(FaultKind kind, const RunStatus& status, std::vector<int> replicas)
{
    std::ranges::replace(replicas, int(status.workers.size()), kServerReplica);
    Fault fault;
    fault.kind = kind;
    fault.workers = std::move(replicas);
    return fault;
}

/// Returns the command that separates \p replicas from all others, in addition to any partition that exists.
Fault disconnection(const RunStatus& status, const std::vector<int>& replicas)
{
    const int workers = int(status.workers.size());
    // A partition always leaves the server with worker 0, so these two lose their links instead.
    if (status.server &&
        std::ranges::any_of(replicas, [workers](int replica) { return replica == 0 || replica == workers; })) {
        Fault fault = faultFor(FaultKind::link, status, replicas);
        fault.loss = 1.0;
        return fault;
    }
    std::map<std::pair<int, bool>, std::vector<int>> sides;
    for (int worker = 0; worker < workers; ++worker) {
        sides[{status.faults->sides()[std::size_t(worker)], std::ranges::count(replicas, worker) > 0}].push_back(
            worker);
    }
    Fault fault = faultFor(FaultKind::partition, status, {});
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
    return index < status.workers.size() && (status.workers[index].state == WorkerState::diverged ||
                                             status.workers[index].state == WorkerState::crashed);
}

/// A replica counts as disconnected if it can reach fewer than half of the others, or half of them without replica 0.
bool isDisconnected(const RunStatus& status, int replica)
{
    const int replicas = int(status.workers.size()) + (status.server ? 1 : 0);
    if (!status.faults->isPartitioned() && !status.faults->hasLinkFaults()) {
        return false;
    }
    int reached = 1;
    for (int other = 0; other < replicas; ++other) {
        reached += other != replica && status.faults->canDeliver(replica, other) ? 1 : 0;
    }
    return 2 * reached < replicas ||
           (2 * reached == replicas && replica != 0 && !status.faults->canDeliver(replica, 0));
}

}  // namespace

std::optional<Fault> settingCommand(const Scenario& scenario, const std::string& path)
{
    Fault command;
    command.kind = FaultKind::network;
    if (path == "protocol.probability") {
        command.kind = FaultKind::probability;
        command.probability = initialExchangeProbability(scenario.protocol).value_or(0.0);
    } else if (path == "network.loss") {
        command.loss = scenario.network.loss;
    } else if (path == "network.latency_ms") {
        command.latencyMs = scenario.network.latencyMs;
    } else if (path == "network.bandwidth_mbps") {
        command.bandwidthMbps = scenario.network.bandwidthMbps;
    } else {
        return std::nullopt;
    }
    return command;
}

bool isAffected(const RunStatus& status, LabFault fault, int replica)
{
    switch (fault) {
    case LabFault::crash:
        return status.faults->isDown(replica) || hasStopped(status, replica);
    case LabFault::slowDown:
        return status.faults->isSlowed(replica);
    case LabFault::disconnect:
        return isDisconnected(status, replica);
    }
    return false;
}

std::vector<int> defaultTargets(const Scenario& scenario, const RunStatus& status, LabFault fault)
{
    // The three buttons begin with different workers, so that their effects can be told apart.
    const int workers = int(status.workers.size());
    const int first = fault == LabFault::slowDown ? 0 : fault == LabFault::crash ? workers - 1 : workers / 2;
    for (int i = 0; i < workers; ++i) {
        const int worker = (first + workers - i) % workers;
        if (isAffected(status, fault, worker) || isAffected(status, LabFault::crash, worker)) {
            continue;
        }
        if (fault != LabFault::disconnect) {
            return {worker};
        }
        for (const auto& [site, members] : scenario.workers.groups) {
            if (std::ranges::count(members, worker) > 0 && int(members.size()) < workers) {
                return members;
            }
        }
        // On a curve, only the loss of many workers shows. The playground shows what a single one misses.
        const bool cutsHalf = i == 0 && workers > 3 && !scenario.dataset.isPoints();
        std::vector<int> rest(std::size_t(cutsHalf ? workers - worker : 1));
        std::iota(rest.begin(), rest.end(), worker);
        return workers > 1 ? rest : std::vector<int>();
    }
    return {};
}

void injectFault(RunSession& run, LabFault fault, const std::vector<int>& replicas)
{
    const RunStatus& status = run.latest().status;
    if (replicas.empty()) {
        return;
    }
    if (fault == LabFault::disconnect) {
        return run.post(disconnection(status, replicas));
    }
    Fault command = faultFor(fault == LabFault::crash ? FaultKind::crash : FaultKind::slow, status, replicas);
    command.factor = fault == LabFault::slowDown ? kSlowdownFactor : 1.0;
    run.post(command);
}

void endFault(RunSession& run, LabFault fault, int replica)
{
    const RunStatus& status = run.latest().status;
    if (fault == LabFault::disconnect) {
        return run.endFaults(
            [](const Fault& each) { return each.kind == FaultKind::partition || each.kind == FaultKind::link; });
    }
    run.post(faultFor(fault == LabFault::crash ? FaultKind::rejoin : FaultKind::slow, status, {replica}));
}

bool hasFaults(const RunStatus& status)
{
    return !std::ranges::all_of(status.faults->active(), isSetting, &FaultInstance::fault) ||
           !divergedWorkers(status).empty();
}

void restoreAll(RunSession& run)
{
    const RunStatus& status = run.latest().status;
    run.endFaults(std::not_fn(isSetting));
    if (const std::vector<int> diverged = divergedWorkers(status); !diverged.empty()) {
        run.post(faultFor(FaultKind::rejoin, status, diverged));
    }
}

}  // namespace gossip::ui

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/scenario_validation.h"

#include "engine/core/json/json_document.h"
#include "engine/core/spec/enum_names.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/topology/topology.h"
#include "engine/learning/nn/table_data.h"
#include "engine/scenario/fields.h"
#include "engine/scenario/keys/compound_values.h"

#include <algorithm>
#include <set>

namespace gossip::scenario {

namespace {

constexpr double kMaxTotalElements = 5e7;  // Limit on workers × dimension, which is 200 MB of vectors.
constexpr double kMaxImagesPerStep = 16384;
constexpr double kMinSimulatedStepMs = 0.001;

Result<void> checkSizes(const Scenario& s)
{
    if (s.workload != Workload::training && double(s.workers.count) * s.dimension > kMaxTotalElements) {
        return error(
            GOSSIP_TEXT(
                "workload_options.dimension: %1 values for each of %2 workers is too many; the limit is %3 in total"),
            {std::to_string(s.dimension), std::to_string(s.workers.count), formatForError(kMaxTotalElements)});
    }
    if (!s.startValues.empty() && s.startValues.size() != std::size_t(s.workers.count)) {
        return error(GOSSIP_TEXT("workload_options.start: there are %1 values for %2 workers; specify one per worker"),
                     {std::to_string(s.startValues.size()), std::to_string(s.workers.count)});
    }
    const int multiple = batchMultipleOf(s.protocol);
    if (multiple * s.training.batch > kMaxImagesPerStep) {
        return error(
            GOSSIP_TEXT(
                "protocol.batch_multiple: %1 times a batch size of %2 is too large; the limit is %3 samples per step"),
            {std::to_string(multiple), std::to_string(s.training.batch), formatForError(kMaxImagesPerStep)});
    }
    return {};
}

Result<void> checkWorkers(const WorkersSpec& workers)
{
    if (!workers.names.empty() && workers.names.size() != std::size_t(workers.count)) {
        return error(GOSSIP_TEXT("workers.names: there are %1 names for %2 workers; specify one per worker, or none"),
                     {std::to_string(workers.names.size()), std::to_string(workers.count)});
    }
    if (workers.groups.size() > kMaxGroups) {
        return error(GOSSIP_TEXT("workers.groups: there are %1 sites; the limit is %2"),
                     {std::to_string(workers.groups.size()), std::to_string(kMaxGroups)});
    }
    return {};
}

bool hasGroupNamed(const Groups& groups, const std::string& name)
{
    return std::any_of(groups.begin(), groups.end(), [&](const auto& group) { return group.first == name; });
}

Result<void> checkPartitionClasses(const Scenario& s)
{
    for (const auto& [name, classes] : s.dataset.partition.classes) {
        if (!hasGroupNamed(s.workers.groups, name)) {
            return error(GOSSIP_TEXT("%1: this site is not in workers.groups"),
                         {pathTo("dataset.partition.classes", name)});
        }
    }
    const PartitionKind kind = s.dataset.partition.kind;
    if (kind == PartitionKind::regions && !s.dataset.isPoints()) {
        return error(GOSSIP_TEXT("dataset.partition.kind: only the playground’s points (dataset.id \"points\") have "
                                 "regions; choose another data distribution"));
    }
    const bool dividesBySite = kind == PartitionKind::groups || kind == PartitionKind::sites;
    if (!dividesBySite || s.workload != Workload::training) {
        return {};
    }
    if (s.workers.groups.empty()) {
        return error(GOSSIP_TEXT("dataset.partition.kind: \"%1\" requires workers.groups"), {nameOf(kind)});
    }
    for (const auto& [name, members] : s.workers.groups) {
        if (kind == PartitionKind::groups && !hasGroupNamed(s.dataset.partition.classes, name)) {
            return error(GOSSIP_TEXT("%1: missing; partition kind groups requires classes for every site"),
                         {pathTo("dataset.partition.classes", name)});
        }
    }
    const std::vector<int> groups = s.groupOfWorker();
    const auto ungrouped = std::find(groups.begin(), groups.end(), -1);
    if (ungrouped != groups.end()) {
        return error(
            GOSSIP_TEXT("workers.groups: worker %1 has no site; partition kind %2 requires one for every worker"),
            {std::to_string(ungrouped - groups.begin()), nameOf(kind)});
    }
    return {};
}

Result<void> checkLabelNoise(const Scenario& s)
{
    const auto& shares = s.dataset.labelNoiseByWorker;
    if (!shares.empty() && shares.rbegin()->first >= s.workers.count) {
        return error(GOSSIP_TEXT("dataset.label_noise: worker %1 does not exist; the workers are numbered 0 to %2"),
                     {std::to_string(shares.rbegin()->first), std::to_string(s.workers.count - 1)});
    }
    return {};
}

Result<void> checkTraining(const Scenario& s)
{
    if (s.training.optimizer == Optimizer::sgd && s.training.nesterov && s.training.momentum == 0.0) {
        return error(GOSSIP_TEXT("training.nesterov: Nesterov momentum requires training.momentum to be above 0"));
    }
    if (s.training.sampling == Sampling::balanced && s.training.classWeights == ClassWeights::balanced) {
        return error(
            GOSSIP_TEXT("training.class_weights: balanced cannot be combined with balanced sampling, because rare "
                        "classes would be compensated twice; set it to none, or set training.sampling to shuffle"));
    }
    const ScheduleSpec& schedule = s.training.schedule;
    if (schedule.warmupShare > 0.0 && schedule.warmupEpochs > 0.0) {
        return error(
            GOSSIP_TEXT("training.schedule: both warmup_epochs and warmup_share are set; use only one of them"));
    }
    const bool hasLength = schedule.epochs != 0.0 || s.stop.epochs != 0.0 || s.stop.steps != 0 || s.stop.seconds != 0.0;
    if (schedule.needsLength() && !hasLength) {
        return error(
            GOSSIP_TEXT(
                "training.schedule: %1 requires the length of the run; set stop.epochs, stop.steps, stop.seconds or "
                "training.schedule.epochs"),
            {schedule.decaysToZero() ? nameOf(schedule.kind) : "warmup_share"});
    }
    return {};
}

/// Checks that `workers.step_ms` is valid for the chosen clock.
Result<void> checkClock(const Scenario& s)
{
    const WorkersSpec& workers = s.workers;
    if (s.clock != Clock::simulated && workers.measureStep) {
        return error(GOSSIP_TEXT("workers.step_ms: \"measure\" requires the simulated clock; on the live clock, it "
                                 "must be between 0 and 60000"));
    }
    if (s.clock == Clock::simulated && !workers.measureStep && workers.stepMs < kMinSimulatedStepMs) {
        return error(GOSSIP_TEXT("workers.step_ms: %1 is too short for the simulated clock; it must be between %2 and "
                                 "60000, or \"measure\""),
                     {formatForError(workers.stepMs), formatForError(kMinSimulatedStepMs)});
    }
    return {};
}

Result<void> checkTopologyAndNetwork(const Scenario& s)
{
    GOSSIP_TRY(Topology::make(s.topology, s.workers.count, s.seed));
    if (!s.topologyChanges.empty() && findProtocol(s.protocol.id)->needsFixedLinks) {
        return error(GOSSIP_TEXT("topology_changes: %1 runs in synchronous rounds and requires a fixed topology; "
                                 "choose a protocol such as gosgd"),
                     {s.protocol.id});
    }
    for (std::size_t i = 0; i < s.topologyChanges.size(); ++i) {
        const Result<Topology> topology = Topology::make(s.topologyChanges[i].topology, s.workers.count, s.seed);
        if (!topology) {
            return error(GOSSIP_TEXT("%1: %2"), {pathTo("topology_changes", i), topology.error().message});
        }
    }
    if (fieldValue(s, "protocol.adapt") == "\"tokens\"" && isReliable(s.network.delivery, s.protocol)) {
        return error(GOSSIP_TEXT(
            "network.delivery: retransmissions would exceed the traffic budget of protocol.adapt; use best-effort"));
    }
    return {};
}

Result<void> checkNodes(const Scenario& s)
{
    std::multiset<int> assignedReplicas;
    for (const auto& [name, nodes] : s.nodes.hosts) {
        assignedReplicas.insert(nodes.begin(), nodes.end());
    }
    // This also removes the server, so that the next check sees only workers.
    const bool hasAtMostOneServer = assignedReplicas.erase(kServerReplica) <= 1;
    const bool hasEachWorkerOnce =
        assignedReplicas.size() == std::size_t(s.workers.count) && *assignedReplicas.rbegin() < s.workers.count &&
        std::adjacent_find(assignedReplicas.begin(), assignedReplicas.end()) == assignedReplicas.end();
    if (s.nodes.hosts.empty() || (hasAtMostOneServer && hasEachWorkerOnce && s.nodes.hosts.size() <= kMaxMembers)) {
        return {};
    }
    return error(GOSSIP_TEXT("nodes.hosts: list at most %1 PCs, assign each of the workers 0 to %2 exactly once, and "
                             "assign the server at most once"),
                 {std::to_string(kMaxMembers), std::to_string(s.workers.count - 1)});
}

Result<void> checkDistributed(const Scenario& s)
{
    constexpr int kMaxDistributedWorkers = 128;  // Limited because observers receive data for every pair of workers.
    GOSSIP_TRY(checkSendsRealMessages(s));
    // Nodes parse the scenario that they receive, so this also keeps another PC from making them read a file.
    if (s.workload == Workload::training && !s.model.init.empty()) {
        return error(GOSSIP_TEXT("model.init is not available on several PCs, because a scenario cannot name a file on "
                                 "another PC. Remove it, or train on one PC."));
    }
    const bool isOfStudy = s.dataset.split.fold > 0 || s.evaluation.metric == Metric::detectionRate;
    if (s.workload == Workload::training && isOfStudy) {
        return error(GOSSIP_TEXT(
            "A fold of a study and the detection rate are for runs on one PC. On several PCs, start a study instead."));
    }
    if (s.workers.count > kMaxDistributedWorkers) {
        return outOfRange("workers.count", s.workers.count, 1, kMaxDistributedWorkers);
    }
    if (Link(s.network) != Link{.dropouts = s.network.dropouts} || s.network.serverMs > 0.0) {
        return error(GOSSIP_TEXT("network: a run on multiple PCs uses the real network; set latency, jitter, "
                                 "bandwidth, loss and server time to 0"));
    }
    // The factor turns the interval in milliseconds into two intervals in seconds.
    if (s.nodes.silentS < 2e-3 * s.nodes.heartbeatMs || s.nodes.silentS > s.nodes.deadAfterS) {
        return error(GOSSIP_TEXT("nodes.silent_s: %1 is out of range; it must be between two heartbeat intervals and "
                                 "nodes.dead_after_s"),
                     {formatForError(s.nodes.silentS)});
    }
    return checkNodes(s);
}

/// Rejects settings that need a dataset (epochs, target accuracy, centralized training) in a workload that has none.
Result<void> checkDatalessWorkload(const Scenario& s)
{
    const std::string workload = nameOf(s.workload);
    if (s.stop.epochs > 0.0) {
        return error(
            GOSSIP_TEXT(
                "stop.epochs: %1 cannot be used because the %2 workload has no epochs; set stop.steps or stop.seconds"),
            {formatForError(s.stop.epochs), workload});
    }
    if (s.stop.targetAccuracy > 0.0) {
        return error(GOSSIP_TEXT("stop.target_accuracy: %1 cannot be used because the %2 workload has no accuracy; set "
                                 "stop.steps or stop.seconds"),
                     {formatForError(s.stop.targetAccuracy), workload});
    }
    if (isCentralized(s.protocol)) {
        return error(
            GOSSIP_TEXT("protocol.id: \"pooled\" cannot be used because the %1 workload has no data to centralize"),
            {workload});
    }
    return {};
}

}  // namespace

StopSpec defaultStop(Workload workload)
{
    StopSpec stop;
    if (workload == Workload::training) {
        stop.epochs = 10.0;
    } else {
        stop.steps = 100000;
    }
    return stop;
}

double defaultStepMs(Clock clock)
{
    return clock == Clock::simulated ? 10.0 : 0.0;
}

Result<void> checkSendsRealMessages(const Scenario& scenario)
{
    const std::string& singleNodeReason = findProtocol(scenario.protocol.id)->singleNodeReason;
    if (!singleNodeReason.empty()) {
        return error(singleNodeReason);
    }
    if (scenario.network.modelMb > 0.0) {
        return error(GOSSIP_TEXT("network.model_mb is not available on several PCs, because they send the model that "
                                 "they train. Set it to 0, or run on one PC."));
    }
    return {};
}

Result<void> checkCrossKeyConstraints(const Scenario& scenario)
{
    GOSSIP_TRY(checkSizes(scenario));
    GOSSIP_TRY(checkWorkers(scenario.workers));
    GOSSIP_TRY(checkPartitionClasses(scenario));
    GOSSIP_TRY(checkLabelNoise(scenario));
    GOSSIP_TRY(checkHeadCompatibility(scenario));
    GOSSIP_TRY(checkClock(scenario));
    GOSSIP_TRY(checkTopologyAndNetwork(scenario));
    if (scenario.clock == Clock::distributed) {
        GOSSIP_TRY(checkDistributed(scenario));
    }
    if (scenario.workload == Workload::training) {
        return checkTraining(scenario);
    }
    return checkDatalessWorkload(scenario);
}

}  // namespace gossip::scenario

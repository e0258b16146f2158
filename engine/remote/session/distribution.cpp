// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/distribution.h"

#include "engine/core/spec/import_spec.h"
#include "engine/core/spec/worker_sites.h"
#include "engine/core/text/string_utils.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/protocols/common/collective.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/topology/topology.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/run/metrics/traffic.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/parser.h"
#include "engine/scenario/scenario_validation.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <numeric>
#include <utility>

namespace gossip {
namespace {

bool hasOneGroupPerNode(const Scenario& scenario, const std::vector<std::string>& nodes)
{
    if (hasWorkerWithSeveralSites(scenario.workers)) {
        return false;  // A worker runs on only one PC.
    }
    constexpr int kNoGroup = -1;
    const Groups& groups = scenario.workers.groups;
    const std::vector<int> groupOf = scenario.groupOfWorker();
    const bool isEveryWorkerInGroup = std::ranges::find(groupOf, kNoGroup) == groupOf.end();
    const auto isNamedAfterNode = [&nodes](const auto& group) {
        return std::ranges::find(nodes, group.first) != nodes.end();
    };
    return isEveryWorkerInGroup && groups.size() == nodes.size() && std::ranges::all_of(groups, isNamedAfterNode);
}

Groups assignWorkersToNodes(const Scenario& scenario, const std::vector<std::string>& nodes)
{
    if (hasOneGroupPerNode(scenario, nodes)) {
        return scenario.workers.groups;
    }
    if (nodes.empty()) {
        return {};
    }
    const auto workers = std::size_t(scenario.workers.count);
    Groups blocks(std::min(nodes.size(), workers));
    for (std::size_t worker = 0; worker < workers; ++worker) {
        const std::size_t rank = worker * blocks.size() / workers;
        blocks[rank].first = nodes[rank];
        blocks[rank].second.push_back(int(worker));
    }
    return blocks;
}

/// Gives the server to the first node, unless one already holds it.
void placeServerOnNode(Groups& replicasByNode)
{
    const auto holdsServer = [](const auto& node) {
        return std::ranges::find(node.second, kServerReplica) != node.second.end();
    };
    if (!replicasByNode.empty() && std::ranges::none_of(replicasByNode, holdsServer)) {
        replicasByNode.front().second.push_back(kServerReplica);
    }
}

/// Removes the names of this node's files, which the other nodes must not learn.
void removeLocalPaths(Scenario& scenario)
{
    // The scenario that an import proposes is named after the file or folder.
    const std::string file = std::filesystem::path(scenario.dataset.path).filename().string();
    const std::string stem = file.substr(0, file.find('.'));
    if (!file.empty() && (scenario.name == file || scenario.name == stem)) {
        scenario.name = "own-data";
    }
    scenario.dataset.path.clear();
    scenario.dataset.import->list.clear();
    scenario.dataset.import->exclude.clear();
    scenario.dataset.import->corrections.clear();
    // The import stores these by itself, and they name columns that a study does not use.
    scenario.dataset.import->partColumn.clear();
    scenario.dataset.import->splitColumn.clear();
}

/// Removes what only a simulation needs, and returns the keys that had an effect.
std::vector<std::string> dropSimulatedSettings(Scenario& scenario)
{
    std::vector<std::string> keys;
    const auto drop = [&keys]<class Value>(const std::string& key, Value& value) {
        if (std::exchange(value, Value()) != Value()) {
            keys.emplace_back(key);
        }
    };
    for (const LinkField& field : linkFields()) {
        if (field.unit != LinkUnit::shareOfTime) {
            drop(field.keyOfAllSites(), scenario.network.*field.value);
        }
    }
    drop("network.server_ms", scenario.network.serverMs);
    // A scenario that is written for several PCs means its sites and random faults to come on top of the real ones.
    if (scenario.clock != Clock::distributed) {
        drop("network.dropouts", scenario.network.dropouts);
        drop("pc.kind", scenario.pc.kind);
        drop("sites", scenario.sites);
    }
    if (scenario.clock == Clock::simulated) {
        drop("workers.step_jitter", scenario.workers.stepJitter);
        // A duration of a step becomes the pace. At full speed, a small model would send faster than a slow link
        // carries.
        if (std::exchange(scenario.workers.measureStep, false)) {
            scenario.workers.stepMs = 0.0;
            keys.emplace_back("workers.step_ms");
        }
    }
    scenario.clock = Clock::distributed;
    return keys;
}

/// The links between the replicas of a distributed scenario.
class Links {
public:
    Links(const Scenario& scenario, const std::vector<ClusterNodeStatus>& nodes)
    {
        for (const auto& [name, replicas] : scenario.nodes.hosts) {
            for (const int replica : replicas) {
                m_nodes[replica] = nodeNamed(nodes, name);
            }
        }
    }

    [[nodiscard]] const std::string& nodeNameOf(int replica) const { return m_nodes.at(replica).name; }
    [[nodiscard]] bool works(int from, int to) const
    {
        const std::vector<std::string>& unreachable = m_nodes.at(from).unreachable;
        return std::ranges::find(unreachable, nodeNameOf(to)) == unreachable.end();
    }

private:
    std::map<int, ClusterNodeStatus> m_nodes;  ///< By replica.
};

/// Fails if \p checkLink rejects a link of \p topology that is needed. Unless \p needsAll, a link is needed only if the
/// working links do not connect its two workers.
Result<void> checkTopology(const Topology& topology, bool needsAll,
                           const std::function<Result<void>(int, int)>& checkLink)
{
    // Two workers have the same number here once a path of working links is known between them.
    std::vector<int> component(std::size_t(topology.workers()));
    std::iota(component.begin(), component.end(), 0);
    std::vector<std::pair<int, int>> missing;
    for (int from = 0; from < topology.workers(); ++from) {
        for (const int to : topology.out(from)) {
            const int ofSender = component[std::size_t(from)];
            const int ofReceiver = component[std::size_t(to)];
            if (!checkLink(from, to)) {
                missing.emplace_back(from, to);
            } else if (ofSender != ofReceiver) {
                std::ranges::replace(component, ofSender, ofReceiver);
            }
        }
    }
    for (const auto& [from, to] : missing) {
        if (needsAll || component[std::size_t(from)] != component[std::size_t(to)]) {
            return checkLink(from, to);
        }
    }
    return {};
}

}  // namespace

Result<Scenario> makeDistributedScenario(Scenario scenario, const std::vector<std::string>& nodes)
{
    const ProtocolInfo& protocol = *findProtocol(scenario.protocol.id);
    if (!protocol.singleNodeReason.empty()) {
        return error(protocol.singleNodeReason);
    }
    dropSimulatedSettings(scenario);
    // Even a perfect network returns a message whose receiver has not begun the run. Workers that wait for that
    // message without a timeout would never continue, so the protocol's default of reliable delivery is restored.
    if (protocol.reliable && effectiveTimeout(scenario.protocol) == 0.0) {
        scenario.network.delivery = Delivery::protocolDefault;
    }
    removeLocalPaths(scenario);
    if (scenario.nodes.hosts.empty()) {
        scenario.nodes.hosts = assignWorkersToNodes(scenario, nodes);
    }
    if (protocol.hasServer) {
        placeServerOnNode(scenario.nodes.hosts);
    }
    return checkScenario(scenario);
}

Scenario withForecastCollective(Scenario scenario, const DatasetPtr& dataset)
{
    const std::optional<double> bytes = modelBytes(scenario, dataset);
    if (!bytes || worstSiteLinkOf(scenario).latencyMs == 0.0) {
        return scenario;
    }
    if (const auto collective = simulatedCollective(scenario, std::size_t(*bytes) / sizeof(float))) {
        scenario.protocol.parameters[collectiveKey().key] = double(*collective);
    }
    return scenario;
}

std::vector<LocalizedText> distributionNotes(const Scenario& scenario, std::size_t nodeCount)
{
    std::vector<LocalizedText> notes;
    Scenario real = scenario;
    if (const std::vector<std::string> keys = dropSimulatedSettings(real); !keys.empty()) {
        notes.push_back({GOSSIP_TEXT("On several PCs the real network and clock replace these settings: %1."),
                         {formatNameList(keys)}});
    }
    if (scenario.nodes.hosts.empty() && int(nodeCount) > scenario.workers.count) {
        notes.push_back(
            {GOSSIP_TEXT(
                 "Only %1 of the %2 PCs take part, because each needs a worker. Raise workers.count to use all."),
             {std::to_string(scenario.workers.count), std::to_string(nodeCount)}});
    }
    return notes;
}

Result<void> checkLinks(const Scenario& scenario, const std::vector<ClusterNodeStatus>& nodes)
{
    const ProtocolInfo& protocol = *findProtocol(scenario.protocol.id);
    const Links links(scenario, nodes);
    const auto checkLink = [&](int from, int to) -> Result<void> {
        if (links.works(from, to)) {
            return {};
        }
        return error(GOSSIP_TEXT("%1 and %2 cannot reach each other, and this run of %3 needs that link. Choose GoSGD "
                                 "with all workers linked, or allow Gossip Lab in the firewall of one of the two."),
                     {links.nodeNameOf(from), links.nodeNameOf(to), translatable(protocol.label)});
    };
    const bool allLinksWork =
        std::ranges::all_of(nodes, [](const ClusterNodeStatus& node) { return node.unreachable.empty(); });
    if (!protocol.exchanges || allLinksWork) {
        return {};
    }
    if (protocol.hasServer) {
        for (int worker = 0; worker < scenario.workers.count; ++worker) {
            GOSSIP_TRY(checkLink(worker, kServerReplica));
        }
        return {};
    }
    const bool usesAllPairs = !protocol.followsTopology || protocol.family != ProtocolFamily::gossip;
    // The default topology links all workers.
    const TopologySpec usedTopology = usesAllPairs ? TopologySpec() : scenario.topology;
    GOSSIP_TRY_ASSIGN(const Topology topology, Topology::make(usedTopology, scenario.workers.count, scenario.seed));
    return checkTopology(topology, usesAllPairs || protocol.needsFixedLinks, checkLink);
}

Result<void> checkUsesOnlyBuiltIns(const Scenario& scenario)
{
    if (!scenario.dataset.path.empty()) {
        return error(GOSSIP_TEXT("Other PCs use their own data only in a study to which they have consented. Choose a "
                                 "built-in example, or ask for a study."));
    }
    std::vector<std::string> keys = changedKeysWithin(scenario, {"dataset.import", "model.init"});
    std::erase(keys, "dataset.import.good_class");  // It only says how the results are counted.
    if (!scenario.model.backbone.empty() && !findPretrainedBackbone(scenario.model.backbone)) {
        keys.emplace_back("model.backbone");
    }
    if (!keys.empty()) {
        return error(GOSSIP_TEXT("Other PCs read no files for a run. Remove these settings: %1"),
                     {formatNameList(keys)});
    }
    return scenario::checkSendsRealMessages(scenario);
}

}  // namespace gossip

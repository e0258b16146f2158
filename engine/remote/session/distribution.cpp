// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/distribution.h"

#include "engine/core/text/string_utils.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/topology/topology.h"
#include "engine/learning/backbone/pretrained.h"
#include "engine/scenario/effective_settings.h"
#include "engine/scenario/parser.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <numeric>
#include <utility>

namespace gossip {
namespace {

Groups assignWorkersToPcs(const Scenario& scenario, const std::vector<std::string>& pcs)
{
    const Groups& groups = scenario.workers.groups;
    const std::vector<int> groupOf = scenario.groupOfWorker();
    const auto hasPc = [&pcs](const auto& group) {
        return std::find(pcs.begin(), pcs.end(), group.first) != pcs.end();
    };
    if (groups.size() == pcs.size() && std::all_of(groups.begin(), groups.end(), hasPc) &&
        std::count(groupOf.begin(), groupOf.end(), -1) == 0) {
        return groups;
    }
    const auto workers = std::size_t(scenario.workers.count);
    Groups hosts(std::min(pcs.size(), workers));
    for (std::size_t worker = 0; worker < workers && !hosts.empty(); ++worker) {
        const std::size_t host = worker * hosts.size() / workers;
        hosts[host].first = pcs[host];
        hosts[host].second.push_back(int(worker));
    }
    return hosts;
}

/// Removes what only a simulation needs, and returns the keys that had an effect.
std::vector<std::string> dropSimulatedSettings(Scenario& scenario)
{
    std::vector<std::string> keys;
    const auto drop = [&keys]<class Value>(const char* key, Value& value) {
        if (std::exchange(value, Value()) != Value()) {
            keys.emplace_back(key);
        }
    };
    drop("network.latency_ms", scenario.network.latencyMs);
    drop("network.jitter_ms", scenario.network.jitterMs);
    drop("network.bandwidth_mbps", scenario.network.bandwidthMbps);
    drop("network.loss", scenario.network.loss);
    drop("network.server_ms", scenario.network.serverMs);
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
    Links(const Scenario& scenario, const std::vector<PcStatus>& pcs)
    {
        for (const auto& [name, replicas] : scenario.nodes.hosts) {
            for (const int replica : replicas) {
                m_pcs[replica] = pcNamed(pcs, name);
            }
        }
    }

    [[nodiscard]] const std::string& pcOf(int replica) const { return m_pcs.at(replica).name; }
    [[nodiscard]] bool works(int from, int to) const
    {
        return std::ranges::count(m_pcs.at(from).unreachable, pcOf(to)) == 0;
    }

private:
    std::map<int, PcStatus> m_pcs;
};

/// Fails unless the links of \p topology that \p works accepts are all of them or, if that suffices, connect all
/// workers.
Result<void> checkTopology(const Topology& topology, bool needsAll, const std::function<Result<void>(int, int)>& works)
{
    std::vector<int> component(std::size_t(topology.workers()));
    std::iota(component.begin(), component.end(), 0);
    std::vector<std::pair<int, int>> missing;
    for (int from = 0; from < topology.workers(); ++from) {
        for (const int to : topology.out(from)) {
            if (!works(from, to)) {
                missing.emplace_back(from, to);
            } else if (const int a = component[std::size_t(from)], b = component[std::size_t(to)]; a != b) {
                std::ranges::replace(component, a, b);
            }
        }
    }
    const auto needed = std::ranges::find_if(missing, [&](const std::pair<int, int>& link) {
        return needsAll || component[std::size_t(link.first)] != component[std::size_t(link.second)];
    });
    return needed == missing.end() ? Result<void>() : works(needed->first, needed->second);
}

}  // namespace

Result<Scenario> makeDistributedScenario(Scenario scenario, const std::vector<std::string>& pcs)
{
    if (const std::string& why = findProtocol(scenario.protocol.id)->singleNodeReason; !why.empty()) {
        return error(why);
    }
    dropSimulatedSettings(scenario);
    // Even a perfect network returns a message whose receiver has not begun the run. Workers that wait for that
    // message without a timeout would never continue.
    if (findProtocol(scenario.protocol.id)->reliable && effectiveTimeout(scenario.protocol) == 0.0) {
        scenario.network.delivery = Delivery::protocolDefault;
    }
    // The scenario that an import proposes is named after the file or folder.
    if (const std::string file = std::filesystem::path(scenario.dataset.path).filename().string();
        !file.empty() && (scenario.name == file || scenario.name == file.substr(0, file.find('.')))) {
        scenario.name = "own-data";
    }
    scenario.dataset.path.clear();
    scenario.dataset.import.list.clear();
    scenario.dataset.import.exclude.clear();
    scenario.dataset.import.corrections.clear();
    Groups& hosts = scenario.nodes.hosts;
    if (hosts.empty()) {
        hosts = assignWorkersToPcs(scenario, pcs);
    }
    const auto holdsServer = [](const auto& host) {
        return std::count(host.second.begin(), host.second.end(), kServerReplica) > 0;
    };
    if (findProtocol(scenario.protocol.id)->hasServer && !hosts.empty() &&
        std::none_of(hosts.begin(), hosts.end(), holdsServer)) {
        hosts.front().second.push_back(kServerReplica);
    }
    return checkScenario(scenario);
}

std::vector<LocalizedText> distributionNotes(const Scenario& scenario, std::size_t pcs)
{
    std::vector<LocalizedText> notes;
    Scenario real = scenario;
    if (const std::vector<std::string> keys = dropSimulatedSettings(real); !keys.empty()) {
        notes.push_back({GOSSIP_TEXT("On several PCs the real network and clock replace these settings: %1."),
                         {formatNameList(keys)}});
    }
    if (scenario.nodes.hosts.empty() && int(pcs) > scenario.workers.count) {
        notes.push_back(
            {GOSSIP_TEXT(
                 "Only %1 of the %2 PCs take part, because each needs a worker. Raise workers.count to use all."),
             {std::to_string(scenario.workers.count), std::to_string(pcs)}});
    }
    return notes;
}

Result<void> checkLinks(const Scenario& scenario, const std::vector<PcStatus>& pcs)
{
    const ProtocolInfo& protocol = *findProtocol(scenario.protocol.id);
    const Links links(scenario, pcs);
    const auto works = [&](int from, int to) -> Result<void> {
        if (links.works(from, to)) {
            return {};
        }
        return error(GOSSIP_TEXT("%1 and %2 cannot reach each other, and this run of %3 needs that link. Choose GoSGD "
                                 "with all workers linked, or allow Gossip Lab in the firewall of one of the two."),
                     {links.pcOf(from), links.pcOf(to), translatable(protocol.label)});
    };
    if (!protocol.exchanges || std::ranges::all_of(pcs, [](const PcStatus& pc) { return pc.unreachable.empty(); })) {
        return {};
    }
    if (protocol.hasServer) {
        for (int worker = 0; worker < scenario.workers.count; ++worker) {
            GOSSIP_TRY(works(worker, kServerReplica));
        }
        return {};
    }
    const bool usesAllPairs = !protocol.followsTopology || protocol.family != ProtocolFamily::gossip;
    GOSSIP_TRY_ASSIGN(const Topology topology, Topology::make(usesAllPairs ? TopologySpec() : scenario.topology,
                                                              scenario.workers.count, scenario.seed));
    return checkTopology(topology, usesAllPairs || protocol.needsFixedLinks, works);
}

Scenario withBalancedPushes(Scenario scenario, const std::vector<PcStatus>& pcs)
{
    constexpr double kTolerated = 1.5;
    const MixingModel mixing = findProtocol(scenario.protocol.id)->mixing;
    const std::optional<double> probability = initialExchangeProbability(scenario.protocol);
    if ((mixing != MixingModel::pushes && mixing != MixingModel::pushesInTurn) || !probability ||
        scenario.topology.id != TopologySpec().id) {
        return scenario;
    }
    const Links links(scenario, pcs);
    std::vector<double> received(std::size_t(scenario.workers.count));
    for (int from = 0; from < scenario.workers.count; ++from) {
        std::vector<int> peers(received.size());
        std::iota(peers.begin(), peers.end(), 0);
        std::erase_if(peers, [&](int to) { return to == from || !links.works(from, to); });
        for (const int to : peers) {
            received[std::size_t(to)] += 1.0 / double(peers.size());
        }
    }
    for (int worker = 0; worker < scenario.workers.count; ++worker) {
        if (const double factor = received[std::size_t(worker)]; factor > kTolerated) {
            Fault more;
            more.kind = FaultKind::probability;
            more.workers = {worker};
            more.probability = std::min(1.0, factor * *probability);
            scenario.faults.insert(scenario.faults.begin(), more);
        }
    }
    return scenario;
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
    const std::string& why = findProtocol(scenario.protocol.id)->singleNodeReason;
    return why.empty() ? Result<void>() : error(why);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/run/map/map_commands.h"

#include <gossip/protocols/catalog.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

namespace gossip::ui {
namespace {

using gossip::Fault;
using gossip::FaultKind;

bool scenarioHasServer(const gossip::Scenario& scenario)
{
    const gossip::ProtocolInfo* info = gossip::findProtocol(scenario.protocol.id);
    return info != nullptr && info->hasServer;
}

/// Converts a map node number to the number used in faults, where the server is kServerNode.
int toFaultNode(const gossip::Scenario& scenario, int node)
{
    return node == scenario.workers.count ? gossip::kServerNode : node;
}

bool containsNode(const std::vector<int>& nodes, int node)
{
    return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

Fault totalLossFault()
{
    Fault fault;
    fault.kind = FaultKind::link;
    fault.loss = 1.0;
    return fault;
}

Fault totalLossFaultFor(const gossip::Scenario& scenario, const std::vector<int>& nodes)
{
    Fault fault = totalLossFault();
    for (const int node : nodes) {
        fault.workers.push_back(toFaultNode(scenario, node));
    }
    return fault;
}

/// Returns a partition whose sides are \p parts and the remaining workers, each split further by the active partition.
Fault makePartitionFault(const gossip::Scenario& scenario, const std::vector<int>& sides,
                         std::vector<std::vector<int>> parts)
{
    std::vector<int> others;
    for (int worker = 0; worker < scenario.workers.count; ++worker) {
        const auto listed = [worker](const std::vector<int>& part) { return containsNode(part, worker); };
        if (std::none_of(parts.begin(), parts.end(), listed)) {
            others.push_back(worker);
        }
    }
    parts.push_back(std::move(others));
    Fault fault;
    fault.kind = FaultKind::partition;
    for (const std::vector<int>& part : parts) {
        std::map<int, std::vector<int>> bySide;
        for (const int worker : part) {
            bySide[sides[std::size_t(worker)]].push_back(worker);
        }
        for (auto& [side, workers] : bySide) {
            fault.groups.push_back(std::move(workers));
        }
    }
    return fault;
}

/// Returns true if a partition can have exactly \p nodes as one side, given that the server always stays with worker 0.
bool isExpressibleAsPartition(const gossip::Scenario& scenario, const std::vector<int>& nodes)
{
    return !scenarioHasServer(scenario) || containsNode(nodes, 0) == containsNode(nodes, scenario.workers.count);
}

std::vector<int> withoutServer(const gossip::Scenario& scenario, std::vector<int> nodes)
{
    std::erase(nodes, scenario.workers.count);
    return nodes;
}

/// Returns the connected components of the graph, each in ascending node order.
std::vector<std::vector<int>> connectedComponents(int nodes, const std::vector<NodePair>& links)
{
    std::vector<int> root(static_cast<std::size_t>(nodes));
    std::iota(root.begin(), root.end(), 0);
    const auto find = [&root](int node) {
        while (root[std::size_t(node)] != node) {
            node = root[std::size_t(node)] = root[std::size_t(root[std::size_t(node)])];
        }
        return node;
    };
    for (const auto& [a, b] : links) {
        root[std::size_t(find(a))] = find(b);
    }
    std::vector<std::vector<int>> parts;
    std::vector<int> partOfRoot(root.size(), -1);
    for (int node = 0; node < nodes; ++node) {
        int& part = partOfRoot[std::size_t(find(node))];
        if (part < 0) {
            part = int(parts.size());
            parts.emplace_back();
        }
        parts[std::size_t(part)].push_back(node);
    }
    return parts;
}

}  // namespace

Fault defaultPartitionCommand(const gossip::Scenario& scenario)
{
    Fault cut;
    cut.kind = FaultKind::partition;
    for (const auto& [name, workers] : scenario.workers.groups) {
        cut.groups.push_back(workers);
    }
    if (cut.groups.size() > 1) {
        return cut;
    }
    std::vector<int> firstHalf;
    for (int i = 0; i < scenario.workers.count / 2; ++i) {
        firstHalf.push_back(i);
    }
    cut.groups = {firstHalf};
    return cut;
}

Fault cutOffCommand(const gossip::Scenario& scenario, const std::vector<int>& sides, const std::vector<int>& nodes)
{
    return isExpressibleAsPartition(scenario, nodes)
               ? makePartitionFault(scenario, sides, {withoutServer(scenario, nodes)})
               : totalLossFaultFor(scenario, nodes);
}

Fault isolateCommand(const gossip::Scenario& scenario, const std::vector<int>& sides, const std::vector<int>& nodes)
{
    const bool touchesServer =
        scenarioHasServer(scenario) && (containsNode(nodes, 0) || containsNode(nodes, scenario.workers.count));
    if (touchesServer) {
        return totalLossFaultFor(scenario, nodes);
    }
    std::vector<std::vector<int>> alone;
    for (const int worker : nodes) {
        alone.push_back({worker});
    }
    return makePartitionFault(scenario, sides, std::move(alone));
}

std::vector<Fault> cutLinksCommands(const gossip::Scenario& scenario, const std::vector<int>& sides,
                                    const std::vector<NodePair>& links, const std::vector<NodePair>& cut)
{
    const int nodes = scenario.workers.count + (scenarioHasServer(scenario) ? 1 : 0);
    const std::set<NodePair> gone(cut.begin(), cut.end());
    std::vector<NodePair> left;
    std::copy_if(links.begin(), links.end(), std::back_inserter(left),
                 [&](const NodePair& link) { return !gone.contains(link); });
    std::vector<std::vector<int>> parts = connectedComponents(nodes, left);
    const bool apart = parts.size() > connectedComponents(nodes, links).size();
    const bool all = apart && std::all_of(parts.begin(), parts.end(),
                                          [&](const auto& part) { return isExpressibleAsPartition(scenario, part); });
    // A partition cannot express a cut that also severs links inside an island.
    const auto inside = [&](const NodePair& link) {
        return std::any_of(parts.begin(), parts.end(), [&](const auto& part) {
            return containsNode(part, link.first) && containsNode(part, link.second);
        });
    };
    if (all && std::none_of(cut.begin(), cut.end(), inside)) {
        for (auto& part : parts) {
            part = withoutServer(scenario, part);
        }
        std::erase_if(parts, [](const auto& part) { return part.empty(); });
        return {makePartitionFault(scenario, sides, std::move(parts))};
    }
    std::vector<Fault> faults;
    for (const auto& [a, b] : cut) {
        for (const auto& [from, to] : {NodePair(a, b), NodePair(b, a)}) {
            Fault fault = totalLossFault();
            fault.from = toFaultNode(scenario, from);
            fault.to = toFaultNode(scenario, to);
            faults.push_back(fault);
        }
    }
    return faults;
}

gossip::TopologySpec topologyWithToggledLinks(const std::vector<std::pair<int, int>>& directed,
                                              const std::vector<NodePair>& toggled)
{
    std::set<std::pair<int, int>> links(directed.begin(), directed.end());
    const bool off = std::all_of(toggled.begin(), toggled.end(), [&](const NodePair& pair) {
        return links.contains(pair) || links.contains({pair.second, pair.first});
    });
    for (const auto& [a, b] : toggled) {
        for (const auto& link : {std::pair(a, b), std::pair(b, a)}) {
            if (off) {
                links.erase(link);
            } else {
                links.insert(link);
            }
        }
    }
    gossip::TopologySpec spec;
    spec.id = "edges";
    spec.edges.assign(links.begin(), links.end());
    return spec;
}

}  // namespace gossip::ui

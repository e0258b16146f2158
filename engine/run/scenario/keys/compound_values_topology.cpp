// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/topology/topology_catalog.h"
#include "engine/run/scenario/keys/compound_values.h"
#include "engine/run/scenario/keys/keys.h"

namespace gossip::scenario {

namespace {

constexpr std::size_t kMaxEdges = 200'000;  // More than fit into a document of the maximum size.

Result<std::pair<int, int>> readEdge(const Json& json, const std::string& path)
{
    if (!json.is_array() || json.size() != 2) {
        return error(GOSSIP_TEXT("%1: %2 is not a link; use [from, to] with two worker indices starting from 0"),
                     {path, formatForError(json)});
    }
    const Result<std::int64_t> from = readInteger(json[0], pathTo(path, 0), 0, kMaxWorkers - 1);
    GOSSIP_TRY(from);
    const Result<std::int64_t> to = readInteger(json[1], pathTo(path, 1), 0, kMaxWorkers - 1);
    GOSSIP_TRY(to);
    return std::pair(static_cast<int>(*from), static_cast<int>(*to));
}

Result<TopologyChange> readTopologyChange(Json json, const std::string& path)
{
    GOSSIP_TRY(requireObject(json, path));
    const Result<double> atS = readNumber(json["at_s"], pathTo(path, "at_s"), 0.0, kMaxSeconds);
    GOSSIP_TRY(atS);
    json.erase("at_s");
    GOSSIP_TRY(readChoice(json["id"], pathTo(path, "id"), findKey("topology.id")->info.choices));
    const Result<TopologySpec> topology = readTopology(json, json["id"].get<std::string>());
    if (!topology) {
        return error(GOSSIP_TEXT("%1: %2"), {path, topology.error().message});
    }
    return TopologyChange{*atS, *topology};
}

Json writeTopologyChange(const TopologyChange& change)
{
    Json json{{"at_s", change.atS}, {"id", change.topology.id}};
    json.update(writeTopology(change.topology));
    return json;
}

Result<void> requireChangesInOrder(const std::vector<TopologyChange>& changes, const std::string& path)
{
    for (std::size_t i = 1; i < changes.size(); ++i) {
        GOSSIP_TRY(readNumber(changes[i].atS, pathTo(pathTo(path, i), "at_s"), changes[i - 1].atS, kMaxSeconds));
    }
    return {};
}

}  // namespace

Json writeTopology(const TopologySpec& topology)
{
    Json json(topology.parameters);
    if (findTopology(topology.id)->hasEdgeList) {
        json["edges"] = topology.edges;
    }
    return json;
}

Result<TopologySpec> readTopology(const Json& json, const std::string& id)
{
    GOSSIP_TRY(requireObject(json, "topology"));
    const TopologyInfo& info = *findTopology(id);
    std::vector<std::string> allowed{"id"};
    if (info.hasEdgeList) {
        allowed.emplace_back("edges");
    }
    const Result<std::map<std::string, double>> parameters = readParameters(json, "topology", allowed, info.parameters);
    GOSSIP_TRY(parameters);
    const auto edges =
        listOf<std::pair<int, int>>({readEdge}, kMaxEdges).read(json.value("edges", Json::array()), "topology.edges");
    GOSSIP_TRY(edges);
    return TopologySpec{id, *parameters, *edges};
}

ValueFormat<std::vector<TopologyChange>> topologyChangesFormat()
{
    constexpr std::size_t kMaxChanges = 100;
    return listOf<TopologyChange>({readTopologyChange, writeTopologyChange}, kMaxChanges)
        .checkedBy(requireChangesInOrder)
        .omittedIfEmpty();
}

}  // namespace gossip::scenario

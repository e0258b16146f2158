// SPDX-License-Identifier: GPL-3.0-or-later
#include "scenario/compound_values.h"

#include "scenario/keys.h"

#include <gossip/topology/topology_catalog.h>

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

Result<TopologyChange> readTopologyChange(Json json, const std::string& path, double earliestS)
{
    GOSSIP_TRY(requireObject(json, path));
    const Result<double> atS = readNumber(json["at_s"], pathTo(path, "at_s"), earliestS, kMaxSeconds);
    GOSSIP_TRY(atS);
    json.erase("at_s");
    const Json id = json["id"];
    if (!id.is_string() || findTopology(id.get<std::string>()) == nullptr) {
        return notAllowed(pathTo(path, "id"), id, findKey("topology.id")->info.choices);
    }
    const Result<TopologySpec> topology = readTopology(json, id.get<std::string>());
    if (!topology) {
        return error(GOSSIP_TEXT("%1: %2"), {path, topology.error().message});
    }
    return TopologyChange{*atS, *topology};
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
    TopologySpec topology{id, *parameters, {}};
    if (!json.contains("edges")) {
        return topology;
    }
    const Json& list = json["edges"];
    GOSSIP_TRY(requireList(list, "topology.edges", kMaxEdges));
    for (std::size_t i = 0; i < list.size(); ++i) {
        const Result<std::pair<int, int>> edge = readEdge(list[i], pathTo("topology.edges", i));
        GOSSIP_TRY(edge);
        topology.edges.push_back(*edge);
    }
    return topology;
}

Json writeTopologyChanges(const std::vector<TopologyChange>& changes)
{
    Json list = Json::array();
    for (const TopologyChange& change : changes) {
        list.push_back({{"at_s", change.atS}, {"id", change.topology.id}});
        list.back().update(writeTopology(change.topology));
    }
    return changes.empty() ? Json(Json::value_t::discarded) : list;
}

Result<std::vector<TopologyChange>> readTopologyChanges(const Json& json, const std::string& path)
{
    constexpr std::size_t kMaxChanges = 100;
    GOSSIP_TRY(requireList(json, path, kMaxChanges));
    std::vector<TopologyChange> changes;
    for (const Json& each : json) {
        const Result<TopologyChange> change =
            readTopologyChange(each, pathTo(path, changes.size()), changes.empty() ? 0.0 : changes.back().atS);
        GOSSIP_TRY(change);
        changes.push_back(*change);
    }
    return changes;
}

}  // namespace gossip::scenario

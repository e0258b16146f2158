// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/cluster_node_status.h"

#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/intervention.h"
#include "engine/core/text/string_utils.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace gossip {

template <>
struct EnumNames<NodeState> {
    using enum NodeState;
    static constexpr std::array<std::pair<NodeState, const char*>, 12> kAll{{{idle, "idle"},
                                                                             {downloading, "downloading"},
                                                                             {asked, "asked"},
                                                                             {preparing, "preparing"},
                                                                             {prepared, "prepared"},
                                                                             {running, "running"},
                                                                             {ended, "ended"},
                                                                             {refused, "refused"},
                                                                             {failed, "failed"},
                                                                             {connecting, "connecting"},
                                                                             {awaited, "awaited"},
                                                                             {absent, "absent"}}};
};

LocalizedText ClusterNodeStatus::stateText() const
{
    switch (metrics.state) {
    case NodeState::idle:
    case NodeState::ended:
        return {GOSSIP_TEXT("Ready"), {}};
    case NodeState::downloading:
        return {GOSSIP_TEXT("Is downloading the pretrained model"), {}};
    case NodeState::asked:
        return {GOSSIP_TEXT("Has not answered yet"), {}};
    case NodeState::preparing:
        return {GOSSIP_TEXT("Is preparing its data"), {}};
    case NodeState::prepared:
        return {GOSSIP_TEXT("Is waiting for the others"), {}};
    case NodeState::running:
        return {GOSSIP_TEXT("Is training"), {}};
    case NodeState::refused:
        return {GOSSIP_TEXT("Does not take part"), {}};
    case NodeState::failed:
        return {GOSSIP_TEXT("Has an error, and tries again by itself"), {}};
    case NodeState::connecting:
        return {GOSSIP_TEXT("Is connecting"), {}};
    case NodeState::awaited:
        return {GOSSIP_TEXT("Has not reconnected yet"), {}};
    case NodeState::absent:
        return {GOSSIP_TEXT("Is not connected"), {}};
    }
    return {};
}

LocalizedText ClusterNodeStatus::detailText() const
{
    if (metrics.problem.text.empty() && keepsDroppingOut()) {
        return {GOSSIP_TEXT("%1 has dropped out %2 times during one training, and the study waits for it each time."),
                {name, std::to_string(dropouts)}};
    }
    if (!metrics.problem.text.empty() || unreachable.empty()) {
        return metrics.problem;
    }
    constexpr std::size_t kMaxNamed = 3;
    if (unreachable.size() > kMaxNamed) {
        return {GOSSIP_TEXT("Has no direct link to %1 of the other PCs. Gossip still works."),
                {std::to_string(unreachable.size())}};
    }
    return {GOSSIP_TEXT("Has no direct link to %1. Gossip still works."), {formatNameList(unreachable)}};
}

LocalizedText sharedFailureText(const std::string& name, FailureKind kind)
{
    switch (kind) {
    case FailureKind::diskFull:
        return {GOSSIP_TEXT("The disk of %1 is full."), {name}};
    case FailureKind::folder:
        return {GOSSIP_TEXT("%1 cannot write its files."), {name}};
    case FailureKind::data:
        return {GOSSIP_TEXT("%1 cannot read its data."), {name}};
    case FailureKind::memory:
        return {GOSSIP_TEXT("%1 does not have enough memory."), {name}};
    case FailureKind::other:
    case FailureKind::diverged:
    case FailureKind::alreadyFinished:
    case FailureKind::rule:
        break;
    }
    return {GOSSIP_TEXT("%1 has an error, which its own screen shows."), {name}};
}

ClusterNodeStatus nodeNamed(const std::vector<ClusterNodeStatus>& nodes, const std::string& name)
{
    const auto found = std::ranges::find(nodes, name, &ClusterNodeStatus::name);
    return found == nodes.end() ? ClusterNodeStatus{name} : *found;
}

std::optional<double> slowestRoundTripMs(const std::vector<ClusterNodeStatus>& nodes)
{
    std::optional<double> slowest;
    for (const ClusterNodeStatus& node : nodes) {
        for (const auto& [other, milliseconds] : node.roundTripsMs) {
            slowest = std::max(slowest.value_or(0.0), milliseconds);
        }
    }
    return slowest;
}

std::string toJson(const std::vector<ClusterNodeStatus>& nodes)
{
    using Json = nlohmann::ordered_json;
    const auto orNull = [](const auto& value) { return value ? Json(*value) : Json(); };
    Json all = Json::object();
    for (const ClusterNodeStatus& node : nodes) {
        Json workers = node.workers;
        std::replace(workers.begin(), workers.end(), Json(kServerReplica), Json("server"));
        all[node.name] = {{"state", nameOf(node.metrics.state)},
                          {"problem", node.metrics.problem.str()},
                          {"host", node.host},
                          {"unreachable", node.unreachable},
                          {"round_trips_ms", node.roundTripsMs},
                          {"workers", workers},
                          {"clock_offset_ms", orNull(node.clockOffsetMs)},
                          {"clock_error_ms", orNull(node.clockErrorMs)},
                          {"resident_bytes", node.metrics.residentBytes},
                          {"monitoring_bytes", node.metrics.monitoringBytes}};
    }
    return all.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace gossip

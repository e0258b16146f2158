// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/node_agent.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>
#include <cmath>

namespace gossip {

namespace {

constexpr std::array<std::pair<const char*, const char*>, 9> kPcStates{{{"idle", GOSSIP_TEXT("ready")},
                                                                        {"preparing", GOSSIP_TEXT("loading data")},
                                                                        {"running", GOSSIP_TEXT("running")},
                                                                        {"ended", GOSSIP_TEXT("finished, ready")},
                                                                        {"refused", GOSSIP_TEXT("cannot take part")},
                                                                        {"absent", GOSSIP_TEXT("not seen yet")},
                                                                        {"silent", GOSSIP_TEXT("not responding")},
                                                                        {"dead", GOSSIP_TEXT("offline")},
                                                                        {"revoked", GOSSIP_TEXT("revoked")}}};

}  // namespace

std::string nameOf(PcState state)
{
    return kPcStates[std::size_t(state)].first;
}

LocalizedText pcStateLabel(PcState state)
{
    return {kPcStates[std::size_t(state)].second, {}};
}

std::string formatRejections(const PcMetrics& metrics)
{
    std::string text;
    for (const auto& [why, count] : metrics.refused) {
        text += (text.empty() ? "" : ", ") + why + " " + std::to_string(count);
    }
    return text;
}

std::vector<std::string> ClusterStatus::connectedNodes() const
{
    std::vector<std::string> names;
    for (const PcStatus& pc : pcs) {
        if (pc.metrics.state < PcState::absent) {
            names.push_back(pc.name);
        }
    }
    return names;
}

std::string toJson(const std::vector<PcStatus>& pcs)
{
    using Json = nlohmann::ordered_json;
    const auto orNull = [](const auto& value) { return value ? Json(*value) : Json(); };
    Json all = Json::object();
    for (const PcStatus& pc : pcs) {
        Json workers = pc.workers;
        std::replace(workers.begin(), workers.end(), Json(kServerReplica), Json("server"));
        all[pc.name] = {{"state", nameOf(pc.metrics.state)},
                        {"problem", pc.metrics.problem.str()},
                        {"host", pc.host},
                        {"workers", workers},
                        {"heard_ago_s", orNull(pc.heardAgoS)},
                        {"clock_offset_ms", orNull(pc.clockOffsetMs)},
                        {"clock_error_ms", orNull(pc.clockErrorMs)},
                        {"resident_bytes", pc.metrics.residentBytes},
                        {"exchange_bytes", pc.metrics.exchangeBytes},
                        {"modelled_bytes", orNull(pc.modelledBytes)},
                        {"measuring_bytes", pc.metrics.measuringBytes},
                        {"refused", pc.metrics.refused}};
    }
    return all.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/session/pc_status.h"

#include "engine/core/spec/enum_names.h"
#include "engine/core/spec/fault.h"
#include "engine/core/text/string_utils.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <array>

namespace gossip {

template <>
struct EnumNames<PcState> {
    using enum PcState;
    static constexpr std::array<std::pair<PcState, const char*>, 9> kAll{{{idle, "idle"},
                                                                          {downloading, "downloading"},
                                                                          {asked, "asked"},
                                                                          {preparing, "preparing"},
                                                                          {prepared, "prepared"},
                                                                          {running, "running"},
                                                                          {ended, "ended"},
                                                                          {refused, "refused"},
                                                                          {absent, "absent"}}};
};

LocalizedText PcStatus::stateText() const
{
    switch (metrics.state) {
    case PcState::idle:
    case PcState::ended:
        return {GOSSIP_TEXT("Ready"), {}};
    case PcState::downloading:
        return {GOSSIP_TEXT("Is downloading the pretrained model"), {}};
    case PcState::asked:
        return {GOSSIP_TEXT("Has not answered yet"), {}};
    case PcState::preparing:
        return {GOSSIP_TEXT("Is preparing its data"), {}};
    case PcState::prepared:
        return {GOSSIP_TEXT("Is waiting for the others"), {}};
    case PcState::running:
        return {GOSSIP_TEXT("Is training"), {}};
    case PcState::refused:
        return {GOSSIP_TEXT("Does not take part"), {}};
    case PcState::absent:
        return {GOSSIP_TEXT("Is not connected"), {}};
    }
    return {};
}

LocalizedText PcStatus::detailText() const
{
    if (!metrics.problem.text.empty() || unreachable.empty()) {
        return metrics.problem;
    }
    constexpr std::size_t kMaxNamed = 3;
    return unreachable.size() > kMaxNamed
               ? LocalizedText{GOSSIP_TEXT("Has no direct link to %1 of the other PCs. Gossip still works."),
                               {std::to_string(unreachable.size())}}
               : LocalizedText{GOSSIP_TEXT("Has no direct link to %1. Gossip still works."),
                               {formatNameList(unreachable)}};
}

PcStatus pcNamed(const std::vector<PcStatus>& pcs, const std::string& name)
{
    const auto found = std::ranges::find(pcs, name, &PcStatus::name);
    return found == pcs.end() ? PcStatus{name} : *found;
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
                        {"unreachable", pc.unreachable},
                        {"workers", workers},
                        {"clock_offset_ms", orNull(pc.clockOffsetMs)},
                        {"clock_error_ms", orNull(pc.clockErrorMs)},
                        {"resident_bytes", pc.metrics.residentBytes},
                        {"exchange_bytes", pc.metrics.exchangeBytes},
                        {"modelled_bytes", orNull(pc.modelledBytes)},
                        {"measuring_bytes", pc.metrics.measuringBytes}};
    }
    return all.dump(2, ' ', false, Json::error_handler_t::replace) + "\n";
}

}  // namespace gossip

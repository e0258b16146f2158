// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/fault_kinds.h"

#include "engine/core/result.h"

#include <algorithm>
#include <cstddef>

namespace gossip {

const std::vector<FaultKindInfo>& faultKinds()
{
    static const std::vector<FaultKindInfo> kRows{
        {.kind = FaultKind::crash,
         .name = "crash",
         .target = FaultTarget::workers,
         .required = {FaultField::workers},
         .optional = {FaultField::duration},
         .style = FaultStyle::failure,
         .texts = {.label = GOSSIP_TEXT("Crash"),
                   .mark = GOSSIP_TEXT("%1 down"),
                   .band = GOSSIP_TEXT("Down: %1"),
                   .began = GOSSIP_TEXT("Crashed"),
                   .ended = GOSSIP_TEXT("Outage ended")}},
        {.kind = FaultKind::rejoin,
         .name = "rejoin",
         .target = FaultTarget::workers,
         .required = {FaultField::workers},
         .ends = {FaultKind::crash, FaultKind::corrupt},
         .texts = {.label = GOSSIP_TEXT("Restart worker"),
                   .mark = GOSSIP_TEXT("%1 restarted"),
                   .began = GOSSIP_TEXT("Restart requested")}},
        {.kind = FaultKind::slow,
         .name = "slow",
         .target = FaultTarget::workers,
         .required = {FaultField::workers, FaultField::factor},
         .optional = {FaultField::duration},
         .ends = {FaultKind::slow},
         .style = FaultStyle::slowdown,
         .texts = {.label = GOSSIP_TEXT("Straggler"),
                   .mark = GOSSIP_TEXT("%1 slow"),
                   .band = GOSSIP_TEXT("Straggler: %1"),
                   .began = GOSSIP_TEXT("Slowed to 1/%1 of normal speed"),
                   .ended = GOSSIP_TEXT("Slowdown ended")}},
        {.kind = FaultKind::partition,
         .name = "partition",
         .target = FaultTarget::connectivity,
         .required = {FaultField::groups},
         .optional = {FaultField::duration},
         .style = FaultStyle::cut,
         .texts = {.label = GOSSIP_TEXT("Network partition"),
                   .mark = GOSSIP_TEXT("Partition"),
                   .band = GOSSIP_TEXT("Partition"),
                   .began = GOSSIP_TEXT("Network partitioned"),
                   .ended = GOSSIP_TEXT("Partition ended")}},
        {.kind = FaultKind::heal,
         .name = "heal",
         .target = FaultTarget::connectivity,
         .ends = {FaultKind::partition},
         .texts = {.label = GOSSIP_TEXT("Reconnect"),
                   .mark = GOSSIP_TEXT("Reconnected"),
                   .began = GOSSIP_TEXT("Network reconnected")}},
        {.kind = FaultKind::link,
         .name = "link",
         .target = FaultTarget::links,
         .optional = {FaultField::workers, FaultField::direction, FaultField::linkSettings, FaultField::duration},
         .texts = {.label = GOSSIP_TEXT("Link fault"),
                   .mark = GOSSIP_TEXT("%1 link changed"),
                   .band = GOSSIP_TEXT("Network fault"),
                   .began = GOSSIP_TEXT("Link changed: %1"),
                   .ended = GOSSIP_TEXT("Link restored")}},
        {.kind = FaultKind::network,
         .name = "network",
         .target = FaultTarget::links,
         .optional = {FaultField::linkSettings, FaultField::duration},
         .texts = {.label = GOSSIP_TEXT("Change network conditions"),
                   .mark = GOSSIP_TEXT("Network changed"),
                   .band = GOSSIP_TEXT("Network fault"),
                   .began = GOSSIP_TEXT("Network changed: %1"),
                   .ended = GOSSIP_TEXT("Network conditions restored")}},
        {.kind = FaultKind::corrupt,
         .name = "corrupt",
         .target = FaultTarget::workers,
         .required = {FaultField::workers},
         .optional = {FaultField::mode, FaultField::duration},
         .style = FaultStyle::failure,
         .texts = {.label = GOSSIP_TEXT("Byzantine worker"),
                   .mark = GOSSIP_TEXT("%1 sends corrupt data"),
                   .band = GOSSIP_TEXT("Byzantine: %1"),
                   .began = GOSSIP_TEXT("Started sending corrupt data"),
                   .ended = GOSSIP_TEXT("Stopped sending corrupt data")}},
        {.kind = FaultKind::probability,
         .name = "probability",
         .target = FaultTarget::protocol,
         .required = {FaultField::probability},
         .optional = {FaultField::workers, FaultField::duration},
         .texts = {.label = GOSSIP_TEXT("Change gossip probability"),
                   .mark = GOSSIP_TEXT("Gossip %1"),
                   .band = GOSSIP_TEXT("Gossip probability %1"),
                   .began = GOSSIP_TEXT("Gossip probability set to %1"),
                   .ended = GOSSIP_TEXT("Gossip probability restored")}}};
    return kRows;
}

FaultTexts faultTextsOf(const Fault& fault)
{
    FaultTexts texts = faultKindInfo(fault.kind).texts;
    const bool isCut = fault.packetLoss >= 1.0 || fault.loss >= 1.0;
    if (fault.kind == FaultKind::slow && isRecovery(fault)) {
        texts.mark = GOSSIP_TEXT("%1 at normal speed");
        texts.began = GOSSIP_TEXT("Back to normal speed");
    } else if (fault.kind == FaultKind::link && fault.workers.empty()) {
        texts.mark = isCut ? GOSSIP_TEXT("Link %1 → %2 down") : GOSSIP_TEXT("Link %1 → %2 changed");
    } else if (fault.kind == FaultKind::link && isCut) {
        texts.mark = GOSSIP_TEXT("%1 disconnected");
    } else if (fault.kind == FaultKind::corrupt && fault.mode == CorruptMode::noise) {
        texts.mark = GOSSIP_TEXT("%1 sends noise");
    } else if (fault.kind == FaultKind::corrupt && fault.mode == CorruptMode::labelFlip) {
        texts.mark = GOSSIP_TEXT("%1 trains on flipped labels");
    }
    return texts;
}

bool FaultKindInfo::needs(FaultField field) const
{
    return std::ranges::find(required, field) != required.end();
}

bool FaultKindInfo::takes(FaultField field) const
{
    return needs(field) || std::ranges::find(optional, field) != optional.end();
}

std::vector<FaultKind> faultKindsByTarget()
{
    std::vector<FaultKind> kinds;
    for (const FaultKindInfo& info : faultKinds()) {
        kinds.push_back(info.kind);
    }
    std::ranges::stable_sort(kinds, {}, [](FaultKind kind) { return faultKindInfo(kind).target; });
    return kinds;
}

const FaultKindInfo& faultKindInfo(FaultKind kind)
{
    return faultKinds().at(std::size_t(kind));
}

std::optional<FaultKind> findFaultKind(std::string_view name)
{
    for (const FaultKindInfo& info : faultKinds()) {
        if (name == info.name) {
            return info.kind;
        }
    }
    return std::nullopt;
}

bool isRecovery(const Fault& fault)
{
    const FaultKindInfo& info = faultKindInfo(fault.kind);
    if (info.ends.empty()) {
        return false;
    }
    return !info.takes(FaultField::factor) || fault.factor <= 1.0;
}

}  // namespace gossip

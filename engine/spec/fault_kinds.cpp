// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/spec/fault_kinds.h>

#include <gossip/core/result.h>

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
                   .menu = GOSSIP_TEXT("Crash %1"),
                   .mark = GOSSIP_TEXT("%1 down"),
                   .band = GOSSIP_TEXT("Down: %1"),
                   .began = GOSSIP_TEXT("Went down"),
                   .ended = GOSSIP_TEXT("The outage is over")}},
        {.kind = FaultKind::rejoin,
         .name = "rejoin",
         .target = FaultTarget::workers,
         .required = {FaultField::workers},
         .ends = {FaultKind::crash, FaultKind::corrupt},
         .texts = {.label = GOSSIP_TEXT("Bring back"),
                   .menu = GOSSIP_TEXT("Bring %1 back"),
                   .mark = GOSSIP_TEXT("%1 back"),
                   .began = GOSSIP_TEXT("Told to come back")}},
        {.kind = FaultKind::slow,
         .name = "slow",
         .target = FaultTarget::workers,
         .required = {FaultField::workers, FaultField::factor},
         .optional = {FaultField::duration},
         .ends = {FaultKind::slow},
         .style = FaultStyle::slowdown,
         .texts = {.label = GOSSIP_TEXT("Slow down"),
                   .menu = GOSSIP_TEXT("Slow %1 down"),
                   .mark = GOSSIP_TEXT("%1 slow"),
                   .band = GOSSIP_TEXT("Slow: %1"),
                   .began = GOSSIP_TEXT("Slowed down to 1/%1"),
                   .ended = GOSSIP_TEXT("No longer slowed down")}},
        {.kind = FaultKind::partition,
         .name = "partition",
         .target = FaultTarget::connectivity,
         .required = {FaultField::groups},
         .optional = {FaultField::duration},
         .style = FaultStyle::cut,
         .texts = {.label = GOSSIP_TEXT("Cut the line between parts"),
                   .menu = GOSSIP_TEXT("Cut the line between the groups"),
                   .mark = GOSSIP_TEXT("Line cut"),
                   .band = GOSSIP_TEXT("Line cut"),
                   .began = GOSSIP_TEXT("The line was cut"),
                   .ended = GOSSIP_TEXT("The cut is over")}},
        {.kind = FaultKind::heal,
         .name = "heal",
         .target = FaultTarget::connectivity,
         .ends = {FaultKind::partition},
         .texts = {.label = GOSSIP_TEXT("Restore the line"),
                   .menu = GOSSIP_TEXT("Restore the line"),
                   .mark = GOSSIP_TEXT("Line joined"),
                   .began = GOSSIP_TEXT("The line was repaired")}},
        {.kind = FaultKind::link,
         .name = "link",
         .target = FaultTarget::links,
         .optional = {FaultField::workers, FaultField::direction, FaultField::linkSettings, FaultField::duration},
         .texts = {.label = GOSSIP_TEXT("Disturb lines"),
                   .menu = GOSSIP_TEXT("Cut the line of %1"),
                   .mark = GOSSIP_TEXT("Line of %1 changed"),
                   .band = GOSSIP_TEXT("Network disturbed"),
                   .began = GOSSIP_TEXT("Link changed: %1"),
                   .ended = GOSSIP_TEXT("The link is as before")}},
        {.kind = FaultKind::network,
         .name = "network",
         .target = FaultTarget::links,
         .optional = {FaultField::linkSettings, FaultField::duration},
         .texts = {.label = GOSSIP_TEXT("Change the network"),
                   .menu = GOSSIP_TEXT("Change the network"),
                   .mark = GOSSIP_TEXT("Network changed"),
                   .band = GOSSIP_TEXT("Network disturbed"),
                   .began = GOSSIP_TEXT("Network changed: %1"),
                   .ended = GOSSIP_TEXT("The network is as before")}},
        {.kind = FaultKind::corrupt,
         .name = "corrupt",
         .target = FaultTarget::workers,
         .required = {FaultField::workers},
         .optional = {FaultField::mode, FaultField::duration},
         .style = FaultStyle::failure,
         .texts = {.label = GOSSIP_TEXT("Send broken data"),
                   .menu = GOSSIP_TEXT("%1 sends broken data"),
                   .mark = GOSSIP_TEXT("%1 sends broken data"),
                   .band = GOSSIP_TEXT("Sends corrupt data: %1"),
                   .began = GOSSIP_TEXT("Sends damaged data"),
                   .ended = GOSSIP_TEXT("No longer sends damaged data")}},
        {.kind = FaultKind::probability,
         .name = "probability",
         .target = FaultTarget::protocol,
         .required = {FaultField::probability},
         .optional = {FaultField::workers, FaultField::duration},
         .texts = {.label = GOSSIP_TEXT("Change the exchange frequency"),
                   .menu = GOSSIP_TEXT("Change the exchange frequency"),
                   .mark = GOSSIP_TEXT("Exchange %1"),
                   .band = GOSSIP_TEXT("Exchange after %1 of the steps"),
                   .began = GOSSIP_TEXT("Exchange frequency set to %1"),
                   .ended = GOSSIP_TEXT("Exchange frequency as before")}}};
    return kRows;
}

FaultTexts faultTextsOf(const Fault& fault)
{
    FaultTexts texts = faultKindInfo(fault.kind).texts;
    const bool isCut = fault.loss >= 1.0;
    if (fault.kind == FaultKind::slow && isRecovery(fault)) {
        texts.mark = GOSSIP_TEXT("%1 at normal speed");
        texts.began = GOSSIP_TEXT("Back at normal speed");
    } else if (fault.kind == FaultKind::link && fault.workers.empty()) {
        texts.mark = isCut ? GOSSIP_TEXT("Line %1 → %2 cut") : GOSSIP_TEXT("Line %1 → %2 changed");
    } else if (fault.kind == FaultKind::link && isCut) {
        texts.mark = GOSSIP_TEXT("Line of %1 cut");
    } else if (fault.kind == FaultKind::corrupt && fault.mode == CorruptMode::noise) {
        texts.mark = GOSSIP_TEXT("%1 sends noise");
    } else if (fault.kind == FaultKind::corrupt && fault.mode == CorruptMode::labelFlip) {
        texts.mark = GOSSIP_TEXT("%1 learns swapped labels");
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
    return !info.ends.empty() && (!info.takes(FaultField::factor) || fault.factor <= 1.0);
}

}  // namespace gossip

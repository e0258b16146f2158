// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/intervention_kinds.h"

#include "engine/core/result.h"

#include <algorithm>
#include <cstddef>

namespace gossip {

const std::vector<InterventionKindInfo>& interventionKinds()
{
    static const std::vector<InterventionKindInfo> kRows{
        {.kind = InterventionKind::crash,
         .name = "crash",
         .target = InterventionTarget::workers,
         .required = {InterventionField::workers},
         .optional = {InterventionField::duration},
         .style = InterventionStyle::failure,
         .texts = {.label = GOSSIP_TEXT("Crash"),
                   .mark = GOSSIP_TEXT("%1 down"),
                   .band = GOSSIP_TEXT("Down: %1"),
                   .began = GOSSIP_TEXT("Crashed"),
                   .ended = GOSSIP_TEXT("Outage ended")}},
        {.kind = InterventionKind::rejoin,
         .name = "rejoin",
         .target = InterventionTarget::workers,
         .required = {InterventionField::workers},
         .ends = {InterventionKind::crash, InterventionKind::corrupt},
         .texts = {.label = GOSSIP_TEXT("Restart worker"),
                   .mark = GOSSIP_TEXT("%1 restarted"),
                   .began = GOSSIP_TEXT("Restart requested")}},
        {.kind = InterventionKind::slow,
         .name = "slow",
         .target = InterventionTarget::workers,
         .required = {InterventionField::workers, InterventionField::factor},
         .optional = {InterventionField::duration},
         .ends = {InterventionKind::slow},
         .style = InterventionStyle::slowdown,
         .texts = {.label = GOSSIP_TEXT("Straggler"),
                   .mark = GOSSIP_TEXT("%1 slow"),
                   .band = GOSSIP_TEXT("Straggler: %1"),
                   .began = GOSSIP_TEXT("Slowed to 1/%1 of normal speed"),
                   .ended = GOSSIP_TEXT("Slowdown ended")}},
        {.kind = InterventionKind::partition,
         .name = "partition",
         .target = InterventionTarget::connectivity,
         .required = {InterventionField::groups},
         .optional = {InterventionField::duration},
         .style = InterventionStyle::cut,
         .texts = {.label = GOSSIP_TEXT("Network partition"),
                   .mark = GOSSIP_TEXT("Partition"),
                   .band = GOSSIP_TEXT("Partition"),
                   .began = GOSSIP_TEXT("Network partitioned"),
                   .ended = GOSSIP_TEXT("Partition ended")}},
        {.kind = InterventionKind::heal,
         .name = "heal",
         .target = InterventionTarget::connectivity,
         .ends = {InterventionKind::partition, InterventionKind::dropout},
         .texts = {.label = GOSSIP_TEXT("Reconnect"),
                   .mark = GOSSIP_TEXT("Reconnected"),
                   .began = GOSSIP_TEXT("Network reconnected")}},
        {.kind = InterventionKind::link,
         .name = "link",
         .target = InterventionTarget::links,
         .optional = {InterventionField::workers, InterventionField::direction, InterventionField::linkSettings,
                      InterventionField::duration},
         .texts = {.label = GOSSIP_TEXT("Link fault"),
                   .mark = GOSSIP_TEXT("%1 link changed"),
                   .band = GOSSIP_TEXT("Network fault"),
                   .began = GOSSIP_TEXT("Link changed: %1"),
                   .ended = GOSSIP_TEXT("Link restored")}},
        {.kind = InterventionKind::network,
         .name = "network",
         .target = InterventionTarget::links,
         .optional = {InterventionField::linkSettings, InterventionField::siteSettings, InterventionField::duration},
         .texts = {.label = GOSSIP_TEXT("Change network conditions"),
                   .mark = GOSSIP_TEXT("Network changed"),
                   .band = GOSSIP_TEXT("Network fault"),
                   .began = GOSSIP_TEXT("Network changed: %1"),
                   .ended = GOSSIP_TEXT("Network conditions restored")}},
        {.kind = InterventionKind::corrupt,
         .name = "corrupt",
         .target = InterventionTarget::workers,
         .required = {InterventionField::workers},
         .optional = {InterventionField::mode, InterventionField::duration},
         .style = InterventionStyle::failure,
         .texts = {.label = GOSSIP_TEXT("Byzantine worker"),
                   .mark = GOSSIP_TEXT("%1 sends corrupt data"),
                   .band = GOSSIP_TEXT("Byzantine: %1"),
                   .began = GOSSIP_TEXT("Started sending corrupt data"),
                   .ended = GOSSIP_TEXT("Stopped sending corrupt data")}},
        {.kind = InterventionKind::probability,
         .name = "probability",
         .target = InterventionTarget::protocol,
         .required = {InterventionField::probability},
         .optional = {InterventionField::workers, InterventionField::duration},
         .texts = {.label = GOSSIP_TEXT("Change gossip probability"),
                   .mark = GOSSIP_TEXT("Gossip %1"),
                   .band = GOSSIP_TEXT("Gossip probability %1"),
                   .began = GOSSIP_TEXT("Gossip probability set to %1"),
                   .ended = GOSSIP_TEXT("Gossip probability restored")}},
        {.kind = InterventionKind::dropout,
         .name = "dropout",
         .target = InterventionTarget::connectivity,
         .required = {InterventionField::workers, InterventionField::duration},
         .style = InterventionStyle::cut,
         .texts = {.label = GOSSIP_TEXT("Link drops out"),
                   .mark = GOSSIP_TEXT("%1 drops out"),
                   .band = GOSSIP_TEXT("Dropout: %1"),
                   .began = GOSSIP_TEXT("Link dropped out"),
                   .ended = GOSSIP_TEXT("Link carries messages again")}},
        {.kind = InterventionKind::site,
         .name = "site",
         .target = InterventionTarget::links,
         .required = {InterventionField::site},
         .optional = {InterventionField::linkSettings, InterventionField::siteSettings, InterventionField::duration},
         .texts = {.label = GOSSIP_TEXT("Change a site’s link or PC"),
                   .mark = GOSSIP_TEXT("%1 changed"),
                   .band = GOSSIP_TEXT("Changed: %1"),
                   .began = GOSSIP_TEXT("Site changed: %1"),
                   .ended = GOSSIP_TEXT("Site restored")}}};
    return kRows;
}

InterventionTexts interventionTextsOf(const Intervention& intervention)
{
    InterventionTexts texts = interventionKindInfo(intervention.kind).texts;
    const bool isCut = intervention.losesEverything();
    if (intervention.kind == InterventionKind::slow && isRecovery(intervention)) {
        texts.mark = GOSSIP_TEXT("%1 at normal speed");
        texts.began = GOSSIP_TEXT("Back to normal speed");
    } else if (intervention.kind == InterventionKind::link && intervention.workers.empty()) {
        texts.mark = isCut ? GOSSIP_TEXT("Link %1 → %2 down") : GOSSIP_TEXT("Link %1 → %2 changed");
    } else if (intervention.kind == InterventionKind::link && isCut) {
        texts.mark = GOSSIP_TEXT("%1 disconnected");
    } else if (intervention.kind == InterventionKind::corrupt && intervention.mode == CorruptMode::noise) {
        texts.mark = GOSSIP_TEXT("%1 sends noise");
    } else if (intervention.kind == InterventionKind::corrupt && intervention.mode == CorruptMode::labelFlip) {
        texts.mark = GOSSIP_TEXT("%1 trains on flipped labels");
    }
    return texts;
}

bool InterventionKindInfo::needs(InterventionField field) const
{
    return std::ranges::find(required, field) != required.end();
}

bool InterventionKindInfo::takes(InterventionField field) const
{
    return needs(field) || std::ranges::find(optional, field) != optional.end();
}

std::vector<InterventionKind> interventionKindsByTarget()
{
    std::vector<InterventionKind> kinds;
    for (const InterventionKindInfo& info : interventionKinds()) {
        kinds.push_back(info.kind);
    }
    std::ranges::stable_sort(kinds, {}, [](InterventionKind kind) { return interventionKindInfo(kind).target; });
    return kinds;
}

const InterventionKindInfo& interventionKindInfo(InterventionKind kind)
{
    return interventionKinds().at(std::size_t(kind));
}

std::optional<InterventionKind> findInterventionKind(std::string_view name)
{
    for (const InterventionKindInfo& info : interventionKinds()) {
        if (name == info.name) {
            return info.kind;
        }
    }
    return std::nullopt;
}

bool isRecovery(const Intervention& intervention)
{
    const InterventionKindInfo& info = interventionKindInfo(intervention.kind);
    if (info.ends.empty()) {
        return false;
    }
    return !info.takes(InterventionField::factor) || intervention.factor <= 1.0;
}

}  // namespace gossip

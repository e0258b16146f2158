// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/spec/site_conditions.h"

#include "engine/core/text/format.h"
#include "engine/core/text/joined_texts.h"

#include <algorithm>
#include <array>

namespace gossip {

namespace {

/// Names the kind of the link, or else those of its values that differ from \p usual.
std::vector<LocalizedText> linkWords(const Link& link, const Link& usual)
{
    if (hasSameSpeed(link, usual)) {
        return {};
    }
    if (const LinkKind* kind = linkKindOf(link)) {
        return {{kind->label, {}}};
    }
    std::vector<LocalizedText> words;
    if (link.latencyMs != usual.latencyMs) {
        words.push_back({"%1 ms", {formatSignificant(link.latencyMs, 3)}});
    }
    if (link.packetLoss != usual.packetLoss) {
        words.push_back({GOSSIP_TEXT("packet loss %1"), {formatCompactPercent(link.packetLoss)}});
    }
    if (link.bandwidthMbps != usual.bandwidthMbps) {
        words.push_back(
            link.bandwidthMbps == 0.0
                ? LocalizedText{GOSSIP_TEXT("bandwidth unlimited"), {}}
                : LocalizedText{"%1 %2", {formatSignificant(link.bandwidthMbps, 4), translatable("Mbit/s")}});
    }
    return words;
}

/// Returns true if \p holds is true for one of the sites or the faults of \p scenario.
bool anySiteOrFault(const Scenario& scenario, const auto& holds)
{
    return std::ranges::any_of(scenario.sites, [&holds](const auto& site) { return holds(site.second); }) ||
           std::ranges::any_of(scenario.interventions, holds);
}

}  // namespace

SiteConditions conditionsOf(const Link& link, PcKind pc)
{
    SiteConditions conditions{{}, pc};
    for (const LinkField& field : linkFields()) {
        if (field.isOfSites()) {
            conditions.*field.value = link.*field.value;
        }
    }
    return conditions;
}

SiteConditions conditionsOf(const Scenario& scenario, const std::string& site)
{
    const SiteSpec own = scenario.sites.contains(site) ? scenario.sites.at(site) : SiteSpec();
    Link link = scenario.network;
    changeLink(link, own);
    return conditionsOf(link, own.pc.value_or(scenario.pc.kind));
}

const std::vector<LinkKind>& linkKinds()
{
    static const std::vector<LinkKind> kinds{
        {GOSSIP_TEXT("Perfect"), {}},
        {GOSSIP_TEXT("Office LAN"), {.latencyMs = 0.5, .bandwidthMbps = 1000.0}},
        {GOSSIP_TEXT("Wi-Fi"), {.latencyMs = 5.0, .bandwidthMbps = 50.0, .packetLoss = 0.005, .dropouts = 0.02}},
        {GOSSIP_TEXT("Mobile"), {.latencyMs = 60.0, .bandwidthMbps = 5.0, .packetLoss = 0.01, .dropouts = 0.1}},
        {GOSSIP_TEXT("Overseas"), {.latencyMs = 100.0, .bandwidthMbps = 20.0, .packetLoss = 0.005}}};
    return kinds;
}

const LinkKind* linkKindOf(const Link& link)
{
    const auto kind =
        std::ranges::find_if(linkKinds(), [&](const LinkKind& each) { return hasSameSpeed(each.typical, link); });
    return kind == linkKinds().end() ? nullptr : &*kind;
}

const char* pcLabel(PcKind pc)
{
    constexpr std::array kLabels{GOSSIP_TEXT("Always on"), GOSSIP_TEXT("Slow"), GOSSIP_TEXT("Busy now and then"),
                                 GOSSIP_TEXT("Switched off now and then")};
    return kLabels.at(std::size_t(pc));
}

LocalizedText conditionsLabel(const SiteConditions& conditions, const SiteConditions& usual)
{
    constexpr std::array kPcWords{GOSSIP_TEXT("PC always on"), GOSSIP_TEXT("slow PC"), GOSSIP_TEXT("busy PC"),
                                  GOSSIP_TEXT("PC off at times")};
    std::vector<LocalizedText> words = linkWords(conditions, usual);
    if (conditions.uploadMbps != usual.uploadMbps && uplinkMbps(conditions) > 0.0) {
        words.push_back({GOSSIP_TEXT("upload %1 Mbit/s"), {formatSignificant(uplinkMbps(conditions), 4)}});
    }
    if (conditions.dropouts != usual.dropouts) {
        words.push_back({GOSSIP_TEXT("dropouts %1"), {formatCompactPercent(conditions.dropouts)}});
    }
    if (conditions.pc != usual.pc) {
        words.push_back({kPcWords.at(std::size_t(conditions.pc)), {}});
    }
    return words.empty() ? LocalizedText() : joinedTexts(GOSSIP_TEXT("%1, %2"), words);
}

bool hasRandomDropouts(const Scenario& scenario)
{
    return scenario.network.dropouts > 0.0 ||
           anySiteOrFault(scenario, [](const auto& each) { return each.dropouts > 0.0; });
}

bool hasPcOfKind(const Scenario& scenario, PcKind kind)
{
    return scenario.pc.kind == kind || anySiteOrFault(scenario, [kind](const auto& each) { return each.pc == kind; });
}

bool hasRandomFaults(const Scenario& scenario)
{
    return hasRandomDropouts(scenario) || hasPcOfKind(scenario, PcKind::busy) ||
           hasPcOfKind(scenario, PcKind::switchedOff);
}

}  // namespace gossip

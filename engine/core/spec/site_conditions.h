// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <string>
#include <vector>

/// The link and the PC that a site has, and their names. All functions are thread-safe.
namespace gossip {

/// The values of a SiteSpec, with those that it leaves to `network` and `pc` filled in.
struct SiteConditions {
    double latencyMs = 0.0;
    double bandwidthMbps = 0.0;
    double packetLoss = 0.0;
    double dropouts = 0.0;
    PcKind pc = PcKind::alwaysOn;

    bool operator==(const SiteConditions&) const = default;
};

SiteConditions conditionsOf(const NetworkSpec& link, PcKind pc);
/// Returns what \p site has when a run of \p scenario starts. An empty name stands for all sites.
SiteConditions conditionsOf(const Scenario& scenario, const std::string& site = {});

/// A kind of link, with values that are typical of it. They are assumptions, which the manual lists.
struct LinkKind {
    const char* label = "";  ///< Marked with GOSSIP_TEXT.
    SiteConditions typical;  ///< Its `pc` has no meaning.
};
const std::vector<LinkKind>& linkKinds();
/// Returns the kind with the latency, the bandwidth and the packet loss of \p conditions, or null.
const LinkKind* linkKindOf(const SiteConditions& conditions);
const char* pcLabel(PcKind pc);  ///< Marked with GOSSIP_TEXT.

/// Returns a few words on how \p conditions differ from \p usual, such as "Mobile, dropouts 10 %", or an empty text.
LocalizedText conditionsLabel(const SiteConditions& conditions, const SiteConditions& usual = {});

/// Returns true if a link drops out at random at some time of a run of \p scenario.
bool hasRandomDropouts(const Scenario& scenario);
/// Returns true if some PC is of this \p kind at some time of a run of \p scenario.
bool hasPcOfKind(const Scenario& scenario, PcKind kind);
/// Returns true if a link or a PC fails at random at some time of a run of \p scenario.
bool hasRandomFaults(const Scenario& scenario);

}  // namespace gossip

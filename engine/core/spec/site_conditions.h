// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"

#include <string>
#include <vector>

/// The link and the PC that a site has, and their names. All functions are thread-safe.
namespace gossip {

/// The values of a SiteSpec, with those that it leaves to `network` and `pc` filled in.
struct SiteConditions : Link {
    PcKind pc = PcKind::alwaysOn;

    bool operator==(const SiteConditions&) const = default;
};

/// Returns those values of \p link that a site can have of its own, with \p pc.
SiteConditions conditionsOf(const Link& link, PcKind pc);
/// Returns what \p site has when a run of \p scenario starts. An empty name stands for all sites.
SiteConditions conditionsOf(const Scenario& scenario, const std::string& site = {});

/// A kind of link, with values that are typical of it. They are assumptions, which the manual lists.
struct LinkKind {
    const char* label = "";  ///< Marked with GOSSIP_TEXT.
    Link typical;
};
const std::vector<LinkKind>& linkKinds();
/// Returns the kind with the latency, the bandwidth and the packet loss of \p link, or null.
const LinkKind* linkKindOf(const Link& link);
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

// SPDX-License-Identifier: GPL-3.0-or-later
// The part of ActiveInterventions that gives sites and links their values.
#include "engine/exchange/interventions/active_interventions.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

/// Gives each replica the link and the PC of its site.
void ActiveInterventions::applySiteSettings()
{
    for (ReplicaInterventions& replica : m_replicas) {
        replica.link = m_globalSpec;
        replica.pc = m_globalPc;
    }
    m_replicas.back().pc = PcKind::alwaysOn;
    std::vector<bool> hasOwn(m_sites.empty() ? 0 : m_replicas.size(), false);
    for (const auto& [site, own] : m_sites) {
        Link link = m_globalSpec;
        changeLink(link, own);
        const PcKind pc = own.pc.value_or(m_globalPc);
        for (const int worker : m_scenarioSites->workers.at(site)) {
            if (hasOwn[std::size_t(worker)]) {
                takeWorse(at(worker).link, link);
                at(worker).pc = std::max(at(worker).pc, pc);
            } else {
                at(worker).link = link;
                at(worker).pc = pc;
            }
            hasOwn[std::size_t(worker)] = true;
        }
    }
    for (ReplicaInterventions& replica : m_replicas) {
        if (replica.pc == PcKind::slow) {
            replica.slowFactor = std::max(replica.slowFactor, m_pc.slowFactor);
        }
    }
}

void ActiveInterventions::findWorstSiteLink()
{
    m_worstSiteLink = m_globalSpec;
    m_worstSiteLink.uploadMbps = 0.0;
    const auto takeShareOf = [this](const Link& link, int workers) {
        Link share = pathBetween(link, link);
        share.bandwidthMbps /= workers;
        takeWorse(m_worstSiteLink, share);
    };
    takeShareOf(m_globalSpec, 1);
    for (const auto& [site, own] : m_sites) {
        for (const int worker : m_scenarioSites->workers.at(site)) {
            takeShareOf(at(worker).link, 1);
        }
    }
    for (const auto& [first, workers] : m_workersAtSharedSite) {
        takeShareOf(at(first).link, workers);
    }
}

bool ActiveInterventions::hasSameRandomFaults(const ActiveInterventions& other) const
{
    const auto faultsOf = [](const ReplicaInterventions& replica) {
        return std::pair(replica.link.dropouts, replica.pc);
    };
    return std::ranges::equal(m_replicas, other.m_replicas, {}, faultsOf, faultsOf);
}

void ActiveInterventions::applySiteChange(const Intervention& change)
{
    if (!m_scenarioSites->workers.contains(change.site)) {  // Only a damaged checkpoint names an unknown site.
        return;
    }
    SiteSpec& own = m_sites[change.site];
    changeLink(own, change);
    if (change.pc) {
        own.pc = change.pc;
    }
}

/// Overrides all links of the listed workers or, if none is listed, the one link that the intervention names.
void ActiveInterventions::applyLinkFault(const Intervention& intervention)
{
    if (intervention.workers.empty()) {
        overrideSettings(m_links[keyOf(replicaOf(intervention.from), replicaOf(intervention.to))], intervention);
        m_hasCutBetweenPair |= intervention.losesEverything();
    }
    for (const int worker : intervention.workers) {
        overrideSettings(m_links[keyOf(replicaOf(worker), kAnyReplica)], intervention);
    }
}

/// Overwrites the settings that \p intervention specifies. It must be the latest entry in m_activeIndices.
void ActiveInterventions::overrideSettings(LinkSettings& settings, const Intervention& intervention) const
{
    changeLink(settings.values, intervention);
    for (const LinkField& field : linkFields()) {
        if (intervention.*field.change) {
            settings.precedence.*field.value = double(m_activeIndices.size());
        }
    }
}

Link ActiveInterventions::link(int from, int to) const
{
    Link path = m_globalSpec;
    if (!m_hasPlainLinks) {
        // Jitter and dropped messages are no values of a site, so they also hold within one.
        path = areAtOneSite(from, to) ? Link{.jitterMs = path.jitterMs, .loss = path.loss}
                                      : pathBetween(at(from).link, at(to).link);
    }
    if (m_links.empty()) {
        return path;
    }
    const LinkSettings faults = overridesOf(from, to);
    for (const LinkField& field : linkFields()) {
        // The sites have already had their say about a value that is set for all of them.
        if (faults.precedence.*field.value > m_globalOverrides.precedence.*field.value) {
            path.*field.value = *(faults.values.*field.change);
        }
    }
    return path;
}

std::optional<double> ActiveInterventions::portMbps(int replica) const
{
    const auto found = m_links.find(keyOf(replicaOf(replica), kAnyReplica));
    if (found == m_links.end() ||
        found->second.precedence.bandwidthMbps <= m_globalOverrides.precedence.bandwidthMbps) {
        return std::nullopt;
    }
    return found->second.values.bandwidthMbps;
}

double ActiveInterventions::cutSinceS(int a, int b) const
{
    double sinceS = std::numeric_limits<double>::infinity();
    if (!link(a, b).losesEverything() && !link(b, a).losesEverything()) {
        return sinceS;
    }
    for (const auto& [values, precedence] : {overridesOf(a, b), overridesOf(b, a)}) {
        for (const auto& [loss, place] :
             {std::pair(values.packetLoss, precedence.packetLoss), std::pair(values.loss, precedence.loss)}) {
            if (loss >= 1.0) {
                sinceS = std::min(sinceS, m_all[m_activeIndices[std::size_t(place) - 1]].intervention.atS);
            }
        }
    }
    for (const std::size_t place : m_activeIndices) {
        const Intervention& fault = m_all[place].intervention;
        if (fault.kind == InterventionKind::site && fault.losesEverything() && m_sites.contains(fault.site)) {
            const std::vector<int>& workers = m_scenarioSites->workers.at(fault.site);
            sinceS = std::ranges::contains(workers, a) || std::ranges::contains(workers, b)
                         ? std::min(sinceS, fault.atS)
                         : sinceS;
        }
    }
    return std::isinf(sinceS) ? 0.0 : sinceS;  // The scenario's own network is cut from the start.
}

ActiveInterventions::LinkSettings ActiveInterventions::overridesOf(int from, int to) const
{
    LinkSettings latest = m_globalOverrides;
    for (const std::uint64_t key : {keyOf(replicaOf(from), replicaOf(to)), keyOf(replicaOf(from), kAnyReplica),
                                    keyOf(replicaOf(to), kAnyReplica)}) {
        const auto found = m_links.find(key);
        if (found == m_links.end()) {
            continue;
        }
        const LinkSettings& overrides = found->second;
        for (const LinkField& field : linkFields()) {
            if (overrides.precedence.*field.value > latest.precedence.*field.value) {
                latest.precedence.*field.value = overrides.precedence.*field.value;
                latest.values.*field.change = overrides.values.*field.change;
            }
        }
    }
    return latest;
}

NetworkSpec worstSiteLinkOf(const Scenario& scenario)
{
    const bool hasPlainLinks =
        scenario.sites.empty() && scenario.workers.groups.empty() && scenario.network.uploadMbps == 0.0;
    return hasPlainLinks ? scenario.network : ActiveInterventions(scenario, false).worstSiteLink();
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/interventions/random_faults.h"

#include "engine/core/archive.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

namespace gossip {
namespace {

/// Such times are exact in ticks, and short in events.csv.
double onMicrosecond(double seconds)
{
    return std::round(seconds * 1e6) / 1e6;
}

/// Returns the kind and the first worker of each active random fault.
std::set<std::pair<InterventionKind, int>> randomFaultsIn(const ActiveInterventions& active)
{
    std::set<std::pair<InterventionKind, int>> faults;
    for (const InterventionInstance& each : active.all()) {
        if (each.isActive() && each.intervention.isRandom && !each.intervention.workers.empty()) {
            faults.emplace(each.intervention.kind, active.firstOfSite(each.intervention.workers.front()));
        }
    }
    return faults;
}

}  // namespace

RandomFaults::RandomFaults(const Scenario& scenario, const ActiveInterventions& active, bool usesLinks)
    : m_seed(scenario.seed),
      m_slowFactor(scenario.pc.slowFactor)
{
    const PcSpec& pc = scenario.pc;
    const auto activeFaults = randomFaultsIn(active);
    for (int replica = 0; replica < active.replicaCount(); ++replica) {
        const int first = active.firstOfSite(replica);
        const SiteConditions site = active.conditionsOf(replica);
        for (Process process : {Process{InterventionKind::dropout, RandomPurpose::linkDown,
                                        usesLinks ? site.dropouts : 0.0, scenario.network.dropoutS},
                                Process{InterventionKind::slow, RandomPurpose::pcBusy,
                                        site.pc == PcKind::busy ? pc.busyShare : 0.0, pc.busyS},
                                Process{InterventionKind::crash, RandomPurpose::pcOff,
                                        site.pc == PcKind::switchedOff ? pc.offShare : 0.0, pc.offS}}) {
            if (replica == first && process.share > 0.0) {
                process.site = first;
                process.isActive = activeFaults.contains({process.kind, first});
                m_processes.push_back(process);
                m_replicasOfSite.try_emplace(first);
            }
        }
        if (const auto failing = m_replicasOfSite.find(first); failing != m_replicasOfSite.end()) {
            failing->second.push_back(active.scenarioId(replica));
        }
    }
}

RandomFaults::Span RandomFaults::faultOf(const Process& process, double timeS, int periodsLater) const
{
    const auto streamOf = [&](double block) {
        return RandomStream(m_seed, process.purpose, std::uint32_t(process.site), std::uint64_t(block));
    };
    const double periodS = process.meanS / process.share;
    const double spread = std::min(1.0, 1.0 / process.share - 1.0);
    const double offset = streamOf(0.0).uniform();
    const double period = std::floor(timeS / periodS + offset) + periodsLater;
    RandomStream random = streamOf(period + 1.0);
    const double forS = process.meanS * (1.0 + spread * (2.0 * random.uniform() - 1.0));
    return {onMicrosecond((period - offset) * periodS + random.uniform() * (periodS - forS)), onMicrosecond(forS)};
}

Intervention RandomFaults::interventionOf(const Process& process, const Span& span) const
{
    Intervention fault;
    fault.atS = span.atS;
    fault.forS = span.forS;
    fault.kind = process.kind;
    fault.workers = m_replicasOfSite.at(process.site);
    fault.factor = process.kind == InterventionKind::slow ? m_slowFactor : 1.0;
    fault.isRandom = true;
    return fault;
}

std::optional<Intervention> RandomFaults::firstAfter(double afterS) const
{
    const Process* failing = nullptr;
    Span first{kMaxTimeS, 0.0};
    for (const Process& process : m_processes) {
        for (const int periodsLater : {0, 1, 2}) {
            if (const Span span = faultOf(process, afterS, periodsLater); span.atS > afterS) {
                failing = span.atS < first.atS ? &process : failing;
                first = span.atS < first.atS ? span : first;
                break;
            }
        }
    }
    return failing != nullptr ? std::optional(interventionOf(*failing, first)) : std::nullopt;
}

std::vector<Intervention> RandomFaults::underWayAt(double nowS) const
{
    std::vector<Intervention> faults;
    for (const Process& process : m_processes) {
        const Span span = faultOf(process, nowS, 0);
        const double leftS = onMicrosecond(span.atS + span.forS - nowS);
        if (!process.isActive && span.atS <= nowS && leftS > 0.0) {
            faults.push_back(interventionOf(process, {nowS, leftS}));
        }
    }
    return faults;
}

}  // namespace gossip

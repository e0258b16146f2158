// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/interventions/random_faults.h"

#include "engine/core/archive.h"
#include "engine/core/philox.h"

#include <algorithm>
#include <cmath>

namespace gossip {

namespace {

/// One way in which a site fails again and again.
struct FaultProcess {
    InterventionKind kind;
    RandomPurpose purpose;
    double share;
    double meanS;
};

struct FaultTime {
    double atS = kMaxTimeS;
    double forS = 0.0;
};

/// Such times are exact in ticks, and short in events.csv.
double onMicrosecond(double seconds)
{
    return std::round(seconds * 1e6) / 1e6;
}

FaultTime firstFaultAfter(double afterS, const FaultProcess& process, std::uint64_t seed, int worker)
{
    if (process.share <= 0.0) {
        return {};
    }
    const auto streamOf = [&](double block) {
        return RandomStream(seed, process.purpose, std::uint32_t(worker), std::uint64_t(block));
    };
    const double periodS = process.meanS / process.share;
    const double spread = std::min(1.0, 1.0 / process.share - 1.0);
    const double offset = streamOf(0.0).uniform();
    const double current = std::floor(afterS / periodS + offset);
    for (const double period : {current, current + 1.0, current + 2.0}) {
        RandomStream random = streamOf(period + 1.0);
        const double forS = process.meanS * (1.0 + spread * (2.0 * random.uniform() - 1.0));
        const double atS = onMicrosecond((period - offset) * periodS + random.uniform() * (periodS - forS));
        if (atS > afterS) {
            return {atS, onMicrosecond(forS)};
        }
    }
    return {};
}

}  // namespace

std::optional<Intervention> nextRandomFault(const Scenario& scenario, const ActiveInterventions& active, bool usesLinks,
                                            double afterS)
{
    const PcSpec& pc = scenario.pc;
    Intervention next;
    next.atS = kMaxTimeS;
    int failing = kNoReplica;
    for (int replica = 0; replica < active.replicaCount(); ++replica) {
        if (active.firstOfSite(replica) != replica) {
            continue;
        }
        const SiteConditions site = active.conditionsOf(replica);
        for (const FaultProcess& process :
             {FaultProcess{InterventionKind::dropout, RandomPurpose::linkDown, usesLinks ? site.dropouts : 0.0,
                           scenario.network.dropoutS},
              FaultProcess{InterventionKind::slow, RandomPurpose::pcBusy, site.pc == PcKind::busy ? pc.busyShare : 0.0,
                           pc.busyS},
              FaultProcess{InterventionKind::crash, RandomPurpose::pcOff,
                           site.pc == PcKind::switchedOff ? pc.offShare : 0.0, pc.offS}}) {
            if (const FaultTime time = firstFaultAfter(afterS, process, scenario.seed, replica); time.atS < next.atS) {
                next.atS = time.atS;
                next.forS = time.forS;
                next.kind = process.kind;
                failing = replica;
            }
        }
    }
    if (failing == kNoReplica) {
        return std::nullopt;
    }
    for (int replica = failing; replica < active.replicaCount(); ++replica) {
        if (active.firstOfSite(replica) == failing) {
            next.workers.push_back(active.scenarioId(replica));
        }
    }
    next.factor = next.kind == InterventionKind::slow ? pc.slowFactor : 1.0;
    next.isRandom = true;
    return next;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/interventions/intervention_state.h"

#include "engine/core/spec/intervention_kinds.h"

#include <optional>

namespace gossip {

void serializeIntervention(Archive& archive, Intervention& intervention, int replicas, bool hasServer)
{
    const int lowestReplica = hasServer ? kServerReplica : 0;
    archive.seconds(intervention.atS);
    archive.enumeration(intervention.kind, interventionKinds().back().kind);
    // kMaxTimeS also serves as a generous bound for the settings that are not times.
    for (std::optional<double>* setting : {&intervention.forS, &intervention.latencyMs, &intervention.jitterMs,
                                           &intervention.bandwidthMbps, &intervention.packetLoss, &intervention.loss}) {
        archive.paddedOptional(*setting, [&](double& value) { archive.bounded(value, 0.0, kMaxTimeS); });
    }
    archive.boundedSequence(intervention.workers, lowestReplica, replicas - 1);
    for (int* endpoint : {&intervention.from, &intervention.to}) {
        archive.bounded(*endpoint, kNoReplica, replicas - 1);
        archive.require(*endpoint != kServerReplica || hasServer);
    }
    archive.sequence(intervention.groups,
                     [&](std::vector<int>& group) { archive.boundedSequence(group, lowestReplica, replicas - 1); });
    archive.bounded(intervention.factor, 0.0, kMaxTimeS);
    archive.bounded(intervention.probability, 0.0, 1.0);
    archive.enumeration(intervention.mode, CorruptMode::labelFlip);
    if (!archive.predates(5)) {
        archive(intervention.site, intervention.isRandom);
        archive.optional(intervention.dropouts, [&](double& share) { archive.bounded(share, 0.0, kMaxFaultShare); });
        archive.optional(intervention.pc, [&](PcKind& pc) { archive.enumeration(pc, PcKind::switchedOff); });
    }
}

void serializeInterventionInstances(Archive& archive, std::vector<InterventionInstance>& instances, int replicas,
                                    bool hasServer)
{
    archive.sequence(instances, [&](InterventionInstance& each) {
        archive(each.id);
        const bool isActive = archive.flag(each.isActive());
        double endedS =
            isActive ? 0.0 : each.endedS;  // An active intervention's end is infinite, which is not a valid time.
        archive.seconds(endedS);
        if (archive.isLoading() && !isActive) {
            each.endedS = endedS;
        }
        serializeIntervention(archive, each.intervention, replicas, hasServer);
    });
}

}  // namespace gossip

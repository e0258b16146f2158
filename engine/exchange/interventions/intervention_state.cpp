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
    archive.optional(intervention.forS, [&](double& forS) { archive.seconds(forS); });
    for (const LinkField& field : linkFields()) {
        const double maximum = field.unit == LinkUnit::shareOfTime ? kMaxFaultShare : kMaxTimeS;
        archive.optional(intervention.*field.change, [&](double& value) { archive.bounded(value, 0.0, maximum); });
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
    archive(intervention.site, intervention.isRandom);
    archive.optional(intervention.pc, [&](PcKind& pc) { archive.enumeration(pc, PcKind::switchedOff); });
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
        if (archive.flag(each.silence.exists())) {
            archive.seconds(each.silence.sinceS, each.silence.untilS);
        }
    });
}

}  // namespace gossip

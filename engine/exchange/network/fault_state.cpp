// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/fault_state.h"

#include "engine/core/spec/fault_kinds.h"

#include <optional>

namespace gossip {

void serializeFault(Archive& archive, Fault& fault, int replicas, bool hasServer)
{
    const int lowestReplica = hasServer ? kServerReplica : 0;
    archive.seconds(fault.atS);
    archive.enumeration(fault.kind, faultKinds().back().kind);
    // kMaxTimeS also serves as a generous bound for the settings that are not times.
    for (std::optional<double>* setting :
         {&fault.forS, &fault.latencyMs, &fault.jitterMs, &fault.bandwidthMbps, &fault.packetLoss, &fault.loss}) {
        archive.paddedOptional(*setting, [&](double& value) { archive.bounded(value, 0.0, kMaxTimeS); });
    }
    archive.boundedSequence(fault.workers, lowestReplica, replicas - 1);
    for (int* endpoint : {&fault.from, &fault.to}) {
        archive.bounded(*endpoint, kNoReplica, replicas - 1);
        archive.require(*endpoint != kServerReplica || hasServer);
    }
    archive.sequence(fault.groups,
                     [&](std::vector<int>& group) { archive.boundedSequence(group, lowestReplica, replicas - 1); });
    archive.bounded(fault.factor, 0.0, kMaxTimeS);
    archive.bounded(fault.probability, 0.0, 1.0);
    archive.enumeration(fault.mode, CorruptMode::labelFlip);
}

void serializeFaultInstances(Archive& archive, std::vector<FaultInstance>& instances, int replicas, bool hasServer)
{
    archive.sequence(instances, [&](FaultInstance& each) {
        archive(each.id);
        const bool isActive = archive.flag(each.isActive());
        double endedS = isActive ? 0.0 : each.endedS;  // An active fault's end is infinite, which is not a valid time.
        archive.seconds(endedS);
        if (archive.isLoading() && !isActive) {
            each.endedS = endedS;
        }
        serializeFault(archive, each.fault, replicas, hasServer);
    });
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/interventions/active_interventions.h"

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

namespace gossip::test {

inline Intervention faultOf(InterventionKind kind, std::vector<int> workers = {}, double factor = 1.0)
{
    Intervention fault;
    fault.kind = kind;
    fault.workers = std::move(workers);
    fault.factor = factor;
    return fault;
}

/// Returns the faults that are active after the given ones have been applied in order.
inline std::shared_ptr<const ActiveInterventions> activeInterventionsOf(const NetworkSpec& network, int workers,
                                                                        const std::vector<Intervention>& faults)
{
    auto all = std::make_shared<ActiveInterventions>(network, workers, false);
    for (const Intervention& fault : faults) {
        all->apply(fault, 0.0);
    }
    return all;
}

inline std::vector<std::uint64_t> activeIdsOf(const ActiveInterventions& faults)
{
    std::vector<std::uint64_t> ids;
    for (const InterventionInstance& each : faults.active()) {
        ids.push_back(each.id);
    }
    return ids;
}

/// Returns the commands that end all faults of a cluster and restart every crashed node.
inline std::vector<Intervention> recoveryFaults(int workers, bool server)
{
    Intervention good = faultOf(InterventionKind::network);
    good.latencyMs = good.jitterMs = good.bandwidthMbps = good.packetLoss = good.loss = 0.0;
    Intervention rejoinAll = faultOf(InterventionKind::rejoin);
    for (int worker = server ? kServerReplica : 0; worker < workers; ++worker) {
        rejoinAll.workers.push_back(worker);
    }
    return {faultOf(InterventionKind::heal), good, rejoinAll};
}

}  // namespace gossip::test

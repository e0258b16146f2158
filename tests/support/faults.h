// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/network/active_faults.h"

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

namespace gossip::test {

inline Fault faultOf(FaultKind kind, std::vector<int> workers = {}, double factor = 1.0)
{
    Fault fault;
    fault.kind = kind;
    fault.workers = std::move(workers);
    fault.factor = factor;
    return fault;
}

/// Returns the faults that are active after the given ones have been applied in order.
inline std::shared_ptr<const ActiveFaults> activeFaultsOf(const NetworkSpec& network, int workers,
                                                          const std::vector<Fault>& faults)
{
    auto all = std::make_shared<ActiveFaults>(network, workers, false);
    for (const Fault& fault : faults) {
        all->apply(fault, 0.0);
    }
    return all;
}

inline std::vector<std::uint64_t> activeIdsOf(const ActiveFaults& faults)
{
    std::vector<std::uint64_t> ids;
    for (const FaultInstance& each : faults.active()) {
        ids.push_back(each.id);
    }
    return ids;
}

/// Returns the commands that end all faults of a cluster and restart every crashed node.
inline std::vector<Fault> recoveryFaults(int workers, bool server)
{
    Fault good = faultOf(FaultKind::network);
    good.latencyMs = good.jitterMs = good.bandwidthMbps = good.packetLoss = good.loss = 0.0;
    Fault rejoinAll = faultOf(FaultKind::rejoin);
    for (int worker = server ? kServerReplica : 0; worker < workers; ++worker) {
        rejoinAll.workers.push_back(worker);
    }
    return {faultOf(FaultKind::heal), good, rejoinAll};
}

}  // namespace gossip::test

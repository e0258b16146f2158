// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/philox.h"
#include "engine/core/spec/intervention.h"

#include <array>

namespace gossip::test {

inline constexpr int kFaultWorkers = 8;

/// Returns a random fault for a cluster of kFaultWorkers workers. About half of the faults end after 1 to 21 s.
/// \param corrupts  also draw corrupt (Byzantine) and probability faults
/// \param server    the fault may also affect the server
inline Intervention randomFault(RandomStream& random, bool corrupts, bool server = false)
{
    Intervention fault;
    const int worker = int(random.below(kFaultWorkers + (server ? 1 : 0)));
    fault.kind =
        std::array{InterventionKind::crash, InterventionKind::rejoin,  InterventionKind::partition,
                   InterventionKind::heal,  InterventionKind::network, InterventionKind::link,
                   InterventionKind::slow,  InterventionKind::corrupt, InterventionKind::probability}[random.below(
            corrupts ? 9 : 7)];
    fault.workers = {worker == kFaultWorkers ? kServerReplica : worker};
    if (random.below(2) == 0) {
        fault.forS = 1.0 + 20.0 * random.uniform();
    }
    switch (fault.kind) {
    case InterventionKind::partition:
        fault.workers.clear();
        fault.groups = {{0, 1, 2, worker == 3 ? 3 : 4}};
        if (worker % 3 == 1) {
            fault.groups = {{0, 5}, {1, 2, worker == 4 ? 6 : 7}};  // The rest forms a third side.
        }
        break;
    case InterventionKind::heal:
        fault.workers.clear();
        break;
    case InterventionKind::network:
    case InterventionKind::link:
        fault.workers = fault.kind == InterventionKind::network ? std::vector<int>{} : fault.workers;
        fault.latencyMs = 5000.0 * random.uniform();
        fault.jitterMs = 2000.0 * random.uniform();
        fault.bandwidthMbps = 0.001 + 0.001 * random.uniform();
        fault.loss = 0.5 * random.uniform();
        fault.packetLoss = 0.2 * *fault.loss;
        break;
    case InterventionKind::slow:
        fault.factor = 4.0;
        break;
    case InterventionKind::probability:
        fault.probability = random.uniform();
        break;
    case InterventionKind::crash:
    case InterventionKind::rejoin:
    case InterventionKind::corrupt:
    case InterventionKind::dropout:
    case InterventionKind::site:
        break;
    }
    return fault;
}

}  // namespace gossip::test

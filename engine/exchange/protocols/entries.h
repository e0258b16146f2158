// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/registration.h"

#include <vector>

/// The built-in protocols: for each, its description and the factories for its instances.
namespace gossip::protocol {

std::vector<ProtocolEntry> gossipEntries();       ///< Gossip protocols without a global barrier.
std::vector<ProtocolEntry> synchronousEntries();  ///< Protocols that wait for all workers or all neighbors.
std::vector<ProtocolEntry> outerStepEntries();    ///< DiLoCo and related protocols.
std::vector<ProtocolEntry> serverEntries();       ///< Protocols with a central server.
std::vector<ProtocolEntry> referenceEntries();    ///< Baselines without communication.

inline ExpectedTraffic trafficOf(double count, double bytesPerMessage)
{
    return {count, count * bytesPerMessage};
}

/// Returns the traffic of one ring all-reduce every \p steps steps: each worker sends 2(M − 1) chunks of 1/M of the
/// model.
inline ExpectedTraffic ringAllReduceTraffic(const TrafficInputs& c, double steps)
{
    return trafficOf(2.0 * (c.workers - 1) / steps, c.modelBytes / c.workers);
}

}  // namespace gossip::protocol

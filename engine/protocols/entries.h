// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/protocols/catalog.h>
#include <gossip/protocols/protocol.h>
#include <gossip/spec/scenario.h>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

/// The protocol catalog: for each protocol, its description and the factories for its instances.
namespace gossip::protocol {

/// The inputs from which a protocol's expected traffic is computed.
struct TrafficInputs {
    const std::map<std::string, double>& parameters;  ///< All protocol parameters, including defaults.
    int workers;                                      ///< At least two.
    double neighbors;                                 ///< Mean number of out-neighbors in one round.
    double allNeighbors;                              ///< Mean number of out-neighbors over all rounds together.
    std::size_t modelParameters;
    double modelBytes;  ///< Size of one model on the wire.
    double stepS;       ///< Duration of a step [s]; 0 if unknown.
    /// Like `neighbors`, with each worker's count capped at the argument.
    std::function<double(double limit)> cappedNeighbors;
};

/// One registered protocol.
struct CatalogEntry {
    ProtocolInfo info;
    /// Returns the mean traffic of one worker step, without headers. Empty if the protocol never sends.
    std::function<ExpectedTraffic(const TrafficInputs&)> traffic;
    std::function<std::unique_ptr<Protocol>(const ProtocolSpec&, int workers)> make;
    /// Empty if there is no server.
    std::function<std::unique_ptr<Protocol>(const ProtocolSpec&, int workers)> makeServer = {};
    /// Overrides other scenario settings that the protocol's parameters determine. May be empty.
    std::function<void(Scenario&)> applyOverrides = {};
};

std::vector<CatalogEntry> gossipEntries();       ///< Gossip protocols without a global barrier.
std::vector<CatalogEntry> synchronousEntries();  ///< Protocols that wait for all workers or all neighbors.
std::vector<CatalogEntry> outerStepEntries();    ///< DiLoCo and related protocols.
std::vector<CatalogEntry> serverEntries();       ///< Protocols with a central server.
std::vector<CatalogEntry> referenceEntries();    ///< Baselines without communication.

/// Parameter descriptions shared by several protocols.
ParameterInfo exchangeProbability();
ParameterInfo localSteps(double defaultValue);
ParameterInfo fragmentCount(double defaultValue);
/// Returns \p own followed by the parameters of RobustAggregator.
std::vector<ParameterInfo> withRobustAggregation(std::vector<ParameterInfo> own);
/// Returns \p own followed by the parameters for clipping with a fixed radius. This is the only defense for protocols
/// that pass sums around a ring or along a tree, where one sender represents many workers and must not be outvoted.
std::vector<ParameterInfo> withClipping(std::vector<ParameterInfo> own);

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

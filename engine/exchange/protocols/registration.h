// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/core/spec/scenario.h"
#include "engine/exchange/protocols/catalog.h"
#include "engine/exchange/protocols/protocol.h"

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

/// Adds protocols to the catalog, so that scenarios and comparisons can name them like the built-in ones.
namespace gossip {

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

/// Everything that the engine needs to know of a protocol. The built-in protocols are described in the same way.
/// Threading: the functions may be called on several threads at once.
struct ProtocolEntry {
    ProtocolInfo info;
    /// Returns the mean traffic of one worker step, without headers. If empty, no traffic is predicted.
    std::function<ExpectedTraffic(const TrafficInputs&)> traffic;
    /// Creates one worker's instance, never null. The spec holds a value within range for each of `info.parameters`.
    std::function<std::unique_ptr<Protocol>(const ProtocolSpec&, int workers)> make;
    /// Creates the server's instance. Set if and only if `info.hasServer` is.
    std::function<std::unique_ptr<Protocol>(const ProtocolSpec&, int workers)> makeServer = {};
    /// Overrides other scenario settings that the protocol's parameters determine. May be empty.
    std::function<void(Scenario&)> applyOverrides = {};
};

/// Appends a protocol to the catalog of this process. Call it at the start of main().
///
/// The catalog closes when it is first read, whether by protocols() or findProtocol() or indirectly, for example by
/// parsing a scenario. It never changes afterwards, so pointers into it stay valid and reading it needs no lock.
///
/// Fails without changing anything if
/// - the id is taken, or is not 1 to 40 lowercase letters, digits and hyphens that begin with a letter (ids appear in
///   key paths and folder names);
/// - the label or `make` is missing, or `makeServer` does not agree with `info.hasServer`;
/// - a parameter's key is repeated, is one of the scenario's own (`id`, `timeout_s` and the keys of ProtocolOverrides)
///   or is not formed like an id with underscores for hyphens, or its default is out of range;
/// - the catalog is closed.
///
/// Threading: thread-safe.
Result<void> registerProtocol(ProtocolEntry entry);

/// Parameter descriptions that several protocols share. The engine itself reads the keys of exchangeProbability(),
/// withRobustAggregation() and withClipping(), so do not use those keys for anything else.
namespace protocol {

/// The parameter `probability`. Faults change it during a run through Protocol::setProbability().
ParameterInfo exchangeProbability();
/// The parameter `tau`: the number of local steps between two communication rounds.
ParameterInfo localSteps(double defaultValue);
/// Returns \p own followed by the parameters that configure NodeContext::robustify().
std::vector<ParameterInfo> withRobustAggregation(std::vector<ParameterInfo> own);
/// Returns \p own followed by the parameters for clipping with a fixed radius. This is the only defense for protocols
/// that pass sums around a ring or along a tree, where one sender represents many workers and must not be outvoted.
std::vector<ParameterInfo> withClipping(std::vector<ParameterInfo> own);

}  // namespace protocol

}  // namespace gossip

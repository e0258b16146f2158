// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/parameter_info.h"
#include "engine/core/spec/scenario.h"

#include <cstddef>
#include <string>
#include <vector>

/// Descriptions of the protocols that the engine offers, used by forms, help texts and `gossiplab-cli list`.
namespace gossip {

/// Broad category of a protocol. Charts give each family its own color.
enum class ProtocolFamily {
    gossip,      ///< Decentralized exchange between neighbors.
    allReduce,   ///< Global average after every step.
    localSgd,    ///< Periodic global average.
    server,      ///< Exchange through a central server.
    localOnly,   ///< Local training only, without communication.
    centralized  ///< One worker trains on all data, regardless of the scenario's worker count.
};

/// How the exchanges of a protocol drive the workers toward consensus, for predicting the rate of convergence.
enum class MixingModel {
    unpredicted,      ///< No prediction is available.
    pairs,            ///< Two workers move toward each other. No rate is predicted.
    neighbors,        ///< Every step applies the mixing matrix of the topology.
    neighborsInPart,  ///< The mixing matrix is one part of the update. Its gap applies, but no rate is predicted.
    pushes,  ///< With the exchange probability, a worker pushes to one uniformly chosen neighbor, using sum-weights.
    pushesInTurn  ///< Like `pushes`, but at regular intervals and to peers in turn. No rate is predicted.
};

/// Describes a communication protocol, its parameters and its defaults.
struct ProtocolInfo {
    std::string id;
    std::string label;        ///< Display name, marked with GOSSIP_TEXT.
    std::string help = {};    ///< Help text, marked with GOSSIP_TEXT.
    std::string source = {};  ///< The paper that defines the protocol.
    std::vector<ParameterInfo> parameters = {};
    bool followsTopology = true;  ///< False if the protocol decides by itself to which workers it sends.
    bool exchanges = true;        ///< False if no worker ever sends (local only and centralized).
    bool reliable = false;        ///< Lost messages are retransmitted unless the scenario says otherwise.
    bool barrier = false;         ///< Workers wait for each other in every round, until the timeout.
    bool hasServer = false;       ///< A server holds the output model.
    ProtocolFamily family = ProtocolFamily::gossip;
    MixingModel mixing = MixingModel::unpredicted;
    bool needsFixedLinks = false;  ///< Neighbors count rounds together, so the topology must not change with time.
    /// The workers share one model, of which they send slices or changes. They must therefore begin with equal models.
    bool sharesOneModel = false;
    /// Why the protocol cannot run on several nodes (GOSSIP_TEXT). Empty if it can.
    std::string singleNodeReason = {};

    /// Returns true if a worker waits for the others, or for a server, whenever it exchanges.
    [[nodiscard]] bool waitsInEveryRound() const { return barrier || hasServer || family == ProtocolFamily::allReduce; }
};

/// Returns the built-in protocols followed by the registered ones. The first call closes the catalog (see
/// registerProtocol()), so the list never changes and pointers into it stay valid.
/// Threading: thread-safe.
const std::vector<ProtocolInfo>& protocols();
/// Returns the element of protocols() with this id, or null.
const ProtocolInfo* findProtocol(const std::string& id);
/// The timeout of a scenario that sets none grows from this with the slowest link and the slowest worker [s].
inline constexpr double kLeastDefaultTimeoutS = 1.0;
/// Returns the timeout for waits in seconds, or the least default if the scenario sets none. 0 means no timeout.
double effectiveTimeout(const ProtocolSpec& spec);
/// Returns whether lost messages are retransmitted, using the protocol's default if \p delivery leaves it open.
bool isReliable(Delivery delivery, const ProtocolSpec& spec);
/// Returns true if the protocol's workers exchange models directly, without a server and without waiting for
/// each other in every round.
bool isGossip(const std::string& protocol);
/// The parameter by which a protocol that waits, or a centralized one, multiplies the batch size and the step time.
inline constexpr const char* kBatchMultipleKey = "batch_multiple";
/// Returns the value of kBatchMultipleKey, or 1 if the protocol has none.
int batchMultipleOf(const ProtocolSpec& spec);
/// Returns the step time of \p scenario with its batch multiple [ms].
double effectiveStepMs(const Scenario& scenario);
/// Returns the parameter that sets how much \p protocol exchanges, or null if it has none. It is a period in steps if
/// it is an integer, and otherwise a probability or a density.
const ParameterInfo* exchangeRateParameter(const std::string& protocol);
/// Returns how often a worker exchanges with the settings \p spec, per step and at the start of the run: the gossip
/// probability, the inverse of the period, 1 if it exchanges at every step, and 0 if it never does.
double exchangesPerStep(const ProtocolSpec& spec);

/// The mean traffic of one step of one worker.
struct ExpectedTraffic {
    double messages = 0.0;  ///< A fraction if the worker does not send at every step.
    double bytes = 0.0;     ///< The payload.
    /// For the memory check: how many of the worker's messages exist at the same time, and how many whole parameter
    /// arrays they amount to.
    double messagesAtOnce = messages;
    double modelsAtOnce = messagesAtOnce;

    /// Returns what the links carry for these messages; see messageTrafficBytes().
    [[nodiscard]] double trafficBytes(const NetworkSpec& network) const;
};

/// Returns the expected traffic without faults, at the initial exchange probability. Protocol parameters that the
/// scenario omits take their defaults.
/// \param modelParameters  The number of parameters of one model.
ExpectedTraffic expectedTraffic(const Scenario& scenario, std::size_t modelParameters);

/// Returns the bytes of all heartbeats in a run of \p scenario [bytes/s]. A simulation gives each replica a PC of its
/// own, up to the kMaxMembers that can join, and needs no heartbeats if its protocol never sends.
double heartbeatBytesPerS(const Scenario& scenario);

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/data/dataset.h>
#include <gossip/core/result.h>
#include <gossip/spec/scenario.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

/// Descriptions of the protocols, models and topologies that the engine offers, used by forms, help texts and
/// `gossiplab-cli list`.
namespace gossip {

/// Describes one parameter of a protocol or topology.
struct ParameterInfo {
    std::string key;  ///< JSON key inside `protocol` or `topology`
    double minimum = 0.0;
    double maximum = 1.0;
    double defaultValue = 0.0;
    bool integer = false;
    std::string unit;
    std::string label;  ///< Display name, marked with GOSSIP_TEXT.
    std::string help;   ///< Help text, marked with GOSSIP_TEXT.
    /// If not empty, the allowed JSON strings; the parameter's value is an index into this list.
    std::vector<std::string> choices = {};
    /// If not empty, the parameter applies only when the nearest preceding parameter with `choices` is set to one of
    /// these strings.
    std::vector<std::string> onlyFor = {};
};

/// Broad category of a protocol. Charts give each family its own color.
enum class ProtocolFamily {
    gossip,     ///< Decentralized exchange between neighbors.
    allReduce,  ///< Global average after every step.
    localSgd,   ///< Periodic global average.
    server,     ///< Exchange through a central server node.
    isolated,   ///< Local training only, without communication.
    pooled      ///< Centralized training: one worker trains on all data, regardless of the scenario's worker count.
};

/// How the exchanges of a protocol drive the workers toward consensus, for predicting the rate of convergence.
enum class MixingModel {
    unpredicted,  ///< No prediction is available.
    neighbors,    ///< Every step applies the mixing matrix of the topology.
    pushes  ///< With the exchange probability, a worker pushes to one uniformly chosen neighbor, using sum-weights.
};

/// Describes a communication protocol, its parameters and its defaults.
struct ProtocolInfo {
    std::string id;
    std::string label;   ///< Display name, marked with GOSSIP_TEXT.
    std::string help;    ///< Help text, marked with GOSSIP_TEXT.
    std::string source;  ///< The paper that defines the protocol.
    std::vector<ParameterInfo> parameters;
    bool exchanges = true;   ///< False if no worker ever sends (isolated and pooled).
    bool reliable = false;   ///< Lost messages are retransmitted unless the scenario says otherwise.
    bool barrier = false;    ///< Workers wait for each other indefinitely unless the scenario sets a timeout.
    bool hasServer = false;  ///< An extra node holds the output model.
    ProtocolFamily family = ProtocolFamily::gossip;
    MixingModel mixing = MixingModel::unpredicted;
    bool needsFixedLinks = false;  ///< Neighbors count rounds together, so the topology must not change with time.
    /// Sends slices of the flat parameter array, whose memory layout depends on the processor.
    bool sendsFragments = false;
    /// Why the protocol cannot run on several nodes (GOSSIP_TEXT). Empty if it can.
    std::string singleNodeReason = {};
};

/// Describes a built-in model.
struct ModelInfo {
    std::string id;
    std::string help;  ///< Help text, marked with GOSSIP_TEXT.
};

/// Describes a kind of topology and its parameters.
struct TopologyInfo {
    std::string id;
    std::string help;  ///< Help text, marked with GOSSIP_TEXT.
    std::vector<ParameterInfo> parameters = {};
    bool hasEdgeList = false;  ///< True if the links are given explicitly by the `edges` key.
};

const std::vector<ProtocolInfo>& protocols();
const std::vector<ModelInfo>& models();
const std::vector<TopologyInfo>& topologies();

const ProtocolInfo* findProtocol(const std::string& id);
const TopologyInfo* findTopology(const std::string& id);
/// Returns the timeout for waits in seconds, using the protocol's default if the scenario sets none. 0 means no
/// timeout.
double effectiveTimeout(const ProtocolSpec& spec);
/// Returns whether lost messages are retransmitted, using the protocol's default if \p delivery leaves it open.
bool isReliable(Delivery delivery, const ProtocolSpec& spec);
/// Returns the exchange probability at the start of a run, or nullopt if the protocol has none.
std::optional<double> initialExchangeProbability(const ProtocolSpec& spec);
bool isPooled(const ProtocolSpec& spec);
/// Returns the number of workers that train: the scenario's count, or 1 for centralized (pooled) training.
int effectiveWorkerCount(const Scenario& scenario);

/// Returns the layers of \p model adapted to the data; the last linear layer gets one unit per class. Fails if the
/// model does not fit the data, e.g. if a kernel is larger than its input.
Result<std::vector<LayerSpec>> resolveModel(const ModelSpec& model, const ImageShape& input, int classes);

/// Returns the shape of the network input for images of the given shape, after applying `training.augment.crop`. Fails
/// if the crop is larger than the images or another augmentation does not fit the cropped shape.
Result<ImageShape> networkInputShape(const AugmentSpec& augment, const ImageShape& images);

/// Returns the number of trainable parameters of a network with these layers.
std::size_t parameterCount(const std::vector<LayerSpec>& layers, const ImageShape& input);

/// Returns the versions of the engine and its compute libraries, e.g. "gossiplab 0.1.0, oneDNN 2.6.3, TBB 2021.8".
std::string versions();

}  // namespace gossip

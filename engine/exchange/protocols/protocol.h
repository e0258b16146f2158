// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/core/archive.h"
#include "engine/core/philox.h"
#include "engine/core/sum_weight.h"
#include "engine/exchange/protocols/worker_set.h"
#include "engine/exchange/topology/topology.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// \file
/// The interface for communication protocols, which decide what nodes send to each other and how received models are
/// combined.
///
/// To add a protocol, derive from Protocol and pass a ProtocolEntry to registerProtocol(). The engine creates one
/// instance per node and calls its hooks. A hook acts through the NodeContext that it is passed: it reads and writes
/// the node's parameters, sends an OutgoingMessage, starts timers, and suspends or resumes the worker. Messages arrive
/// as ModelMessage. engine/examples/custom_protocol.cpp is a short example.
///
/// Notation in this module: x is a worker's parameter vector, M the number of workers, η the learning rate, g the
/// gradient and w a sum-weight (the push-sum weight of a model).
namespace gossip {

struct ProtocolSpec;
struct Scenario;

/// Size on the wire of a sum-weight that accompanies parameters [bytes].
inline constexpr std::size_t kWeightBytes = 8;

/// The kind of payload in a message, as far as the engine needs to know.
enum class MessageContent : std::uint8_t {
    model,         ///< A complete model. A worker that is rejoining after a crash may restore its state from it.
    part,          ///< Values that are not a usable model on their own: a slice, a difference, a sum.
    headerOnly,    ///< No values; only the protocol-defined header fields.
    encoded,       ///< No values; bytes that the protocol has encoded itself, in `code`.
    stateRequest,  ///< No values; a rejoining worker asks for a model. Sent by the engine only.
};

/// Whether a lost message may be merged with another message of the same sender that is waiting for retransmission.
/// Merging bounds the sender's memory however long a network partition lasts.
enum class MergePolicy : std::uint8_t {
    never,     ///< Every message is retransmitted separately.
    byWeight,  ///< Sums w and w·x over all such messages of the sender; the result goes to the newest one's receiver.
    bySum,     ///< Sums the values of messages that have the same receiver.
};

/// The set of workers that take part in a collective average, as known to the sender of a message.
struct Membership {
    std::uint32_t version = 0;  ///< Increases with every change of the set.
    std::uint32_t rank = 0;     ///< Precedence of the sender's model state; the higher rank wins (see rankOf()).
    WorkerSet nodes;            ///< Never empty.

    /// Returns the rank of a model state shared by \p nodes. Larger groups rank higher; between groups of equal size,
    /// the one that contains worker 0 does.
    [[nodiscard]] static std::uint32_t rankOf(const WorkerSet& nodes);
    void serialize(Archive& archive, int nodeCount);
};

/// A message that a protocol passes to NodeContext::send(). It is meant for designated initializers:
///
///     context.send({.to = neighbor, .values = context.parameters()});
struct OutgoingMessage {
    int to = 0;                          ///< Node number of the receiver.
    std::span<const float> values = {};  ///< The payload, copied during send(). May be empty.
    SumWeight weight = {};               ///< Sum-weight that accompanies the values; zero if the protocol uses none.
    MessageContent content = MessageContent::model;
    std::uint8_t kind = 0;    ///< Protocol-defined message type; delivered unchanged.
    std::uint32_t round = 0;  ///< Protocol-defined, usually the communication round.
    std::uint32_t tag = 0;    ///< Protocol-defined extra value.
    std::size_t offset = 0;   ///< Index in the parameter array at which `values` begin.
    /// Payload size on the wire. By default, the size of the values or the code, plus kWeightBytes for a weight.
    std::optional<std::size_t> bytes = {};
    bool exact = false;             ///< If true, the scenario's lossy compression is not applied to the values.
    double deliveryTimeoutS = 0.0;  ///< Reliable delivery stops retransmitting after this time [s]; 0 means never.
    /// Merging is allowed only for whole arrays without a delivery timeout.
    MergePolicy mergePolicy = MergePolicy::never;
    std::shared_ptr<const Membership> members = {};  ///< Optional group membership; delivered unchanged.
    /// The payload of MessageContent::encoded, which all receivers share: at most four bytes per parameter, or 4 KiB if
    /// that is more. It is neither compressed nor corrupted; see NodeContext::applyCorruption().
    std::shared_ptr<const std::string> code = {};
};

/// A message in transit or just delivered. It owns a copy of the values, taken when it was sent. The fields that it
/// shares with OutgoingMessage have the same meaning; the engine fills in the rest.
struct ModelMessage {
    int from = 0;
    int to = 0;
    /// A full-size array of which only values() is valid; null if the message carries no values.
    ArrayPool::PooledArray parameters;
    std::size_t offset = 0;  ///< Index of the first valid value in `parameters`.
    std::size_t count = 0;   ///< Number of valid values.
    SumWeight weight;
    MessageContent content = MessageContent::model;
    std::uint8_t kind = 0;
    std::uint32_t round = 0;
    std::uint32_t tag = 0;
    MergePolicy mergePolicy = MergePolicy::never;
    std::shared_ptr<const Membership> members;
    std::shared_ptr<const std::string> code;
    std::size_t payloadBytes = 0;  ///< Size on the wire without the header.
    std::uint64_t senderStep = 0;  ///< Number of local steps that the sender had completed.
    /// The sender's crash count; pending retransmissions are dropped when it crashes.
    std::uint64_t senderIncarnation = 0;
    std::uint64_t id = 0;    ///< Assigned at each transmission attempt.
    double sentS = 0.0;      ///< Time of the latest attempt [s].
    double deadlineS = 0.0;  ///< No retransmission after this time [s]; 0 means no deadline.
    double retryS = 0.0;     ///< Base delay before the next attempt [s].
    std::uint32_t attempts = 0;

    /// Returns the values that the message carries, or an empty span.
    [[nodiscard]] std::span<const float> values() const
    {
        return parameters ? std::span<const float>(*parameters).subspan(offset, count) : std::span<const float>();
    }

    /// Returns true if the message carries a complete parameter array.
    [[nodiscard]] bool isWhole() const { return parameters && count == parameters->size(); }

    /// Merges another message of the same kind and sender into this one, according to `mergePolicy`.
    void merge(const ModelMessage& other);
    /// \param nodes  Number of nodes, used to validate node numbers.
    void serialize(Archive& archive, int nodes);
};

/// A mutable view of parameters received from another node, as input to robust aggregation (NodeContext::robustify()).
struct ReceivedModel {
    int from = 0;
    std::span<float> values;
    std::size_t offset = 0;  ///< Index in the parameter array at which `values` begin.
    SumWeight weight = {};
    std::uint32_t modelCount = 1;  ///< Number of models of which `values` is the sum.
};

/// Callback that receives a sum-weight and the parameters to which it belongs.
using WeightVisitor = std::function<void(const SumWeight& weight, std::span<const float> x)>;

/// The reason why sum-weight left the live workers: its message was lost or rejected, or its holder crashed or
/// diverged.
enum class WeightLoss { lost, rejected, dead };

/// Accounts for the sum-weight that no live worker holds, so that Σ w + ledger = 1 at all times.
/// Threading: thread-safe.
class WeightLedger {
public:
    virtual ~WeightLedger() = default;
    /// Records that \p weight has left the system. \p x holds the parameters to which it belonged and is valid only
    /// during the call.
    virtual void add(WeightLoss reason, const SumWeight& weight, std::span<const float> x) = 0;
    /// Reverses add() for a crashed worker that restarts from its own state because it found no peer.
    virtual void restore(const SumWeight& weight, std::span<const float> x) = 0;
    virtual void serialize(Archive& archive) = 0;
};

/// The cumulative change that neighbor mixing has made to one worker's parameters. It is tracked when a timeout lets
/// workers skip neighbors. What one worker gains its neighbors lose, so the changes sum to zero over all workers unless
/// a neighbor was skipped.
struct MixingBalance {
    FlatArray change;                ///< Total change of the parameters; empty if it is not tracked.
    std::uint64_t skippedCount = 0;  ///< Number of times that a neighbor was skipped.

    /// Call begin() before and end() after any code that mixes into \p x.
    void begin(std::span<const float> x);
    void end(std::span<const float> x);
    void serialize(Archive& archive);
};

/// A worker's models at its last two synchronization points. A model that the worker does not have is empty.
struct SynchronizedModels {
    std::uint32_t round = 0;  ///< Counts the synchronization points up to `latest`.
    std::span<const float> latest;
    std::span<const float> previous;
};

/// A protocol's access to its own node and to the network; the engine implements it. Valid only during the call that
/// passes it; that call holds the node's lock, so the protocol needs none.
///
/// The parameters may be written in Protocol::mix() and Protocol::afterStep(), whenever isStepping() is false (for
/// example while the worker is suspended), and by a server at any time. During a step another thread reads the gradient
/// point, so the parameters may be written only if Protocol::gradientPoint() returned a separate copy.
///
/// A node number that does not exist, or a message that breaks the rules of send(), is a programming error: the engine
/// prints what is wrong and aborts the process.
class NodeContext {
public:
    static constexpr std::size_t kMaxInFlight = 2;  ///< Per receiver: one message on the link and one queued behind it.

    virtual ~NodeContext() = default;
    /// Returns this node's number: 0 … workers() − 1 for a worker, workers() for the server.
    [[nodiscard]] virtual int id() const = 0;
    /// Returns the number of workers, including crashed ones and excluding the server.
    [[nodiscard]] virtual int workers() const = 0;
    /// Returns the time of this call on the run's clock (simulated or live) [s].
    [[nodiscard]] virtual double nowS() const = 0;
    /// Returns the node's flat parameter array, including padding. See the class comment for when it may be written.
    [[nodiscard]] virtual std::span<float> parameters() = 0;
    /// Returns the number of actual parameters. The array also contains padding, which is zero on every node.
    [[nodiscard]] virtual std::size_t parameterCount() const = 0;
    /// Returns the run's seed, for random draws on which all workers must agree.
    [[nodiscard]] virtual std::uint64_t seed() const = 0;
    /// Returns this node's random stream for exchange decisions. It is saved in checkpoints; use it to keep runs
    /// reproducible.
    [[nodiscard]] virtual RandomStream& random() = 0;
    /// Returns the nodes to which the topology lets this worker send at its current step, whether or not they are
    /// reachable.
    [[nodiscard]] virtual Neighbors neighbors() const = 0;
    /// Returns the current communication graph, which a scenario may change during the run.
    [[nodiscard]] virtual const Topology& topology() const = 0;
    /// Returns true if \p node is alive and not separated from this node by a network partition. The model assumes that
    /// a failed connection is detected immediately.
    [[nodiscard]] virtual bool canReach(int node) const = 0;
    /// Returns the ledger in which protocols with sum-weights record the weight that they lose or regain.
    [[nodiscard]] virtual WeightLedger& ledger() = 0;
    /// Returns how long the node's uplink remains busy with messages already sent [s].
    [[nodiscard]] virtual double uplinkBusyS() const = 0;
    /// Returns the size that a message would have on the wire, including its header [bytes].
    [[nodiscard]] virtual std::size_t wireSize(const OutgoingMessage& outgoing) const = 0;
    /// Copies the message and returns immediately. The copy is handed to the network after the hook returns and is
    /// later delivered, lost or rejected. The scenario's compression and any corruption fault of this node are applied
    /// to the copy.
    ///
    /// The values must fit into the parameter array at their offset. A message with MessageContent::model or with a
    /// merge policy must carry the whole array.
    virtual void send(const OutgoingMessage& outgoing) = 0;
    /// Applies this node's corruption fault, if it has one, to values that the protocol is about to encode itself.
    virtual void applyCorruption(std::span<float> values) = 0;
    /// Returns the number of this node's messages that occupy a bandwidth-limited link, or are queued for one or for
    /// the server.
    [[nodiscard]] virtual int messagesInFlight() const = 0;
    /// Returns true if the link has capacity for one more message to each of \p receivers nodes. Check this before
    /// starting an exchange: every queued message holds a copy of the parameters, so memory would otherwise grow
    /// without bound on slow links. Protocols that wait indefinitely for everything they send need not check.
    [[nodiscard]] bool linkIsFree(std::size_t receivers = 1) const
    {
        return std::size_t(messagesInFlight()) < kMaxInFlight * receivers;
    }
    /// Applies the scenario's RobustAggregator (the defense against Byzantine senders) to received values, in place.
    /// Call it before mixing them into \p own, which must have the same length.
    virtual void robustify(const ReceivedModel& received, std::span<const float> own) = 0;
    /// Overload for the values in a message. Does nothing if the message carries none.
    /// \param modelCount  Number of models of which the values are the sum.
    void robustify(ModelMessage& message, std::span<const float> own, std::uint32_t modelCount = 1)
    {
        if (message.parameters) {
            robustify({message.from, std::span(*message.parameters).subspan(message.offset, message.count),
                       message.offset, message.weight, modelCount},
                      own);
        }
    }
    /// Returns false if robustify() does nothing, so that callers can skip preparing its input.
    [[nodiscard]] virtual bool hasRobustAggregator() const = 0;
    /// Records that a received model is being mixed in, for the staleness metric.
    /// \param senderStep  The message's ModelMessage::senderStep.
    /// \param share  Weight of that model in the result.
    virtual void recordMix(int from, std::uint64_t senderStep, double share) = 0;

    /// Prevents the worker from starting another step until resume() or a crash. It does not block; messages and timers
    /// are still delivered.
    virtual void suspend() = 0;
    /// Lets a suspended worker step again. Does nothing if it is not suspended.
    virtual void resume() = 0;
    /// Returns true while a step is in progress, that is, after Protocol::mix() and before Protocol::afterStep().
    [[nodiscard]] virtual bool isStepping() const = 0;
    /// Schedules a call of Protocol::onTimer() in \p delayS seconds, unless the node crashes first. Timers cannot be
    /// canceled; use \p token to recognize obsolete ones.
    virtual void startTimer(double delayS, std::uint32_t token) = 0;
};

/// A communication protocol: decides what a node sends, to which nodes and when, and how it combines what it receives.
/// There is one instance per node, and the same class runs unchanged on the simulated clock, the live clock and a real
/// cluster. Every hook has a default; the base class itself never communicates.
///
/// Each training step of a worker runs in this order:
/// 1. mix() combines received models with the parameters.
/// 2. gradientPoint() selects where the gradient is evaluated.
/// 3. The gradient is computed without the node's lock, so receive(), onRejected(), onTimer() and sendState() may be
/// called meanwhile.
/// 4. The optimizer updates the current parameters.
/// 5. afterStep() may send messages or suspend the worker.
///
/// A server never steps; it only reacts to messages and timers.
///
/// When a node crashes or diverges, onCrash() is called and the step in progress is dropped. When it rejoins, the
/// engine asks its peers one at a time, and a peer replies in sendState(). The first complete model that arrives is
/// passed to restoreState(). If no peer replies, onRestart() is called instead.
///
/// For reproducible runs, take time and random numbers only from the NodeContext, and list all mutable state in
/// serialize().
///
/// Threading: hooks may be called on any engine thread, but calls for the same node never overlap. A hook must not
/// block; to wait, use NodeContext::suspend().
class Protocol {
public:
    virtual ~Protocol() = default;

    /// Called at the start of a step, before the parameters are frozen for the gradient. Mixes pending messages into
    /// the parameters.
    virtual void mix(NodeContext&) {}
    /// Called at the end of a step, after the optimizer update. This is where most protocols send.
    virtual void afterStep(NodeContext&) {}
    /// Validates a message from another process: returns true if this protocol could have sent it. Other messages never
    /// reach receive(). The default accepts only complete parameter arrays, so override it if the protocol sends slices
    /// or header-only messages.
    /// \param size  Length of the parameter array.
    [[nodiscard]] virtual bool isValidMessage(const ModelMessage& message, std::size_t /*size*/) const
    {
        return message.isWhole();
    }
    /// Called when a message arrives at a live node; its values are all finite. This can happen during a step (see
    /// NodeContext::isStepping()), in which case most protocols keep the message until mix(). Late replies to an
    /// earlier rejoin also arrive here.
    virtual void receive(NodeContext&, ModelMessage) {}
    /// Called on a rejoining node with the first complete model that reaches it. The default copies the parameters.
    virtual void restoreState(NodeContext& context, const ModelMessage& message);
    /// Called when a rejoining node asks for a model. Should send this node's parameters to it as
    /// MessageContent::model. The default sends nothing, so the rejoining node times out and asks its next peer.
    virtual void sendState(NodeContext&, int /*rejoiner*/) {}
    /// Offers back one of this node's own messages that is known never to have reached another process, so that its
    /// sum-weight can be kept.
    /// \return False if the protocol does not take it, in which case it counts as lost.
    virtual bool reclaim(ModelMessage&) { return false; }
    /// Called when the node crashes or diverges. Should discard pending messages and waits, and record any sum-weight
    /// held in the ledger. Messages sent from this hook are discarded.
    virtual void onCrash(NodeContext&) {}
    /// Called instead of restoreState() when a rejoining node gets no model from a peer and continues from its own last
    /// parameters.
    virtual void onRestart(NodeContext&) {}
    /// Called instead of receive() for a message with non-finite values, which the engine has already counted and
    /// logged. Override it if the worker might be waiting for that message.
    virtual void onRejected(NodeContext&, ModelMessage) {}
    /// Called when a timer set with NodeContext::startTimer() expires.
    virtual void onTimer(NodeContext&, std::uint32_t /*token*/) {}
    /// Returns the point at which the next gradient is evaluated, by default the parameters \p x. Called after mix();
    /// the returned values must stay valid and unchanged until afterStep().
    virtual std::span<const float> gradientPoint(std::span<const float> x) { return x; }
    /// Sets the exchange probability, effective from the next step. May be called repeatedly with the same value.
    virtual void setProbability(double) {}

    /// Returns the number of received models that have not been mixed in yet (the inbox size in the metrics).
    [[nodiscard]] virtual int pendingModelCount() const { return 0; }
    /// Returns this node's sum-weight, or nullopt if the protocol uses none.
    [[nodiscard]] virtual std::optional<SumWeight> sumWeight() const { return std::nullopt; }
    /// Calls the visitor with each sum-weight in the inbox and its parameters, as part of the invariant Σ w = 1.
    /// Protocols without sum-weights instead pass the corrections that are still to be added to the parameters, with
    /// weight 1.
    virtual void visitPending(const WeightVisitor&) const {}
    /// Returns the mixing balance of a protocol in which neighbors wait for each other, or null.
    [[nodiscard]] virtual const MixingBalance* mixingBalance() const { return nullptr; }
    /// Override this if the workers synchronize after every step, so that their parameters differ only while a round is
    /// in progress. The engine then measures and exports these models instead of the parameters.
    [[nodiscard]] virtual std::optional<SynchronizedModels> synchronizedModels() const { return std::nullopt; }
    /// Returns the current exchange probability, or nullopt if the protocol has none.
    [[nodiscard]] virtual std::optional<double> probability() const { return std::nullopt; }

    /// Saves or loads, for a checkpoint, all state that does not follow from the scenario; see Archive for an example.
    /// It is loaded into a new instance of the same scenario, from a file that may be damaged, so give bounds for every
    /// value that is used as an index. No gradient is being computed during the call, but on the simulated clock a step
    /// may be open (after mix() and before afterStep()).
    virtual void serialize(Archive&) {}
};

/// Returns a uniformly random neighbor, or nullopt if the worker has none.
std::optional<int> randomNeighbor(NodeContext& context);
/// Returns this worker and all other workers that it can currently reach.
WorkerSet reachableWorkers(const NodeContext& context);

/// Overrides the settings of a resolved scenario that the protocol's parameters determine, such as momentum.
void applyProtocolOverrides(Scenario& scenario);
/// Creates one worker's instance of a registered protocol. \p spec must be resolved (every parameter present).
std::unique_ptr<Protocol> makeProtocol(const ProtocolSpec& spec, int workers);
/// Creates the server's instance, or returns null if the protocol has no server.
std::unique_ptr<Protocol> makeServer(const ProtocolSpec& spec, int workers);

}  // namespace gossip

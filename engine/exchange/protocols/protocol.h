// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/options.h"
#include "engine/exchange/protocols/worker.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <stdexcept>
#include <utility>
#include <vector>

namespace gossip {

struct Scenario;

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
    /// If false, the parameters in between are only intermediate results, and do not count for the consensus distance.
    bool hasLocalSteps = true;
};

/// The part of a protocol's state that the metrics and the accounting of sum-weights read. The pointers and spans are
/// valid until the protocol's next hook.
struct ProtocolState {
    int inbox = 0;  ///< Number of received models that have not been mixed in yet.
    /// The worker's sum-weight, if the protocol uses them. It must then handle the notices that mention weight.
    std::optional<SumWeight> weight = {};
    std::optional<double> probability = {};  ///< The current exchange probability, if the protocol has one.
    /// Kept messages that hold part of a conserved sum. A protocol with sum-weights must list every message that it has
    /// not mixed in yet, or its share of Σ w and Σ w·x is missing from the accounts. Any other protocol lists only
    /// corrections that are still to be added to x, and so belong to Σ x (see PairExchange). Most have none.
    std::vector<const Message*> conserved = {};
    /// Needed only if neighbors mix in common rounds, and a timeout lets a worker skip one (see NeighborRounds). The
    /// engine reports from it how far that has shifted the global mean. It has no effect on training.
    const MixingBalance* balance = nullptr;
    /// If set, the engine scores and exports these models instead of the parameters. It is for protocols that
    /// return to a shared model after local steps. Either all workers set it at all times, or none does.
    std::optional<SynchronizedModels> synchronized = {};
    bool ruleGotMessages = false;   ///< True once the user's rule has been handed a message.
    bool ruleChangedModel = false;  ///< True once the user's rule has given x another value.
};

/// Something that has happened to a worker, other than a step or a usable message. In response to `crashed`,
/// `returned`, `probabilitySet` and `driftEnded`, a protocol can only update its own state: whatever it sends or
/// schedules is discarded.
struct Notice {
    enum Kind {
        timer,     ///< The timer with `token` has expired.
        rejected,  ///< `message` has non-finite values and has been logged. The worker may be waiting for it.
        /// The worker runs again, with the sum-weight `weight`. Its parameters are those of `message`, which a peer has
        /// sent. If no peer replied, `message` is null and they are its own last ones.
        rejoined,
        /// The worker has crashed or diverged, and its step in progress is dropped. Discard pending messages, waits and
        /// all sum-weight, which the engine has already written off.
        crashed,
        /// `message` brings back sum-weight that the worker could not deliver. Treat it like a received message, or
        /// the weight is lost. Only protocols with ProtocolState::weight get this notice.
        returned,
        /// Use `probability` as the exchange probability from now on; it may be the same as before. Only protocols with
        /// the key `probability` get this notice.
        probabilitySet,
        driftEnded,  ///< A corruption fault has ended, during which the worker's model drifted from the others.
    };
    Kind kind;
    Message* message = nullptr;  ///< The protocol may move from it.
    std::uint32_t token = 0;
    SumWeight weight = {};
    double probability = 0.0;
};

/// Ends the run with an error for the user. A protocol may throw it from its constructor, Protocol::beforeStep(),
/// Protocol::afterStep() and Protocol::serialize().
struct ProtocolFailure : std::runtime_error {
    explicit ProtocolFailure(Error why) : std::runtime_error(why.str()), error(std::move(why)) {}

    Error error;
};

/// A communication protocol: decides what a worker sends, to which workers and when, and how it combines what it
/// receives. There is one instance per worker, and the same class runs unchanged on the simulated clock, the live clock
/// and real PCs. To add one, derive from this class and see registration.h; app/examples/custom_protocol.cpp is a
/// short example.
///
/// A step consists of beforeStep(), the gradient, the optimizer's update of the current parameters, and afterStep().
/// The gradient is computed without the worker's lock, so the other hooks may be called meanwhile. A server never
/// steps.
///
/// For reproducible runs, take time and random numbers only from the Worker.
///
/// Notation in this module: x is a worker's parameter vector, M the number of workers, η the learning rate, g the
/// gradient and w a sum-weight (the push-sum weight of a model). In a "matrix form", X and G have one row of parameters
/// or of the gradient per replica, an exchange is X ← K X, and e_i is the i-th unit vector.
///
/// Threading: hooks may be called on any engine thread, but calls for the same worker never overlap. A hook must not
/// block; use Worker::wait().
class Protocol {
public:
    /// A protocol with scenario keys hides this struct with its own; see OptionKeys.
    struct Options {
        void describe(OptionKeys&) {}
    };
    /// A protocol whose messages have a header hides this list with its own; see MessageHeader.
    using Headers = HeaderTypes<>;
    virtual ~Protocol() = default;

    /// This is where most protocols mix pending messages into the parameters.
    virtual void beforeStep(Worker&) {}
    /// This is where most protocols send.
    virtual void afterStep(Worker&) {}
    /// Returns true if this protocol could have sent a message that came from another PC; others are dropped. The
    /// header is already within its bounds. Override this if the protocol sends anything but complete parameter arrays.
    /// \param size  Length of the parameter array.
    [[nodiscard]] virtual bool accepts(const Message& message, std::size_t /*size*/) const { return message.isWhole(); }
    /// Called when a message arrives at a live worker; its values are all finite. This can happen during a step, in
    /// which case most protocols keep the message until beforeStep(). Late results of sendState() also arrive here.
    virtual void receive(Worker&, Message) {}
    /// A protocol that keeps messages or waits should at least handle Notice::crashed.
    virtual void handle(Worker&, const Notice&) {}
    /// Answers a rejoining worker, which adopts the first MessageContent::model that reaches it. Override this to send
    /// a round or a sum-weight along.
    virtual void sendState(Worker& worker, int rejoiner)
    {
        worker.send({.to = rejoiner, .values = worker.parameters()});
    }
    /// Returns true if only the model that the workers share after each round is to enter the running average. The
    /// protocol then calls Worker::seeSharedModel(), and the engine does not add the worker's own models.
    [[nodiscard]] virtual bool averagesOnlySharedModels(const RunConstants&) const { return false; }
    /// A protocol that decides by itself without which workers it goes on returns the others, its own among them. The
    /// next step's loss allows for that. With null, the engine decides from the heartbeats.
    [[nodiscard]] virtual const WorkerSet* presentWorkers() const { return nullptr; }
    /// A protocol that has sum-weights, an exchange probability or an inbox reports them here.
    [[nodiscard]] virtual ProtocolState state() const { return {}; }
    /// Saves or loads, for a checkpoint, all state that does not follow from the scenario; see Archive for an example.
    /// It is loaded into a new instance of the same scenario, from a file that may be damaged, so give bounds for every
    /// value that is used as an index. No gradient is being computed during the call, but on the simulated clock a step
    /// may be open (after beforeStep() and before afterStep()).
    virtual void serialize(Archive& archive) = 0;
};

/// Changes the settings of a resolved scenario that the protocol's parameters determine, such as momentum.
void adaptToProtocol(Scenario& scenario);
/// Returns the Protocol::Headers of a registered protocol.
std::span<const HeaderType* const> headerTypesOf(const ProtocolSpec& spec);
/// Creates one worker's instance of a registered protocol.
std::unique_ptr<Protocol> makeProtocol(const ProtocolSpec& spec, int workers);
/// Creates the server's instance, or returns null if the protocol has no server.
std::unique_ptr<Protocol> makeServer(const ProtocolSpec& spec, int workers);

}  // namespace gossip

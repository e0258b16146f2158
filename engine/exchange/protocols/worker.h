// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/philox.h"
#include "engine/core/spec/network_spec.h"
#include "engine/exchange/protocols/message.h"
#include "engine/exchange/protocols/running_average.h"
#include "engine/exchange/topology/topology.h"

#include <atomic>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>

namespace gossip {

struct Scenario;

/// The values that are the same for all workers throughout a run.
struct RunConstants {
    int workers = 1;                 ///< Including crashed ones and excluding the server.
    std::size_t parameterCount = 0;  ///< The length of the parameter array.
    std::size_t modelBytes = 0;      ///< Size of one model on the wire, without the header.
    NetworkSpec network = {};        ///< The modeled network without faults.
    bool isDistributed = false;      ///< True if messages also cross a real network, whose speed is unknown.
    double stepS = 0.0;              ///< Duration of a step [s]; 0 if unknown.
    bool hasIidData = false;         ///< True if all workers draw their samples from the same mix.
    double payloadScale = 1.0;  ///< The factor by which `network.model_mb` enlarges payloads. `modelBytes` includes it.
    int patience = 1;           ///< The timeouts for which a round of all workers waits for one that is still in touch.

    /// Returns the size on the wire of a payload whose real size is \p bytes.
    [[nodiscard]] std::size_t chargedBytes(std::size_t bytes) const
    {
        return std::size_t(std::llround(payloadScale * double(bytes)));
    }
};

/// Returns the constants of a run of \p scenario, to which adaptToProtocol() must have been applied.
RunConstants runConstantsOf(const Scenario& scenario, std::size_t parameterCount);

/// A worker's optimizer, for a protocol that combines the workers' gradients before they are applied. Use it only
/// between steps.
class WorkerOptimizer {
public:
    /// Makes the next step compute its gradient without clipping or applying it. The learning rate is then that of one
    /// step with the combined batch of all workers.
    virtual void deferUpdate() = 0;
    /// Returns the gradient of the latest deferred step. It is as long as the parameters, and may be changed.
    [[nodiscard]] virtual std::span<float> gradient() = 0;
    [[nodiscard]] virtual float learningRate() const = 0;  ///< Of the latest step.
    /// Clips gradient() and updates \p x with it.
    virtual void applyDeferred(std::span<float> x, float learningRate) = 0;
    /// Clears the momentum, or the moments of AdamW.
    virtual void reset() = 0;

protected:
    ~WorkerOptimizer() = default;
};

/// A protocol's access to its own worker, or to the server, and to the network. Valid only during the call that passes
/// it; that call holds the worker's lock, so the protocol needs none.
///
/// The parameters may be written whenever isStepping() is false, which includes Protocol::beforeStep() and
/// Protocol::afterStep(). During a step another thread reads them, unless setGradientPoint() has given it a copy.
///
/// A replica number that does not exist, or breaking the rules of send() or the lengths of setGradientPoint(), is a
/// programming error: the engine prints what is wrong and aborts the process.
class Worker {
public:
    /// Returns this replica's number: 0 … workers() − 1 for a worker, workers() for the server.
    [[nodiscard]] int id() const { return m_parts.id; }
    [[nodiscard]] const RunConstants& run() const { return *m_parts.run; }
    [[nodiscard]] int workers() const { return run().workers; }
    /// Returns the longest wait for other workers [s], which can change with the network. 0 means no limit.
    [[nodiscard]] double timeoutS() const { return m_parts.timeoutS; }
    /// Returns the time of this call on the run's clock (simulated or live) [s].
    [[nodiscard]] double nowS() const { return m_parts.nowS; }
    /// Returns this worker's random stream for exchange decisions, which is saved in checkpoints.
    [[nodiscard]] RandomStream& random() { return *m_parts.random; }

    // --- The model ---

    /// Returns the flat parameter array x.
    [[nodiscard]] std::span<float> parameters() { return *m_parts.x; }
    /// Returns true after Protocol::beforeStep() and before Protocol::afterStep().
    [[nodiscard]] bool isStepping() const { return *m_parts.isStepping; }
    /// Makes the next step take its gradient at point + factor · shift instead of x. The engine keeps the result in an
    /// array of its own. Call it only between steps, with arrays as long as x; \p shift may also be empty.
    virtual void setGradientPoint(std::span<const float> point, std::span<const float> shift = {},
                                  float factor = 1.0F) = 0;
    /// Returns null for the server and in workloads without gradients.
    [[nodiscard]] virtual WorkerOptimizer* optimizer() = 0;
    /// Returns null if the scenario asks for none. The engine adds the worker's own model after each step, and the
    /// protocol adds those models of its peers that it trusts.
    [[nodiscard]] virtual RunningAverage* runningAverage() = 0;

    // --- Sending ---

    /// Returns the current communication graph, which a scenario may change during the run.
    [[nodiscard]] const Topology& topology() const { return *m_parts.topology; }
    /// Returns the workers to which the topology lets this one send at its current step, reachable or not.
    [[nodiscard]] Neighbors neighbors() const { return topology().out(id(), *m_parts.steps); }
    /// Returns true if \p replica is alive and not separated from this worker. A crash and a partition are noticed at
    /// once, a dropout after kSilenceS, and a cut link when it has outlasted timeoutS().
    [[nodiscard]] virtual bool canReach(int replica) const = 0;
    /// Returns true if a dropout has lasted so long that this worker has given \p replica up.
    [[nodiscard]] virtual bool hasFallenSilent(int replica) const = 0;
    /// Returns when \p replica said goodbye, if it is off since and this worker could hear that. A real PC does so when
    /// it leaves the run, and a simulated one when it is switched off. One that crashes says nothing.
    [[nodiscard]] virtual std::optional<double> goodbyeS(int replica) const = 0;
    /// Returns this worker and others that it can reach, all of which can also reach each other and get the same set.
    [[nodiscard]] virtual WorkerSet mutuallyReachableWorkers() const = 0;
    /// Returns how many times as often as the others this worker must push to send as much as it receives. It is 1,
    /// except on a real PC that is the only one that some others can reach, as behind firewalls.
    [[nodiscard]] virtual double pushFactor() const = 0;
    /// Returns true unless two messages for each of \p receivers replicas already wait to be sent. Check this before
    /// starting an exchange: every queued message holds a copy of the parameters, so memory would otherwise grow
    /// without bound on slow links. Protocols that wait indefinitely for everything they send need not check. Each call
    /// counts as an attempt to send in the run's diagnostics.
    [[nodiscard]] virtual bool linkIsFree(std::size_t receivers = 1) const = 0;
    /// Like linkIsFree(), for a model to one known \p receiver. A full uplink is not in the way if that is at the
    /// worker's own site. In training, the link also counts as busy if the model would queue for kMaxModelWaitS.
    [[nodiscard]] virtual bool linkIsFreeTo(int receiver, std::size_t receivers = 1) const = 0;
    /// Returns how long the uplink remains busy with messages already sent [s].
    [[nodiscard]] virtual double uplinkBusyS() const = 0;
    /// Returns how many messages with values exist in this process, in transit or kept by any protocol.
    [[nodiscard]] virtual std::size_t messagesInMemory() const = 0;
    /// Copies the message and returns immediately. The copy is handed to the network after the hook returns and is
    /// later delivered, lost or rejected. The scenario's compression and any corruption fault of this replica are
    /// applied to the copy.
    ///
    /// The values must fit into the parameter array at their offset. A message with MessageContent::model or with a
    /// merge policy must carry the whole array. The type of a header must be in Protocol::Headers.
    virtual void send(const OutgoingMessage& outgoing) = 0;
    /// Applies this replica's corruption fault, if it has one, to values that the protocol is about to encode itself.
    virtual void applyCorruption(std::span<float> values) = 0;

    // --- Receiving ---

    /// Mixes the message's values v into the parameters, x ← x + share (v − x), and calls recordMix(). Aborts during a
    /// step.
    void mix(const Message& message, double share);
    /// Adds the whole model of another replica to runningAverage(), if there is one.
    void seePeerModel(std::span<const float> model);
    /// Adds the parameters to runningAverage(), if there is one, as the result of a round; see
    /// Protocol::averagesOnlySharedModels().
    void seeSharedModel();
    /// Records the staleness of a model that the protocol mixes in by a rule of its own. Staleness is the number of
    /// steps that the sender has taken since it sent the model.
    /// \param share  Weight that the model has in the result.
    virtual void recordMix(int from, std::uint64_t senderStep, double share) = 0;
    /// Records a completed exchange that has no single sender and no staleness: a round's mean, or a server's reply.
    virtual void recordSharedMix() = 0;

    // --- Waiting ---

    /// Keeps the worker from starting another step until resume() or a crash. It does not block; messages and timers
    /// are still delivered.
    /// \param timeoutToken  If given, and the run has a timeout, a timer with this token expires after timeoutS().
    virtual void wait(std::optional<std::uint32_t> timeoutToken = {}) = 0;
    /// Lets a waiting worker step again. Does nothing if it is not waiting.
    virtual void resume() = 0;
    /// Schedules a Notice::timer in \p delayS seconds, unless the worker crashes first. Timers cannot be canceled; use
    /// \p token to recognize obsolete ones.
    virtual void startTimer(double delayS, std::uint32_t token) = 0;

    // --- Diagnostics ---

    /// Shows the user one line of UTF-8 as an event of the run. Events are never dropped, so limit their number.
    virtual void print(const std::string& line) = 0;

protected:
    /// The engine's data behind the accessors above.
    struct Parts {
        int id;
        double nowS;
        double timeoutS;
        const RunConstants* run;
        const Topology* topology;
        FlatArray* x;
        const bool* isStepping;
        const std::atomic<std::uint64_t>* steps;
        RandomStream* random;
    };
    explicit Worker(const Parts& parts) : m_parts(parts) {}
    ~Worker() = default;

private:
    Parts m_parts;
};

/// Returns a uniformly random neighbor, or nullopt if the worker has none. On several PCs, only the reachable ones
/// count, because firewalls may permanently block most of a worker's links. On every clock, one that has fallen silent
/// is passed over.
std::optional<int> randomNeighbor(Worker& worker);
/// Returns randomNeighbor() with the given probability, and otherwise nullopt.
std::optional<int> randomNeighbor(Worker& worker, double probability);
/// Returns this worker and all other workers that it can currently reach.
WorkerSet reachableWorkers(const Worker& worker);

}  // namespace gossip

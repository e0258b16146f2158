// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/aligned.h"
#include "engine/core/mutex.h"
#include "engine/core/philox.h"
#include "engine/core/spec/scenario.h"
#include "engine/exchange/protocols/protocol.h"
#include "engine/run/metrics/records.h"
#include "engine/run/workers/routed_message.h"
#include "engine/run/workers/work.h"

#include <atomic>
#include <cmath>
#include <cstdint>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace gossip {

/// The lifecycle state of a replica.
enum class ReplicaState : std::uint8_t { running, crashed, rejoining, diverged };

/// Running sums from which the mean loss and the mean staleness are computed.
struct StepStatistics {
    double lossSum = 0.0;
    std::uint64_t lossCount = 0;
    double stalenessSum = 0.0;    ///< The age in steps of each model that was mixed in, weighted by its share.
    double stalenessShare = 0.0;  ///< The sum of those shares.

    StepStatistics& operator+=(const StepStatistics& more);
    void serialize(Archive& archive);
};

/// The state of one replica: a worker, the server (which has no work and never steps), or a proxy for a replica in
/// another process (see ReplicaDirectory). Aligned to a cache line so that a step touches as few lines as possible.
struct alignas(64) Replica {
    Replica(int number, const Scenario& scenario, FlatArray start, std::unique_ptr<LocalWork> ownWork,
            std::unique_ptr<Protocol> ownProtocol, std::atomic<std::uint64_t>& countOfSteps);
    void serialize(Archive& archive);

    [[nodiscard]] bool isAlive() const { return state == ReplicaState::running; }
    /// Returns the total time for which the replica has been suspended up to \p nowS [s].
    [[nodiscard]] double waitedUntil(double nowS) const GOSSIP_REQUIRES(mutex)
    {
        return waitedS + (suspended ? nowS - suspendedSinceS : 0.0);
    }
    /// Ends the replica's suspension, for whatever reason, and records how long it waited.
    void endWait(double nowS) GOSSIP_REQUIRES(mutex)
    {
        waitedS = waitedUntil(nowS);
        suspended = false;
    }
    using UnsentKey = std::pair<int, std::uint64_t>;  ///< The receiver and the sender's incarnation.
    /// Returns the key in `unsent`; messages with equal keys are merged. Within one incarnation of the sender, all
    /// weighted messages share a key, and other messages share one per receiver.
    static UnsentKey unsentKey(const RoutedMessage& message)
    {
        constexpr int kAnyReceiver = -1;
        const int receiver = message.mergePolicy == MergePolicy::byWeight ? kAnyReceiver : message.to;
        return {receiver, message.senderIncarnation};
    }

    const int id;
    /// Like `suspended` and `incarnation`, written under the lock but readable without it.
    std::atomic<ReplicaState> state{ReplicaState::running};
    std::atomic<bool> suspended{false};  ///< True while the worker waits for other replicas and starts no step.
    bool stepping GOSSIP_GUARDED_BY(mutex) = false;  ///< True from the start of a step to its end.
    mutable Mutex mutex;
    /// Incremented whenever the replica goes down: by a crash, by divergence or to replace its model. That invalidates
    /// its step in progress, its timers and its retransmissions. Rejoining does not change it.
    std::atomic<std::uint64_t> incarnation{0};
    std::atomic<std::uint64_t>& steps;  ///< An element of GroupState::stepsByReplica; read by receivers.

    FlatArray x GOSSIP_GUARDED_BY(mutex);   ///< The parameters.
    const std::unique_ptr<LocalWork> work;  ///< Its compute() runs without the lock; its other members need it.
    const std::unique_ptr<Protocol> protocol GOSSIP_PT_GUARDED_BY(mutex);
    /// Unset for a proxy, and unless the scenario asks for it.
    std::optional<RunningAverage> average GOSSIP_GUARDED_BY(mutex);
    /// The point at which the current step evaluates its gradient, usually x. The step reads it without the lock, so it
    /// must not be modified until the step has ended.
    std::span<const float> gradientPoint;
    bool usesSeparatePoint GOSSIP_GUARDED_BY(mutex) = false;  ///< True if the next step is to use `separatePoint`.
    std::optional<CorruptMode> corruption GOSSIP_GUARDED_BY(mutex);
    float newestLoss GOSSIP_GUARDED_BY(mutex) = std::numeric_limits<float>::quiet_NaN();
    StepStatistics statistics GOSSIP_GUARDED_BY(mutex);  ///< Since the last snapshot.
    RandomStream exchangeRandom GOSSIP_GUARDED_BY(mutex);
    SendAttempts sendAttempts GOSSIP_GUARDED_BY(mutex);

    // Rarely used fields follow, so that the fields above share few cache lines.
    FlatArray separatePoint GOSSIP_GUARDED_BY(mutex);  ///< See Worker::setGradientPoint().
    SumWeight weightAtCrash GOSSIP_GUARDED_BY(mutex);  ///< The replica gets it back if it restarts without a peer.
    /// While the replica is down: when it went down. Unset if its model was stale by then, or has diverged.
    std::optional<double> upToDateUntilS GOSSIP_GUARDED_BY(mutex);
    std::atomic<double> downSinceS{0.0};  ///< When it last stopped running. It stays 0 for a proxy.
    /// For a proxy: when its node said that it was leaving the run, or infinity if it has not.
    std::atomic<double> leftS{HUGE_VAL};
    StepStatistics earlierStatistics GOSSIP_GUARDED_BY(mutex);  ///< Up to the last snapshot, in this process.
    /// One bit for each rank from which this replica's node receives nothing.
    std::atomic<std::uint64_t> unreachableRanks{0};
    bool hasFreshModel GOSSIP_GUARDED_BY(mutex) = false;  ///< For a proxy: x was received since the last snapshot.
    double suspendedSinceS GOSSIP_GUARDED_BY(mutex) = 0.0;
    /// The token of the latest timer that was set to the timeout, and the timeout at that time [s].
    std::pair<std::uint32_t, double> runningTimeout GOSSIP_GUARDED_BY(mutex) = {0, HUGE_VAL};
    double waitedS GOSSIP_GUARDED_BY(mutex) = 0.0;  ///< Total duration of earlier suspensions.
    /// A state reply that is deferred because the rejoining worker's dropped step is still computing.
    std::optional<RoutedMessage> pendingRestore GOSSIP_GUARDED_BY(mutex);
    /// Messages of earlier incarnations carry a model that was discarded; see ReplicaLifecycle.
    std::atomic<std::uint64_t> firstCurrentIncarnation{0};
    /// While the replica replaces a discarded model: the sum-weight that it gets back afterward.
    /// Having a value, even 0, also marks the rejoin as one after ReplicaLifecycle::discardModels(), which must not
    /// copy from an outdated node; see GroupState::mayAdoptFrom().
    std::optional<double> keptWeight GOSSIP_GUARDED_BY(mutex);
    std::vector<int> askedPeers GOSSIP_GUARDED_BY(mutex);  ///< Peers asked for their state during the current rejoin.
    /// The latest state request was refused, or its peer has been down since. It is repeated when a peer is available.
    std::atomic<bool> mustRepeatStateRequest{false};
    RandomStream rejoinRandom GOSSIP_GUARDED_BY(mutex);  ///< Selects the peer to ask.
    RandomStream corruptNoise GOSSIP_GUARDED_BY(mutex);
    /// Mergeable messages awaiting retransmission, keyed by unsentKey(). For each, the scheduler holds a placeholder
    /// without parameters that triggers the retransmission.
    std::map<UnsentKey, RoutedMessage> unsent GOSSIP_GUARDED_BY(mutex);
    std::set<int> rejectedFrom GOSSIP_GUARDED_BY(mutex);  ///< Senders whose first rejected message has been logged.
};

}  // namespace gossip

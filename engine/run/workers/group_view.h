// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/metrics/run_status.h"
#include "engine/run/workers/group_state.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

namespace gossip {

/// Callback that receives a sum-weight and the parameters to which it belongs.
using WeightVisitor = std::function<void(const SumWeight& weight, std::span<const float> x)>;

/// A copy of the workers' parameters and metrics at one instant.
struct GroupSnapshot {
    double timeS = 0.0;
    std::vector<int> living;            ///< Live workers whose parameters are included.
    std::vector<FlatArray> parameters;  ///< One array per entry of `living`.
    /// Like `parameters`, at the last completed round. Empty unless the workers train locally between rounds.
    std::vector<FlatArray> atLastRound;
    /// The running averages, one per entry of `living`. Empty unless the scenario asks for them.
    std::vector<FlatArray> averages;
    std::optional<FlatArray> server;        ///< The server's model as it is scored, if the protocol has a server.
    std::vector<WorkerRow> rows;            ///< One row per worker; distance and accuracy are not filled in yet.
    MetricsRow metrics;                     ///< Counters, and the loss and staleness since the previous snapshot.
    std::vector<std::vector<int>> islands;  ///< See islandsOf().
    bool isComplete = true;  ///< False if the parameters of some live replicas are in another process and missing here.
    /// False if `parameters` holds running averages, which are all that another process sends of its workers' models.
    bool hasLatestModels = true;

    /// Returns the models that would be scored without running averages, one per entry of `living`.
    [[nodiscard]] const std::vector<FlatArray>& latestModels() const
    {
        return atLastRound.empty() ? parameters : atLastRound;
    }
    /// Returns the models whose accuracy is reported, one per entry of `living`.
    [[nodiscard]] const std::vector<FlatArray>& scoredModels() const
    {
        return averages.empty() ? latestModels() : averages;
    }
    /// Returns the workers of the first of the largest islands, or none if no worker is alive.
    [[nodiscard]] std::vector<int> largestIsland() const;
    /// Returns the mean of those models of the largest island that are included, or nullopt if none is.
    [[nodiscard]] std::optional<FlatArray> meanOfLargestIsland() const;
    /// Returns the server's model if it is included, and otherwise meanOfLargestIsland().
    [[nodiscard]] std::optional<FlatArray> outputModel() const;
};

/// The interface through which a worker group is measured, recorded and displayed. No member affects the training.
/// Threading: all members are thread-safe, but only one thread at a time may call snapshot().
class GroupView {
public:
    GroupView(const GroupView&) = delete;
    GroupView& operator=(const GroupView&) = delete;

    [[nodiscard]] int workers() const { return m_shared.workers(); }
    /// Returns the server's replica number, or nullopt if the protocol has no server.
    [[nodiscard]] std::optional<int> server() const { return m_shared.server(); }
    [[nodiscard]] const WorkFactory& work() const { return *m_shared.work; }
    [[nodiscard]] bool hasRunningAverages() const { return m_shared.scenario.usesRunningAverage(); }
    [[nodiscard]] const Network& network() const { return m_shared.network; }
    /// Returns an immutable snapshot of the active and past faults. The pointer changes whenever they do.
    [[nodiscard]] std::shared_ptr<const ActiveInterventions> activeInterventions() const
    {
        return m_shared.activeInterventions();
    }

    [[nodiscard]] bool isLocal(int replica) const { return m_shared.placement.isLocal(replica); }
    [[nodiscard]] bool isAlive(int replica) const { return m_shared.at(replica).isAlive(); }
    [[nodiscard]] bool allDiverged() const;
    [[nodiscard]] bool anyWorkerCanStep() const;  ///< True if a worker is running and not suspended, or is rejoining.
    [[nodiscard]] std::uint64_t stepsDone() const { return m_shared.steps.done(); }
    [[nodiscard]] std::uint64_t stepsOf(int worker) const { return m_shared.at(worker).steps; }
    /// True once all steps are done.
    [[nodiscard]] bool reachedLimit() const { return m_shared.steps.isLimitReached(); }
    /// Returns true if the step limit may prevent a worker from starting at the next instant. Until then, the run is
    /// identical to one with a higher limit.
    [[nodiscard]] bool isInLastSteps() const { return m_shared.steps.mayRunOut(workers()); }

    /// Returns the status, consistent with one set of active faults. The caller fills in the state and the time from
    /// the scheduler.
    [[nodiscard]] RunStatus status(double nowS) const;
    [[nodiscard]] std::vector<WorkerStatus> statuses() const;
    [[nodiscard]] std::vector<std::vector<int>> islands() const;  ///< See islandsOf().
    /// Returns true if the protocol does not communicate and no command has raised its exchange probability.
    [[nodiscard]] bool isLocalOnlyTraining() const;
    /// Returns the number of messages that were rejected for their non-finite values.
    [[nodiscard]] std::uint64_t rejectedCount() const { return m_shared.rejected.load(); }
    /// Returns how far skipped neighbors have shifted the global mean, or nullopt if no neighbor was skipped.
    [[nodiscard]] std::optional<double> meanDrift() const;
    /// Returns the sum-weight of the mergeable messages that await retransmission at their senders.
    [[nodiscard]] double weightAwaitingResend() const;
    /// Returns the number of pairwise exchanges applied on one side only, because the reply was lost permanently or
    /// awaits retransmission.
    [[nodiscard]] std::uint64_t incompleteExchanges() const;
    [[nodiscard]] SendAttempts sendAttempts() const;  ///< Summed over the replicas of this process.
    /// Returns the most frequent reason why messages have not arrived, or nullopt if this process does not know it.
    [[nodiscard]] std::optional<DeliveryObstacle> mainDeliveryObstacle() const;
    /// Returns true if the user's rule has been handed messages, but has not changed any worker's model.
    [[nodiscard]] bool isRuleWithoutEffect() const;
    /// Calls \p visit with every sum-weight that the replicas hold and its parameters: their models, inboxes and
    /// pending retransmissions (see ProtocolState::conserved). Used to check the weight invariant. \p visit runs under
    /// each replica's lock.
    void visitWeights(const WeightVisitor& visit) const;

    /// Copies parameters and metrics, and starts a new measurement interval.
    GroupSnapshot snapshot(double nowS);
    /// Returns the workers that are down, but whose models are nearly as recent as any: they have missed at most a
    /// tenth of the training. If a worker is alive, they must also be about to return.
    [[nodiscard]] std::vector<int> recentlyAliveWorkers() const;
    /// Puts the models of recentlyAliveWorkers() into a \p snapshot that has no live worker, so that it can be scored.
    void addRecentlyAlive(GroupSnapshot& snapshot) const;
    /// Returns the workers whose models make up the run's output: the largest island (the first, in a tie) and, unless
    /// the network is split, recentlyAliveWorkers(). Only workers whose parameters are in this process count.
    [[nodiscard]] std::vector<int> workersOfOutputModel() const;
    /// Copies one replica's parameters. For a remote replica these are the last ones received, or empty.
    void copyParameters(int replica, FlatArray& out) const;
    /// Like copyParameters(), but in training it prefers the running average, and then the latest of
    /// ProtocolState::synchronized.
    void copyScoredModel(int replica, FlatArray& out) const;
    /// Returns the models of \p workers (in ascending order) as they are scored. They are the workers' parameters
    /// unless there are running averages, or the protocol has ProtocolState::synchronized.
    [[nodiscard]] std::vector<FlatArray> modelsOf(const std::vector<int>& workers) const;

protected:
    GroupView(const GroupSetup& setup, GroupDriver& driver) : m_shared(setup, driver) {}
    ~GroupView() = default;
    void beginInterval(double nowS);
    void serializeInterval(Archive& archive);

    GroupState m_shared;

private:
    [[nodiscard]] WorkerRow rowOf(const Replica& worker, const ProtocolState& shown, double slowFactor,
                                  double nowS) const GOSSIP_REQUIRES(worker.mutex);
    [[nodiscard]] MetricsRow closeInterval(const StepStatistics& statistics, double nowS);
    void addSynchronizedModels(GroupSnapshot& snapshot, bool hasLocalSteps) const;
    void copyLatestModel(int replica, FlatArray& out) const;
    /// Leaves \p model as it is if the replica has no running average yet.
    void useRunningAverage(int replica, FlatArray& model) const;
    void useSynchronizedModels(const std::vector<int>& island, const std::vector<int>& workers,
                               std::vector<FlatArray>& models) const;

    double m_lastSnapshotS = 0.0;  ///< This and the next field are used only by snapshot(), so they need no lock.
    std::uint64_t m_stepsAtSnapshot = 0;
};

}  // namespace gossip

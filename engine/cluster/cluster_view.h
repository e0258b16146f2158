// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/nodes.h"

#include <gossip/run.h>

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace gossip {

/// A copy of the workers' parameters and figures at one instant.
struct ClusterSnapshot {
    double timeS = 0.0;
    std::vector<int> living;            ///< workers whose parameters follow
    std::vector<FlatArray> parameters;  ///< one per living worker
    std::optional<FlatArray> server;    ///< the server's parameters, of protocols that have one
    std::vector<WorkerRow> rows;        ///< one per worker; distance and accuracy still empty
    MetricsRow metrics;                 ///< counts, loss and staleness since the previous snapshot
    std::vector<std::vector<int>> islands;
    bool meanModelCouldExist = true;
    bool isWhole = true;  ///< false: the parameters of some who live are with another process, and missing here
};

/// A cluster as those see it who measure, record and show it. Nothing here changes what happens.
/// Threading: every member is safe from every thread, snapshot() from one at a time.
class ClusterView {
public:
    ClusterView(const ClusterView&) = delete;
    ClusterView& operator=(const ClusterView&) = delete;

    [[nodiscard]] int workers() const { return m_nodes.workers(); }
    /// Node number of the server; empty: the protocol has none.
    [[nodiscard]] std::optional<int> server() const { return m_nodes.server(); }
    [[nodiscard]] const WorkFactory& work() const { return *m_nodes.work; }
    [[nodiscard]] const Network& network() const { return m_nodes.network; }
    /// What is and was in force: another value whenever something has changed.
    [[nodiscard]] std::shared_ptr<const Disturbances> disturbances() const { return m_nodes.disturbances(); }

    [[nodiscard]] bool isHere(int node) const { return m_nodes.placement.isHere(node); }
    [[nodiscard]] bool isLiving(int node) const { return m_nodes.at(node).isLiving(); }
    [[nodiscard]] bool allDiverged() const;
    [[nodiscard]] bool anyoneCanStep() const;  ///< somebody runs and waits for nobody, or is about to rejoin
    [[nodiscard]] std::uint64_t stepsDone() const { return m_nodes.steps.done(); }
    [[nodiscard]] bool reachedLimit() const { return m_nodes.steps.isLimitReached(); }  ///< every step is done
    /// Whether the step limit may keep somebody from starting at the next instant. Until then all is as it would be
    /// with any higher limit.
    [[nodiscard]] bool isInLastSteps() const { return m_nodes.steps.mayRunOut(workers()); }

    /// How all stands at a moment between two changes of what is in force. State, time and pace are the scheduler's.
    [[nodiscard]] RunStatus status(double nowS) const;
    [[nodiscard]] std::vector<WorkerStatus> statuses() const;
    [[nodiscard]] std::vector<std::vector<int>> islands() const;
    [[nodiscard]] std::uint64_t rejectedCount() const { return m_nodes.rejected.load(); }
    /// How far neighbours that were left out have moved the mean of all; empty: nobody was.
    [[nodiscard]] std::optional<double> meanMoved() const;
    struct Altered {
        std::uint64_t messages = 0;
        double weightedSum = 0.0;  ///< how far Σ w·x has moved by it
    };
    [[nodiscard]] Altered altered() const;  ///< by everybody's RobustMerge
    [[nodiscard]] double weightToBeSentAgain() const;
    /// Exchanges of which one side has moved, while what moves the other was lost for good or waits to be sent again.
    [[nodiscard]] std::uint64_t halfExchanges() const;
    /// Tells the listener of those who still wait.
    void tellWaits(double nowS) const;
    /// Calls \p visit with every sum-weight that workers hold, and what it stands for: their parameters, their inboxes
    /// and what they have to send again (as Protocol::visitWaiting). For the invariant; under each worker's lock.
    void visitWeights(const WeightVisitor& visit) const;

    /// Copies everything and starts a new measuring interval.
    ClusterSnapshot snapshot(double nowS);
    /// The living workers, or all when none lives; only those whose parameters are at hand.
    [[nodiscard]] std::vector<int> workersOfOutputModel() const;
    /// Copies one node's parameters: of another process's the last that were shown, or none.
    void copyParameters(int node, FlatArray& out) const;

protected:
    ClusterView(const ClusterSetup& setup, ClusterHost& host) : m_nodes(setup, host) {}
    ~ClusterView() = default;
    void saveInterval(StateWriter& out) const;
    void loadInterval(StateReader& in);

    Nodes m_nodes;

private:
    double m_lastSnapshotS = 0.0;  ///< both only used by snapshot(), which one thread calls
    std::uint64_t m_stepsAtSnapshot = 0;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/workers/group_state.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace gossip {

/// The status of a replica, which its own process reports to the other processes.
struct ReplicaReport {
    int replica = 0;
    ReplicaState state = ReplicaState::running;
    bool suspended = false;
    double waitedS = 0.0;
    float newestLoss = 0.0F;
    StepStatistics statistics;  ///< Cumulative since the process started.
    int inbox = 0;
    std::optional<SumWeight> weight;
    std::optional<double> probability;
};

/// The protocol of a proxy for a remote replica. It does nothing and answers queries from the latest ReplicaReport.
class ProxyProtocol : public Protocol {
public:
    [[nodiscard]] ProtocolState state() const override
    {
        return {.inbox = newest.inbox, .weight = newest.weight, .probability = newest.probability};
    }
    void serialize(Archive&) override {}

    ReplicaReport newest;
};

/// Maintains the proxies of the replicas of other processes. A proxy is a Replica that does no work and has a model
/// only if one was sent to an observer. Protocols and GroupView query it like any other replica and get the last
/// reported values.
/// Threading: one thread at a time, which must not hold a replica's lock.
class ReplicaDirectory {
public:
    explicit ReplicaDirectory(GroupState& shared) : m_shared(shared) {}

    /// Returns a report for each local replica.
    [[nodiscard]] std::vector<ReplicaReport> localReports(double nowS) const;
    /// Returns the step count of every replica, as far as this process knows it.
    [[nodiscard]] std::vector<std::uint64_t> steps() const;

    /// Updates the proxy of a remote replica.
    /// \param unreachableRanks  See Replica::unreachableRanks.
    void updateProxy(const ReplicaReport& report, std::uint64_t unreachableRanks, double nowS);
    /// Records that a replica has done at least \p steps steps. A crashed local replica continues from the count of the
    /// process that ran it before.
    void updateSteps(int id, std::uint64_t steps, double nowS);
    /// Marks all replicas of the node with \p rank as crashed until they are reported again.
    void markRankDown(int rank);
    /// Records the bit mask of the nodes whose reports are overdue at the node with \p rank. Returns true if it is new.
    bool setMissedRanks(int rank, std::uint64_t missed);
    /// Records that the node with \p rank has said goodbye; see Worker::goodbyeS().
    void markRankLeft(int rank, double nowS);
    /// Sets Worker::pushFactor() for the local workers.
    void setPushFactor(double factor) { m_shared.pushFactor = factor; }
    /// Sets the model of a remote replica for the next snapshot.
    void setRemoteModel(int replica, FlatArray x);

private:
    GroupState& m_shared;
};

}  // namespace gossip

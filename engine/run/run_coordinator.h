// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/folder/cluster_result.h"
#include "engine/run/run_command.h"
#include "engine/run/run_setup.h"
#include "engine/run/workers/lost_weight_ledger.h"
#include "engine/run/workers/nodes.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace gossip {

class LiveScheduler;

/// The results of a worker's local model, from 0 to 1.
struct WorkerAccuracies {
    double plain = 0.0;
    double balanced = 0.0;
};

/// What is known about all workers of a distributed run when their full models are not available locally.
struct RemoteSnapshot {
    std::map<int, FlatArray> sketches;
    std::map<int, WorkerAccuracies> accuracies;  ///< By worker: the latest ones measured on the worker's own PC.
    std::optional<WeightAccount> weights = {};
    std::optional<double> valueMean = {};  ///< See MetricsRow::valueMean.
};

/// What a Run needs from the other processes when it is one part of a run on several PCs. The distributed module
/// implements it; a run on one PC has no coordinator.
///
/// Threading: thread-safe. Must not be called under the scheduler's lock.
class RunCoordinator {
public:
    /// The parts of the Run that the coordinator operates on between attach() and detach().
    struct Attachment {
        LiveScheduler& scheduler;
        ClusterListener& listener;
        const LostWeightLedger& ledger;
        const RunSetup& setup;
        /// Applies a command that takes effect at run time `atS`.
        std::function<void(double atS, const RunCommand& command)> apply;
    };

    virtual ~RunCoordinator() = default;

    /// Returns the workers and the data that this process holds.
    [[nodiscard]] virtual NodeShare share() const = 0;
    /// Returns the scenario as all processes received it, without anything that is local to this PC.
    [[nodiscard]] virtual const Scenario& sharedScenario() const = 0;
    /// Returns which host holds each node, and the transport to the other hosts.
    [[nodiscard]] virtual Placement placement() = 0;
    /// Returns true if this process holds no workers and only records the run.
    [[nodiscard]] virtual bool isObserver() const = 0;

    /// Connects the coordinator to its run.
    /// \param appliedIds  Ids of the commands that the run's checkpoint already contains. They are not applied again.
    virtual void attach(Attachment run, std::set<std::uint64_t> appliedIds) = 0;
    /// Returns the ids of the commands whose effects are part of the run's state.
    [[nodiscard]] virtual std::set<std::uint64_t> appliedCommandIds() const = 0;
    /// Disconnects the coordinator, after which it does nothing. Must be called before the scheduler is destroyed.
    virtual void detach() = 0;

    /// Blocks until the other processes have reported or the wait times out. The workers of a late process rejoin.
    virtual void join() = 0;
    /// Issues a command to all PCs, including this one. It is ignored if this member may not issue it.
    virtual void issueCommand(RunCommand command) = 0;
    /// Returns true if a connected observer evaluates all models, so that this node does not have to.
    [[nodiscard]] virtual bool isEvaluatedElsewhere() const = 0;
    /// Requests models or sketches from the other processes, unless a request is pending. Returns nullopt while the
    /// replies are still being awaited.
    virtual std::optional<RemoteSnapshot> pollSnapshot() = 0;
    /// Called after the last step. Blocks until the messages in flight are acknowledged. The next snapshot then
    /// contains the final weight account, unless the run continues without this process.
    virtual void drain() = 0;
    /// Called after drain() in a training run. Blocks until the reachable PCs have averaged their models.
    /// \return The common model, or nullopt if there is none or this process may not have it.
    virtual std::optional<FlatArray> averageFinalModels() = 0;
    /// Called after averageFinalModels(). Tells the other PCs how the final model did on this PC's test data, and
    /// blocks until they have done the same.
    /// \param counts  One entry per class, or none if this PC has not tested the model.
    /// \return A row per PC, or none if this process is an observer that has not seen the end of the run.
    virtual std::vector<SiteResult> exchangeTestCounts(std::vector<ClassCounts> counts) = 0;

    /// Returns true if this process has ended while the run continues on the other PCs.
    [[nodiscard]] virtual bool hasLeft() const = 0;
    /// Returns the number of messages that other PCs have rejected. Only an observer knows it.
    [[nodiscard]] virtual std::uint64_t rejectedElsewhere() const = 0;
    /// Returns the status of every PC, as the content of cluster.json.
    [[nodiscard]] virtual std::string statusJson() const = 0;
};

}  // namespace gossip

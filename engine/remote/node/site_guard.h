// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/node_agent_impl.h"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace gossip::remote {

/// Applies a node's SitePolicy to proposals and to signed runs alike, counts the refusals and writes the decisions to
/// the audit log. All errors that concern a run can be sent to other PCs.
/// Threading: use from the thread that runs NodeAgent::serve().
class SiteGuard {
public:
    /// \param releaseEndedRun  Called when the memory of the previous run, which has ended, is needed.
    SiteGuard(NodeAgent::Impl& agent, const NodeOptions& options, std::function<void()> releaseEndedRun);

    /// Opens the audit log and tells the user the policy.
    Result<void> begin();
    /// Checks what can be checked without the samples, including that loading them fits into the memory limit.
    Result<void> checkBeforeLoading(const CommandLog& runLog);
    /// Checks the rest, before any model is allocated.
    Result<void> checkLoaded(const CommandLog& runLog, const DatasetPtr& dataset);
    /// Writes the node's decision on a run to the audit log and returns it. Accepting fails if it cannot be written.
    template <class T>
    Result<T> audited(const CommandLog& runLog, Result<T> decision)
    {
        GOSSIP_TRY(recordDecision(runLog, decision ? Result<void>() : decision.error()));
        return decision;
    }
    /// Returns SessionRole::privateSteps for a run.
    [[nodiscard]] std::uint64_t privateSteps(const CommandLog& runLog) const;
    /// Fails if the run that checkLoaded() accepted last has outgrown its estimate and threatens the memory limit, as
    /// it can under a fault that holds messages back. The node must then leave the run.
    Result<void> checkRunning(const CommandLog& runLog);

private:
    /// Returns the memory that a scenario needs in addition to the idle node.
    using MemoryEstimator = std::function<Result<double>(const Scenario&)>;

    [[nodiscard]] Result<DataOutline> outline(const CommandLog& runLog, DatasetSpec spec) const;
    [[nodiscard]] Result<void> checkOwnDataSettings(const CommandLog& runLog) const;
    [[nodiscard]] Error memoryRefusal(const CommandLog& runLog, double bytes, const MemoryEstimator& estimate,
                                      const std::vector<std::vector<std::string>>& remedies) const;
    [[nodiscard]] bool fits(double bytes) const { return m_idleBytes + bytes <= m_limitBytes; }
    void makeRoomFor(double bytes);
    Result<void> counted(RejectReason why, Result<void> outcome);
    Result<void> recordDecision(const CommandLog& runLog, const Result<void>& decision);

    NodeAgent::Impl& m_agent;
    const NodeOptions& m_options;
    const SitePolicy& m_policy;
    const std::function<void()> m_releaseEndedRun;
    const std::string m_name;
    const double m_limitBytes;
    const double m_idleBytes;
    double m_datasetBytes = 0.0;  ///< Of the run that checkLoaded() accepted last, like m_runBytes.
    double m_runBytes = 0.0;
    double m_mappedBytes = 0.0;  ///< Features count as resident, but the system can take their memory at any time.
};

}  // namespace gossip::remote

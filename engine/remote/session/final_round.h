// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/attached_run.h"
#include "engine/remote/session/final_averaging.h"
#include "engine/remote/session/roster.h"

#include <optional>
#include <vector>

namespace gossip::remote {

/// The end of a training run: decides which nodes take part in the FinalAveraging and with what, and gathers the sites'
/// tests of its model.
/// Threading: one thread at a time.
class FinalRound {
public:
    /// All arguments must outlive this object.
    FinalRound(const Roster& roster, const AttachedRun& run, MessageSender& sender)
        : averaging(sender, run.codec, roster.role.rank),
          m_roster(roster),
          m_run(run)
    {}

    /// Sets this node's contribution, which is empty if its models \p areOutdated.
    void contribute(bool areOutdated);
    /// Lets advance() begin. It waits for contributions until \p deadlineS, a time of transport::steadyS().
    void begin(double deadlineS) { m_deadlineS = deadlineS; }
    /// Does the periodic work of the averaging, once begin() has been called.
    void advance();
    /// Handles a Contribution or a CommonModel. Returns the reason for rejecting the message, or null.
    RejectReason handleMessage(int rank, const Payload& payload, const MessageBody& body);
    [[nodiscard]] bool haveOthersTested() const;
    /// Returns a row per node. The averaging must have finished.
    [[nodiscard]] std::vector<SiteResult> siteResults() const;

    FinalAveraging averaging;

private:
    [[nodiscard]] std::vector<FinalAveraging::Peer> finalPeers() const;
    [[nodiscard]] int partitionSideOf(int rank) const;
    [[nodiscard]] bool isPossible(int rank, const Contribution& contribution) const;
    [[nodiscard]] FinalStatus referenceStatus() const;

    const Roster& m_roster;
    const AttachedRun& m_run;
    std::optional<double> m_deadlineS;  ///< Set by begin().
};

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/attached_run.h"
#include "engine/remote/session/final_averaging.h"
#include "engine/remote/session/roster.h"

#include <vector>

namespace gossip::remote {

/// The end of a training run: decides who takes part in the FinalAveraging and with what, and gathers the sites' tests
/// of its model.
/// Threading: one thread at a time.
class FinalRound {
public:
    /// All arguments must outlive this object.
    FinalRound(const Roster& roster, const AttachedRun& run, MessageSender& sender)
        : averaging(sender, run.codec, roster.role.host),
          m_roster(roster),
          m_run(run)
    {}

    /// Sets this host's contribution, which is empty if its models \p areOutdated.
    void contribute(bool areOutdated);
    /// Lets advance() begin. It waits for contributions until \p deadlineS, a time of transport::steadyS().
    void begin(double deadlineS) { m_deadlineS = deadlineS; }
    void advance();
    /// Handles a Contribution or a CommonModel. Returns the reason for rejecting the message, or null.
    RejectReason handleMessage(int host, const Payload& payload, const MessageBody& body);
    [[nodiscard]] bool haveOthersTested() const;
    /// Returns a row per PC. The averaging must have finished.
    [[nodiscard]] std::vector<SiteResult> siteResults() const;

    FinalAveraging averaging;

private:
    [[nodiscard]] std::vector<FinalAveraging::Peer> finalPeers() const;
    [[nodiscard]] int partitionSideOf(int host) const;
    [[nodiscard]] FinalStatus referenceStatus() const;

    const Roster& m_roster;
    const AttachedRun& m_run;
    double m_deadlineS = 0.0;  ///< 0 until begin().
};

}  // namespace gossip::remote

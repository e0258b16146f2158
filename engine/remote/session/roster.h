// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/command_log.h"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace gossip::remote {

/// The identity of this process in the run. The one that holds no workers records the run and issues its commands.
struct SessionRole {
    ProcessId process = 0;
    int host = Placement::kObserver;
};

enum class Presence : std::uint8_t { unheard, up, silent, dead };

/// The state of another process in the run.
struct RemoteProcess {
    ProcessId process = 0;  ///< 0 until the first report arrives.
    Presence state = Presence::unheard;
    bool isLinked = true;          ///< False if, before the run began here, this process had no connection to it.
    std::uint64_t heardHosts = 0;  ///< Bit mask of the hosts that it has heard from at some time.
    double lastReportS = 0.0;
    StatusReport report;
    std::vector<std::uint64_t> stepsAtReport;  ///< By replica: the steps that this process knew of after that report.
    std::optional<ObserverDetails> lastDetails;
    ProcessId lastDetailsProcess = 0;
    /// Clock error and offset in seconds, from the newest reports.
    std::deque<std::pair<double, double>> clockSamples;

    [[nodiscard]] bool isUp() const { return state == Presence::up; }
};

/// The processes of one run: which replicas each holds, what it has reported last, and what follows from all reports.
/// Threading: one thread at a time.
struct Roster {
    const CommandLog& log;
    const SessionRole role;
    const std::vector<int> hostOf = log.hostByReplica();
    std::vector<RemoteProcess> hosts =
        std::vector<RemoteProcess>(spec().hosts.size());  ///< This host's own is never up.
    std::map<ProcessId, RemoteProcess> observers = {};

    [[nodiscard]] const NodesSpec& spec() const { return log.run.scenario.nodes; }
    [[nodiscard]] bool isObserver() const { return role.host == Placement::kObserver; }
    [[nodiscard]] const std::string& nameOf(int host) const { return spec().hosts[std::size_t(host)].first; }
    [[nodiscard]] bool holds(int host, int replica) const;
    [[nodiscard]] bool isInitialNode() const;

    /// Returns the bit mask of the other hosts that this process does not hear from.
    [[nodiscard]] std::uint64_t unreachableHosts() const;
    [[nodiscard]] bool hearsAllThatOthersHear() const;
    /// Returns true if the first host, which is the leader, hears from \p host and this process hears from the leader.
    [[nodiscard]] bool isHeardByLeader(int host) const;
    /// Returns true if two running hosts that this process reaches have heard from each other, and no longer do.
    [[nodiscard]] bool hasLostLink() const;
    [[nodiscard]] bool allHaveReached(SessionPhase phase) const;
    /// Returns true if this process may begin, after it has waited for the others for \p waitedS seconds.
    [[nodiscard]] bool mayJoin(double waitedS, bool isRunEnding) const;
    /// Returns the balances of the hosts that have ended, and \p own.
    [[nodiscard]] std::map<ProcessId, WeightBalance> finalBalances(const WeightBalance& own) const;
    /// Adds the workers, the clock offsets and the modeled byte counts to \p pcs.
    void completePcStatus(std::vector<PcStatus>& pcs) const;
};

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/command_log.h"

#include <compare>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace gossip::remote {

/// The identity of this process in the run. A process is either a node, which trains some of the workers, or an
/// observer, which holds none, records the whole run and issues its commands. The observer lives on the leader or on
/// MPI rank 0, beside that node's own workers, and a run of a study has none. It is also called the recorder of the
/// run, which is not the class Recorder: every process has one of those for its metrics.
struct SessionRole {
    ProcessId process = 0;
    int rank = Placement::kObserver;  ///< The index of its node in `nodes.hosts`.
};

/// Whether the reports of another process arrive. `silent` and `dead` differ only in the event that is logged, and a
/// new report makes either `up` again.
enum class Presence : std::uint8_t {
    unheard,  ///< None has arrived yet.
    up,
    silent,  ///< They have stopped, or the process has left.
    dead     ///< There has been none for `nodes.dead_after_s`.
};

/// One measurement of how far another process's run clock is ahead. The most precise sample sorts first.
struct ClockSample {
    double errorS = 0.0;  ///< Half the round-trip time.
    double offsetS = 0.0;

    auto operator<=>(const ClockSample&) const = default;
};

/// The state of another process in the run.
struct RemoteProcess {
    ProcessId process = 0;  ///< 0 until the first report arrives.
    Presence state = Presence::unheard;
    bool isLinked = true;          ///< False if, before the run began here, this process had no connection to it.
    std::uint64_t heardRanks = 0;  ///< Bit mask of the nodes that it has heard from at some time.
    double lastReportS = 0.0;      ///< When `report` arrived, as a time of transport::steadyS().
    StatusReport report;
    std::vector<std::uint64_t> stepsAtReport;  ///< By replica: the steps that this process knew of after that report.
    std::optional<ObserverDetails> lastDetails;
    ProcessId lastDetailsProcess = 0;      ///< The sender of lastDetails. It differs from `process` after a restart.
    std::deque<ClockSample> clockSamples;  ///< From the newest reports.

    [[nodiscard]] bool isUp() const { return state == Presence::up; }
};

/// The processes of one run: which replicas each holds, what it has reported last, and what follows from all reports.
/// Threading: one thread at a time.
struct Roster {
    const CommandLog& log;
    const SessionRole role;
    const std::vector<int> rankOf = log.rankByReplica();  ///< By replica.
    /// By rank. The entry of this process's own node is never up.
    std::vector<RemoteProcess> nodes = std::vector<RemoteProcess>(spec().hosts.size());
    std::map<ProcessId, RemoteProcess> observers = {};

    [[nodiscard]] const NodesSpec& spec() const { return log.run.scenario.nodes; }
    [[nodiscard]] bool isObserver() const { return role.rank == Placement::kObserver; }
    [[nodiscard]] int nodeCount() const { return int(nodes.size()); }
    [[nodiscard]] RemoteProcess& nodeAt(int rank) { return nodes[std::size_t(rank)]; }
    [[nodiscard]] const RemoteProcess& nodeAt(int rank) const { return nodes[std::size_t(rank)]; }
    [[nodiscard]] const std::string& nameOf(int rank) const { return spec().hosts[std::size_t(rank)].first; }
    /// Returns true if the node of \p rank holds \p replica, which may be any number.
    [[nodiscard]] bool holds(int rank, int replica) const;
    /// Returns true if this process was there when the run started; see RunManifest::initialNodes.
    [[nodiscard]] bool isInitialNode() const;

    /// Returns the bit mask of the other nodes that this process does not hear from.
    [[nodiscard]] std::uint64_t unreachableRanks() const;
    /// Returns those, and the nodes whose report is overdue at the steady time \p nowS.
    [[nodiscard]] std::uint64_t missedRanks(double nowS) const;
    [[nodiscard]] bool hearsAllThatOthersHear() const;
    /// Returns true if the first node, which is the leader, hears the node of \p rank and is itself heard here.
    [[nodiscard]] bool isHeardByLeader(int rank) const;
    /// Returns true if two running nodes that this process reaches have heard from each other, and no longer do.
    [[nodiscard]] bool hasLostLink() const;
    /// Returns Worker::pushFactor() for this node, from the links that work now. Behind firewalls, the members may
    /// reach only the leader, and would hear from it too seldom to converge.
    [[nodiscard]] double pushFactor() const;
    /// Returns true if all nodes that are up have reported \p phase or a later one.
    [[nodiscard]] bool allHaveReached(SessionPhase phase) const;
    /// Returns true if this process may begin, after it has waited for the others for \p waitedS seconds.
    [[nodiscard]] bool mayJoin(double waitedS, bool isRunEnding) const;
    /// Returns the balances of the nodes that have ended, and \p own.
    [[nodiscard]] std::map<ProcessId, WeightBalance> finalBalances(const WeightBalance& own) const;
    /// Adds the workers and the clock offsets to \p statuses.
    void completeNodeStatus(std::vector<ClusterNodeStatus>& statuses) const;

private:
    [[nodiscard]] bool isExpectedAtStart(int rank) const;
};

}  // namespace gossip::remote

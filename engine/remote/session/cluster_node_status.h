// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace gossip {

/// What a node is doing in the current run or study.
enum class NodeState : std::uint8_t {
    idle,
    downloading,  ///< It is getting the pretrained model.
    asked,        ///< Its user has not answered the leader's request for a study yet.
    preparing,
    prepared,  ///< It waits for the other nodes.
    running,
    ended,
    refused,     ///< It takes no part in the current run or study; see NodeMetrics::problem.
    failed,      ///< An error keeps it from its part in the study. Its consent holds, and it keeps trying.
    connecting,  ///< It has reached the leader, and its connection is not complete yet.
    awaited,     ///< The leader has only just started, and the node has not had the time to connect.
    absent       ///< It is not connected to the leader.
};

/// What a node reports about itself. Outside a run, the byte counts are 0.
struct NodeMetrics {
    NodeState state = NodeState::absent;
    std::optional<double> progress = {};  ///< From 0 to 1, while it is downloading or preparing.
    LocalizedText problem = {};           ///< What went wrong and what to do. It names the node, and may be empty.
    std::uint64_t residentBytes = 0;
    /// What it has sent for watching the run: reports, models to be tested, and views. It counts like all traffic.
    std::uint64_t monitoringBytes = 0;
};

/// One node of the cluster, as the leader sees it. NodeStatus, in contrast, describes the local Node and lists these.
struct ClusterNodeStatus {
    static constexpr std::size_t kMaxTimedLinks = 5;

    std::string name;
    std::string host = {};  ///< Its address. Only the leader knows it.
    NodeMetrics metrics = {};
    /// The connected nodes that it has no direct link to.
    std::vector<std::string> unreachable = {};
    /// The round-trip times of its links, by the other node's name. Of more than kMaxTimedLinks, these are the slowest.
    std::map<std::string, double> roundTripsMs = {};
    /// How often it has lost its connection to the leader since the study last finished a training.
    std::uint32_t dropouts = 0;
    /// The following fields are set only in cluster.json.
    std::vector<int> workers = {};             ///< May include kServerReplica.
    std::optional<double> clockOffsetMs = {};  ///< How far the node's run clock is ahead of the local one.
    std::optional<double> clockErrorMs = {};   ///< Error bound of the offset: half the shortest of 16 round trips.

    [[nodiscard]] bool isConnected() const { return metrics.state < NodeState::connecting; }
    [[nodiscard]] bool keepsDroppingOut() const { return dropouts >= 3; }
    /// Returns the state as it follows a node's name, such as "Is downloading the pretrained model".
    [[nodiscard]] LocalizedText stateText() const;
    /// Returns the node's problem with its remedy, or else a note on its dropouts or missing links. It may be empty.
    [[nodiscard]] LocalizedText detailText() const;
};

/// Returns what the other nodes learn about an error at the node \p name. The error's own text may have paths and
/// values, so it stays there; see NodeStatus::ownFailure.
LocalizedText sharedFailureText(const std::string& name, FailureKind kind);

/// The error with which a member's study ends if the leader, %1, has paused it.
inline constexpr const char* kPausedByLeader =
    GOSSIP_TEXT("%1 is not running the study now. It goes on here if it is continued there.");

/// Returns the node \p name among \p nodes. If there is none, the result has the state `absent`.
ClusterNodeStatus nodeNamed(const std::vector<ClusterNodeStatus>& nodes, const std::string& name);

/// Returns the longest round-trip time between any of \p nodes, or nullopt if none has been measured.
std::optional<double> slowestRoundTripMs(const std::vector<ClusterNodeStatus>& nodes);

/// Returns the contents of cluster.json in a run folder.
std::string toJson(const std::vector<ClusterNodeStatus>& nodes);

}  // namespace gossip

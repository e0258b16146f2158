// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/member_role.h"

#include <algorithm>
#include <utility>

namespace gossip::remote {

namespace {

/// Returns ClusterNodeStatus::roundTripsMs of this node.
std::map<std::string, double> slowestLinksTo(const Multiplexer::Peers& peers)
{
    std::map<std::string, double> roundTripsMs;
    for (const auto& [process, peer] : peers) {
        if (peer.roundTripS) {
            roundTripsMs[peer.name] = 1e3 * *peer.roundTripS;
        }
        if (roundTripsMs.size() > ClusterNodeStatus::kMaxTimedLinks) {
            roundTripsMs.erase(
                std::ranges::min_element(roundTripsMs, {}, [](const auto& link) { return link.second; }));
        }
    }
    return roundTripsMs;
}

}  // namespace

// --- What the leader announces ---

void MemberRole::recordLeaderHeartbeat(std::uint64_t run, const LeaderHeartbeat& heartbeat)
{
    m_leaderHeartbeat = heartbeat;
    // A run goes on without the leader that has started it, but a proposal does not.
    if (knowsOnlyProposal() && !knowsRun(run)) {
        m_commandLog.reset();
        m_runState = {NodeState::idle};
    }
}

bool MemberRole::knowsOnlyProposal() const
{
    return m_commandLog && m_commandLog->manifest.initialNodes.empty();
}

bool MemberRole::isNewManifest(std::uint64_t run, const RunManifest& manifest) const
{
    const bool startsRun = !manifest.initialNodes.empty();
    return !knowsRun(run) || (startsRun && knowsOnlyProposal());
}

void MemberRole::beginRun(std::shared_ptr<CommandLog> log)
{
    m_commandLog = std::move(log);
    m_runState = {NodeState::preparing};
}

double MemberRole::silenceTimeoutS() const
{
    if (m_runState.state == NodeState::running) {
        return m_commandLog->run.scenario.nodes.silentS;
    }
    return NodesSpec().silentS;
}

// --- This node's own state ---

void MemberRole::setRunState(NodeState state, LocalizedText problem, LocalizedText ownFailure)
{
    m_runState = {.state = state, .problem = std::move(problem)};
    m_ownFailure = std::move(ownFailure);
}

void MemberRole::setStudyState(const StudyOffer& offer, NodeState state, LocalizedText problem,
                               LocalizedText ownFailure)
{
    if (offer != m_ownStudy) {
        m_studyNote = {};
    }
    m_ownStudy = offer;
    m_ownFailure = std::move(ownFailure);
    m_studyState = {.state = state, .problem = std::move(problem)};
    m_progress.reset();
}

bool MemberRole::isInOfferedStudy() const
{
    return m_ownStudy.id != 0 && m_leaderHeartbeat.offer == m_ownStudy;
}

void MemberRole::setProgress(std::optional<double> share)
{
    if (share) {
        m_progress = std::clamp(*share, 0.0, 1.0);
    } else {
        m_progress.reset();
    }
}

// --- Reports ---

/// While the leader offers a study, the metrics are about that study, and otherwise about the run.
NodeMetrics MemberRole::reportedMetrics() const
{
    NodeMetrics metrics = m_runState;
    if (isInOfferedStudy()) {
        metrics = m_studyState;
        if (metrics.problem.text.empty()) {
            metrics.problem = m_studyNote;
        }
    } else if (m_leaderHeartbeat.offer) {
        metrics = {NodeState::asked};
    }
    // Progress is reported only for loading data and for the download, so outside a preparation it means the latter.
    if (m_progress && metrics.state != NodeState::running && metrics.state != NodeState::failed) {
        metrics.progress = m_progress;
        if (metrics.state != NodeState::preparing) {
            metrics.state = NodeState::downloading;
        }
    }
    return metrics;
}

Heartbeat MemberRole::makeHeartbeat(const Multiplexer::Peers& peers) const
{
    Heartbeat heartbeat{.metrics = reportedMetrics(), .roundTripsMs = slowestLinksTo(peers)};
    if (m_leaderHeartbeat.offer) {
        heartbeat.study = m_leaderHeartbeat.offer->id;
    }
    for (const auto& [process, peer] : peers) {
        if (!peer.isRecorder) {
            heartbeat.reachable.push_back(peer.name);
        }
    }
    if (m_commandLog) {
        heartbeat.hasStart = !knowsOnlyProposal();
        heartbeat.logDigest = m_commandLog->digest();
    }
    return heartbeat;
}

std::vector<ClusterNodeStatus> MemberRole::statusOf(const std::vector<transport::Member>& members) const
{
    const auto isStranger = [&members](const std::string& name) {
        return std::ranges::count(members, name, &transport::Member::name) == 0;
    };
    std::vector<ClusterNodeStatus> nodes;
    for (const transport::Member& member : members) {
        ClusterNodeStatus node{.name = member.name};
        const auto reported = std::ranges::find(m_leaderHeartbeat.nodes, member.name, &ClusterNodeStatus::name);
        if (isLeaderConnected() && reported != m_leaderHeartbeat.nodes.end()) {
            node = *reported;
            std::erase_if(node.unreachable, isStranger);
            std::erase_if(node.roundTripsMs, [&](const auto& link) { return isStranger(link.first); });
        } else if (isLeaderConnected()) {
            node.metrics.state = NodeState::connecting;  // The list of members is newer than the heartbeat.
        }
        nodes.push_back(std::move(node));
    }
    return nodes;
}

void MemberRole::fillStatus(NodeStatus& status, double nowS) const
{
    status.ownFailure = m_ownFailure;
    if (nowS < m_isDuplicateUntilS) {
        status.problem = {GOSSIP_TEXT("Another PC is connected as %1, probably one that was copied from this one. Join "
                                      "with a code and another name."),
                          {status.self}};
        return;
    }
    if (!isLeaderConnected()) {
        status.problem = m_leaderProblem.text;
        status.needsAddress = m_leaderProblem.needsAddress;
        status.needsCode = m_leaderProblem.needsCode;
        return;
    }
    status.isConnected = true;
    const bool isOver = m_studyState.state == NodeState::ended || m_studyState.state == NodeState::refused;
    const bool isDoneWithOffer = isOver && isInOfferedStudy();
    if (!isDoneWithOffer) {
        status.offer = m_leaderHeartbeat.offer;
        status.leftOut = m_leaderHeartbeat.leftOut;
    }
}

}  // namespace gossip::remote

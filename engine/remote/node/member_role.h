// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/node/multiplexer.h"
#include "engine/remote/node/node.h"
#include "engine/remote/session/command_log.h"

#include <memory>
#include <optional>
#include <vector>

namespace gossip::remote {

/// What every node does as a member, including the leader: it keeps what the leader has announced, and reports how far
/// it is with that run or study. It sends nothing itself. Times are those of transport::steadyS().
/// Threading: one thread at a time.
class MemberRole {
public:
    // --- The connection to the leader ---

    /// \param process  0 if the leader is not connected.
    void setLeaderProcess(ProcessId process) { m_leaderProcess = process; }
    [[nodiscard]] ProcessId leaderProcess() const { return m_leaderProcess; }
    [[nodiscard]] bool isLeaderConnected() const { return m_leaderProcess != 0; }
    void setLeaderProblem(transport::LeaderProblem problem) { m_leaderProblem = std::move(problem); }
    /// Makes this node count as not connected until \p untilS, because another process uses its key.
    void markAsDuplicate(double untilS) { m_isDuplicateUntilS = untilS; }
    /// Keeps \p heartbeat, and drops a proposal that the leader no longer makes.
    /// \param run  The leader's run, which the envelope names.
    void recordLeaderHeartbeat(std::uint64_t run, const LeaderHeartbeat& heartbeat);
    [[nodiscard]] const LeaderHeartbeat& leaderHeartbeat() const { return m_leaderHeartbeat; }

    // --- The leader's run ---

    /// Returns the run or proposal that the leader has sent last, or null.
    [[nodiscard]] const std::shared_ptr<CommandLog>& commandLog() const { return m_commandLog; }
    /// Returns the id of commandLog(), or 0 if there is none.
    [[nodiscard]] std::uint64_t runId() const { return m_commandLog ? m_commandLog->run.id : 0; }
    [[nodiscard]] bool knowsRun(std::uint64_t run) const { return m_commandLog && m_commandLog->run.id == run; }
    /// Returns true if \p manifest is that of another run, or if it starts the run of the known proposal.
    [[nodiscard]] bool isNewManifest(std::uint64_t run, const RunManifest& manifest) const;
    /// Replaces commandLog(), and reports that this node is preparing for it.
    void beginRun(std::shared_ptr<CommandLog> log);
    void setRunState(NodeState state, LocalizedText problem, LocalizedText ownFailure);
    /// Returns the seconds of silence after which a connection counts as lost. A running scenario chooses them.
    [[nodiscard]] double silenceTimeoutS() const;

    // --- The leader's study ---

    void setStudyState(const StudyOffer& offer, NodeState state, LocalizedText problem, LocalizedText ownFailure);
    /// Sets what this node reports about its study whenever it has no problem.
    void setStudyNote(LocalizedText note) { m_studyNote = std::move(note); }
    /// Returns true if this node has reported on the study that the leader offers now.
    [[nodiscard]] bool isInOfferedStudy() const;
    /// See Node::setProgress().
    void setProgress(std::optional<double> share);

    // --- Reports ---

    /// Returns the heartbeat for the leader, without the byte counts.
    [[nodiscard]] Heartbeat makeHeartbeat(const Multiplexer::Peers& peers) const;
    /// Returns what the leader has said about \p members. Names that are not among them are left out.
    [[nodiscard]] std::vector<ClusterNodeStatus> statusOf(const std::vector<transport::Member>& members) const;
    /// Sets the state of the connection, the own failure and the offer in \p status, whose `self` must be set.
    void fillStatus(NodeStatus& status, double nowS) const;

private:
    [[nodiscard]] bool knowsOnlyProposal() const;
    [[nodiscard]] NodeMetrics reportedMetrics() const;

    ProcessId m_leaderProcess = 0;
    transport::LeaderProblem m_leaderProblem;
    double m_isDuplicateUntilS = 0.0;
    LeaderHeartbeat m_leaderHeartbeat;
    std::shared_ptr<CommandLog> m_commandLog;
    NodeMetrics m_runState{NodeState::idle};
    StudyOffer m_ownStudy;  ///< The offer that m_studyState is about.
    NodeMetrics m_studyState;
    LocalizedText m_studyNote;
    LocalizedText m_ownFailure;  ///< See NodeStatus::ownFailure. It is never sent.
    std::optional<double> m_progress;
};

}  // namespace gossip::remote

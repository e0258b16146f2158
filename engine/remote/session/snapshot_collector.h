// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/model_codec.h"
#include "engine/remote/session/pending_requests.h"
#include "engine/run/workers/worker_group.h"

#include <map>
#include <set>

namespace gossip::remote {

/// Exchanges model snapshots for evaluation. It answers requests for the models of this process and collects the models
/// of other processes, either whole or as sketches, which are short summaries; see ModelCodec::sketch(). A cut is the
/// moment of the run that all snapshots of one collection show; see SnapshotRequest::cut.
/// Threading: one thread at a time.
class SnapshotCollector {
public:
    /// \param sketchMaxAgeS  Time in seconds for which computed sketches are reused for all requests.
    SnapshotCollector(MessageSender& sender, WorkerGroup& group, const ModelCodec& codec, double sketchMaxAgeS)
        : m_sender(sender),
          m_group(group),
          m_codec(codec),
          m_sketchMaxAgeS(sketchMaxAgeS)
    {}

    /// Saves the current balance, and optionally the models, for later requests for cut \p number or for any cut that
    /// was skipped since the previous one.
    void recordCut(std::uint64_t number, WeightBalance balance, bool withModels);
    /// Sends the requested models or sketches, followed by a final reply that carries the balance.
    /// \param mayHaveSketches  If false, a request for sketches gets only the final reply.
    void answerRequest(ProcessId to, const SnapshotRequest& request, bool mayHaveSketches);
    /// Discards the cached sketches. Called once the workers have stopped changing, so that the next sketches are
    /// final.
    void invalidateSketches() { m_sketchedS.reset(); }

    /// Starts collecting from the processes \p from. sendRequests() asks each every \p repeatS seconds until it
    /// answers.
    void beginCollecting(const std::set<ProcessId>& from, bool wantsModels, std::uint64_t cut, double repeatS);
    void sendRequests();
    /// Stores one reply. Returns the reason for rejecting it, or null.
    /// \param reply  The caller must have checked that the sender holds the replica named in the reply.
    RejectReason handleReply(ProcessId from, const SnapshotReply& reply, const MessageBody& body);
    /// Stops waiting for a process that is gone and drops its state.
    void removeProcess(ProcessId process);
    [[nodiscard]] bool isCollecting() const { return m_request.has_value(); }
    [[nodiscard]] bool isComplete() const { return m_balances.isComplete(); }
    /// Returns the balance of every connected process that was asked, all taken at the same consistent cut. Returns an
    /// empty map if any of them is missing.
    [[nodiscard]] std::map<ProcessId, WeightBalance> balances() const;
    /// Ends the collection. Whole models are passed to the worker group's directory of remote replicas.
    /// \return The sketches by worker, including those of this process.
    std::map<int, FlatArray> finish();

private:
    const std::map<int, FlatArray>& sketches();
    [[nodiscard]] std::map<int, MessageBody> models() const;

    MessageSender& m_sender;
    WorkerGroup& m_group;
    const ModelCodec& m_codec;
    const double m_sketchMaxAgeS;
    std::map<int, FlatArray> m_sketches;
    std::optional<double> m_sketchedS;
    struct AnsweredRequest {
        std::uint64_t requestId = 0;
        std::weak_ptr<const std::string> lastBody;  ///< Stays alive while the body is waiting to be transmitted.
    };
    std::map<ProcessId, AnsweredRequest> m_answered;
    struct Cut {
        std::uint64_t previousNumber = 0;
        std::uint64_t number = 0;
        WeightBalance balance;
        std::map<int, MessageBody> models;  ///< Kept until they have been sent once.
    } m_cut;

    std::optional<SnapshotRequest> m_request;
    std::map<int, FlatArray> m_collectedModels;
    std::map<int, FlatArray> m_collectedSketches;
    PendingRequests<std::optional<WeightBalance>> m_balances{0.0, 0.0};  ///< The final replies to m_request.
};

}  // namespace gossip::remote

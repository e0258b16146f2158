// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/model_codec.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace gossip::remote {

/// Gives all nodes that reach each other at the end of a run the same model. The reachable node with the lowest rank
/// collects the others' contributions, averages them and sends the result back. Any node that has the result passes it
/// on, so the collector may die at any moment and a node that returns late still gets it.
///
/// Each process publishes its FinalStatus in its reports and acts only on the newest ones, so any message may be lost.
/// Threading: one thread at a time.
class FinalAveraging {
public:
    /// Another process that has reached the end of the run.
    struct Peer {
        ProcessId process = 0;
        int rank = Placement::kObserver;
        FinalStatus status;
    };

    /// \param rank  This process's index in `nodes.hosts`, or Placement::kObserver.
    FinalAveraging(MessageSender& sender, const ModelCodec& codec, int rank)
        : m_sender(sender),
          m_codec(codec),
          m_rank(rank)
    {}

    /// Sets this node's part. \p model is ignored if the contribution has no workers.
    void setOwnContribution(const Contribution& contribution, const FlatArray& model);
    /// Sends what is due, and completes the averaging if this node collects and has every contribution.
    /// \param peers  The reachable nodes in ascending order, then the observers that may have the model.
    /// \param isOverdue  Whether to stop waiting for contributions.
    void advance(const std::vector<Peer>& peers, bool isOverdue);
    /// Ends without the other nodes. The result is this node's own contribution.
    void finishLocally();
    /// Publishes how the model did on this node's test data.
    void setCounts(std::vector<ClassCounts> counts) { m_status.counts = std::move(counts); }

    /// Both return the reason for rejecting the message, or null.
    RejectReason handleMessage(int rank, const Contribution& contribution, const MessageBody& body);
    RejectReason handleMessage(int rank, const CommonModel& common, const MessageBody& body);

    [[nodiscard]] const FinalStatus& status() const { return m_status; }
    [[nodiscard]] bool isFinished() const { return m_status.contributors.has_value(); }
    /// Returns the common model, or nullopt if there is none, or none yet.
    [[nodiscard]] std::optional<FlatArray> model() const { return m_codec.decodeModel(m_common); }

private:
    /// The state of a large message that is repeated until it has had its effect.
    struct Transfer {
        std::weak_ptr<const MessageBody> queued;  ///< Stays alive while the body is waiting to be transmitted.
        double repeatS = 0.0;                     ///< The earliest time of the next attempt.
        double delayS = 1.0;                      ///< Doubles with every attempt.
    };

    [[nodiscard]] const Peer* bestFinishedPeer(const std::vector<Peer>& peers) const;
    [[nodiscard]] const Peer* chooseSource(const std::vector<Peer>& peers) const;
    void follow(const Peer& source);
    void collect(const std::vector<Peer>& peers, bool isOverdue);
    void add(int rank, const Contribution& contribution, const FlatArray& model);
    void finish(std::uint64_t contributors, MessageBody model);
    void transmit(ProcessId to, Payload payload, const MessageBody& body);

    MessageSender& m_sender;
    const ModelCodec& m_codec;
    const int m_rank;
    FinalStatus m_status;
    Contribution m_own;
    MessageBody m_ownModel;
    Contribution m_collected;  ///< The total of the contributions received so far.
    FlatArray m_mean;
    std::uint64_t m_collectedRanks = 0;  ///< Bit mask of the nodes in that total that had something to contribute.
    MessageBody m_common;
    std::map<ProcessId, Transfer> m_transfers;
};

}  // namespace gossip::remote

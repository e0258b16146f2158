// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/protocols/gossip/beat_clock.h"
#include "engine/exchange/protocols/gossip/update_history.h"
#include "engine/exchange/protocols/worker.h"

#include <memory>
#include <optional>
#include <vector>

namespace gossip {

/// What one worker of update gossip knows about who takes part. It learns all of it from messages.
///
/// - A peer is *heard* while it shares this worker's history and its next update is not overdue. Each message names the
///   workers that its sender hears, which are its *side*.
/// - A peer is *present* if it is heard, or if most of the heard peers hear it. Only one connection has stalled then.
/// - A worker *has a vote* from when it is heard in this history until it says goodbye. In the first history, all have
///   one from the start.
/// - A *rival* is a peer with another history.
///
/// Threading: one thread at a time.
class Attendance {
public:
    explicit Attendance(int workers);

    /// Notes a valid \p message from a peer in \p history.
    /// \param tally  Null if the message has none.
    void note(const Message& message, std::uint32_t history, const Tally* tally, double nowS);
    /// Finds out who is heard and present now.
    void refresh(const Worker& worker, const BeatClock& clock, std::uint32_t history);
    /// Starts again after a time in which this worker could hear no goodbye.
    void restart(double nowS) { m_listensSinceS = nowS; }
    /// Takes the votes from all peers, because this worker begins a history of its own.
    void goOnAlone();
    /// Takes the votes of \p tally, whose sum this worker has adopted.
    void adoptVotes(const Tally& tally);

    [[nodiscard]] const std::shared_ptr<const Membership>& side() const { return m_side; }
    [[nodiscard]] bool isHeard(int worker) const { return m_side->workers.contains(worker); }
    [[nodiscard]] const WorkerSet& present() const { return m_present; }
    [[nodiscard]] bool hasVote(int worker) const { return at(worker).hasVote; }
    /// Returns true if all who are present are heard, and they are a majority.
    [[nodiscard]] bool hasQuorum() const;
    /// Returns true if the latest message of \p peer has said that it hears \p worker.
    [[nodiscard]] bool hears(int peer, int worker) const;
    [[nodiscard]] double latestMessageS(int peer) const { return at(peer).messageS; }

    [[nodiscard]] bool isRival(int peer, std::uint32_t history) const
    {
        return at(peer).history.value_or(history) != history;
    }
    /// Returns true if the history of \p rival wins over one with \p updateCount updates: it has more, or as many and
    /// the lowest worker.
    [[nodiscard]] bool wins(int rival, std::uint64_t updateCount) const;
    /// Returns true if this side has to let that of \p rival get ahead. While both train, each sees the count of the
    /// other too late, and might think for ever that it wins. Of two close sides, the smaller one therefore waits, or
    /// else the one without the lowest worker.
    [[nodiscard]] bool givesWayTo(int rival, std::uint64_t updateCount) const;

    void serialize(Archive& archive);

private:
    /// What the latest messages of a peer have said.
    struct Peer {
        std::optional<std::uint32_t> history;
        std::shared_ptr<const Membership> side;  ///< Set together with `history`.
        std::uint64_t updateCount = 0;
        double messageS = 0.0;
        bool hasVote = true;
    };
    [[nodiscard]] const Peer& at(int worker) const { return m_peers[std::size_t(worker)]; }
    [[nodiscard]] int workers() const { return int(m_peers.size()); }
    [[nodiscard]] bool isHeardByMost(int worker, int self) const;

    std::vector<Peer> m_peers;  ///< By worker number.
    std::shared_ptr<const Membership> m_side;
    WorkerSet m_present;
    double m_listensSinceS = 0.0;
};

}  // namespace gossip

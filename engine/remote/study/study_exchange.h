// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/remote/session/pending_requests.h"

namespace gossip::remote {

/// How the sites of a study talk outside their gossip runs: an all-gather, in which each site sends its share and gets
/// all shares, or only their total if they are sums. The leader asks for nothing, so a site sends only what its own
/// program decides. A share is repeated until it is answered, so any message may be lost.
/// Threading: thread-safe; only handleShare() and tick() send.
class StudyExchange {
public:
    static constexpr std::size_t kMaxBodyBytes = 64'000'000;

    // --- Every site ---

    /// Replaces the share that awaits its answer. Without one, nothing more is sent.
    void startAllGather(std::optional<StudyShare> share, MessageBody body = {});
    [[nodiscard]] MessageBody answer() const;  ///< Returns null until the answer has arrived.
    /// Keeps the leader's answer if it is the one to the current share.
    void handleShares(const StudyShares& shares, const MessageBody& body);
    /// Sends the current share if that is due.
    /// \param leader  Its process, or 0 if it is not connected.
    void tick(transport::Wire& wire, ProcessId leader);

    // --- The leader ---

    /// Begins to collect from \p sites, or ends that if there are none.
    void collectFrom(std::vector<transport::Member> sites);
    [[nodiscard]] std::uint64_t attempt() const;  ///< See StudyShare. It is 0 while nothing is collected.
    /// Keeps a site's share, and answers all sites once the last one has arrived.
    RejectReason handleShare(transport::Wire& wire, const transport::PeerInfo& from, const StudyShare& share,
                             const MessageBody& body);

private:
    struct Site {
        ProcessId process = 0;
        std::uint64_t pass = 0;
        MessageBody share;
    };
    void beginAttempt() GOSSIP_REQUIRES(m_mutex);
    /// If all sites have sent their shares, answers them and moves on to the next step.
    void finishStepIfComplete(transport::Wire& wire, bool isSum) GOSSIP_REQUIRES(m_mutex);
    void sendPreviousShares(transport::Wire& wire, ProcessId to) const GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] std::vector<std::string> takeShares(bool isSum) GOSSIP_REQUIRES(m_mutex);

    mutable Mutex m_mutex;
    std::optional<StudyShare> m_ownShare GOSSIP_GUARDED_BY(m_mutex);
    MessageBody m_ownBody GOSSIP_GUARDED_BY(m_mutex);
    MessageBody m_answer GOSSIP_GUARDED_BY(m_mutex);
    /// Only times the repetitions of m_ownShare. It never gets a reply; the answer goes to m_answer.
    PendingRequests<bool> m_sending GOSSIP_GUARDED_BY(m_mutex){0.0, 0.0};

    std::vector<transport::Member> m_members GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Site> m_sites GOSSIP_GUARDED_BY(m_mutex);  ///< In the order of m_members.
    std::uint64_t m_attempt GOSSIP_GUARDED_BY(m_mutex) = 0;
    std::uint32_t m_step GOSSIP_GUARDED_BY(m_mutex) = 0;
    MessageBody m_previousShares GOSSIP_GUARDED_BY(m_mutex);  ///< For a site that has missed them.
};

}  // namespace gossip::remote

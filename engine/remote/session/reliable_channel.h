// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/network/send_window.h"
#include "engine/remote/session/link_backlog.h"
#include "engine/remote/session/model_codec.h"
#include "engine/run/workers/worker_group.h"

#include <atomic>
#include <deque>
#include <map>

namespace gossip::remote {

/// Implements Transport on top of a Wire. Even if the wire loses, duplicates or reorders data, each model message is
/// either accepted exactly once or returned to its sender. The sender keeps the message until it knows which happened.
/// Here, a push is any RoutedMessage on the wire, whatever its protocol. It is unsettled while it is queued or
/// unacknowledged.
///
/// Flow control: no further push is sent to a process while kWindowBytes are unacknowledged. A push larger than the
/// window is sent only after the receiver has granted it. Queued messages are merged if their protocol allows it;
/// otherwise they keep their sender from sending more. In training, a worker has at most kMaxOverduePushes pushes
/// of sum-weight overdue at one process, so that its weight cannot drain into a link that has failed.
///
/// Threading: the members of Transport may be called from any thread, all others from one thread at a time.
class ReliableChannel final : public Transport {
public:
    /// \param rankOf  The rank of each replica's node; see Placement.
    /// \param inboxModels  Maximum number of large pushes that are granted at the same time.
    ReliableChannel(MessageSender sender, std::vector<int> rankOf, int inboxModels);

    void send(RoutedMessage&& message) override;
    [[nodiscard]] int queuedCount(int replica) const override { return m_waiting[std::size_t(replica)]; }
    [[nodiscard]] double backlogS(int receiver, double nowS) const override;
    /// Sets the time for a round trip to the node of \p rank over an idle link.
    void setRoundTrip(int rank, double seconds) { m_backlogs[std::size_t(rank)].setRoundTrip(seconds); }

    /// The objects that a call operates on. Valid only during that call.
    struct CallContext {
        WorkerGroup& group;
        const ModelCodec& codec;
        double nowS;
        Outbox& outbox;
    };
    /// Marks the node of \p rank as reachable through \p process. If the node had another process before, that process
    /// is treated as gone, together with the pushes that it never acknowledged.
    void onNodeUp(int rank, ProcessId process, const CallContext& context);
    /// Marks the node of \p rank as unreachable. Its queued messages, and all later ones until onNodeUp(), are returned
    /// to their senders.
    void onNodeDown(int rank, const CallContext& context);
    /// Handles a message from the channel of another node. Returns the reason for rejecting it, or null.
    RejectReason handleMessage(int rank, ProcessId from, const ChannelMessage& channelMessage, const MessageBody& body,
                               const CallContext& context);
    /// Queues the messages passed to send() since the last call and transmits as many as flow control allows.
    void processOutgoing(const CallContext& context);
    /// Repeats the fences, offers and grants that may have been lost. Called on every heartbeat.
    void resendControlMessages();
    /// Releases all parameter arrays of the worker group and makes send() ignore further messages.
    void close();

    /// Returns true if no message to a reachable node is queued or unacknowledged.
    [[nodiscard]] bool isIdle() const;
    /// Adds the sum-weight of the queued messages to `balance.held` and fills in `balance.netSent`.
    void addToBalance(WeightBalance& balance) const;

    std::uint64_t cutNumber = 0;  ///< Number of the newest snapshot cut; outgoing pushes carry it.

private:
    /// State of the exchange with one process, in both directions.
    struct PeerState {
        std::uint64_t sent = 0;                                 ///< The number of the last push.
        std::map<std::uint64_t, RoutedMessage> unacknowledged;  ///< By the number of the push.
        std::uint64_t offered = 0;                              ///< The number in the last Offer to it.
        std::uint64_t granted = 0;                              ///< The number in the last Grant from it.
        Ack ack;                                                ///< Describes the pushes that have come from it.
        WeightMass netSent;
    };
    /// Another node, with its current process and the messages that wait to be sent there.
    struct Destination {
        ProcessId process = 0;
        bool isUp = false;
        std::deque<RoutedMessage> queue;
    };

    [[nodiscard]] bool mustReturnToSender(const Destination& node, const RoutedMessage& message,
                                          const CallContext& context);
    [[nodiscard]] bool hasTooMuchUnsettled(const Destination& node, int sender, double nowS);
    [[nodiscard]] auto& backlogTo(this auto& self, int receiver)
    {
        return self.m_backlogs[std::size_t(self.m_rankOf[std::size_t(receiver)])];
    }
    void enqueue(Destination& node, RoutedMessage&& message, const CallContext& context);
    void flush(Destination& node, const CallContext& context);
    bool canSendNext(const Destination& node, PeerState& link);
    RejectReason receivePush(int rank, ProcessId from, const Push& push, const MessageBody& body,
                             const CallContext& context);
    void handleAck(PeerState& link, const Ack& ack, const CallContext& context);
    void handleOffer(const Destination& node, ProcessId from, const Offer& offer);
    void handleGrant(const Destination& node, ProcessId from, const Grant& grant);
    void sendPush(ProcessId to, RoutedMessage&& message, const CallContext& context);
    void sendGrants(bool resend);
    void sendFence(ProcessId to);

    MessageSender m_sender;
    const std::vector<int> m_rankOf;
    const std::size_t m_inboxModels;
    std::vector<Destination> m_nodes;     ///< By rank.
    std::vector<LinkBacklog> m_backlogs;  ///< By rank.
    std::map<ProcessId, PeerState> m_links;
    struct PendingOffer {
        ProcessId from;
        std::uint64_t number;
        bool isGranted = false;
    };
    std::deque<PendingOffer> m_offers;        ///< Granted in order of arrival.
    std::vector<std::atomic<int>> m_waiting;  ///< By sender: the number of messages that are posted or queued.
    mutable Mutex m_mutex;
    Outbox m_posted GOSSIP_GUARDED_BY(m_mutex);  ///< Passed to send(), and not yet queued.
    bool m_isClosed GOSSIP_GUARDED_BY(m_mutex) = false;
};

/// Computes the sum-weight account of the whole run from the balances of the surviving processes. The weight of the
/// other processes is inferred from the initial weights and from what the survivors sent to them and received from
/// them.
WeightAccount computeWeightAccount(const std::map<ProcessId, WeightBalance>& balances);
/// Computes MetricsRow::valueMean from what the processes hold and what is in flight between them. Returns nullopt if
/// almost no weight is left.
std::optional<double> computeValueMean(const std::map<ProcessId, WeightBalance>& balances);

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/cluster.h"
#include "distributed/codec.h"

#include <atomic>
#include <deque>
#include <map>

namespace gossip::distributed {

/// The Transport over a Wire. Whatever that loses, repeats or reorders, each message is either taken once or returned
/// to its sender, which keeps it until it knows which.
///
/// Bounded: to one process no further push leaves while kWindowBytes are unsettled; a larger one leaves alone, when the
/// receiver grants it. What waits behind them merges where its protocol allows, else keeps its sender from sending
/// more.
///
/// Threading: the Transport's members from any thread, all others from one at a time.
class Courier final : public Transport {
public:
    static constexpr std::size_t kWindowBytes = std::size_t{2} << 20U;
    static constexpr std::size_t kWindowPushes = 64;

    /// \param hostOf  see Placement \param inboxModels  large pushes that are granted at once
    Courier(Post post, std::vector<int> hostOf, int inboxModels);

    void send(ModelMessage&& message) override;
    [[nodiscard]] int waiting(int node) const override { return m_waiting[std::size_t(node)]; }

    /// What a call works on.
    struct Turn {
        Cluster& cluster;
        const Codec& codec;
        double nowS;
        Outbox& outbox;
    };
    /// A host is there, as this process; an earlier one of it is no more.
    void reach(int host, ProcessId process, const Turn& turn);
    /// What waits for it is returned, and so is all further until it is reached again.
    void lose(int host, const Turn& turn);
    Refusal take(int host, ProcessId from, const Dispatch& dispatch, const Body& body, const Turn& turn);
    /// Passes on what was sent.
    void work(const Turn& turn);
    /// With every heartbeat: says again what may have been lost.
    void remind();
    /// Lets go of the cluster's arrays, and takes none any more.
    void close();

    /// Nothing waits or is unsettled for hosts that are there.
    [[nodiscard]] bool isIdle() const;
    /// Adds what waits to `held`, and fills in `given`.
    void weigh(Balance& balance) const;
    [[nodiscard]] std::uint64_t bytes() const { return m_post.bytes; }

    std::uint64_t cut = 0;  ///< that pushes carry

private:
    /// With one process, both ways.
    struct Link {
        std::uint64_t sent = 0;
        std::map<std::uint64_t, ModelMessage> unsettled;
        std::uint64_t offered = 0;
        std::uint64_t granted = 0;
        Receipt receipt;
        Mass given;
    };
    struct Host {
        ProcessId process = 0;
        bool isUp = false;
        std::deque<ModelMessage> queue;
    };

    void enqueue(Host& host, ModelMessage&& message, const Turn& turn);
    void flush(Host& host, const Turn& turn);
    bool mayLeave(const Host& host, Link& link);
    Refusal receive(int host, ProcessId from, const Push& push, const Body& body, const Turn& turn);
    void settle(Link& link, const Receipt& receipt, const Turn& turn);
    void grant(bool again);
    void fence(ProcessId to);

    Post m_post;
    const std::vector<int> m_hostOf;
    const std::size_t m_inboxModels;
    std::vector<Host> m_hosts;
    std::map<ProcessId, Link> m_links;
    struct Offered {
        ProcessId from;
        std::uint64_t number;
        bool isGranted = false;
    };
    std::deque<Offered> m_offers;  ///< first come, first granted
    std::vector<std::atomic<int>> m_waiting;
    mutable Mutex m_mutex;
    Outbox m_posted GUARDED_BY(m_mutex);
    bool m_isClosed GUARDED_BY(m_mutex) = false;
};

/// From the processes that are left. Of the others they know what those began with, were sent, and have sent.
WeightAccount accountOf(const std::map<ProcessId, Balance>& balances);
/// MetricsRow::valueMean, of what they hold and what is between them.
std::optional<double> valueMeanOf(const std::map<ProcessId, Balance>& balances);

}  // namespace gossip::distributed

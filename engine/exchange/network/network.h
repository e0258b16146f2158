// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/mutex.h"
#include "engine/core/philox.h"
#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/network/connection_pool.h"
#include "engine/exchange/network/link_traffic.h"

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

namespace gossip {

/// How long a message occupies one direction of the links at one of its ends [s].
struct Occupancy {
    double siteS = 0.0;  ///< The link that all workers of the site share.
    double portS = 0.0;  ///< The replica's own, which only a fault limits; see ActiveInterventions::portMbps().

    [[nodiscard]] double longerS() const { return std::max(siteS, portS); }
};

/// The timing and outcome of one transmission. Times are in seconds on the run's clock.
struct Departure {
    bool lost = false;
    bool isRefused = false;   ///< It is lost because the sender has given the receiver up, and so the sender knows.
    double bytes = 0.0;       ///< What is left to transmit.
    double firstByteS = 0.0;  ///< The time at which the first byte can be at the receiver.
    double lastByteS = 0.0;   ///< The time at which the last byte is there, unless the receiver's downlink is busy.
    Occupancy downlink = {};
    /// The time at which to call Network::arrive(). It is as late as possible, because the downlink serves messages in
    /// that order, and one that trickles in must not hold up the others.
    double reachS = 0.0;

    void serialize(Archive& archive);
};

/// The modeled network between the replicas: links with latency, jitter, bandwidth and loss, network partitions, and
/// traffic counters.
///
/// A message travels over the TcpConnection from its sender to its receiver, as soon as the SendWindow admits it. The
/// connections of a site share its uplink and its downlink, so a message also takes its turn on both, and arrives
/// when all three are done with it. During a dropout, the connection holds its messages back. The caller passes in
/// times in seconds of the run's clock, so both clocks share this class. Random draws are keyed by sender and message
/// count, so a fault of strength 0 is exactly equivalent to no fault. Threading: thread-safe.
class Network {
public:
    /// \param hasServer  Adds a replica numbered \p workers that handles one message at a time (`server_ms`).
    /// \param hasRealLinks  If true, only what is passed to countTraffic() counts as traffic.
    Network(const NetworkSpec& base, int workers, std::uint64_t seed, bool hasServer = false,
            bool hasRealLinks = false);

    /// Transmits a message of \p bytes, with its header, at \p nowS and counts it as sent. Its traffic counts as it
    /// crosses the link.
    Departure depart(int from, int to, std::size_t bytes, double nowS);
    /// Lets a message occupy the downlink and, if it is the receiver, the server. Calls must be made in the order of
    /// Departure::reachS.
    /// \return The delivery time.
    double arrive(int from, int to, const Departure& departure);
    /// Withdraws all plans for the time after \p nowS, because links have changed. The caller then passes what is left
    /// of each unfinished message to replan(), the oldest first.
    void cancelAfter(double nowS);
    /// Moves the plans of the connections that a dropout has frozen. The caller moves their messages alike.
    void postpone(const std::function<Postponement(int from, int to)>& postponementOf);
    /// Plans the transmission of the last \p bytesLeft of a message of \p bytes under the current conditions.
    Departure replan(int from, int to, std::size_t bytes, double bytesLeft, double nowS);

    /// Returns how long a sender waits for the acknowledgment of a message before it sends it again [s].
    [[nodiscard]] double retryS(int from, int to, std::size_t bytes) const;
    /// Returns true if a message waits for the window from \p from to \p to, or \p limit messages have not been
    /// acknowledged within a round trip.
    [[nodiscard]] bool isBackedUp(int from, int to, std::size_t limit, double nowS);
    /// Returns how long a message from \p from to \p to would wait for the uplink and for its connection [s].
    [[nodiscard]] double backlogS(int from, int to, double nowS);
    /// Returns how long the replica's uplink remains busy with messages already sent [s].
    [[nodiscard]] double uplinkBusyS(int replica, double nowS) const;
    /// Returns the number of the replica's messages that wait to be sent.
    /// \param to  If this receiver is at the replica's site, the messages that wait for the uplink do not count.
    [[nodiscard]] int queuedCount(int replica, double nowS, std::optional<int> to = {}) const;
    /// Returns the number of messages that have reached the server but which it has not handled by \p nowS.
    /// For display only; it does not affect the run.
    [[nodiscard]] int waitingAtServer(double nowS) const;
    /// Counts a message as delivered. Returns false, and counts nothing, if a partition separates the replicas.
    bool deliver(int from, int to);
    void countLost(int from, int to);
    /// Counts the traffic of a message that has crossed a real link; see messageTrafficBytes().
    void countTraffic(int from, int to, std::size_t payloadBytes);
    /// Adds \p more to the counters. The server is identified by its replica number.
    void add(const ExchangeRow& more);

    /// Sets the faults that apply to links and partitions from now on. Initially only the constructor's base settings
    /// apply.
    void setActiveInterventions(std::shared_ptr<const ActiveInterventions> active);
    [[nodiscard]] bool connected(int a, int b) const;  ///< True unless a partition separates the replicas.

    /// The numbers of messages, and the bytes sent, over all links.
    struct Totals {
        std::uint64_t sent = 0;
        std::uint64_t delivered = 0;
        std::uint64_t lost = 0;
        std::uint64_t bytes = 0;
        std::uint64_t payloadBytes = 0;
    };
    // These three count the bytes that have crossed by \p nowS, which is by default after all transfers.
    [[nodiscard]] Totals totals(double nowS = HUGE_VAL) const;
    /// The rows are ordered by (from, to), with the server last.
    [[nodiscard]] std::vector<ExchangeRow> exchanges(double nowS = HUGE_VAL) const;
    /// Returns the bytes sent plus the bytes received, per replica.
    [[nodiscard]] std::vector<std::uint64_t> bytesByReplica(double nowS = HUGE_VAL) const;
    /// Returns, per replica, how long its busiest resource (uplink, downlink or server handling) was in use up to
    /// \p nowS [s].
    [[nodiscard]] std::vector<double> busyByReplica(double nowS) const;

    /// Saves the state, or loads that of a network with the same worker count and seed. Faults are restored separately
    /// with setActiveInterventions().
    void serialize(Archive& archive);

private:
    /// Plans the last \p bytes of a message of \p wholeBytes, and adds their traffic to the counters.
    Departure plan(int from, int to, const Link& link, std::size_t wholeBytes, double bytes, double jitterS,
                   double nowS) GOSSIP_REQUIRES(m_mutex);
    /// Returns, for each link in use, the traffic that the counters include although it has not crossed by \p nowS.
    [[nodiscard]] std::vector<ExchangeRow> uncrossedAt(double nowS) const GOSSIP_REQUIRES(m_mutex);
    enum class End { sender, receiver };
    /// Returns how long \p bytes on the \p path from \p from to \p to occupy the links at one \p end.
    [[nodiscard]] Occupancy occupancyAt(End end, int from, int to, const Link& path, double bytes) const
        GOSSIP_REQUIRES(m_mutex);
    double handleAtServer(double reachS, double receivedS) GOSSIP_REQUIRES(m_mutex);
    void addLocked(const ExchangeRow& more) GOSSIP_REQUIRES(m_mutex);
    /// Returns the counters for the messages from \p from to \p to.
    ExchangeRow& row(int from, int to) GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] std::vector<ExchangeRow> countedRows() const GOSSIP_REQUIRES(m_mutex);

    /// A resource that serves one message at a time.
    struct SerialResource {
        double freeS = 0.0;  ///< Time at which all accepted work is finished.
        double busyS = 0.0;  ///< Total duration of all accepted work.
        /// Reserves the resource from \p fromS or as soon as it is free, and returns the start time.
        double serve(double fromS, double durationS);
        void cancelAfter(double nowS);
        /// Returns how long the resource has been in use up to \p nowS [s].
        [[nodiscard]] double busyUntil(double nowS) const;
        void serialize(Archive& archive);
    };

    /// The uplink or the downlink of a replica; see Occupancy.
    struct Direction {
        SerialResource site;  ///< Only that of the site's first replica is used.
        SerialResource port;
    };
    struct Queued {
        double untilS = 0.0;
        bool staysAtSite = false;
    };

    mutable Mutex m_mutex;
    std::shared_ptr<const ActiveInterventions> m_activeInterventions GOSSIP_GUARDED_BY(m_mutex);
    double m_serverS;  ///< The server's handling time per message.
    bool m_hasRealLinks;
    std::optional<int> m_server;                           ///< The server's replica number, if there is a server.
    SerialResource m_handling GOSSIP_GUARDED_BY(m_mutex);  ///< The server's message processing.
    /// The completion time of each message at the server, ascending.
    std::deque<double> m_serverDueS GOSSIP_GUARDED_BY(m_mutex);
    /// The per-replica state, kept together for cache locality.
    struct ReplicaLinks {
        RandomStream random;        ///< Decides on dropped messages and jitter.
        RandomStream packetRandom;  ///< Decides on lost packets.
        Direction uplink = {};
        Direction downlink = {};
        std::uint64_t bytes = 0;          ///< Bytes sent plus bytes received.
        std::vector<Queued> queued = {};  ///< One entry for each of its messages that has had to wait.
        ExchangeRow sent;  ///< Total outgoing traffic; used only if there are too many replicas to count per pair.
    };
    /// The time from the start of a message's turn to its end [s].
    struct Turn {
        double beginS;
        double endS;
    };
    /// Reserves one \p direction of the links of \p replica from \p fromS, or as soon as they are free.
    Turn takeTurn(Direction ReplicaLinks::*direction, int replica, const Occupancy& occupancy, double fromS)
        GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] const ReplicaLinks& siteOf(int replica) const GOSSIP_REQUIRES(m_mutex);

    std::vector<ReplicaLinks> m_replicas GOSSIP_GUARDED_BY(m_mutex);
    ConnectionPool m_connections GOSSIP_GUARDED_BY(m_mutex);
    bool m_countsPairs = true;  ///< False if there are too many replicas to count the traffic of each pair.
    std::unordered_map<std::uint64_t, ExchangeRow> m_byPair GOSSIP_GUARDED_BY(m_mutex);
    Totals m_totals GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip

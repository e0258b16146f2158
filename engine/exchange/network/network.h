// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/core/mutex.h"
#include "engine/core/philox.h"
#include "engine/exchange/network/active_faults.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <unordered_map>
#include <vector>

namespace gossip {

/// The per-message overhead on the wire [bytes].
inline constexpr std::size_t kHeaderBytes = 64;

/// Returns the time for which \p bytes occupy a link [s].
double serializationS(const NetworkSpec& link, std::size_t bytes);

/// The modeled network between the replicas: links with latency, jitter, bandwidth and loss, network partitions, and
/// traffic counters.
///
/// Every replica has one uplink and one downlink, each of which carries one message at a time. A message leaves when
/// the uplink is free, its first bit arrives after latency and jitter, and it is delivered once it has occupied the
/// downlink for its serialization time. The caller passes in times in seconds of the run's clock, so both clocks share
/// this class. Random draws are keyed by sender and message count, so a fault of strength 0 is exactly equivalent to no
/// fault.
/// Threading: thread-safe.
class Network {
public:
    /// \param hasServer  Adds a replica numbered \p workers that handles one message at a time (`server_ms`).
    Network(const NetworkSpec& base, int workers, std::uint64_t seed, bool hasServer = false);

    /// The timing and outcome of one transmission.
    struct Departure {
        bool lost = false;       ///< True if the message is dropped; it occupies the uplink regardless.
        double firstBitS = 0.0;  ///< Time at which the first bit reaches the receiver's downlink.
        double durationS = 0.0;  ///< Serialization time.
        double leftS = 0.0;      ///< Time at which the last bit has left the sender.
        /// Retransmission delay for reliable delivery: 2 × (latency + serialization), at least 10 ms.
        double retryS = 0.0;
    };
    /// Transmits a message at \p nowS and counts it as sent.
    /// \param isRemote  True if a Transport carries the message. Unless it is lost here, the Transport then counts its
    /// bytes when they are really sent.
    Departure depart(int from, int to, std::size_t bytes, double nowS, bool isRemote = false);
    /// Handles the arrival of a message's first bit by occupying the downlink and, if it is the receiver, the server.
    /// Calls must be made in order of first-bit time.
    /// \return The delivery time.
    double arrive(int from, int to, const Departure& departure);
    /// Returns how long the replica's uplink remains busy with messages already sent [s].
    [[nodiscard]] double uplinkBusyS(int replica, double nowS) const;
    /// Returns the number of the replica's messages that occupy a bandwidth-limited link, or are queued for one or for
    /// the server.
    [[nodiscard]] int messagesInFlight(int replica, double nowS) const;
    /// Returns the number of messages whose first bit has reached the server but which it has not handled by \p nowS.
    /// For display only; it does not affect the run.
    [[nodiscard]] int waitingAtServer(double nowS) const;
    /// Counts a message as delivered. Returns false, and counts nothing, if a partition separates the replicas.
    bool deliver(int from, int to, std::size_t bytes);
    void countLost(int from, int to);
    /// Adds traffic that occurred on real links to the counters. The server is identified by its replica number.
    void add(const ExchangeRow& more);
    void addBytes(int replica, std::uint64_t bytes);  ///< Adds to bytesByReplica().

    /// Sets the faults that apply to links and partitions from now on. Initially only the constructor's base settings
    /// apply.
    void setActiveFaults(std::shared_ptr<const ActiveFaults> active);
    [[nodiscard]] bool connected(int a, int b) const;  ///< True unless a partition separates the replicas.

    /// The numbers of messages, and the bytes sent, over all links.
    struct Totals {
        std::uint64_t sent = 0;
        std::uint64_t delivered = 0;
        std::uint64_t lost = 0;
        std::uint64_t bytes = 0;
    };
    [[nodiscard]] Totals totals() const;
    [[nodiscard]] std::vector<ExchangeRow> exchanges() const;         ///< Ordered by (from, to), with the server last.
    [[nodiscard]] std::vector<std::uint64_t> bytesByReplica() const;  ///< Bytes sent plus bytes received, per replica.
    /// Returns, per replica, how long its busiest resource (uplink, downlink or server handling) was in use up to
    /// \p nowS [s].
    [[nodiscard]] std::vector<double> busyByReplica(double nowS) const;

    /// Saves the state, or loads that of a network with the same worker count and seed. Faults are restored separately
    /// with setActiveFaults().
    void serialize(Archive& archive);

private:
    double handleAtServer(double firstBitS, double receivedS) GOSSIP_REQUIRES(m_mutex);
    /// Returns the counters for the messages from \p from to \p to.
    ExchangeRow& row(int from, int to) GOSSIP_REQUIRES(m_mutex);
    [[nodiscard]] std::vector<ExchangeRow> countedRows() const GOSSIP_REQUIRES(m_mutex);

    /// A resource that serves one message at a time.
    struct SerialResource {
        double freeS = 0.0;  ///< Time at which all accepted work is finished.
        double busyS = 0.0;  ///< Total duration of all accepted work.
        /// Reserves the resource from \p fromS or as soon as it is free, and returns the start time.
        double serve(double fromS, double durationS);
        /// Returns how long the resource has been in use up to \p nowS [s].
        [[nodiscard]] double busyUntil(double nowS) const;
        void serialize(Archive& archive);
    };

    mutable Mutex m_mutex;
    std::shared_ptr<const ActiveFaults> m_activeFaults GOSSIP_GUARDED_BY(m_mutex);
    double m_serverS;                                      ///< The server's handling time per message.
    std::optional<int> m_server;                           ///< The server's replica number, if there is a server.
    SerialResource m_handling GOSSIP_GUARDED_BY(m_mutex);  ///< The server's message processing.
    /// The completion time of each message at the server, ascending.
    std::deque<double> m_serverDueS GOSSIP_GUARDED_BY(m_mutex);
    /// The per-replica state, kept together for cache locality.
    struct ReplicaLinks {
        RandomStream random;
        SerialResource uplink = {};
        SerialResource downlink = {};
        std::uint64_t bytes = 0;  ///< Bytes sent plus bytes received.
        /// For each of its messages, the time at which it leaves its current link.
        std::vector<double> occupiedUntilS = {};
        ExchangeRow sent;  ///< Total outgoing traffic; used only if there are too many replicas to count per pair.
    };
    std::vector<ReplicaLinks> m_replicas GOSSIP_GUARDED_BY(m_mutex);
    bool m_countsPairs = true;  ///< False if there are too many replicas to count the traffic of each pair.
    std::unordered_map<std::uint64_t, ExchangeRow> m_byPair GOSSIP_GUARDED_BY(m_mutex);
    Totals m_totals GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip

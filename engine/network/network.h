// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/philox.h"
#include "core/state.h"
#include "network/measured.h"

#include <gossip/disturbances.h>
#include <gossip/mutex.h>
#include <gossip/records.h>
#include <gossip/scenario.h>

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <unordered_map>
#include <vector>

namespace gossip {

/// What a message adds to its payload on the wire [bytes].
inline constexpr std::size_t kHeaderBytes = 64;

/// The modelled network between workers: links with latency, jitter, bandwidth and loss, cuts, and the count of all
/// traffic.
///
/// Every node has one uplink and one downlink, which carry one message after the other (engine/DESIGN.md, section 4):
/// a message leaves when the uplink is free, its first bit comes after latency and jitter, and it is delivered once the
/// downlink was free for as long as its bytes take. Times are seconds of the run's clock, given by the caller, so that
/// both clocks share this class. Random draws are keyed by sender and by how many messages it sent before: strength 0
/// is exactly no disturbance. Threading: safe from every thread.
class Network {
public:
    /// \param hasServer  one more node, numbered \p workers, which handles one message at a time (`server_ms`)
    Network(const NetworkSpec& base, int workers, std::uint64_t seed, bool hasServer = false, Measured measured = {});

    [[nodiscard]] const Measured& measured() const { return m_measured; }
    /// How long so many bytes would occupy that link now.
    [[nodiscard]] double secondsToSend(int from, int to, std::size_t bytes, double nowS) const;

    struct Departure {
        bool lost = false;       ///< dropped on the way; the uplink was busy all the same
        double firstBitS = 0.0;  ///< when its first bit reaches the receiver's downlink
        double durationS = 0.0;  ///< serialisation time
        double leftS = 0.0;      ///< when its last bit has left the sender
        double retryS = 0.0;  ///< how long a reliable sender waits before it sends again: 2 × (latency + serialisation)
    };
    /// A message leaves now. Counts it as sent.
    /// \param isForALine  unless it is lost here a Transport counts its bytes, if they ever leave
    Departure depart(int from, int to, std::size_t bytes, double nowS, bool isForALine = false);
    /// Its first bit is there: occupies the downlink, and the server. Call in the order of first bits. \return when it
    /// is delivered
    double arrive(int from, int to, const Departure& departure);
    /// How long a node's uplink is still busy with what has left so far [s].
    [[nodiscard]] double uplinkBusyS(int node, double nowS) const;
    /// How many messages of a node's are on a link of limited bandwidth or wait for one, or for the server.
    [[nodiscard]] int underWay(int node, double nowS) const;
    /// Messages whose first bit has reached the server and that it has not handled at \p nowS. For looking: no part of
    /// the state.
    [[nodiscard]] int waitingAtServer(double nowS) const;
    /// \return false when a cut is between them: it does not arrive, and nothing is counted
    bool deliver(int from, int to, std::size_t bytes);
    void countLost(int from, int to);
    /// Counts what happened on real lines. Nodes by their numbers, the server too.
    void add(const ExchangeRow& more);
    void addBytes(int node, std::uint64_t bytes);  ///< to bytesByNode()

    /// Asks for what a node's messages will touch (core/fetch.h).
    void fetchSoon(int node) const GOSSIP_THREAD_ANNOTATION(no_thread_safety_analysis);  // reads nothing
    /// What is in force from now on for links and cuts. It starts with \p base.
    void follow(std::shared_ptr<const Disturbances> inForce);
    [[nodiscard]] bool connected(int a, int b) const;  ///< no cut between them

    struct Totals {
        std::uint64_t sent = 0, delivered = 0, lost = 0, bytes = 0;
    };
    [[nodiscard]] Totals totals() const;
    [[nodiscard]] std::vector<ExchangeRow> exchanges() const;      ///< ordered by (from, to), the server last
    [[nodiscard]] std::vector<std::uint64_t> bytesByNode() const;  ///< sent, and delivered to it
    /// How long [s] the busiest part of each node (uplink, downlink, a server's handling) was in use up to \p nowS.
    [[nodiscard]] std::vector<double> busyByNode(double nowS) const;

    void save(StateWriter& out) const;
    /// Saved by a network of as many workers and the same seed; what is in force comes by follow().
    void load(StateReader& in);

private:
    [[nodiscard]] NetworkSpec linkNow(int from, int to, double nowS) const REQUIRES(m_mutex);

    ExchangeRow& row(int from, int to) REQUIRES(m_mutex);
    [[nodiscard]] std::vector<ExchangeRow> countedRows() const REQUIRES(m_mutex);

    /// Something that serves one message after the other.
    struct Line {
        double freeS = 0.0;  ///< when it is done with all that it was given
        double busyS = 0.0;  ///< how long all that takes, together
        /// Serves from \p fromS on, or as soon as it is free. \return when it begins
        double serve(double fromS, double durationS);
        [[nodiscard]] double busyUntil(double nowS) const;
        void save(StateWriter& out) const;
        void load(StateReader& in);
    };

    mutable Mutex m_mutex;
    const Measured m_measured;
    std::shared_ptr<const Disturbances> m_inForce GUARDED_BY(m_mutex);
    double m_serverS;                     ///< how long a server takes for a message
    int m_server;                         ///< its node number; -1: none
    Line m_handling GUARDED_BY(m_mutex);  ///< of the server
    std::deque<double>
        m_serverDueS GUARDED_BY(m_mutex);  ///< when it will have handled each message that is with it; ascending
    /// Side by side what a node's messages need.
    struct Node {
        RandomStream random;
        Line uplink;
        Line downlink;
        std::uint64_t bytes = 0;             ///< sent, and delivered to it
        std::vector<double> occupiedUntilS;  ///< of every message: when it leaves the link that it is on
        ExchangeRow sent;                    ///< all that it sent; only where there are too many nodes for pairs
    };
    std::vector<Node> m_nodes GUARDED_BY(m_mutex);
    bool m_countsPairs;
    std::unordered_map<std::uint64_t, ExchangeRow> m_byPair GUARDED_BY(m_mutex);
    Totals m_totals GUARDED_BY(m_mutex);
};

}  // namespace gossip

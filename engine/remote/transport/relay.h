// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/member_list.h"
#include "engine/remote/transport/tunnel.h"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>

namespace gossip::transport {

/// Connects a node and another process through a third node, the relay, if they have no direct connection, for example
/// because both are behind NAT. Every process has one Relay object, which holds its ends of such tunnels. On a node it
/// also forwards for others, one segment at a time and whether or not the node is in a run.
///
/// The relay is not trusted. It sees who sends how much and can interrupt a tunnel, after which the next relay is
/// tried. It cannot read, alter, redirect or repeat a message, and names and roles come from the local member list.
///
/// Threading: one thread at a time.
class Relay {
public:
    /// Returns the open direct connection to an active member's process, or null.
    using FindConnection = std::function<Connection*(ProcessId, Lane)>;
    using Peers = std::map<ProcessId, PeerInfo>;

    /// A relay drops segments beyond these amounts of queued data, which breaks their tunnels.
    static constexpr std::size_t kMaxQueuedBytesPerPair = 8 * Tunnel::kWindowBytes;
    static constexpr std::size_t kMaxQueuedBytes = 128 * Tunnel::kWindowBytes;

    /// \param file  Must outlive this object. Changes of its member list take effect at once.
    Relay(const MemberFile& file, std::uint64_t nonce, FindConnection findConnection);

    /// Sends through the tunnel to \p to, or drops the message if there is none.
    void send(ProcessId to, Lane lane, WireMessage message);
    struct Arrival {
        PeerInfo from = {};  ///< Set if the content is a message.
        Connection::Received content = {};
    };
    /// Processes a frame that arrived on the direct connection \p source.
    Arrival receive(Connection& source, RelayFrame frame, std::size_t maxBodyBytes, const BufferPool& buffers);
    /// Opens and closes tunnels. Call it many times a second; it also sets the time for the other functions.
    /// \param direct  The processes that are directly connected on both lanes.
    void maintain(const Peers& direct, double nowS, double silentS);
    /// Sends the tunnels' keep-alives and renews the list of neighbors. Call it once per heartbeat.
    void heartbeat(const Peers& direct);
    /// Sends the list of neighbors on a control connection, unless that connection has already carried it.
    void advertise(Connection& connection) const;
    /// Returns the processes at the other ends of the open tunnels.
    [[nodiscard]] Peers peers() const;
    /// Returns the lanes of all tunnels, with the key of the member at the other end.
    [[nodiscard]] std::vector<std::pair<std::string, Connection*>> lanes();
    void close() { m_routes.clear(); }

    bool isNode = false;  ///< Only a node forwards and answers greetings.

private:
    /// A tunnel together with its peer and its relay.
    struct Route {
        std::string key;
        ProcessId relay = 0;
        std::string relayName;
        SegmentCipher cipher;
        std::unique_ptr<Tunnel> tunnel;
    };
    /// The state of the search for a relay to one node.
    struct Search {
        double sinceS = 0.0;
        std::size_t attempts = 0;
    };
    using ByteCount = std::shared_ptr<std::atomic<std::size_t>>;  ///< Also changed by ZeroMQ's I/O thread.

    Arrival forward(Connection& source, ForwardRequest request);
    Arrival unwrap(const Connection& source, const Forwarded& frame, std::size_t maxBodyBytes,
                   const BufferPool& buffers);
    void openTunnels(const Peers& direct);
    /// Starts a tunnel in place of any other to \p process. Returns null if its member already has too many.
    Tunnel* addRoute(ProcessId process, const std::string& key, ProcessId relay, const std::string& relayName);
    void flush(ProcessId process, Route& route);
    [[nodiscard]] std::optional<PeerInfo> peerInfoOf(ProcessId process, const Route& route) const;

    const MemberFile& m_file;
    const std::string m_key;
    const ProcessId m_process;
    const FindConnection m_findConnection;
    double m_nowS = 0.0;
    std::uint64_t m_lastEpoch = 0;
    std::map<ProcessId, Route> m_routes;
    std::map<ProcessId, Search> m_searches;
    std::map<ProcessId, ProcessIdentity> m_neighbors;
    std::uint64_t m_neighborsVersion = 0;
    std::map<std::pair<std::string, std::string>, ByteCount> m_queuedByPair;  ///< By sender's and receiver's key.
    const ByteCount m_queued = std::make_shared<std::atomic<std::size_t>>(0);
};

}  // namespace gossip::transport

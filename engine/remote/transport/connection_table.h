// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/connection.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace gossip::transport {

/// All connections of one process, accepted and outgoing: which are alive, which member is at the other end, and how
/// much each member can make this process hold.
/// Threading: one thread at a time.
class ConnectionTable {
public:
    /// A member needs two connections, and more while it tries several addresses or both sides connect at once.
    static constexpr std::size_t kMaxConnectionsPerMember = 32;
    /// What ZeroMQ may hold of one member's data. A large WireMessage::body travels in frames of 64 KiB, of which a
    /// connection queues 64, or 4 MiB. That and one frame of the largest size make 8 MiB; the limit is twice as much.
    static constexpr std::uint64_t kMaxUndeliveredBytes = 4 * Socket::kMaxFrameBytes;

    /// \param membership, silentS  Must outlive this object, which follows their changes; see EncryptedMesh::silentS.
    ConnectionTable(const NodeMembership& membership, const double& silentS)
        : m_membership(membership),
          m_silentS(silentS),
          m_process(deriveProcessId(membership.ownKey(), m_nonce))
    {}

    /// Adds a connection to the holder of \p key. All connections of a member share one SendBudget.
    /// \param route  The routing id of an accepted connection, or empty for an outgoing one.
    Connection& add(Socket& socket, const std::string& route, const std::string& key);
    /// Returns the one connection of a socket that the Dialer has opened.
    [[nodiscard]] Connection& outgoing(Socket& socket) { return entries.at({&socket, {}}); }
    /// Drops the message if \p to has no open connection on \p lane.
    void send(ProcessId to, Lane lane, WireMessage message);
    void sendKeepAlive(Connection& connection) const;
    /// Breaks the connections with which a member exceeds a limit. The limits apply to all its connections together,
    /// because a member can open as many as it likes.
    void enforceLimits(std::size_t maxQueuedBodies, Refusals& refused);

    [[nodiscard]] ProcessId process() const { return m_process; }
    /// Returns true unless the connection is broken or has been silent for too long.
    [[nodiscard]] bool isOpen(const Connection& connection) const;
    /// Returns nullopt unless another process of a member has greeted on the connection.
    [[nodiscard]] std::optional<PeerInfo> peerInfoOf(const Connection& connection) const;
    /// Returns the processes that have an open connection on both lanes.
    [[nodiscard]] std::map<ProcessId, PeerInfo> connectedPeers() const;
    /// Returns an open control connection on which the holder of \p key has greeted, or null.
    [[nodiscard]] const Connection* controlConnection(const std::string& key) const;
    /// Returns the keys of the connected members by their addresses, as seen from this node.
    [[nodiscard]] std::map<std::string, std::string> addresses() const;

    std::map<std::pair<Socket*, std::string>, Connection> entries;  ///< By socket and routing id.
    int port = 0;                                                   ///< The port on which this process listens.
    std::optional<JoinRequest> joinRequest;  ///< Is part of every greeting until the leader has admitted this node.
    /// Until this steadyS() time, a bulk connection may be silent no longer than a control connection. It is set after
    /// a frame could not be decrypted: libzmq may then stop reading a connection without saying which, so only silence
    /// reveals it.
    double strictLivenessUntilS = 0.0;

private:
    [[nodiscard]] double silenceTimeoutS(const Connection& connection, double nowS) const;

    const NodeMembership& m_membership;
    const double& m_silentS;
    const std::uint64_t m_nonce = randomId();
    const ProcessId m_process;
    std::map<std::string, SendBudget> m_sendBudgets;  ///< By member's key.
};

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/remote/transport/accepted_connections.h"
#include "engine/remote/transport/beacon.h"
#include "engine/remote/transport/connection_table.h"
#include "engine/remote/transport/dialer.h"
#include "engine/remote/transport/handshake_failures.h"
#include "engine/remote/transport/listening_port.h"
#include "engine/remote/transport/member_list.h"
#include "engine/remote/transport/member_list_keeper.h"
#include "engine/remote/transport/newcomers.h"

#include <atomic>
#include <map>
#include <optional>

namespace gossip::transport {

/// Settings for EncryptedMesh::open().
struct MeshOptions {
    /// Updated when a newer member list arrives, and reloaded when another process changes it.
    std::string memberFile;
    /// Port on which a node listens; 0 picks a free one. Without a port the process only connects.
    std::optional<int> port = {};
    std::vector<std::string> peers = {};
    bool beacon = false;
    std::string interface = {};  ///< Network interface, or empty for all. It need not be up yet.
};

/// The Wire between PCs: ZeroMQ with CURVE encryption over TCP, with every process connected to every node. A node
/// listens on one ROUTER socket. A process that knows the node's address connects with one DEALER socket per lane, and
/// each connection carries traffic in both directions, so it is enough if one of two nodes can reach the other.
///
/// Threading: one thread at a time, except for wake(). All background work, including keep-alives, happens inside
/// receive().
class EncryptedMesh : public Wire {
public:
    /// Fails if the member file or a peer address is invalid, or if the port is in use.
    static Result<std::unique_ptr<EncryptedMesh>> open(const MeshOptions& options);

    void send(ProcessId to, Lane lane, WireMessage message) override
    {
        m_connections.send(to, lane, std::move(message));
    }
    void wake() override;
    struct ReceivedMessage {
        PeerInfo from;
        WireMessage message;
    };
    /// Waits up to \p timeoutS seconds for activity and returns the messages that have arrived.
    std::vector<ReceivedMessage> receive(double timeoutS);
    /// Closes all outgoing connections and stops the beacon.
    void close();
    /// Returns the processes that were heard from recently and are connected on both lanes.
    [[nodiscard]] std::map<ProcessId, PeerInfo> connectedPeers() const { return m_connections.connectedPeers(); }

    [[nodiscard]] ProcessId process() const { return m_connections.process(); }
    [[nodiscard]] int port() const { return m_connections.port; }
    [[nodiscard]] const Member& self() const { return m_self; }
    [[nodiscard]] const MemberList& memberList() const { return m_file.list; }
    [[nodiscard]] const MemberListKeeper& listKeeper() const { return m_listKeeper; }
    [[nodiscard]] Signer signer() const { return Signer(m_file.secret); }
    [[nodiscard]] RejectingAddresses rejectingAddresses() const { return m_dialer.rejectingAddresses(); }
    /// Returns MeshOptions::interface while that interface has no address, and otherwise an empty string.
    [[nodiscard]] const std::string& unavailableInterface() const { return m_unavailableInterface; }

    static constexpr double kHeartbeatS = 0.5;
    double silentS = 2.0;             ///< A control connection counts as lost after this many seconds of silence.
    std::size_t maxBodyBytes = 0;     ///< Messages with a larger body are rejected.
    std::size_t maxQueuedBodies = 8;  ///< SendBudget::maxBodies for each member.
    Refusals refused;
    /// The wireVersion() of each member that uses a different one, until it connects successfully.
    std::map<std::string, std::string> incompatibleVersions;

private:
    EncryptedMesh(MemberFile file, std::string path);
    Result<void> listen(int port);
    void followLocalAddresses();
    void answerHandshakes();
    void readSocket(Socket& socket, std::vector<ReceivedMessage>& arrivals);
    Connection& connectionFor(Socket& socket, const std::vector<zmq::message_t>& frames);
    void handleControlFrame(Connection& connection, const ControlFrame& signal);
    void handleGreeting(Connection& connection, const KeepAlive& keepAlive);
    void handleSocketEvent(Socket& socket, const Socket::Event& event);
    void runMaintenance();
    void enforceLimits();
    void sendKeepAlives();

    MemberFile m_file;
    MemberListKeeper m_listKeeper;
    const Member m_self;
    NewcomerGate m_newcomers;
    std::string m_interface;
    std::string m_unavailableInterface;
    HandshakeFailures m_handshakeFailures;
    AcceptedConnections m_accepted;
    BufferPool m_buffers;
    double m_lastKeepAliveS = 0.0;
    double m_lastMaintenanceS = 0.0;
    std::map<std::string, std::string> m_advertisedAddresses;  ///< The addresses last sent to all peers.

    zmq::context_t m_context = makeZmqContext();
    /// Answers ZeroMQ's authentication requests (ZAP). Must outlive m_listener, which would otherwise admit every peer.
    Socket m_authenticator;
    Socket m_listener;
    ListeningPort m_listeningPort{m_listener};
    Socket m_wakeReceiver;
    std::atomic<bool> m_isWakePending{false};
    Mutex m_wakeMutex;
    Socket m_wakeSender GOSSIP_GUARDED_BY(m_wakeMutex);
    std::optional<Beacon> m_beacon;
    ConnectionTable m_connections{m_file.list, m_self.key, silentS};
    Dialer m_dialer{m_context, m_file, m_connections};
};

}  // namespace gossip::transport

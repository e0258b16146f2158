// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/remote/transport/accepted_connections.h"
#include "engine/remote/transport/beacon.h"
#include "engine/remote/transport/connection.h"
#include "engine/remote/transport/handshake_failures.h"
#include "engine/remote/transport/listening_port.h"
#include "engine/remote/transport/member_list.h"
#include "engine/remote/transport/member_list_keeper.h"
#include "engine/remote/transport/newcomers.h"

#include <array>
#include <atomic>
#include <future>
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

    void send(ProcessId to, Lane lane, WireMessage message) override;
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
    [[nodiscard]] std::map<ProcessId, PeerInfo> connectedPeers() const;

    [[nodiscard]] ProcessId process() const { return m_process; }
    [[nodiscard]] int port() const { return m_port; }
    [[nodiscard]] const Member& self() const { return m_self; }
    [[nodiscard]] const MemberList& memberList() const { return m_file.list; }
    [[nodiscard]] const MemberListKeeper& listKeeper() const { return m_listKeeper; }
    [[nodiscard]] Signer signer() const { return Signer(m_file.secret); }
    /// Addresses at which a process answers but does not admit this member.
    struct RejectingAddresses {
        std::vector<std::string> ofMembers;
        std::vector<std::string> ofOthers;  ///< Processes without a key from the list: strangers and revoked members.
    };
    [[nodiscard]] RejectingAddresses rejectingAddresses() const;
    /// Returns MeshOptions::interface while that interface has no address, and otherwise an empty string.
    [[nodiscard]] const std::string& unavailableInterface() const { return m_unavailableInterface; }

    /// A member's node, window and commands need two connections each, and more if they connect both ways at once.
    static constexpr std::size_t kMaxConnectionsPerMember = 32;
    /// What ZeroMQ may hold of one member's data. A full queue of body frames and one frame of the largest size fit.
    static constexpr std::uint64_t kMaxUndeliveredBytes = 4 * Socket::kMaxFrameBytes;
    static constexpr double kHeartbeatS = 0.5;
    double silentS = 2.0;             ///< A control connection counts as lost after this many seconds of silence.
    std::size_t maxBodyBytes = 0;     ///< Messages with a larger body are rejected.
    std::size_t maxQueuedBodies = 8;  ///< SendBudget::maxBodies for each member.
    std::map<std::string, std::uint64_t> refused;  ///< Number of rejected connections and messages, by reason.
    /// The wireVersion() of each member that uses a different one, until it connects successfully.
    std::map<std::string, std::string> incompatibleVersions;

private:
    /// An address at which a node may be listening, and the state of the outgoing connections to it.
    struct DialTarget {
        /// The node's public key. If empty, all keys are tried in turn, because CURVE needs the server's key.
        std::string key;
        bool isConfigured = false;            ///< Supplied by the user and therefore never discarded.
        std::uint32_t failedKeyAttempts = 0;  ///< Since the last successful connection.
        bool isRejecting = false;             ///< The address does not admit this member.
        bool isSelf = false;  ///< The address is this process's own; all PCs may be given the same address list.
        double nextAttemptS = 0.0;
        std::vector<std::string> ipAddresses;  ///< Of the host; empty if unknown.
        std::size_t failedConnects = 0;        ///< Selects one of ipAddresses, so that all are tried in turn.
        std::future<std::vector<std::string>> pendingLookup;
        double nextLookupS = 0.0;
        double lastAdvertisedS = 0.0;  ///< When the address was last advertised.
        std::array<std::unique_ptr<Socket>, 2> lanes;
    };
    using ConnectionKey = std::pair<Socket*, std::string>;  ///< Socket and routing id.

    EncryptedMesh(MemberFile file, std::string path);
    Result<void> listen(int port);
    void followLocalAddresses();
    void answerHandshakes();
    void readSocket(Socket& socket, std::vector<ReceivedMessage>& arrivals);
    Connection& connectionFor(Socket& socket, const std::vector<zmq::message_t>& frames);
    void handleControlFrame(Connection& connection, const ControlFrame& signal);
    void handleGreeting(Connection& connection, const KeepAlive& keepAlive);
    void handleSocketEvent(Socket& socket, const Socket::Event& event);
    void sendKeepAlive(Connection& connection, std::uint32_t failedKeyAttempts = 0);
    void runMaintenance();
    void enforceLimits();
    void sendKeepAlives();
    [[nodiscard]] std::optional<PeerInfo> peerInfoOf(const Connection& connection) const;
    [[nodiscard]] bool isOpen(const Connection& connection) const;

    void addAddress(const std::string& address, const std::string& key);
    void updateDialTargets();
    void updateDialTarget(const std::string& address, DialTarget& dial);
    void connect(const std::string& address, DialTarget& dial, Lane lane, const std::string& key);
    static void resolveHost(const std::string& address, DialTarget& dial);
    void disconnect(DialTarget& dial);
    void onConnectRejected(DialTarget& dial, bool wasKeyRight);
    [[nodiscard]] bool isConnectedToNode(const std::string& key) const;
    [[nodiscard]] AddressBook addresses() const;

    const std::uint64_t m_nonce = randomId();
    MemberFile m_file;
    MemberListKeeper m_listKeeper;
    const Member m_self;
    const ProcessId m_process;
    NewcomerGate m_newcomers;
    int m_port = 0;
    std::string m_interface;
    std::string m_unavailableInterface;
    HandshakeFailures m_handshakeFailures;
    AcceptedConnections m_accepted;
    std::map<std::string, SendBudget> m_sendBudgets;  ///< By member's key.
    BufferPool m_buffers;
    double m_lastKeepAliveS = 0.0;
    double m_lastMaintenanceS = 0.0;
    /// Until this time every connection must show its own signs of life, within the short timeout.
    double m_strictLivenessUntilS = 0.0;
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
    std::map<std::string, DialTarget> m_dialTargets;  ///< By address.
    std::map<ConnectionKey, Connection> m_connections;
};

}  // namespace gossip::transport

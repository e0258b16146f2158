// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/connection_table.h"

#include <array>
#include <future>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace gossip::transport {

/// Addresses at which a process answers but does not admit this member.
struct RejectingAddresses {
    std::vector<std::string> ofMembers;
    std::vector<std::string> ofOthers;  ///< Processes without a key from the list: strangers and revoked members.
};

/// Keeps the addresses at which nodes may be listening, and opens a connection on each lane to every node that has
/// none.
/// Threading: one thread at a time.
class Dialer {
public:
    /// All arguments must outlive this object.
    Dialer(zmq::context_t& context, const MemberFile& file, ConnectionTable& connections)
        : m_context(context),
          m_file(file),
          m_ownKey(file.self()->key),
          m_connections(connections)
    {}

    /// Adds an address from the user, for which the node's key is unknown. Fails if the address is invalid.
    Result<void> addConfiguredAddress(const std::string& peer);
    /// Adds an address that another process has advertised. It is ignored unless it is valid and \p key is admitted.
    void addAddress(const std::string& address, const std::string& key);
    /// Closes the outgoing connections that are over, opens those that are due, and forgets old addresses.
    void updateDialTargets();
    /// Learns from an event of \p socket whether the process at its address has rejected this one.
    void handleSocketEvent(Socket& socket, const Socket::Event& event);
    /// Closes all sockets. Their connections must have been removed from the table.
    void close() { m_dialTargets.clear(); }
    [[nodiscard]] RejectingAddresses rejectingAddresses() const;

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

    void updateDialTarget(const std::string& address, DialTarget& dial);
    void connect(const std::string& address, DialTarget& dial, Lane lane, const std::string& key);
    static void resolveHost(const std::string& address, DialTarget& dial);
    void disconnect(DialTarget& dial);
    void onConnectRejected(DialTarget& dial, bool wasKeyRight);

    zmq::context_t& m_context;
    const MemberFile& m_file;
    const std::string m_ownKey;
    ConnectionTable& m_connections;
    std::map<std::string, DialTarget> m_dialTargets;  ///< By address.
};

}  // namespace gossip::transport

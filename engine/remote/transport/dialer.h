// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/connection_table.h"

#include <map>
#include <memory>

namespace gossip::transport {

/// Keeps the addresses at which members may be listening, and opens a connection on each lane to every member that has
/// none.
/// Threading: one thread at a time.
class Dialer {
public:
    /// All arguments must outlive this object.
    Dialer(zmq::context_t& context, const NodeMembership& membership, ConnectionTable& connections)
        : m_context(context),
          m_membership(membership),
          m_connections(connections)
    {}

    /// Ignores \p address unless it is an IP address with a port, and \p key is that of another member.
    void addAddress(const std::string& address, const std::string& key);
    /// Closes the outgoing connections that have ended, and opens those that are due.
    void update();
    /// Closes all outgoing connections, and forgets all addresses.
    void close();

private:
    /// One address of a member, with the sockets of the lanes that have been opened to it.
    struct Target {
        double addedS = 0.0;
        double nextAttemptS = 0.0;
        std::unique_ptr<Socket> control;
        std::unique_ptr<Socket> bulk;
    };

    [[nodiscard]] bool hasFailedLane(const Target& target) const;
    void openNextLane(const std::string& key, const std::string& address, Target& target);
    [[nodiscard]] std::unique_ptr<Socket> connect(const std::string& key, const std::string& address, Lane lane);
    void disconnect(Target& target);
    void endConnection(Socket* socket);
    void closeLane(std::unique_ptr<Socket>& socket);

    zmq::context_t& m_context;
    const NodeMembership& m_membership;
    const std::string m_ownKey = m_membership.ownKey();
    ConnectionTable& m_connections;
    std::map<std::string, std::map<std::string, Target>> m_targets;  ///< By key and address.
};

}  // namespace gossip::transport

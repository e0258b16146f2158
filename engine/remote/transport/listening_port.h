// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"
#include "engine/remote/transport/address.h"
#include "engine/remote/transport/socket.h"

#include <map>
#include <string>
#include <vector>

namespace gossip::transport {

/// Keeps a socket bound to one port: on all addresses of IPv4 and IPv6, or on the loopback and whatever addresses one
/// interface has over time.
class ListeningPort {
public:
    /// \param socket  Must outlive this object.
    explicit ListeningPort(Socket& socket) : m_socket(socket) {}

    /// Fails if the port is in use.
    /// \param port  0 picks a free one.
    /// \param isForOneInterface  If true, only the loopback is bound until update() is called.
    /// \return The port.
    Result<int> open(int port, bool isForOneInterface);
    /// Binds what is not bound yet. An address that the interface has lost stays bound, because it may come back.
    void update(const std::vector<LocalAddress>& interfaceAddresses);
    /// Ends all accepted connections, for which ZeroMQ reports no events, and stops listening until update().
    void reset();

private:
    bool bind(const std::string& host);

    Socket& m_socket;
    int m_port = 0;
    bool m_isForOneInterface = false;
    std::map<std::string, std::string> m_endpointByHost;
};

}  // namespace gossip::transport

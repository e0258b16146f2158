// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/listening_port.h"

#include <zmq.hpp>

#include <utility>

namespace gossip::transport {

namespace {

constexpr const char* kAnyHost = "*";
constexpr const char* kLoopbackHost = "127.0.0.1";

}  // namespace

Result<int> ListeningPort::open(int port, bool isForOneInterface)
{
    m_port = port;
    m_isForOneInterface = isForOneInterface;
    const std::string host = isForOneInterface ? kLoopbackHost : kAnyHost;
    if (!bind(host)) {
        const std::string reason = zmq_strerror(zmq_errno());
        return error(GOSSIP_TEXT("Cannot listen on %1: %2. A second node on the same PC needs another --port."),
                     {joinAddress(host, std::to_string(port)), reason});
    }
    m_port = std::stoi(portOf(m_endpointByHost.at(host)));
    return m_port;
}

void ListeningPort::update(const std::vector<LocalAddress>& interfaceAddresses)
{
    bind(m_isForOneInterface ? kLoopbackHost : kAnyHost);
    if (m_isForOneInterface) {
        for (const LocalAddress& local : interfaceAddresses) {
            bind(local.ip);
        }
    }
}

void ListeningPort::reset()
{
    for (const auto& [host, endpoint] : std::exchange(m_endpointByHost, {})) {
        m_socket.unbind(endpoint);
    }
}

bool ListeningPort::bind(const std::string& host)
{
    if (m_endpointByHost.contains(host)) {
        return true;
    }
    // With this option, the wildcard means both families. ZeroMQ falls back to IPv4 on a PC without IPv6.
    m_socket.set(zmq::sockopt::ipv6, int(host == kAnyHost || isIpv6(host)));
    if (!m_socket.bind("tcp://" + joinAddress(host, m_port == 0 ? "*" : std::to_string(m_port)))) {
        return false;
    }
    m_endpointByHost[host] = m_socket.lastEndpoint();
    return true;
}

}  // namespace gossip::transport

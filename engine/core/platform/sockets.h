// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct sockaddr;

/// The network calls that ZeroMQ does not offer. Only the transport may use them.
namespace gossip::platform {

/// Returns the canonical spelling of an IP address, or an empty string if \p host is none. An IPv4-mapped address
/// becomes the plain IPv4 address. A link-local address keeps its zone, as in fe80::1%eth0.
std::string canonicalIp(const std::string& host);
/// Returns canonicalIp() of an IPv4 or IPv6 socket address, and an empty string for any other.
std::string ipOf(const sockaddr& address);
/// Returns true if \p text has the length and the characters of such a name. Nothing is looked up.
bool isHostOrInterfaceName(std::string_view text);
/// Returns the name of this computer, or an empty string.
std::string hostName();
/// Returns the IP addresses of \p host, the most promising first. May block for a long time; left to ZeroMQ, the lookup
/// would stall all connections.
std::vector<std::string> resolveHostName(const std::string& host);

/// One IP address of a network interface that is up.
struct InterfaceAddress {
    std::string name;
    unsigned index = 0;
    std::string ip;
    bool canBroadcast = false;
};
std::vector<InterfaceAddress> interfaceAddresses();

/// Returns an unbound, non-blocking UDP socket, or -1.
int createUdpSocket(bool isIpv6);
/// Returns such a socket that is bound to \p ip and \p port, or -1. It may broadcast.
int openUdpSocket(const std::string& ip, int port);
void closeSocket(int descriptor);

/// A UDP message that was received.
struct Datagram {
    std::string bytes;
    std::string senderIp;
    int senderPort = 0;
};
/// Returns the next datagram, or nullopt if none waits. One of more than \p maxBytes is cut or dropped.
std::optional<Datagram> receiveDatagram(int descriptor, std::size_t maxBytes);
/// Sends without waiting. Failures are ignored, because a datagram can be lost anyway.
void sendDatagram(int descriptor, std::string_view bytes, const std::string& ip, int port);

/// Returns whether a TCP connection can be told when to give up retransmitting. Under Wine it cannot.
bool canLimitRetransmissions();
/// Limits the payload of a packet, in both directions, on the TCP connections that \p listener accepts from now on.
/// Windows has no such option, so there it does nothing.
void limitTcpSegments(int listener, int bytes);

/// Looks at a TCP connection that ZeroMQ owns, for which ZeroMQ has no calls. ZeroMQ may close the descriptor at any
/// time, and the system may reuse its number; the object then acts like a default-constructed one and does nothing.
class TcpConnection {
public:
    TcpConnection() = default;
    explicit TcpConnection(int descriptor);

    /// Returns true until ZeroMQ closes the descriptor.
    [[nodiscard]] bool exists() const;
    [[nodiscard]] std::string peerIp() const;
    /// Returns how many bytes ZeroMQ has read from the connection so far. It may be too low, but never too high.
    [[nodiscard]] std::uint64_t bytesRead() const;
    /// Ends the connection, upon which ZeroMQ frees what it holds for it.
    void shutDown() const;

private:
    int m_descriptor = -1;
    std::uint64_t m_identity = 0;  ///< Tells this connection from a later one with the same descriptor.
};

}  // namespace gossip::platform

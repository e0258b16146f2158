// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/address.h"

#include <array>
#include <future>
#include <map>
#include <optional>
#include <string>
#include <vector>

/// Finding nodes by UDP. A query holds nothing, and every node answers it with its public key. No answer is trusted: it
/// only suggests an address, at which the handshake then has to prove that key.
namespace gossip::transport {

/// The answer to a query.
struct Announcement {
    std::string key;
    std::string salt;  ///< The salt of the leader's latest code. It is empty on other nodes.
};
/// The query is as long as an answer, so that a forged sender gains no traffic from it.
std::string discoveryQuery();
std::string encodeAnnouncement(const Announcement& announcement);
/// Returns nullopt if the untrusted \p bytes are no answer.
std::optional<Announcement> decodeAnnouncement(std::string_view bytes);

/// Owns a UDP socket that is bound to one local address.
class UdpSocket {
public:
    /// If the system refuses the socket, it sends and receives nothing.
    UdpSocket(const std::string& ip, int port) : m_descriptor(platform::openUdpSocket(ip, port)) {}
    ~UdpSocket();
    UdpSocket(const UdpSocket&) = delete;
    UdpSocket& operator=(const UdpSocket&) = delete;

    void send(std::string_view bytes, const std::string& ip, int port) const;
    [[nodiscard]] std::vector<platform::Datagram> receive() const;  ///< Returns a limited number, and does not block.

private:
    int m_descriptor;
};

/// Answers the queries that arrive at one port.
class Responder {
public:
    explicit Responder(int port) : m_sockets{{{"0.0.0.0", port}, {"::", port}}} {}
    void answer(const Announcement& announcement) const;

private:
    std::array<UdpSocket, 2> m_sockets;  ///< For IPv4 and IPv6.
};

/// Spaces out a node's broadcasts, which reach every device on its network: a few right after it begins to look for its
/// leader, and then at most two a minute. One schedule serves all searches of a node, so a link that comes and goes
/// causes no further ones.
class BroadcastSchedule {
public:
    /// Returns true if a broadcast may be sent at \p nowS, a time in seconds, and then counts it as sent.
    [[nodiscard]] bool takeTurn(double nowS);

private:
    int m_sent = 0;
    double m_nextS = 0.0;
};

/// Sends queries, and collects the answers.
/// Threading: one thread at a time.
class Finder {
public:
    struct Found {
        Announcement announcement;
        std::string address;  ///< A node listens for TCP on the port at which it answers.
    };

    /// Makes poll() ask \p address twice a second. It is a result of normalizeAddress(), or empty to ask none.
    void keepAsking(const std::string& address);
    /// Sends one query to all nodes on the networks of this one.
    void broadcast();
    /// Sends the query that is due, and returns the new answers. Does not block.
    std::vector<Found> poll();
    /// Returns the IP addresses and the port for which the address of keepAsking() stands.
    [[nodiscard]] std::vector<std::string> askedAddresses() const;

private:
    void resolveHost();
    void sendQuery(const std::string& fromIp, const std::string& toIp, int port);

    std::string m_address;
    /// The IP addresses of the host in m_address. A name is looked up again and again, because it may move.
    std::vector<std::string> m_ips;
    std::future<std::vector<std::string>> m_lookup;
    std::map<std::string, UdpSocket> m_sockets;  ///< By local address, which selects the interface of a broadcast.
    double m_nextQueryS = 0.0;
};

}  // namespace gossip::transport

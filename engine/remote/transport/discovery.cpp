// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/discovery.h"

#include "engine/core/spec/scenario.h"
#include "engine/remote/transport/invitation.h"

#include <algorithm>
#include <thread>

namespace gossip::transport {
namespace {

// These are the same in all versions, so that two different ones get far enough to say so.
constexpr std::string_view kQueryMagic = "gossiplab?";
constexpr std::string_view kAnswerMagic = "gossiplab!";
constexpr std::size_t kDatagramBytes = kAnswerMagic.size() + kKeyBytes + kSaltBytes;

}  // namespace

std::string discoveryQuery()
{
    return std::string(kQueryMagic).append(kDatagramBytes - kQueryMagic.size(), ' ');
}

std::string encodeAnnouncement(const Announcement& announcement)
{
    return std::string(kAnswerMagic) + announcement.key + announcement.salt;
}

std::optional<Announcement> decodeAnnouncement(std::string_view bytes)
{
    if (!bytes.starts_with(kAnswerMagic) ||
        (bytes.size() != kDatagramBytes && bytes.size() != kDatagramBytes - kSaltBytes)) {
        return std::nullopt;
    }
    bytes.remove_prefix(kAnswerMagic.size());
    return Announcement{std::string(bytes.substr(0, kKeyBytes)), std::string(bytes.substr(kKeyBytes))};
}

UdpSocket::~UdpSocket()
{
    if (m_descriptor >= 0) {
        platform::closeSocket(m_descriptor);
    }
}

void UdpSocket::send(std::string_view bytes, const std::string& ip, int port) const
{
    platform::sendDatagram(m_descriptor, bytes, ip, port);
}

std::vector<platform::Datagram> UdpSocket::receive() const
{
    std::vector<platform::Datagram> datagrams;
    while (datagrams.size() < kMaxMembers) {
        std::optional<platform::Datagram> next = platform::receiveDatagram(m_descriptor, kDatagramBytes + 1);
        if (!next) {
            break;
        }
        datagrams.push_back(std::move(*next));
    }
    return datagrams;
}

void Responder::answer(const Announcement& announcement) const
{
    for (const UdpSocket& socket : m_sockets) {
        for (const platform::Datagram& query : socket.receive()) {
            if (query.bytes == discoveryQuery()) {
                socket.send(encodeAnnouncement(announcement), query.senderIp, query.senderPort);
            }
        }
    }
}

Finder::Finder(std::string address) : m_address(std::move(address)), m_nextNeighborsS(steadyS() + m_neighborsDelayS) {}

std::vector<Finder::Found> Finder::poll()
{
    constexpr double kQueryEveryS = 0.5;
    constexpr double kMaxNeighborsDelayS = 300.0;
    if (m_lookup.valid() && m_lookup.wait_for(std::chrono::seconds(0)) == std::future_status::ready) {
        m_ips = m_lookup.get();
    }
    if (const double nowS = steadyS(); nowS >= m_nextQueryS) {
        m_nextQueryS = nowS + kQueryEveryS;
        const bool asksNeighbors = nowS >= m_nextNeighborsS;
        if (asksNeighbors) {
            m_neighborsDelayS = std::min(2.0 * m_neighborsDelayS, kMaxNeighborsDelayS);
            m_nextNeighborsS = nowS + m_neighborsDelayS;
        }
        ask(asksNeighbors);
    }
    std::vector<Found> found;
    for (const auto& [ip, socket] : m_sockets) {
        for (const platform::Datagram& datagram : socket.receive()) {
            if (const std::optional<Announcement> announcement = decodeAnnouncement(datagram.bytes)) {
                found.push_back({*announcement, joinAddress(datagram.senderIp, std::to_string(datagram.senderPort))});
            }
        }
    }
    return found;
}

/// A firewall on this PC may drop the answer to a broadcast, because it comes from an address that was not asked.
/// \param asksNeighbors  Whether the 254 addresses around each of this PC's own are therefore asked one by one.
void Finder::ask(bool asksNeighbors)
{
    const auto query = [this](const std::string& from, const std::string& to, int port) {
        m_sockets.try_emplace(from, from, 0).first->second.send(discoveryQuery(), to, port);
    };
    if (const std::string host = m_address.empty() ? "" : hostOf(m_address); !canonicalIp(host).empty()) {
        m_ips = {host};
    } else if (!host.empty() && !m_lookup.valid()) {
        // The thread is detached, because a lookup can take longer than anybody would wait for this object's end.
        std::packaged_task<std::vector<std::string>()> lookUp([host] { return platform::resolveHostName(host); });
        m_lookup = lookUp.get_future();
        std::thread(std::move(lookUp)).detach();
    }
    for (const std::string& ip : m_ips) {
        query(isIpv6(ip) ? "::" : "0.0.0.0", ip, std::stoi(portOf(m_address)));
    }
    query("0.0.0.0", "127.0.0.1", kClusterPort);
    for (const LocalAddress& local : localAddresses()) {
        if (local.broadcastIp.empty()) {
            continue;
        }
        query(local.ip, local.broadcastIp, kClusterPort);
        for (int last = 1; asksNeighbors && !isIpv6(local.ip) && last < 255; ++last) {
            query(local.ip, local.ip.substr(0, local.ip.rfind('.') + 1) + std::to_string(last), kClusterPort);
        }
    }
}

}  // namespace gossip::transport

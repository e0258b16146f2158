// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/discovery.h"

#include "engine/core/spec/scenario.h"
#include "engine/remote/transport/invitation.h"

#include <algorithm>
#include <thread>

namespace gossip::transport {
namespace {

// These are the same in all versions, so that nodes of different versions find each other and can report that.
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
    const bool hasKeyAndSalt = bytes.size() == kDatagramBytes;
    const bool hasOnlyKey = bytes.size() == kDatagramBytes - kSaltBytes;
    if (!bytes.starts_with(kAnswerMagic) || (!hasKeyAndSalt && !hasOnlyKey)) {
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
        // With room for one more byte, a datagram that is too long is not cut to a valid length.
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

bool BroadcastSchedule::takeTurn(double nowS)
{
    constexpr int kFirstBroadcasts = 4;
    constexpr double kFirstIntervalS = 1.0;
    // With just over half a minute between them, no minute holds three broadcasts.
    constexpr double kLaterIntervalS = 31.0;
    if (nowS < m_nextS) {
        return false;
    }
    ++m_sent;
    m_nextS = nowS + (m_sent < kFirstBroadcasts ? kFirstIntervalS : kLaterIntervalS);
    return true;
}

void Finder::keepAsking(const std::string& address)
{
    if (address != m_address) {
        m_address = address;
        m_ips.clear();
        m_lookup = {};
    }
}

void Finder::broadcast()
{
    // The leader may be another process on this PC.
    sendQuery("0.0.0.0", "127.0.0.1", kClusterPort);
    for (const LocalAddress& local : localAddresses()) {
        if (!local.broadcastIp.empty()) {
            sendQuery(local.ip, local.broadcastIp, kClusterPort);
        }
    }
}

std::vector<Finder::Found> Finder::poll()
{
    constexpr double kQueryEveryS = 0.5;
    if (m_lookup.valid() && m_lookup.wait_for(std::chrono::seconds(0)) == std::future_status::ready) {
        m_ips = m_lookup.get();
    }
    if (!m_address.empty() && steadyS() >= m_nextQueryS) {
        m_nextQueryS = steadyS() + kQueryEveryS;
        resolveHost();
        for (const std::string& ip : m_ips) {
            sendQuery(isIpv6(ip) ? "::" : "0.0.0.0", ip, std::stoi(portOf(m_address)));
        }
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

std::vector<std::string> Finder::askedAddresses() const
{
    std::vector<std::string> addresses;
    for (const std::string& ip : m_ips) {
        addresses.push_back(joinAddress(ip, portOf(m_address)));
    }
    return addresses;
}

void Finder::resolveHost()
{
    const std::string host = hostOf(m_address);
    if (!canonicalIp(host).empty()) {
        m_ips = {host};
    } else if (!m_lookup.valid()) {
        // The thread is detached, because a lookup can take too long for the destructor to wait for it.
        std::packaged_task<std::vector<std::string>()> lookUp([host] { return platform::resolveHostName(host); });
        m_lookup = lookUp.get_future();
        std::thread(std::move(lookUp)).detach();
    }
}

void Finder::sendQuery(const std::string& fromIp, const std::string& toIp, int port)
{
    constexpr int kAnyPort = 0;
    const UdpSocket& socket = m_sockets.try_emplace(fromIp, fromIp, kAnyPort).first->second;
    socket.send(discoveryQuery(), toIp, port);
}

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/beacon.h"

#include "engine/core/spec/scenario.h"
#include "engine/remote/transport/newcomers.h"
#include "engine/remote/transport/wire.h"

#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <memory>
#include <optional>
#include <set>

namespace gossip::transport {

namespace {

constexpr std::size_t kTagBytes = 16;

std::string makeAnnouncement(const std::string& key, const std::string& port)
{
    return keyedHash(port, key) + port;
}

/// Returns null if \p ip is no IP address.
std::shared_ptr<addrinfo> udpAddress(const std::string& ip, int port)
{
    addrinfo wanted{};
    wanted.ai_flags = AI_NUMERICHOST;
    wanted.ai_socktype = SOCK_DGRAM;
    addrinfo* found = nullptr;
    return getaddrinfo(ip.c_str(), std::to_string(port).c_str(), &wanted, &found) == 0
               ? std::shared_ptr<addrinfo>(found, freeaddrinfo)
               : nullptr;
}

/// Returns a non-blocking UDP socket that is bound to \p ip and \p port, or -1.
int openUdpSocket(const std::string& ip, int port)
{
    const std::shared_ptr<addrinfo> address = udpAddress(ip, port);
    const int descriptor = address ? socket(address->ai_family, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0) : -1;
    if (descriptor < 0) {
        return -1;
    }
    const auto enable = [descriptor](int level, int option) {
        const int on = 1;
        setsockopt(descriptor, level, option, &on, sizeof on);
    };
    enable(SOL_SOCKET, SO_REUSEADDR);  // Every process on this PC hears the announcements.
    if (isIpv6(ip)) {
        enable(IPPROTO_IPV6, IPV6_V6ONLY);
        enable(IPPROTO_IPV6, IPV6_RECVPKTINFO);
    } else {
        enable(SOL_SOCKET, SO_BROADCAST);
        enable(IPPROTO_IP, IP_PKTINFO);
    }
    if (bind(descriptor, address->ai_addr, address->ai_addrlen) != 0) {
        close(descriptor);
        return -1;
    }
    return descriptor;
}

struct Datagram {
    std::string bytes;
    std::string senderIp;
    unsigned interfaceIndex = 0;
};

std::optional<Datagram> receiveDatagram(int descriptor)
{
    std::array<char, kIntroductionBytes + kTagBytes + sizeof "65535"> bytes{};
    alignas(cmsghdr) std::array<char, CMSG_SPACE(sizeof(in6_pktinfo))> control{};
    sockaddr_storage storage{};
    auto* sender = reinterpret_cast<sockaddr*>(&storage);
    iovec piece{bytes.data(), bytes.size()};
    msghdr message{};
    message.msg_name = sender;
    message.msg_namelen = sizeof storage;
    message.msg_iov = &piece;
    message.msg_iovlen = 1;
    message.msg_control = control.data();
    message.msg_controllen = control.size();
    const ssize_t size = descriptor < 0 ? -1 : recvmsg(descriptor, &message, 0);
    if (size < 0) {
        return std::nullopt;
    }
    Datagram datagram{{bytes.data(), std::size_t(size)}, ipOf(*sender)};
    if (const cmsghdr* header = CMSG_FIRSTHDR(&message)) {
        const std::size_t offset =
            header->cmsg_level == IPPROTO_IP ? offsetof(in_pktinfo, ipi_ifindex) : offsetof(in6_pktinfo, ipi6_ifindex);
        std::memcpy(&datagram.interfaceIndex, CMSG_DATA(header) + offset, sizeof datagram.interfaceIndex);
    }
    return datagram;
}

}  // namespace

Beacon::Beacon() : m_receivers{openUdpSocket("::", kClusterPort), openUdpSocket("0.0.0.0", kClusterPort)} {}

Beacon::~Beacon()
{
    for (const int descriptor : m_receivers) {
        if (descriptor >= 0) {
            close(descriptor);
        }
    }
}

/// The sending socket is bound to a local address, which selects both the interface and the address that others see.
void Beacon::announce(const MemberFile& file, int port) const
{
    const std::string bytes = makeIntroduction(file) + makeAnnouncement(publicKeyOf(file.secret), std::to_string(port));
    std::set<std::pair<unsigned, bool>> done;  // An interface may have many addresses; one of each family is enough.
    for (const bool overIpv6 : {false, true}) {
        for (const LocalAddress& local : addresses) {
            if (isIpv6(local.ip) != overIpv6 || done.contains({local.interfaceIndex, overIpv6})) {
                continue;
            }
            const std::shared_ptr<addrinfo> everyone = udpAddress(local.broadcastIp, kClusterPort);
            if (const int descriptor = everyone ? openUdpSocket(local.ip, 0) : -1; descriptor >= 0) {
                sendto(descriptor, bytes.data(), bytes.size(), 0, everyone->ai_addr, everyone->ai_addrlen);
                close(descriptor);
                done.emplace(local.interfaceIndex, overIpv6);
            }
        }
    }
}

std::vector<std::pair<std::string, std::string>> Beacon::takeDiscovered(MemberFile& file)
{
    constexpr double kPreferIpv4S = 2.0;
    std::vector<std::pair<std::string, std::string>> found;
    // IPv6 is sent last and read first, so the IPv4 announcement of the same round is never missed.
    for (const int descriptor : m_receivers) {
        for (int left = kMaxMembers; left > 0; --left) {
            std::optional<Datagram> datagram = receiveDatagram(descriptor);
            if (!datagram) {
                break;
            }
            if (std::ranges::count(addresses, datagram->interfaceIndex, &LocalAddress::interfaceIndex) == 0) {
                continue;
            }
            takeIntroduction(datagram->bytes.substr(0, kIntroductionBytes), file);
            datagram->bytes.erase(0, kIntroductionBytes);
            const std::string port = datagram->bytes.substr(std::min(datagram->bytes.size(), kTagBytes));
            for (const std::string& key : file.list.admittedKeys()) {
                if (datagram->bytes == makeAnnouncement(key, port)) {
                    found.emplace_back(joinAddress(datagram->senderIp, port), key);
                    if (!isIpv6(datagram->senderIp)) {
                        m_heardOverIpv4UntilS[key] = steadyS() + kPreferIpv4S;
                    }
                }
            }
        }
    }
    std::erase_if(found, [this](const auto& each) {
        return isIpv6(hostOf(each.first)) && steadyS() < m_heardOverIpv4UntilS[each.second];
    });
    return found;
}

}  // namespace gossip::transport

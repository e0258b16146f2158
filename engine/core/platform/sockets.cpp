// SPDX-License-Identifier: GPL-3.0-or-later
// These calls are the same on both systems. The others are in linux.cpp and windows.cpp.
#include "engine/core/platform/sockets.h"

#ifdef _WIN32
#include <ws2tcpip.h>
#else
#include <arpa/inet.h>
#include <netdb.h>
#include <unistd.h>
#endif

#include <algorithm>
#include <array>
#include <memory>

namespace gossip::platform {
namespace {

/// Returns the socket address for UDP, or null if \p ip is not an IP address.
std::shared_ptr<addrinfo> udpAddress(const std::string& ip, int port)
{
    addrinfo wanted{};
    wanted.ai_flags = AI_NUMERICHOST;
    wanted.ai_socktype = SOCK_DGRAM;
    addrinfo* found = nullptr;
    if (getaddrinfo(ip.c_str(), std::to_string(port).c_str(), &wanted, &found) != 0) {
        return nullptr;
    }
    return std::shared_ptr<addrinfo>(found, freeaddrinfo);
}

}  // namespace

bool isHostOrInterfaceName(std::string_view text)
{
    constexpr std::size_t kMaxLength = 253;
    constexpr std::string_view kCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";
    return !text.empty() && text.size() <= kMaxLength && text.find_first_not_of(kCharacters) == std::string::npos;
}

std::string canonicalIp(const std::string& host)
{
    if (host.find('\0') != std::string::npos) {
        return {};
    }
    in_addr ipv4{};
    if (inet_pton(AF_INET, host.c_str(), &ipv4) == 1) {
        return host;
    }

    const std::size_t zoneStart = std::min(host.size(), host.find('%'));
    in6_addr ipv6{};
    if (inet_pton(AF_INET6, host.substr(0, zoneStart).c_str(), &ipv6) != 1) {
        return {};
    }
    const std::string zone = host.substr(zoneStart);  // It includes the percent sign.
    const bool isZoneValid = zone.empty() || (IN6_IS_ADDR_LINKLOCAL(&ipv6) && isHostOrInterfaceName(zone.substr(1)));
    if (!isZoneValid) {
        return {};
    }

    std::array<char, INET6_ADDRSTRLEN> text{};
    if (IN6_IS_ADDR_V4MAPPED(&ipv6)) {
        constexpr std::size_t kMappedPrefixBytes = 12;
        inet_ntop(AF_INET, &ipv6.s6_addr[kMappedPrefixBytes], text.data(), text.size());
    } else {
        inet_ntop(AF_INET6, &ipv6, text.data(), text.size());
    }
    return text.data() + zone;
}

std::string ipOf(const sockaddr& address)
{
    std::array<char, NI_MAXHOST> text{};
    if (address.sa_family == AF_INET || address.sa_family == AF_INET6) {
        const socklen_t size = address.sa_family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
        getnameinfo(&address, size, text.data(), NI_MAXHOST, nullptr, 0, NI_NUMERICHOST);
    }
    return canonicalIp(text.data());
}

std::string hostName()
{
    std::array<char, NI_MAXHOST> name{};
    gethostname(name.data(), NI_MAXHOST - 1);
    return name.data();
}

std::vector<std::string> resolveHostName(const std::string& host)
{
    addrinfo wanted{};
    wanted.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    std::vector<std::string> ips;
    if (getaddrinfo(host.c_str(), nullptr, &wanted, &found) == 0) {
        for (const addrinfo* each = found; each != nullptr; each = each->ai_next) {
            ips.push_back(ipOf(*each->ai_addr));
        }
        freeaddrinfo(found);
    }
    return ips;
}

int openUdpSocket(const std::string& ip, int port)
{
    const std::shared_ptr<addrinfo> address = udpAddress(ip, port);
    if (!address) {
        return -1;
    }
    const bool isIpv6 = address->ai_family == AF_INET6;
    const int descriptor = createUdpSocket(isIpv6);
    if (descriptor < 0) {
        return -1;
    }
    const auto set = [descriptor](int level, int option, int value) {
        setsockopt(descriptor, level, option, reinterpret_cast<const char*>(&value), sizeof value);
    };
    // The buffer is large, because a datagram to an unused address stays in it for seconds.
    constexpr int kSendBufferBytes = 1 << 20;
    set(SOL_SOCKET, SO_SNDBUF, kSendBufferBytes);
    if (isIpv6) {
        set(IPPROTO_IPV6, IPV6_V6ONLY, 1);
    } else {
        set(SOL_SOCKET, SO_BROADCAST, 1);
    }
    if (bind(descriptor, address->ai_addr, socklen_t(address->ai_addrlen)) != 0) {
        closeSocket(descriptor);
        return -1;
    }
    return descriptor;
}

std::optional<Datagram> receiveDatagram(int descriptor, std::size_t maxBytes)
{
    std::string bytes(maxBytes, '\0');
    sockaddr_in6 storage{};  // An IPv4 address fits into it, and has its port at the same place.
    auto* sender = reinterpret_cast<sockaddr*>(&storage);
    socklen_t senderSize = sizeof storage;
    const auto size = recvfrom(descriptor, bytes.data(), int(bytes.size()), 0, sender, &senderSize);
    if (size < 0) {
        return std::nullopt;
    }
    return Datagram{bytes.substr(0, std::size_t(size)), ipOf(*sender), ntohs(storage.sin6_port)};
}

void sendDatagram(int descriptor, std::string_view bytes, const std::string& ip, int port)
{
    if (const std::shared_ptr<addrinfo> to = udpAddress(ip, port)) {
        sendto(descriptor, bytes.data(), int(bytes.size()), 0, to->ai_addr, socklen_t(to->ai_addrlen));
    }
}

}  // namespace gossip::platform

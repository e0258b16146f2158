// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/address.h"

#include "engine/core/spec/scenario.h"
#include "engine/core/text/utf8.h"
#include "engine/remote/transport/members.h"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <string_view>

namespace gossip::transport {

namespace {

bool isHostOrInterfaceName(std::string_view text)
{
    constexpr std::size_t kMaxLength = 253;
    constexpr std::string_view kCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-_";
    return !text.empty() && text.size() <= kMaxLength && text.find_first_not_of(kCharacters) == std::string::npos;
}

/// Returns the zone of a link-local address including the percent sign, or an empty string.
std::string zoneOf(const std::string& ip)
{
    return ip.substr(std::min(ip.size(), ip.find('%')));
}

}  // namespace

Result<std::string> normalizeAddress(const std::string& text)
{
    const bool hasPort = text.find(':') != std::string::npos && !text.ends_with(']') && canonicalIp(text).empty();
    const std::string written = hasPort ? text.substr(0, text.rfind(':')) : text;
    const bool hasBrackets = written.starts_with('[') && written.ends_with(']');
    const std::string ip = canonicalIp(hasBrackets ? written.substr(1, written.size() - 2) : written);
    const bool isHost = ip.empty() ? isHostOrInterfaceName(written) : hasBrackets || !hasPort || !isIpv6(written);

    std::uint16_t port = hasPort ? 0 : kClusterPort;
    const char* const end = text.data() + text.size();
    const bool isWhole = !hasPort || std::from_chars(text.data() + written.size() + 1, end, port).ptr == end;
    if (!isHost || !isWhole || port == 0) {
        return error(GOSSIP_TEXT("\"%1\" is not a valid address; it must be HOST or HOST:PORT, such as "
                                 "192.168.1.20:47800 or [fd00::20]:47800"),
                     {truncateForDisplay(text, 60)});
    }
    return joinAddress(ip.empty() ? written : ip, std::to_string(port));
}

std::string joinAddress(const std::string& host, const std::string& port)
{
    return (isIpv6(host) ? "[" + host + "]" : host) + ":" + port;
}

std::string hostOf(const std::string& address)
{
    return address.starts_with('[') ? address.substr(1, address.find(']') - 1) : address.substr(0, address.find(':'));
}

std::string portOf(const std::string& address)
{
    return address.substr(address.rfind(':') + 1);
}

std::string canonicalIp(const std::string& host)
{
    constexpr std::size_t kMappedPrefixBytes = 12;
    const std::string zone = zoneOf(host);
    std::array<char, INET6_ADDRSTRLEN> text{};
    in_addr four{};
    in6_addr six{};
    if (host.find('\0') != std::string::npos) {
        return {};
    }
    if (inet_pton(AF_INET, host.c_str(), &four) == 1) {
        return host;
    }
    if (inet_pton(AF_INET6, host.substr(0, host.size() - zone.size()).c_str(), &six) != 1 ||
        (!zone.empty() && !(IN6_IS_ADDR_LINKLOCAL(&six) && isHostOrInterfaceName(zone.substr(1))))) {
        return {};
    }
    const bool isMapped = IN6_IS_ADDR_V4MAPPED(&six);
    inet_ntop(isMapped ? AF_INET : AF_INET6, &six.s6_addr[isMapped ? kMappedPrefixBytes : 0], text.data(), text.size());
    return text.data() + zone;
}

std::string ipOf(const sockaddr& address)
{
    std::array<char, NI_MAXHOST> text{};
    if (address.sa_family == AF_INET || address.sa_family == AF_INET6) {
        const socklen_t size = address.sa_family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
        getnameinfo(&address, size, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
    }
    return canonicalIp(text.data());
}

bool isIpv6(const std::string& host)
{
    return host.find(':') != std::string::npos;
}

std::string translatePassedAddress(const std::string& text, const std::string& senderIp)
{
    const Result<std::string> address = normalizeAddress(text);
    const std::string ip = address ? canonicalIp(hostOf(*address)) : "";
    if (ip.empty() || (!zoneOf(ip).empty() && zoneOf(senderIp).empty())) {
        return {};
    }
    if (ip.starts_with("127.") || ip == "::1") {
        return joinAddress(senderIp, portOf(*address));
    }
    return zoneOf(ip).empty() ? *address : joinAddress(ip.substr(0, ip.find('%')) + zoneOf(senderIp), portOf(*address));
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

std::vector<LocalAddress> localAddresses(const std::string& interface)
{
    ifaddrs* all = nullptr;
    if (getifaddrs(&all) != 0) {
        return {};
    }
    std::vector<LocalAddress> found;
    for (const ifaddrs* each = all; each != nullptr; each = each->ifa_next) {
        const std::string ip =
            each->ifa_addr != nullptr && (each->ifa_flags & IFF_UP) != 0 ? ipOf(*each->ifa_addr) : "";
        if (ip.empty() || (!interface.empty() && interface != each->ifa_name && canonicalIp(interface) != ip)) {
            continue;
        }
        LocalAddress& local = found.emplace_back(LocalAddress{ip, if_nametoindex(each->ifa_name), {}});
        if ((each->ifa_flags & IFF_BROADCAST) != 0 && zoneOf(ip).empty()) {
            local.broadcastIp = isIpv6(ip) ? std::string("ff02::1%") + each->ifa_name : "255.255.255.255";
        }
    }
    freeifaddrs(all);
    return found;
}

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/address.h"

#include "engine/core/text/utf8.h"
#include "engine/remote/transport/membership.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>
#include <string_view>

namespace gossip::transport {

namespace {

/// Returns the zone of a link-local address including the percent sign, or an empty string.
std::string zoneOf(const std::string& ip)
{
    return ip.substr(std::min(ip.size(), ip.find('%')));
}

std::string withoutZone(const std::string& ip)
{
    return ip.substr(0, ip.find('%'));
}

/// Returns nullopt unless all of \p digits are a port from 1 to 65535.
std::optional<std::uint16_t> parsePort(std::string_view digits)
{
    std::uint16_t port = 0;
    const char* const end = digits.data() + digits.size();
    if (std::from_chars(digits.data(), end, port).ptr != end || port == 0) {
        return std::nullopt;
    }
    return port;
}

/// Returns the canonical spelling of a host name or an IP address, or nullopt if \p written is neither.
std::optional<std::string> parseHost(const std::string& written, bool isFollowedByPort)
{
    const bool hasBrackets = written.starts_with('[') && written.ends_with(']');
    const std::string ip = canonicalIp(hasBrackets ? written.substr(1, written.size() - 2) : written);
    if (ip.empty()) {
        return platform::isHostOrInterfaceName(written) ? std::optional(written) : std::nullopt;
    }
    if (isFollowedByPort && isIpv6(written) && !hasBrackets) {
        return std::nullopt;  // The port could be the last group of the address.
    }
    return ip;
}

}  // namespace

Result<std::string> normalizeAddress(const std::string& text)
{
    const bool hasPort = text.find(':') != std::string::npos && !text.ends_with(']') && canonicalIp(text).empty();
    std::string writtenHost = text;
    std::optional<std::uint16_t> port = std::uint16_t{kClusterPort};
    if (hasPort) {
        const std::size_t colon = text.rfind(':');
        writtenHost = text.substr(0, colon);
        port = parsePort(std::string_view(text).substr(colon + 1));
    }
    const std::optional<std::string> host = parseHost(writtenHost, hasPort);
    if (!host || !port) {
        return error(GOSSIP_TEXT("\"%1\" is not a valid address; it must be HOST or HOST:PORT, such as "
                                 "192.168.1.20:47800 or [fd00::20]:47800"),
                     {truncateForDisplay(text, 60)});
    }
    return joinAddress(*host, std::to_string(*port));
}

std::string joinAddress(const std::string& host, const std::string& port)
{
    if (isIpv6(host)) {
        return "[" + host + "]:" + port;
    }
    return host + ":" + port;
}

std::string hostOf(const std::string& address)
{
    if (address.starts_with('[')) {
        return address.substr(1, address.find(']') - 1);
    }
    return address.substr(0, address.find(':'));
}

std::string portOf(const std::string& address)
{
    return address.substr(address.rfind(':') + 1);
}

bool isIpv6(const std::string& host)
{
    return host.find(':') != std::string::npos;
}

std::string translatePassedAddress(const std::string& text, const std::string& senderIp)
{
    const Result<std::string> address = normalizeAddress(text);
    if (!address) {
        return {};
    }
    const std::string ip = canonicalIp(hostOf(*address));
    if (ip.empty()) {
        return {};
    }
    const bool isLinkLocal = !zoneOf(ip).empty();
    if (isLinkLocal) {
        const std::string zone = zoneOf(senderIp);
        return zone.empty() ? std::string() : joinAddress(withoutZone(ip) + zone, portOf(*address));
    }
    const bool isLoopback = ip.starts_with("127.") || ip == "::1";
    if (isLoopback) {
        return joinAddress(senderIp, portOf(*address));
    }
    return *address;
}

std::vector<LocalAddress> localAddresses()
{
    std::vector<LocalAddress> found;
    for (const auto& [name, index, ip, canBroadcast] : platform::interfaceAddresses()) {
        if (ip.empty()) {
            continue;
        }
        LocalAddress& local = found.emplace_back(LocalAddress{ip, {}});
        if (canBroadcast && zoneOf(ip).empty()) {
            // IPv6 has no broadcast, but a multicast address for all nodes on the link of an interface.
            local.broadcastIp = isIpv6(ip) ? "ff02::1%" + std::to_string(index) : "255.255.255.255";
        }
    }
    return found;
}

}  // namespace gossip::transport

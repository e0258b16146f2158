// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/address.h"

#include "engine/core/text/utf8.h"
#include "engine/remote/transport/membership.h"

#include <algorithm>
#include <charconv>
#include <cstdint>

namespace gossip::transport {

namespace {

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
    const bool isHost =
        ip.empty() ? platform::isHostOrInterfaceName(written) : hasBrackets || !hasPort || !isIpv6(written);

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

std::vector<LocalAddress> localAddresses()
{
    std::vector<LocalAddress> found;
    for (const auto& [name, index, ip, canBroadcast] : platform::interfaceAddresses()) {
        if (ip.empty()) {
            continue;
        }
        LocalAddress& local = found.emplace_back(LocalAddress{ip, {}});
        if (canBroadcast && zoneOf(ip).empty()) {
            local.broadcastIp = isIpv6(ip) ? "ff02::1%" + std::to_string(index) : "255.255.255.255";
        }
    }
    return found;
}

}  // namespace gossip::transport

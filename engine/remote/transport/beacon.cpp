// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/beacon.h"

#include "engine/core/spec/scenario.h"
#include "engine/remote/transport/newcomers.h"
#include "engine/remote/transport/wire.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>

namespace gossip::transport {

namespace {

constexpr std::size_t kTagBytes = 16;

std::string makeAnnouncement(const std::string& key, const std::string& port)
{
    return keyedHash(port, key) + port;
}

}  // namespace

Beacon::Beacon()
    : m_receivers{platform::openUdpSocket("::", kClusterPort), platform::openUdpSocket("0.0.0.0", kClusterPort)}
{}

Beacon::~Beacon()
{
    for (const int descriptor : m_receivers) {
        if (descriptor >= 0) {
            platform::closeSocket(descriptor);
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
            if (const int descriptor = local.broadcastIp.empty() ? -1 : platform::openUdpSocket(local.ip, 0);
                descriptor >= 0) {
                platform::sendDatagram(descriptor, bytes, local.broadcastIp, kClusterPort);
                platform::closeSocket(descriptor);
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
            auto datagram = platform::receiveDatagram(descriptor, kIntroductionBytes + kTagBytes + sizeof "65535");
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

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/accepted_connections.h"

#include "engine/remote/transport/wire.h"

#include <zmq.hpp>

#include <algorithm>
#include <set>
#include <utility>

namespace gossip::transport {

void AcceptedConnections::recordEvent(const Socket::Event& event)
{
    if (event.kind == ZMQ_EVENT_ACCEPTED) {
        const platform::TcpConnection tcp(event.value);
        m_entries[event.value] = {tcp, tcp.peerIp(), steadyS()};
    } else if (event.kind == ZMQ_EVENT_DISCONNECTED) {
        m_entries.erase(event.value);
    }
}

platform::TcpConnection AcceptedConnections::identify(int descriptor)
{
    const auto found = m_entries.find(descriptor);
    return found != m_entries.end() && std::exchange(found->second.isAnonymous, false) ? found->second.tcp
                                                                                       : platform::TcpConnection();
}

void AcceptedConnections::shutDown(int descriptor)
{
    if (const auto found = m_entries.find(descriptor); found != m_entries.end() && !found->second.shutDownS) {
        found->second.tcp.shutDown();
        found->second.shutDownS = steadyS();
    }
}

bool AcceptedConnections::takeStrangersFrame(int descriptor)
{
    const auto found = m_entries.find(descriptor);
    return found != m_entries.end() && !found->second.shutDownS &&
           !std::exchange(found->second.hasSentAsStranger, true);
}

void AcceptedConnections::evictExcess(std::map<std::string, std::uint64_t>& refused)
{
    // Up to this number, age alone decides. Otherwise a stranger with many addresses could single out a member's PC.
    constexpr std::size_t kUsualPerAddress = 4;
    if (m_entries.size() <= kMaxAnonymous) {
        return;
    }
    std::map<std::string, std::set<std::pair<double, int>>> byAddress;
    std::size_t count = 0;
    for (const auto& [descriptor, entry] : m_entries) {
        if (entry.isAnonymous && !entry.shutDownS) {
            byAddress[entry.peerIp].emplace(entry.acceptedS, descriptor);
            ++count;
        }
    }
    for (; count > kMaxAnonymous; --count) {
        const auto worst = std::ranges::max_element(byAddress, {}, [&](const auto& each) {
            return std::pair(std::max(each.second.size(), std::size_t{kUsualPerAddress}), -each.second.begin()->first);
        });
        shutDown(worst->second.begin()->second);
        ++refused["idle"];
        worst->second.erase(worst->second.begin());
        if (worst->second.empty()) {
            byAddress.erase(worst);
        }
    }
}

void AcceptedConnections::enforceLimits(std::map<std::string, std::uint64_t>& refused)
{
    constexpr double kTimeoutS = 5.0;
    constexpr std::uint64_t kMaxBytes = std::uint64_t{64} * 1024;
    for (const auto& [descriptor, entry] : m_entries) {
        if (entry.isAnonymous && !entry.shutDownS) {
            const bool isOversized = entry.tcp.bytesRead() > kMaxBytes;
            if (isOversized || (steadyS() - entry.acceptedS > kTimeoutS && entry.tcp.exists())) {
                shutDown(descriptor);
                ++refused[isOversized ? "oversized" : "idle"];
            }
        }
    }
}

std::size_t AcceptedConnections::countStuck() const
{
    constexpr double kGracePeriodS = 1.0;
    return std::size_t(std::ranges::count_if(m_entries, [](const auto& each) {
        const Entry& entry = each.second;
        return entry.shutDownS && steadyS() - *entry.shutDownS > kGracePeriodS && entry.tcp.exists();
    }));
}

}  // namespace gossip::transport

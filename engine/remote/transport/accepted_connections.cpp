// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/accepted_connections.h"

#include <zmq.hpp>

#include <algorithm>
#include <set>
#include <utility>

namespace gossip::transport {

namespace {

/// The connections from one address, as pairs of the time of acceptance and the descriptor. The oldest comes first.
using DescriptorsByAge = std::set<std::pair<double, int>>;

/// Orders addresses by their number of connections, and then by the age of the oldest one.
std::pair<std::size_t, double> evictionPriority(const DescriptorsByAge& connections)
{
    // Up to this number, age alone decides. Otherwise a stranger with many addresses could single out a member.
    constexpr std::size_t kUsualPerAddress = 4;
    const double oldestAcceptedS = connections.begin()->first;
    return {std::max(connections.size(), kUsualPerAddress), -oldestAcceptedS};
}

}  // namespace

void AcceptedConnections::recordEvent(const Socket::Event& event)
{
    if (event.kind == ZMQ_EVENT_ACCEPTED) {
        const platform::TcpConnection tcp(event.value);
        m_entries[event.value] = {.tcp = tcp, .peerIp = tcp.peerIp(), .acceptedS = steadyS()};
    } else if (event.kind == ZMQ_EVENT_DISCONNECTED) {
        m_entries.erase(event.value);
    }
}

platform::TcpConnection AcceptedConnections::identify(int descriptor)
{
    const auto found = m_entries.find(descriptor);
    if (found == m_entries.end() || !found->second.isAnonymous) {
        return {};
    }
    found->second.isAnonymous = false;
    return found->second.tcp;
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
    if (found == m_entries.end() || found->second.shutDownS || found->second.hasSentAsStranger) {
        return false;
    }
    found->second.hasSentAsStranger = true;
    return true;
}

void AcceptedConnections::evictExcess(Refusals& refused)
{
    if (m_entries.size() <= kMaxAnonymous) {
        return;
    }
    std::map<std::string, DescriptorsByAge> byAddress;
    std::size_t count = 0;
    for (const auto& [descriptor, entry] : m_entries) {
        if (entry.isAnonymousAndOpen()) {
            byAddress[entry.peerIp].emplace(entry.acceptedS, descriptor);
            ++count;
        }
    }
    for (; count > kMaxAnonymous; --count) {
        const auto address =
            std::ranges::max_element(byAddress, {}, [](const auto& each) { return evictionPriority(each.second); });
        DescriptorsByAge& connections = address->second;
        const auto oldest = connections.begin();
        shutDown(oldest->second);
        ++refused["idle"];
        connections.erase(oldest);
        if (connections.empty()) {
            byAddress.erase(address);
        }
    }
}

void AcceptedConnections::enforceLimits(Refusals& refused)
{
    constexpr double kTimeoutS = 5.0;
    constexpr std::uint64_t kMaxBytes = std::uint64_t{64} * 1024;
    for (const auto& [descriptor, entry] : m_entries) {
        if (!entry.isAnonymousAndOpen()) {
            continue;
        }
        if (entry.tcp.bytesRead() > kMaxBytes) {
            shutDown(descriptor);
            ++refused["oversized"];
        } else if (steadyS() - entry.acceptedS > kTimeoutS && entry.tcp.exists()) {
            shutDown(descriptor);
            ++refused["idle"];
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

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/dialer.h"

#include "engine/remote/transport/address.h"

#include <algorithm>

namespace gossip::transport {

void Dialer::addAddress(const std::string& address, const std::string& key)
{
    constexpr std::size_t kMaxAddressesPerKey = 6;
    const Result<std::string> checked = normalizeAddress(address);
    if (!checked || canonicalIp(hostOf(*checked)).empty() || key == m_ownKey || !m_membership.find(key)) {
        return;
    }
    std::map<std::string, Target>& targets = m_targets[key];
    targets[*checked].addedS = steadyS();
    if (targets.size() > kMaxAddressesPerKey) {
        const auto oldestUnproved = std::ranges::min_element(targets, {}, [](const auto& each) {
            return std::pair(bool(each.second.lanes.back()), each.second.addedS);
        });
        disconnect(oldestUnproved->second);
        targets.erase(oldestUnproved);
    }
}

void Dialer::update()
{
    constexpr double kRetryIntervalS = 0.5;
    const auto isOver = [this](const auto& socket) {
        return socket && !m_connections.isOpen(m_connections.outgoing(*socket));
    };
    for (auto& [key, targets] : m_targets) {
        const bool isMember = m_membership.find(key) != nullptr;
        for (auto& [address, target] : targets) {
            if (!isMember || std::ranges::any_of(target.lanes, isOver)) {
                disconnect(target);
            }
            if (isMember && !target.lanes.front() && steadyS() >= target.nextAttemptS) {
                target.nextAttemptS = steadyS() + kRetryIntervalS;
                if (!m_connections.controlConnection(key)) {
                    connect(key, address, target, Lane::control);
                }
            } else if (target.lanes.front() && !target.lanes.back() &&
                       m_connections.outgoing(*target.lanes.front()).peer.process != 0) {
                connect(key, address, target, Lane::bulk);
            }
        }
    }
    std::erase_if(m_targets, [this](const auto& each) { return !m_membership.find(each.first); });
}

void Dialer::close()
{
    for (auto& [key, targets] : m_targets) {
        for (auto& [address, target] : targets) {
            disconnect(target);
        }
    }
    m_targets.clear();
}

void Dialer::connect(const std::string& key, const std::string& address, Target& target, Lane lane)
{
    Socket& socket = *(target.lanes[std::size_t(lane)] = std::make_unique<Socket>(m_context, zmq::socket_type::dealer));
    socket.configureForNetwork();
    socket.set(zmq::sockopt::reconnect_ivl, -1);  // One socket is one connection, so a message can never have a gap.
    socket.set(zmq::sockopt::curve_serverkey, key);
    socket.set(zmq::sockopt::curve_publickey, m_ownKey);
    socket.set(zmq::sockopt::curve_secretkey, m_membership.secret);
    Connection& connection = m_connections.add(socket, {}, key);
    connection.host = hostOf(address);
    connection.dialedAddress = address;
    connection.peer.lane = lane;
    socket.set(zmq::sockopt::ipv6, int(isIpv6(connection.host)));
    // A member that guessed the routing id could take over the connection.
    socket.set(zmq::sockopt::routing_id, std::to_string(randomId()));
    connection.isBroken = !socket.connect("tcp://" + address);
    m_connections.sendKeepAlive(connection);
}

void Dialer::disconnect(Target& target)
{
    for (std::unique_ptr<Socket>& socket : target.lanes) {
        m_connections.entries.erase({socket.get(), {}});
        socket.reset();
    }
}

}  // namespace gossip::transport

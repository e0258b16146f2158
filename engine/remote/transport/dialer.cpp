// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/dialer.h"

#include "engine/remote/transport/address.h"

#include <algorithm>
#include <chrono>
#include <thread>

namespace gossip::transport {

void Dialer::addAddress(const std::string& address, const std::string& key)
{
    constexpr std::size_t kMaxAddressesPerKey = 6;
    const Result<std::string> checked = normalizeAddress(address);
    const bool isIpAddress = checked && !canonicalIp(hostOf(*checked)).empty();
    const bool isOtherMember = key != m_ownKey && m_membership.find(key) != nullptr;
    if (!isIpAddress || !isOtherMember) {
        return;
    }
    std::map<std::string, Target>& targets = m_targets[key];
    targets[*checked].addedS = steadyS();
    if (targets.size() > kMaxAddressesPerKey) {
        const auto oldestUnproved = std::ranges::min_element(targets, {}, [](const auto& each) {
            // The bulk lane is opened only after the member has greeted.
            const bool isProved = each.second.bulk != nullptr;
            return std::pair(isProved, each.second.addedS);
        });
        disconnect(oldestUnproved->second);
        targets.erase(oldestUnproved);
    }
}

void Dialer::update()
{
    for (auto& [key, targets] : m_targets) {
        const bool isMember = m_membership.find(key) != nullptr;
        for (auto& [address, target] : targets) {
            if (!isMember || hasFailedLane(target)) {
                disconnect(target);
            }
            if (isMember) {
                openNextLane(key, address, target);
            }
        }
    }
    std::erase_if(m_targets, [this](const auto& each) { return !m_membership.find(each.first); });
}

/// A lane has failed if it is marked as broken or has fallen silent. Its TCP connection may still exist.
bool Dialer::hasFailedLane(const Target& target) const
{
    const auto hasFailed = [this](Socket* socket) {
        return socket != nullptr && !m_connections.isOpen(m_connections.outgoing(*socket));
    };
    return hasFailed(target.control.get()) || hasFailed(target.bulk.get());
}

/// The control lane comes first. The bulk lane follows once the member has greeted at this address.
void Dialer::openNextLane(const std::string& key, const std::string& address, Target& target)
{
    constexpr double kRetryIntervalS = 0.5;
    if (target.control) {
        if (!target.bulk && m_connections.outgoing(*target.control).hasGreeted()) {
            target.bulk = connect(key, address, Lane::bulk);
        }
    } else if (steadyS() >= target.nextAttemptS) {
        target.nextAttemptS = steadyS() + kRetryIntervalS;
        if (!m_connections.controlConnection(key)) {
            target.control = connect(key, address, Lane::control);
        }
    }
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

std::unique_ptr<Socket> Dialer::connect(const std::string& key, const std::string& address, Lane lane)
{
    auto socket = std::make_unique<Socket>(m_context, zmq::socket_type::dealer);
    socket->configureForNetwork();
    socket->set(zmq::sockopt::reconnect_ivl, -1);  // One socket is one connection, so a message can never have a gap.
    socket->set(zmq::sockopt::curve_serverkey, key);
    socket->set(zmq::sockopt::curve_publickey, m_ownKey);
    socket->set(zmq::sockopt::curve_secretkey, m_membership.secret);
    Connection& connection = m_connections.add(*socket, {}, key);
    connection.host = hostOf(address);
    connection.dialedAddress = address;
    connection.peer.lane = lane;
    socket->set(zmq::sockopt::ipv6, int(isIpv6(connection.host)));
    // A member that guessed the routing id could take over the connection.
    socket->set(zmq::sockopt::routing_id, std::to_string(randomId()));
    connection.isBroken = !socket->connect("tcp://" + address);
    m_connections.sendKeepAlive(connection);
    return socket;
}

void Dialer::disconnect(Target& target)
{
    // libzmq leaks the parts of an unfinished multipart message unless the connection ends before its socket is closed.
    // A hostile member could repeat that until the memory is full, by making either lane fail. Healthy lanes are closed
    // by our own decision, and ending them first could cut off our last messages.
    if (hasFailedLane(target)) {
        endConnection(target.control.get());
        endConnection(target.bulk.get());
    }
    closeLane(target.control);
    closeLane(target.bulk);
}

/// Shuts the TCP connection down, and waits briefly until libzmq has noticed that.
void Dialer::endConnection(Socket* socket)
{
    constexpr double kMaxWaitS = 0.2;
    if (socket == nullptr) {
        return;
    }
    const platform::TcpConnection& tcp = m_connections.outgoing(*socket).tcp;
    tcp.shutDown();
    const double deadlineS = steadyS() + kMaxWaitS;
    while (tcp.exists() && steadyS() < deadlineS) {
        std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
}

void Dialer::closeLane(std::unique_ptr<Socket>& socket)
{
    if (!socket) {
        return;
    }
    m_connections.entries.erase({socket.get(), {}});
    socket.reset();
}

}  // namespace gossip::transport

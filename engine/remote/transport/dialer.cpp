// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/dialer.h"

#include "engine/remote/transport/address.h"

#include <zmq.hpp>

#include <algorithm>

namespace gossip::transport {

Result<void> Dialer::addConfiguredAddress(const std::string& peer)
{
    constexpr double kStaggerS = 0.5;
    const Result<std::string> address = normalizeAddress(peer);
    GOSSIP_TRY(address);
    // Stagger the attempts: the first node that answers supplies the others' keys.
    const double staggerS = kStaggerS * double(m_dialTargets.size());
    m_dialTargets[*address].isConfigured = true;
    m_dialTargets[*address].nextAttemptS = steadyS() + std::min(staggerS, 2.0);
    return {};
}

void Dialer::addAddress(const std::string& address, const std::string& key)
{
    constexpr std::size_t kMaxAddressesPerKey = 4;
    const Result<std::string> checked = normalizeAddress(address);
    if (!checked || (m_connections.port != 0 && key == m_ownKey) ||
        std::ranges::count(m_file.list.admittedKeys(), key) == 0) {
        return;
    }
    m_dialTargets[*checked].key = key;
    m_dialTargets[*checked].lastAdvertisedS = steadyS();
    std::multimap<double, decltype(m_dialTargets)::iterator> unproved;
    for (auto each = m_dialTargets.begin(); each != m_dialTargets.end(); ++each) {
        if (const DialTarget& dial = each->second; dial.key == key && !dial.isConfigured && !dial.lanes.back()) {
            unproved.emplace(dial.lastAdvertisedS, each);
        }
    }
    if (unproved.size() > kMaxAddressesPerKey) {
        const auto oldest = unproved.begin()->second;
        oldest->second.key.clear();  // updateDialTargets() removes targets without a key, once they are not in use.
        if (!oldest->second.lanes.front() && !oldest->second.pendingLookup.valid()) {
            m_dialTargets.erase(oldest);
        }
    }
}

RejectingAddresses Dialer::rejectingAddresses() const
{
    RejectingAddresses closed;
    for (const auto& [address, dial] : m_dialTargets) {
        if (dial.isRejecting) {
            (dial.key.empty() ? closed.ofOthers : closed.ofMembers).push_back(address);
        }
    }
    return closed;
}

void Dialer::updateDialTargets()
{
    constexpr double kAddressExpiryS = 60.0;
    for (auto& [address, dial] : m_dialTargets) {
        updateDialTarget(address, dial);
    }
    // Keep the last address of a node: it may come back after hours without knowing any other node.
    std::erase_if(m_dialTargets, [this](const auto& each) {
        const DialTarget& dial = each.second;
        const bool isOld = steadyS() - dial.lastAdvertisedS > kAddressExpiryS &&
                           (!m_file.list.findActiveMember(dial.key) || m_connections.isConnectedToNode(dial.key));
        return !dial.isConfigured && !dial.lanes.front() && !dial.pendingLookup.valid() && (dial.key.empty() || isOld);
    });
}

void Dialer::updateDialTarget(const std::string& address, DialTarget& dial)
{
    constexpr double kRetryIntervalS = 0.5;
    const auto isOver = [this](const auto& socket) {
        return socket && !m_connections.isOpen(m_connections.outgoing(*socket));
    };
    if (std::any_of(dial.lanes.begin(), dial.lanes.end(), isOver) || dial.isSelf ||
        (dial.key.empty() && !dial.isConfigured)) {
        dial.failedConnects +=
            dial.lanes.front() && !m_connections.outgoing(*dial.lanes.front()).wasEstablished ? 1 : 0;
        disconnect(dial);
    }
    resolveHost(address, dial);
    if (!dial.lanes.front() && !dial.isSelf && !dial.ipAddresses.empty() && steadyS() >= dial.nextAttemptS) {
        dial.nextAttemptS = steadyS() + kRetryIntervalS;
        const std::vector<std::string> keys = m_file.list.admittedKeys();
        const bool canConnect =
            dial.key.empty() ? dial.isConfigured && !keys.empty() : std::ranges::count(keys, dial.key) > 0;
        if (!canConnect && dial.isConfigured) {
            dial.key.clear();  // That PC may be invited again with a new key.
            // After failed key attempts, connect anyway in order to report them.
        } else if (canConnect && (dial.failedKeyAttempts > 0 || !m_connections.isConnectedToNode(dial.key))) {
            connect(address, dial, Lane::control,
                    dial.key.empty() ? keys[dial.failedKeyAttempts % keys.size()] : dial.key);
        }
    } else if (dial.lanes.front() && !dial.lanes.back()) {
        if (const Connection& control = m_connections.outgoing(*dial.lanes.front()); control.peer.process != 0) {
            dial.key = control.key;
            dial.failedKeyAttempts = 0;
            dial.isRejecting = false;
            dial.isSelf = control.peer.process == m_connections.process();
            connect(address, dial, Lane::bulk, dial.key);
        }
    }
}

/// Resolves a host name repeatedly while nothing answers, because the PC's address may have changed.
void Dialer::resolveHost(const std::string& address, DialTarget& dial)
{
    constexpr double kLookupIntervalS = 5.0;
    const std::string host = hostOf(address);
    if (!canonicalIp(host).empty()) {
        dial.ipAddresses = {host};
    } else if (dial.pendingLookup.valid() &&
               dial.pendingLookup.wait_for(std::chrono::seconds(0)) != std::future_status::timeout) {
        dial.ipAddresses = dial.pendingLookup.get();
        dial.nextLookupS = steadyS() + kLookupIntervalS;
    } else if (!dial.pendingLookup.valid() && !dial.lanes.back() && steadyS() >= dial.nextLookupS &&
               (dial.isConfigured || !dial.key.empty())) {
        dial.pendingLookup = std::async(std::launch::async | std::launch::deferred, platform::resolveHostName, host);
    }
}

void Dialer::connect(const std::string& address, DialTarget& dial, Lane lane, const std::string& key)
{
    Socket& socket = *(dial.lanes[std::size_t(lane)] = std::make_unique<Socket>(m_context, zmq::socket_type::dealer));
    socket.configureForNetwork();
    socket.set(zmq::sockopt::reconnect_ivl, -1);  // One socket is one connection, so a message can never have a gap.
    socket.set(zmq::sockopt::curve_serverkey, key);
    socket.set(zmq::sockopt::curve_publickey, m_ownKey);
    socket.set(zmq::sockopt::curve_secretkey, m_file.secret);
    Connection& connection = m_connections.add(socket, {}, key);
    // The bulk lane goes where the control lane has succeeded.
    connection.host = lane == Lane::bulk ? m_connections.outgoing(*dial.lanes.front()).host
                                         : dial.ipAddresses[dial.failedConnects % dial.ipAddresses.size()];
    connection.peer.lane = lane;
    socket.set(zmq::sockopt::ipv6, int(isIpv6(connection.host)));
    // A member that guessed the routing id could take over the connection.
    socket.set(zmq::sockopt::routing_id, std::to_string(randomId()));
    connection.isBroken = !socket.connect("tcp://" + joinAddress(connection.host, portOf(address)));
    m_connections.sendKeepAlive(connection, dial.failedKeyAttempts);
}

void Dialer::disconnect(DialTarget& dial)
{
    for (std::unique_ptr<Socket>& socket : dial.lanes) {
        m_connections.entries.erase({socket.get(), {}});
        socket.reset();
    }
}

void Dialer::handleSocketEvent(Socket& socket, const Socket::Event& event)
{
    if (event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH || event.kind == ZMQ_EVENT_DISCONNECTED) {
        for (auto& [address, dial] : m_dialTargets) {
            if (dial.lanes.front().get() == &socket && m_connections.outgoing(socket).peer.process == 0) {
                onConnectRejected(dial, event.kind == ZMQ_EVENT_HANDSHAKE_FAILED_AUTH);
            }
        }
    }
}

void Dialer::onConnectRejected(DialTarget& dial, bool wasKeyRight)
{
    constexpr double kBackoffS = 3.0;
    if (wasKeyRight) {
        dial.key = m_connections.outgoing(*dial.lanes.front()).key;
        dial.isRejecting = true;
        dial.nextAttemptS = steadyS() + kBackoffS;
    } else if (dial.isConfigured && dial.key.empty()) {
        const bool wasLast =
            ++dial.failedKeyAttempts % std::max<std::size_t>(1, m_file.list.admittedKeys().size()) == 0;
        dial.isRejecting = dial.isRejecting || wasLast;
        dial.nextAttemptS = wasLast ? steadyS() + kBackoffS : 0.0;
    } else if (dial.isConfigured && !dial.isRejecting) {
        dial.key.clear();  // The address may belong to another node now.
    }
}

}  // namespace gossip::transport

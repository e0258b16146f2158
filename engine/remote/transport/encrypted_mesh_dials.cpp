// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/encrypted_mesh.h"

#include <zmq.hpp>

#include <algorithm>

namespace gossip::transport {

void EncryptedMesh::addAddress(const std::string& address, const std::string& key)
{
    constexpr std::size_t kMaxAddressesPerKey = 4;
    const Result<std::string> checked = normalizeAddress(address);
    if (!checked || (m_port != 0 && key == m_self.key) || std::ranges::count(memberList().admittedKeys(), key) == 0) {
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

/// Returns the addresses of the connected nodes as seen from this PC.
AddressBook EncryptedMesh::addresses() const
{
    AddressBook known;
    for (const auto& [place, channel] : m_connections) {
        if (channel.peer.port != 0 && isOpen(channel) && peerInfoOf(channel)) {
            known.keyByAddress[joinAddress(channel.host, std::to_string(channel.peer.port))] = channel.key;
        }
    }
    return known;
}

bool EncryptedMesh::isConnectedToNode(const std::string& key) const
{
    return std::any_of(m_connections.begin(), m_connections.end(), [&](const auto& each) {
        const Connection& channel = each.second;
        return channel.key == key && channel.peer.port != 0 && channel.peer.lane == Lane::control && isOpen(channel);
    });
}

EncryptedMesh::RejectingAddresses EncryptedMesh::rejectingAddresses() const
{
    RejectingAddresses closed;
    for (const auto& [address, dial] : m_dialTargets) {
        if (dial.isRejecting) {
            (dial.key.empty() ? closed.ofOthers : closed.ofMembers).push_back(address);
        }
    }
    return closed;
}

void EncryptedMesh::updateDialTargets()
{
    constexpr double kAddressExpiryS = 60.0;
    if (m_beacon) {
        for (const auto& [address, key] : m_beacon->takeDiscovered(m_file)) {
            addAddress(address, key);
        }
    }
    for (auto& [address, dial] : m_dialTargets) {
        updateDialTarget(address, dial);
    }
    // Keep the last address of a node: it may come back after hours without knowing any other node.
    std::erase_if(m_dialTargets, [this](const auto& each) {
        const DialTarget& dial = each.second;
        const bool isOld = steadyS() - dial.lastAdvertisedS > kAddressExpiryS &&
                           (!memberList().findActiveMember(dial.key) || isConnectedToNode(dial.key));
        return !dial.isConfigured && !dial.lanes.front() && !dial.pendingLookup.valid() && (dial.key.empty() || isOld);
    });
}

void EncryptedMesh::updateDialTarget(const std::string& address, DialTarget& dial)
{
    constexpr double kRetryIntervalS = 0.5;
    const auto isOver = [this](const auto& socket) { return socket && !isOpen(m_connections.at({socket.get(), {}})); };
    if (std::any_of(dial.lanes.begin(), dial.lanes.end(), isOver) || dial.isSelf ||
        (dial.key.empty() && !dial.isConfigured)) {
        dial.failedConnects +=
            dial.lanes.front() && !m_connections.at({dial.lanes.front().get(), {}}).wasEstablished ? 1 : 0;
        disconnect(dial);
    }
    resolveHost(address, dial);
    if (!dial.lanes.front() && !dial.isSelf && !dial.ipAddresses.empty() && steadyS() >= dial.nextAttemptS) {
        dial.nextAttemptS = steadyS() + kRetryIntervalS;
        const std::vector<std::string> keys = memberList().admittedKeys();
        const bool canConnect =
            dial.key.empty() ? dial.isConfigured && !keys.empty() : std::ranges::count(keys, dial.key) > 0;
        if (!canConnect && dial.isConfigured) {
            dial.key.clear();  // That PC may be invited again with a new key.
            // After failed key attempts, connect anyway in order to report them.
        } else if (canConnect && (dial.failedKeyAttempts > 0 || !isConnectedToNode(dial.key))) {
            connect(address, dial, Lane::control,
                    dial.key.empty() ? keys[dial.failedKeyAttempts % keys.size()] : dial.key);
        }
    } else if (dial.lanes.front() && !dial.lanes.back()) {
        if (const Connection& control = m_connections.at({dial.lanes.front().get(), {}}); control.peer.process != 0) {
            dial.key = control.key;
            dial.failedKeyAttempts = 0;
            dial.isRejecting = false;
            dial.isSelf = control.peer.process == m_process;
            connect(address, dial, Lane::bulk, dial.key);
        }
    }
}

/// Resolves a host name repeatedly while nothing answers, because the PC's address may have changed.
void EncryptedMesh::resolveHost(const std::string& address, DialTarget& dial)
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
        dial.pendingLookup = std::async(std::launch::async | std::launch::deferred, resolveHostName, host);
    }
}

void EncryptedMesh::connect(const std::string& address, DialTarget& dial, Lane lane, const std::string& key)
{
    Socket& socket = *(dial.lanes[std::size_t(lane)] = std::make_unique<Socket>(m_context, zmq::socket_type::dealer));
    socket.configureForNetwork();
    socket.set(zmq::sockopt::reconnect_ivl, -1);  // One socket is one connection, so a message can never have a gap.
    socket.set(zmq::sockopt::curve_serverkey, key);
    socket.set(zmq::sockopt::curve_publickey, m_self.key);
    socket.set(zmq::sockopt::curve_secretkey, m_file.secret);
    Connection& channel = m_connections.try_emplace({&socket, {}}, socket, std::string()).first->second;
    channel.key = key;
    // The bulk lane goes where the control lane has succeeded.
    channel.host = lane == Lane::bulk ? m_connections.at({dial.lanes.front().get(), {}}).host
                                      : dial.ipAddresses[dial.failedConnects % dial.ipAddresses.size()];
    channel.sendBudget = m_sendBudgets[key];
    channel.peer.lane = lane;
    socket.set(zmq::sockopt::ipv6, int(isIpv6(channel.host)));
    // A member that guessed the routing id could take over the connection.
    socket.set(zmq::sockopt::routing_id, std::to_string(randomId()));
    channel.isBroken = !socket.connect("tcp://" + joinAddress(channel.host, portOf(address)));
    sendKeepAlive(channel, dial.failedKeyAttempts);
}

void EncryptedMesh::disconnect(DialTarget& dial)
{
    for (std::unique_ptr<Socket>& socket : dial.lanes) {
        m_connections.erase({socket.get(), {}});
        socket.reset();
    }
}

void EncryptedMesh::close()
{
    m_connections.clear();
    m_dialTargets.clear();
    m_beacon.reset();
}

void EncryptedMesh::onConnectRejected(DialTarget& dial, bool wasKeyRight)
{
    constexpr double kBackoffS = 3.0;
    if (wasKeyRight) {
        dial.key = m_connections.at({dial.lanes.front().get(), {}}).key;
        dial.isRejecting = true;
        dial.nextAttemptS = steadyS() + kBackoffS;
    } else if (dial.isConfigured && dial.key.empty()) {
        const bool wasLast =
            ++dial.failedKeyAttempts % std::max<std::size_t>(1, memberList().admittedKeys().size()) == 0;
        dial.isRejecting = dial.isRejecting || wasLast;
        dial.nextAttemptS = wasLast ? steadyS() + kBackoffS : 0.0;
    } else if (dial.isConfigured && !dial.isRejecting) {
        dial.key.clear();  // The address may belong to another node now.
    }
}

}  // namespace gossip::transport

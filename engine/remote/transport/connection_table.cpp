// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/connection_table.h"

#include "engine/remote/transport/address.h"

#include <algorithm>
#include <functional>
#include <set>
#include <vector>

namespace gossip::transport {

namespace {

/// Keeps the oldest, so that a node with a copy of the key cannot push out the first.
void limitConnectionCount(std::vector<Connection*> connections, Refusals& refused)
{
    // A process at the address of an outgoing connection may be a stranger until it has greeted.
    std::erase_if(connections,
                  [](const Connection* each) { return each->isBroken || (!each->isAccepted && !each->hasGreeted()); });
    std::ranges::sort(connections, {}, &Connection::openedS);
    for (std::size_t i = ConnectionTable::kMaxConnectionsPerMember; i < connections.size(); ++i) {
        connections[i]->isBroken = true;
        ++refused["too-many"];
    }
}

/// ZeroMQ collects all parts of a multipart message before it delivers any, and has no limit for that. What it holds is
/// the difference between what it has read from the system and what it has delivered.
void limitUndeliveredBytes(const std::vector<Connection*>& connections, Refusals& refused)
{
    std::multimap<std::uint64_t, Connection*> bySize;
    for (Connection* each : connections) {
        const std::uint64_t read = each->isBroken ? 0 : each->tcp.bytesRead();
        const std::uint64_t undelivered = read - std::min(read, each->deliveredBytes);
        bySize.emplace(undelivered, each);
    }
    // The smallest amounts are added first, so the connections that hold the most are the ones that break.
    std::uint64_t total = 0;
    for (const auto& [bytes, connection] : bySize) {
        total += bytes;
        if (total > ConnectionTable::kMaxUndeliveredBytes) {
            connection->isBroken = true;
            ++refused["oversized"];
        }
    }
}

/// A node sends one body after another on one connection. A second body may be left on a connection that was lost.
void limitUnfinishedBodies(std::vector<Connection*> connections, Refusals& refused)
{
    constexpr std::size_t kMaxUnfinishedBodies = 2;
    std::erase_if(connections, [](const Connection* each) { return !each->isReceivingBody(); });
    std::ranges::sort(connections, std::greater(), &Connection::lastReceivedS);
    for (std::size_t i = kMaxUnfinishedBodies; i < connections.size(); ++i) {
        connections[i]->discardMessage();
        if (!std::exchange(connections[i]->isBroken, true)) {
            ++refused["too-many"];
        }
    }
}

/// Connections that were opened together lead over several addresses or in both directions, and the first is likely the
/// fastest. A later one means that one side has given up the others, although they may still seem open here.
/// \param connections  Those to one process on one lane. There must be at least one.
Connection& preferredConnection(std::vector<Connection*> connections)
{
    constexpr double kOpenedTogetherS = 1.0;
    const double newestS = std::ranges::max(connections, {}, &Connection::openedS)->openedS;
    std::erase_if(connections,
                  [newestS](const Connection* each) { return newestS - each->openedS > kOpenedTogetherS; });
    return *std::ranges::min(connections, {}, &Connection::openedS);
}

}  // namespace

Connection& ConnectionTable::add(Socket& socket, const std::string& route, const std::string& key)
{
    Connection& connection = entries.try_emplace({&socket, route}, socket, route).first->second;
    connection.key = key;
    connection.isAccepted = !route.empty();
    connection.sendBudget = m_sendBudgets[key];
    return connection;
}

/// On the bulk lane, keep-alives can be stuck behind a model whose packets were lost. That lane therefore gets a longer
/// timeout, and only the control lane decides whether a peer is silent.
double ConnectionTable::silenceTimeoutS(const Connection& connection, double nowS) const
{
    constexpr double kBulkTimeoutFactor = 5.0;
    constexpr double kHandshakeTimeoutFactor = 2.0;
    if (connection.peer.lane == Lane::bulk && nowS >= strictLivenessUntilS) {
        return m_silentS * kBulkTimeoutFactor;
    }
    if (!connection.hasGreeted()) {
        return m_silentS * kHandshakeTimeoutFactor;
    }
    return m_silentS;
}

bool ConnectionTable::isOpen(const Connection& connection) const
{
    const double nowS = steadyS();
    return !connection.isBroken && nowS - connection.lastReceivedS < silenceTimeoutS(connection, nowS);
}

void ConnectionTable::send(ProcessId to, Lane lane, WireMessage message)
{
    std::vector<Connection*> usable;
    for (auto& [place, connection] : entries) {
        const bool isUsable = connection.peer.process == to && connection.peer.lane == lane && isOpen(connection) &&
                              peerInfoOf(connection);
        if (isUsable) {
            usable.push_back(&connection);
        }
    }
    if (!usable.empty()) {
        preferredConnection(std::move(usable)).send(std::move(message));
    }
}

void ConnectionTable::sendKeepAlive(Connection& connection) const
{
    KeepAlive keepAlive{
        .process = m_nonce, .lane = connection.peer.lane, .port = std::uint16_t(port), .join = joinRequest};
    connection.meter.stamp(keepAlive, steadyS());
    connection.send(keepAlive);
}

std::optional<PeerInfo> ConnectionTable::peerInfoOf(const Connection& connection) const
{
    const Member* member = m_membership.find(connection.key);
    if (member == nullptr || !connection.hasGreeted() || connection.peer.process == m_process) {
        return std::nullopt;
    }
    return PeerInfo{.process = connection.peer.process,
                    .name = member->name,
                    .key = member->key,
                    .host = connection.host,
                    .roundTripS = connection.meter.roundTripS()};
}

std::map<ProcessId, PeerInfo> ConnectionTable::connectedPeers() const
{
    std::map<ProcessId, PeerInfo> peers;
    std::set<ProcessId> withBulkLane;
    for (const auto& [place, connection] : entries) {
        if (!isOpen(connection)) {
            continue;
        }
        const std::optional<PeerInfo> peer = peerInfoOf(connection);
        if (!peer) {
            continue;
        }
        if (connection.peer.lane == Lane::bulk) {
            withBulkLane.insert(peer->process);
        } else {
            peers[peer->process] = *peer;
        }
    }
    std::erase_if(peers, [&withBulkLane](const auto& each) { return !withBulkLane.contains(each.first); });
    return peers;
}

std::map<std::string, std::string> ConnectionTable::addresses() const
{
    std::map<std::string, std::string> keyByAddress;
    for (const Member& member : m_membership.members) {
        if (const Connection* connection = controlConnection(member.key)) {
            keyByAddress[joinAddress(connection->host, std::to_string(connection->peer.port))] = member.key;
        }
    }
    return keyByAddress;
}

const Connection* ConnectionTable::controlConnection(const std::string& key) const
{
    for (const auto& [place, connection] : entries) {
        if (connection.key == key && connection.hasGreeted() && connection.peer.lane == Lane::control &&
            isOpen(connection)) {
            return &connection;
        }
    }
    return nullptr;
}

void ConnectionTable::enforceLimits(std::size_t maxQueuedBodies, Refusals& refused)
{
    std::map<std::string, std::vector<Connection*>> byMember;
    for (auto& [place, connection] : entries) {
        byMember[connection.key].push_back(&connection);
    }
    for (const auto& [key, connections] : byMember) {
        limitConnectionCount(connections, refused);
        limitUndeliveredBytes(connections, refused);
        limitUnfinishedBodies(connections, refused);
        for (Connection* connection : connections) {
            connection->sendBudget.maxBodies = maxQueuedBodies;
            if (std::exchange(connection->hasExceededSendBudget, false)) {
                ++refused["not-reading"];
            }
        }
    }
}

}  // namespace gossip::transport

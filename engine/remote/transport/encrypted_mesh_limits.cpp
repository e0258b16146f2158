// SPDX-License-Identifier: GPL-3.0-or-later
// The limits on what one member can make this process hold. They apply to all its connections together, accepted
// and outgoing, because a member can open as many as it likes.
#include "engine/remote/transport/encrypted_mesh.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace gossip::transport {

namespace {

using Refusals = std::map<std::string, std::uint64_t>;

/// Keeps the oldest, so that a copy of a member file cannot push out the running node.
void limitConnectionCount(std::vector<Connection*> connections, Refusals& refused)
{
    // A process at the address of an outgoing connection may be a stranger until it has greeted.
    std::erase_if(connections, [](const Connection* each) {
        return each->isBroken || (!each->isAccepted && each->peer.process == 0);
    });
    std::ranges::sort(connections, {}, &Connection::openedS);
    for (std::size_t i = EncryptedMesh::kMaxConnectionsPerMember; i < connections.size(); ++i) {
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
        bySize.emplace(read - std::min(read, each->deliveredBytes), each);
    }
    std::uint64_t total = 0;
    for (const auto& [bytes, connection] : bySize) {
        if (total += bytes; total > EncryptedMesh::kMaxUndeliveredBytes) {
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

}  // namespace

void EncryptedMesh::enforceLimits()
{
    std::map<std::string, std::vector<Connection*>> byMember;
    for (auto& [place, connection] : m_connections) {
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
            if (connection->isBroken) {  // updateDialTargets() closes the outgoing ones.
                m_accepted.shutDown(std::exchange(connection->descriptor, -1));
            }
        }
    }
    m_accepted.enforceLimits(refused);

    // The only way to make ZeroMQ free a stuck connection is to end all accepted ones. Members connect again at once.
    constexpr std::size_t kMaxStuckConnections = 3;
    if (m_accepted.countStuck() > kMaxStuckConnections) {
        m_listeningPort.reset();
        m_accepted = {};
        for (auto& [place, connection] : m_connections) {
            connection.isBroken = connection.isBroken || connection.isAccepted;
            connection.descriptor = -1;
        }
    }
}

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/connection_list.h"

#include <algorithm>

namespace gossip {

ModeledConnection* ConnectionList::find(int from, int to, double nowS)
{
    for (ModeledConnection& connection : m_connections) {
        if (connection.to == to && connection.from == from && nowS < connection.expiryS) {
            return &connection;
        }
    }
    return nullptr;
}

ModeledConnection& ConnectionList::open(int from, int to, double nowS)
{
    if (ModeledConnection* existing = find(from, to, nowS)) {
        return *existing;
    }
    const auto hasExpired = [nowS](const ModeledConnection& connection) { return connection.expiryS <= nowS; };
    const auto expired = std::ranges::find_if(m_connections, hasExpired);
    // An expired connection is reused in place, so that a steady run allocates no memory.
    ModeledConnection& connection = expired != m_connections.end() ? *expired : m_connections.emplace_back();
    connection.from = from;
    connection.to = to;
    connection.lastByteS = 0.0;
    connection.reachS = 0.0;
    connection.tcp = {};
    connection.window.clear();
    return connection;
}

void ConnectionList::cancelAfter(double nowS)
{
    for (ModeledConnection& connection : m_connections) {
        connection.lastByteS = std::min(connection.lastByteS, nowS);
        connection.reachS = std::min(connection.reachS, nowS);
        connection.tcp.cancelAfter(nowS);
        connection.window.clear();
    }
}

void ConnectionList::serialize(Archive& archive, int replicas)
{
    archive.sequence(m_connections, [&](ModeledConnection& connection) {
        archive.bounded(connection.from, 0, replicas - 1);
        archive.bounded(connection.to, 0, replicas - 1);
        for (double* timeS : {&connection.expiryS, &connection.lastByteS, &connection.reachS}) {
            archive.bounded(*timeS, 0.0, kMaxPlannedS);
        }
        archive(connection.tcp, connection.window);
    });
}

}  // namespace gossip

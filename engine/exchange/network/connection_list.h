// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/network/send_window.h"
#include "engine/exchange/network/tcp_connection.h"

#include <vector>

namespace gossip {

/// What the modeled network remembers about the messages from one replica to another.
struct ModeledConnection {
    int from = 0;
    int to = 0;
    double expiryS = 0.0;    ///< From this time on, the connection counts as forgotten.
    double lastByteS = 0.0;  ///< This and the next are from the Departure of its latest message.
    double reachS = 0.0;
    TcpConnection tcp = {};
    SendWindow window = {};
};

/// The connections of one worker. An idle one makes room for the next, so memory follows the traffic, and not the
/// square of the number of workers. A lookup takes linear time in the most connections that were ever open at once.
/// Threading: not thread-safe.
class ConnectionList {
public:
    /// Returns the connection, or null if there is none or it has expired.
    [[nodiscard]] ModeledConnection* find(int from, int to, double nowS);
    /// Like find(), but makes a new connection if need be. That invalidates all references to others.
    ModeledConnection& open(int from, int to, double nowS);
    /// Withdraws all that the connections were to send after \p nowS.
    void cancelAfter(double nowS);

    void serialize(Archive& archive, int replicas);

private:
    std::vector<ModeledConnection> m_connections;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/network/send_window.h"
#include "engine/exchange/network/tcp_connection.h"

#include <cstddef>
#include <forward_list>
#include <functional>
#include <vector>

namespace gossip {

/// What the modeled network remembers about the messages from one replica to another.
struct ModeledConnection {
    int from = 0;
    int to = 0;
    double expiryS = 0.0;    ///< After this time, the connection counts as forgotten.
    double lastByteS = 0.0;  ///< This and the next are from the Departure of its latest message.
    double reachS = 0.0;
    TcpConnection tcp = {};
    SendWindow window = {};
};

/// The connections that are in use. An expired one makes room for the next, so memory follows the traffic, and not the
/// square of the number of workers. A lookup takes linear time in the open connections of one worker.
/// Threading: not thread-safe.
class ConnectionPool {
public:
    /// The server, if there is one, has the number \p workers.
    explicit ConnectionPool(int workers) : m_server(workers), m_lists(std::size_t(workers) + 1) {}

    /// Returns the connection, or null if there is none or it has expired.
    [[nodiscard]] ModeledConnection* find(int from, int to, double nowS);
    /// Like find(), but makes a new connection if need be.
    ModeledConnection& open(int from, int to, double nowS);
    /// Withdraws all that the connections were to send after \p nowS.
    void cancelAfter(double nowS);

    /// Moves the plans of each connection by what \p postponementOf returns for its two ends.
    void postpone(const std::function<Postponement(int from, int to)>& postponementOf);

    /// Calls \p use with every connection, including those that have expired.
    void visit(const auto& use) const
    {
        for (const List& list : m_lists) {
            for (const ModeledConnection& connection : list) {
                use(connection);
            }
        }
    }

    void serialize(Archive& archive, int replicas);

private:
    using List = std::forward_list<ModeledConnection>;

    List& listOf(int from, int to);
    void retireExpired(List& list, double nowS);

    int m_server;
    std::vector<List> m_lists;  ///< By replica.
    List m_spare;               ///< Expired connections are used again, so that a steady run allocates no memory.
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/connection_pool.h"

#include <algorithm>
#include <iterator>

namespace gossip {

/// A worker also keeps the server's connection to it, because one list of all those would be slow to search.
ConnectionPool::List& ConnectionPool::listOf(int from, int to)
{
    const int owner = from == m_server ? to : from;
    return m_lists[std::size_t(owner)];
}

ModeledConnection* ConnectionPool::find(int from, int to, double nowS)
{
    for (ModeledConnection& connection : listOf(from, to)) {
        if (connection.to == to && connection.from == from && nowS <= connection.expiryS) {
            return &connection;
        }
    }
    return nullptr;
}

ModeledConnection& ConnectionPool::open(int from, int to, double nowS)
{
    if (ModeledConnection* existing = find(from, to, nowS)) {
        return *existing;
    }
    List& list = listOf(from, to);
    retireExpired(list, nowS);
    if (m_spare.empty()) {
        m_spare.emplace_front();
    }
    list.splice_after(list.before_begin(), m_spare, m_spare.before_begin());
    ModeledConnection& connection = list.front();
    connection.from = from;
    connection.to = to;
    connection.expiryS = 0.0;
    connection.lastByteS = 0.0;
    connection.reachS = 0.0;
    connection.tcp = {};
    connection.window.clear();
    return connection;
}

void ConnectionPool::retireExpired(List& list, double nowS)
{
    auto before = list.before_begin();
    while (std::next(before) != list.end()) {
        if (std::next(before)->expiryS < nowS) {
            m_spare.splice_after(m_spare.before_begin(), list, before);
        } else {
            ++before;
        }
    }
}

void ConnectionPool::cancelAfter(double nowS)
{
    for (List& list : m_lists) {
        for (ModeledConnection& connection : list) {
            connection.lastByteS = std::min(connection.lastByteS, nowS);
            connection.reachS = std::min(connection.reachS, nowS);
            connection.tcp.cancelAfter(nowS);
            connection.window.clear();
        }
    }
}

void ConnectionPool::postpone(const std::function<Postponement(int from, int to)>& postponementOf)
{
    for (List& list : m_lists) {
        for (ModeledConnection& connection : list) {
            if (const Postponement later = postponementOf(connection.from, connection.to); later.delayS != 0.0) {
                later(connection.expiryS, connection.lastByteS, connection.reachS);
                connection.tcp.postpone(later);
                connection.window.postponeAll(later);
            }
        }
    }
}

void ConnectionPool::serialize(Archive& archive, int replicas)
{
    constexpr std::size_t kMinBytesEach = 100;
    for (List& list : m_lists) {
        const auto count = std::size_t(std::ranges::distance(list));
        list.resize(archive.count(count, kMinBytesEach));
        for (ModeledConnection& connection : list) {
            archive.bounded(connection.from, 0, replicas - 1);
            archive.bounded(connection.to, 0, replicas - 1);
            for (double* timeS : {&connection.expiryS, &connection.lastByteS, &connection.reachS}) {
                archive.bounded(*timeS, 0.0, kMaxPlannedS);
            }
            archive(connection.tcp, connection.window);
        }
    }
}

}  // namespace gossip

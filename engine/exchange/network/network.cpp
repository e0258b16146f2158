// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/network.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace gossip {

namespace {

constexpr std::size_t kMaxReplicasForPairCounts = 1024;  ///< Above this, a table of all pairs would be too large.
constexpr double kMinRetryS = 0.01;

}  // namespace

double serializationS(const NetworkSpec& link, std::size_t bytes)
{
    return link.bandwidthMbps > 0.0 ? 8.0 * double(bytes) / (link.bandwidthMbps * 1e6) : 0.0;
}

Network::Network(const NetworkSpec& base, int workers, std::uint64_t seed, bool hasServer)
    : m_activeFaults(std::make_shared<const ActiveFaults>(base, workers, hasServer)),
      m_serverS(base.serverMs * 1e-3),
      m_server(hasServer ? workers : -1),
      m_countsPairs(std::size_t(workers) + (hasServer ? 1 : 0) <= kMaxReplicasForPairCounts)
{
    const int replicas = workers + (hasServer ? 1 : 0);
    m_replicas.reserve(std::size_t(replicas));
    for (int replica = 0; replica < replicas; ++replica) {
        m_replicas.push_back(
            {{seed, RandomPurpose::link, std::uint32_t(replica)}, {}, {}, 0, {}, {.from = replica, .to = kAllPeers}});
    }
}

Network::Departure Network::depart(int from, int to, std::size_t bytes, double nowS, bool isRemote)
{
    const Lock lock(m_mutex);
    const NetworkSpec link = m_activeFaults->link(from, to);
    // Loss and jitter consume their random numbers for every message, so that one setting never shifts the other's
    // draws.
    ReplicaLinks& sender = m_replicas[std::size_t(from)];
    RandomStream& random = sender.random;
    bool isDropped = false;
    if (link.loss > 0.0) {
        isDropped = random.uniform() < link.loss;
    } else {
        random.discard(RandomStream::kUniformWords);
    }
    double jitterS = 0.0;
    if (link.jitterMs > 0.0) {
        jitterS = std::abs(random.normal()) * link.jitterMs * 1e-3;
    } else {
        random.discard(RandomStream::kNormalWords);
    }

    Departure departure;
    departure.durationS = serializationS(link, bytes);
    const double txS = sender.uplink.serve(nowS, departure.durationS);
    departure.leftS = txS + departure.durationS;
    std::vector<double>& occupied = sender.occupiedUntilS;
    std::erase_if(occupied, [nowS](double endS) { return endS <= nowS; });
    if (departure.leftS > nowS) {
        occupied.push_back(departure.leftS);
    }
    departure.firstBitS = txS + link.latencyMs * 1e-3 + jitterS;
    departure.retryS = std::max(kMinRetryS, 2.0 * (link.latencyMs * 1e-3 + departure.durationS));
    departure.lost = isDropped || m_activeFaults->isPartitionedBetween(from, to);

    bytes = isRemote && !departure.lost ? 0 : bytes;
    ++m_totals.sent;
    m_totals.bytes += bytes;
    ExchangeRow& pair = row(from, to);
    ++pair.sent;
    pair.bytes += bytes;
    sender.bytes += bytes;
    return departure;
}

double Network::arrive(int from, int to, const Departure& departure)
{
    const Lock lock(m_mutex);
    SerialResource& downlink = m_replicas[std::size_t(to)].downlink;
    downlink.serve(departure.firstBitS, departure.durationS);
    double deliveredS = downlink.freeS;
    if (to == m_server) {
        if (m_serverS > 0.0) {
            m_handling.serve(downlink.freeS, m_serverS);
            deliveredS = m_handling.freeS;
        }
        while (!m_serverDueS.empty() && m_serverDueS.front() <= departure.firstBitS) {
            m_serverDueS.pop_front();
        }
        m_serverDueS.push_back(deliveredS);
    }
    if (deliveredS > departure.firstBitS) {
        std::vector<double>& occupied = m_replicas[std::size_t(from)].occupiedUntilS;
        // Erase only one entry: synchronous workers may have several messages that leave at the same instant.
        const auto uplink = std::find(occupied.begin(), occupied.end(), departure.leftS);
        if (uplink != occupied.end()) {
            occupied.erase(uplink);
        }
        occupied.push_back(deliveredS);
    }
    return deliveredS;
}

int Network::messagesInFlight(int replica, double nowS) const
{
    const Lock lock(m_mutex);
    const std::vector<double>& untilS = m_replicas[std::size_t(replica)].occupiedUntilS;
    return int(std::count_if(untilS.begin(), untilS.end(), [nowS](double endS) { return endS > nowS; }));
}

int Network::waitingAtServer(double nowS) const
{
    const Lock lock(m_mutex);
    const auto handled = std::upper_bound(m_serverDueS.begin(), m_serverDueS.end(), nowS);
    return int(m_serverDueS.end() - handled);
}

double Network::uplinkBusyS(int replica, double nowS) const
{
    const Lock lock(m_mutex);
    return std::max(0.0, m_replicas[std::size_t(replica)].uplink.freeS - nowS);
}

bool Network::deliver(int from, int to, std::size_t bytes)
{
    const Lock lock(m_mutex);
    if (m_activeFaults->isPartitionedBetween(from, to)) {
        return false;
    }
    m_replicas[std::size_t(to)].bytes += bytes;
    ++m_totals.delivered;
    ++row(from, to).delivered;
    return true;
}

void Network::countLost(int from, int to)
{
    add({.from = from, .to = to, .lost = 1});
}

void Network::add(const ExchangeRow& more)
{
    const auto raise = [&more](auto& counts) {
        counts.sent += more.sent;
        counts.delivered += more.delivered;
        counts.lost += more.lost;
        counts.bytes += more.bytes;
    };
    const Lock lock(m_mutex);
    raise(m_totals);
    raise(row(more.from, more.to));
}

void Network::addBytes(int replica, std::uint64_t bytes)
{
    const Lock lock(m_mutex);
    m_replicas[std::size_t(replica)].bytes += bytes;
}

void Network::setActiveFaults(std::shared_ptr<const ActiveFaults> active)
{
    const Lock lock(m_mutex);
    m_activeFaults = std::move(active);
}

bool Network::connected(int a, int b) const
{
    const Lock lock(m_mutex);
    return !m_activeFaults->isPartitionedBetween(a, b);
}

ExchangeRow& Network::row(int from, int to)
{
    if (!m_countsPairs) {
        return m_replicas[std::size_t(from)].sent;
    }
    ExchangeRow& found = m_byPair[(std::uint64_t(std::uint32_t(from)) << 32) | std::uint32_t(to)];
    found.from = from;
    found.to = to;
    return found;
}

Network::Totals Network::totals() const
{
    const Lock lock(m_mutex);
    return m_totals;
}

std::vector<ExchangeRow> Network::exchanges() const
{
    const Lock lock(m_mutex);
    std::vector<ExchangeRow> rows = countedRows();
    for (ExchangeRow& row : rows) {
        for (int* replica : {&row.from, &row.to}) {
            *replica = m_server >= 0 && *replica == m_server ? kServerReplica : *replica;
        }
    }
    return rows;
}

/// In these rows the server still has its replica number rather than kServerReplica.
std::vector<ExchangeRow> Network::countedRows() const
{
    std::vector<ExchangeRow> rows;
    for (const auto& [key, pair] : m_byPair) {
        rows.push_back(pair);
    }
    for (const ReplicaLinks& replica : m_replicas) {
        if (replica.sent.sent > 0) {
            rows.push_back(replica.sent);
        }
    }
    std::sort(rows.begin(), rows.end(), [](const ExchangeRow& a, const ExchangeRow& b) {
        return std::pair(a.from, a.to) < std::pair(b.from, b.to);
    });
    return rows;
}

std::vector<std::uint64_t> Network::bytesByReplica() const
{
    const Lock lock(m_mutex);
    std::vector<std::uint64_t> bytes(m_replicas.size());
    std::transform(m_replicas.begin(), m_replicas.end(), bytes.begin(),
                   [](const ReplicaLinks& replica) { return replica.bytes; });
    return bytes;
}

std::vector<double> Network::busyByReplica(double nowS) const
{
    const Lock lock(m_mutex);
    std::vector<double> busy(m_replicas.size());
    std::transform(m_replicas.begin(), m_replicas.end(), busy.begin(), [nowS](const ReplicaLinks& replica) {
        return std::max(replica.uplink.busyUntil(nowS), replica.downlink.busyUntil(nowS));
    });
    if (m_server >= 0) {
        busy.back() = std::max(busy.back(), m_handling.busyUntil(nowS));
    }
    return busy;
}

double Network::SerialResource::serve(double fromS, double durationS)
{
    const double beginS = std::max(fromS, freeS);
    freeS = beginS + durationS;
    busyS += durationS;
    return beginS;
}

double Network::SerialResource::busyUntil(double nowS) const
{
    return busyS - std::max(0.0, freeS - nowS);  // The remaining work is contiguous.
}

}  // namespace gossip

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

// Loss and jitter consume their random numbers for every message, so that one setting never shifts the other's draws.

bool drawLoss(const NetworkSpec& link, RandomStream& random)
{
    if (link.loss > 0.0) {
        return random.uniform() < link.loss;
    }
    random.discard(RandomStream::kUniformWords);
    return false;
}

double drawJitterS(const NetworkSpec& link, RandomStream& random)
{
    if (link.jitterMs > 0.0) {
        return std::abs(random.normal()) * link.jitterMs * 1e-3;
    }
    random.discard(RandomStream::kNormalWords);
    return 0.0;
}

}  // namespace

double serializationS(const NetworkSpec& link, std::size_t bytes)
{
    const bool isLimited = link.bandwidthMbps > 0.0;
    if (!isLimited) {
        return 0.0;
    }
    return 8.0 * double(bytes) / (link.bandwidthMbps * 1e6);
}

Network::Network(const NetworkSpec& base, int workers, std::uint64_t seed, bool hasServer)
    : m_activeFaults(std::make_shared<const ActiveFaults>(base, workers, hasServer)),
      m_serverS(base.serverMs * 1e-3)
{
    int replicas = workers;
    if (hasServer) {
        m_server = workers;
        ++replicas;
    }
    m_countsPairs = std::size_t(replicas) <= kMaxReplicasForPairCounts;
    m_replicas.reserve(std::size_t(replicas));
    for (int replica = 0; replica < replicas; ++replica) {
        m_replicas.push_back({.random = {seed, RandomPurpose::link, std::uint32_t(replica)},
                              .sent = {.from = replica, .to = kAllPeers}});
    }
}

Network::Departure Network::depart(int from, int to, std::size_t bytes, double nowS, bool isRemote)
{
    const Lock lock(m_mutex);
    const NetworkSpec link = m_activeFaults->link(from, to);
    ReplicaLinks& sender = m_replicas[std::size_t(from)];
    const bool isDropped = drawLoss(link, sender.random);
    const double jitterS = drawJitterS(link, sender.random);

    Departure departure;
    departure.durationS = serializationS(link, bytes);
    const double startS = sender.uplink.serve(nowS, departure.durationS);
    departure.leftS = startS + departure.durationS;
    std::vector<double>& occupied = sender.occupiedUntilS;
    std::erase_if(occupied, [nowS](double endS) { return endS <= nowS; });
    if (departure.leftS > nowS) {
        occupied.push_back(departure.leftS);
    }
    departure.firstBitS = startS + link.latencyMs * 1e-3 + jitterS;
    // This models a sender that waits one round trip for an acknowledgment. The minimum keeps a link without delay from
    // retrying forever at the same instant.
    departure.retryS = std::max(kMinRetryS, 2.0 * (link.latencyMs * 1e-3 + departure.durationS));
    departure.lost = isDropped || m_activeFaults->isPartitionedBetween(from, to);

    ExchangeRow& pair = row(from, to);
    ++m_totals.sent;
    ++pair.sent;
    const bool transportCountsBytes = isRemote && !departure.lost;
    if (!transportCountsBytes) {
        m_totals.bytes += bytes;
        pair.bytes += bytes;
        sender.bytes += bytes;
    }
    return departure;
}

double Network::arrive(int from, int to, const Departure& departure)
{
    const Lock lock(m_mutex);
    SerialResource& downlink = m_replicas[std::size_t(to)].downlink;
    downlink.serve(departure.firstBitS, departure.durationS);
    double deliveredS = downlink.freeS;
    if (to == m_server) {
        deliveredS = handleAtServer(departure.firstBitS, downlink.freeS);
    }
    // The two times are equal if neither bandwidth nor a queue delays the message. Latency alone occupies no link.
    if (deliveredS > departure.firstBitS) {
        std::vector<double>& occupied = m_replicas[std::size_t(from)].occupiedUntilS;
        // The message now counts as in flight until it is delivered, rather than until it has left the uplink.
        // Erase only one entry: synchronous workers may have several messages that leave at the same instant.
        const auto uplink = std::find(occupied.begin(), occupied.end(), departure.leftS);
        if (uplink != occupied.end()) {
            occupied.erase(uplink);
        }
        occupied.push_back(deliveredS);
    }
    return deliveredS;
}

/// Queues a message that the server has completely received at \p receivedS, and returns when it will be handled.
double Network::handleAtServer(double firstBitS, double receivedS)
{
    double handledS = receivedS;
    if (m_serverS > 0.0) {
        m_handling.serve(receivedS, m_serverS);
        handledS = m_handling.freeS;
    }
    while (!m_serverDueS.empty() && m_serverDueS.front() <= firstBitS) {
        m_serverDueS.pop_front();
    }
    m_serverDueS.push_back(handledS);
    return handledS;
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
    const std::uint64_t key = (std::uint64_t(std::uint32_t(from)) << 32) | std::uint32_t(to);
    ExchangeRow& found = m_byPair[key];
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
        if (row.from == m_server) {
            row.from = kServerReplica;
        }
        if (row.to == m_server) {
            row.to = kServerReplica;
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
    if (m_server) {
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

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/network.h"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

namespace gossip {

namespace {

constexpr std::size_t kMaxReplicasForPairCounts = 1024;  ///< Above this, a table of all pairs would be too large.
/// On real PCs, the operating system buffers whatever the send windows admit. With thousands of workers in one process,
/// that would fill the memory, so all uplinks together buffer only this much. The rest counts as queued.
constexpr double kUplinkBufferBytes = 64e6;

// Loss and jitter consume their random numbers for every message, so that one setting never shifts the other's draws.

bool drawLoss(const Link& link, RandomStream& random)
{
    if (link.loss > 0.0) {
        return random.uniform() < link.loss;
    }
    random.discard(RandomStream::kUniformWords);
    return false;
}

double drawJitterS(const Link& link, RandomStream& random)
{
    if (link.jitterMs > 0.0) {
        return std::abs(random.normal()) * link.jitterMs * 1e-3;
    }
    random.discard(RandomStream::kNormalWords);
    return 0.0;
}

bool isInstant(const Link& link)
{
    return link.latencyMs == 0.0 && link.jitterMs == 0.0 && link.bandwidthMbps == 0.0 && link.packetLoss == 0.0;
}

/// Returns the traffic of the last \p bytes of a message of \p wholeBytes, without its times.
Crossing trafficOf(const Link& link, std::size_t wholeBytes, double bytes)
{
    const auto payloadBytes = double(wholeBytes - std::min(wholeBytes, kHeaderBytes));
    const double share = bytes < double(wholeBytes) ? bytes / double(wholeBytes) : 1.0;
    // A link may have been cut since the message left.
    const double packetLoss = link.losesEverything() ? 0.0 : link.packetLoss;
    return {.bytes = std::round(share * messageTrafficBytes(payloadBytes, packetLoss)),
            .payloadBytes = std::round(share * payloadBytes)};
}

ExchangeRow rowOf(int from, int to, const Crossing& traffic)
{
    return {.from = from,
            .to = to,
            .bytes = std::uint64_t(traffic.bytes),
            .payloadBytes = std::uint64_t(traffic.payloadBytes)};
}

std::pair<int, int> linkOf(const ExchangeRow& row)
{
    return {row.from, row.to};
}

// The counters of a checkpoint are untrusted, so these two stop at 0.

void subtractBytes(std::uint64_t& bytes, std::uint64_t less)
{
    bytes -= std::min(bytes, less);
}

void subtractTraffic(auto& counts, const ExchangeRow& less)
{
    subtractBytes(counts.bytes, less.bytes);
    subtractBytes(counts.payloadBytes, less.payloadBytes);
}

}  // namespace

Network::Network(const NetworkSpec& base, int workers, std::uint64_t seed, bool hasServer, bool hasRealLinks)
    : m_activeInterventions(std::make_shared<const ActiveInterventions>(base, workers, hasServer)),
      m_serverS(base.serverMs * 1e-3),
      m_hasRealLinks(hasRealLinks),
      m_connections(workers)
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
                              .packetRandom = {seed, RandomPurpose::packet, std::uint32_t(replica)},
                              .sent = {.from = replica, .to = kAllPeers}});
    }
}

Departure Network::depart(int from, int to, std::size_t bytes, double nowS)
{
    const Lock lock(m_mutex);
    const Link link = m_activeInterventions->link(from, to);
    ReplicaLinks& sender = m_replicas[std::size_t(from)];
    const bool isDropped = drawLoss(link, sender.random);
    const double jitterS = drawJitterS(link, sender.random);

    // A dropped message is transmitted like any other, but nothing can be transmitted over a cut link.
    const bool isRefused = nowS >= m_activeInterventions->silenceBetween(from, to).givenUpS();
    const bool isCut = isRefused || link.losesEverything() || m_activeInterventions->isPartitionedBetween(from, to);
    Departure departure{.lastByteS = nowS + 1e-3 * link.latencyMs};
    if (!isCut) {
        departure = plan(from, to, link, bytes, double(bytes), jitterS, nowS);
    }
    departure.lost = isDropped || isCut;
    departure.isRefused = isRefused;

    ++m_totals.sent;
    ++row(from, to).sent;
    return departure;
}

Departure Network::plan(int from, int to, const Link& link, std::size_t wholeBytes, double bytes, double jitterS,
                        double nowS)
{
    Crossing crossing;
    if (!m_hasRealLinks) {
        crossing = trafficOf(link, wholeBytes, bytes);
        addLocked(rowOf(from, to, crossing));
    }
    const Silence silence = m_activeInterventions->silenceBetween(from, to);
    if (isInstant(link) && to != m_server && !silence.exists()) {
        return {.bytes = bytes, .firstByteS = nowS, .lastByteS = nowS, .reachS = nowS};
    }
    ReplicaLinks& sender = m_replicas[std::size_t(from)];
    ModeledConnection& connection = m_connections.open(from, to, nowS);
    const double latencyS = 1e-3 * link.latencyMs;

    double admittedS = connection.window.opensS(nowS);
    if (bytes > double(kWindowBytes)) {
        admittedS += 2.0 * latencyS;  // The sender first asks whether the receiver has room.
    }
    const TcpConnection::Arrival overTcp =
        connection.tcp.send(std::max(admittedS, silence.untilS), bytes, link, sender.packetRandom);
    // The turn on the uplink is taken now, even if TCP sends later, so that a slow connection holds up no other.
    const auto [turnS, leftS] =
        takeTurn(&ReplicaLinks::uplink, from, occupancyAt(End::sender, from, to, link, bytes), nowS);
    connection.tcp.keepBusyUntil(leftS);

    Departure departure{.bytes = bytes,
                        .firstByteS = std::max(overTcp.firstByteS, turnS + latencyS) + jitterS,
                        .lastByteS = std::max(overTcp.lastByteS, leftS + latencyS) + jitterS,
                        .downlink = occupancyAt(End::receiver, from, to, link, bytes)};
    // Jitter cannot make a message overtake the one before it.
    departure.lastByteS = std::max(departure.lastByteS, connection.lastByteS);
    departure.reachS =
        std::max({departure.lastByteS - departure.downlink.longerS(), departure.firstByteS, connection.reachS});
    connection.lastByteS = departure.lastByteS;
    connection.reachS = departure.reachS;

    const double acknowledgedS = departure.lastByteS + latencyS;
    crossing.endS = std::max(0.0, departure.lastByteS - latencyS);
    crossing.durationS = std::max(0.0, departure.lastByteS - departure.firstByteS);
    connection.window.add({bytes, departure.lastByteS, acknowledgedS, crossing, nowS}, admittedS, nowS);
    connection.expiryS = std::max({connection.expiryS, acknowledgedS, connection.tcp.expiryS(link)});

    const double bufferS =
        occupancyAt(End::sender, from, to, link, kUplinkBufferBytes / double(m_replicas.size())).longerS();
    // What waits for a PC that has been given up no longer holds the sender's other messages back.
    const double queuedUntilS = std::max(std::min(admittedS, silence.givenUpS()), turnS - bufferS);
    std::erase_if(sender.queued, [nowS](const Queued& each) { return each.untilS <= nowS; });
    if (queuedUntilS > nowS) {
        sender.queued.push_back({queuedUntilS, m_activeInterventions->areAtOneSite(from, to)});
    }
    return departure;
}

Occupancy Network::occupancyAt(End end, int from, int to, const Link& path, double bytes) const
{
    const ActiveInterventions& links = *m_activeInterventions;
    const int replica = end == End::sender ? from : to;
    // A fault can also make a path faster than the links at its ends.
    const double pathS = serializationS(path.bandwidthMbps, bytes);
    const auto timeAt = [&](double mbps) { return std::min(pathS, serializationS(mbps, bytes)); };
    const Link& site = links.linkOfSite(replica);
    const double siteMbps = end == End::sender ? uplinkMbps(site) : site.bandwidthMbps;
    return {.siteS = links.areAtOneSite(from, to) ? 0.0 : timeAt(siteMbps),
            .portS = timeAt(links.portMbps(replica).value_or(0.0))};
}

Network::Turn Network::takeTurn(Direction ReplicaLinks::*direction, int replica, const Occupancy& occupancy,
                                double fromS)
{
    SerialResource& site = (m_replicas[std::size_t(m_activeInterventions->firstOfSite(replica))].*direction).site;
    SerialResource& port = (m_replicas[std::size_t(replica)].*direction).port;
    Turn turn{fromS, fromS};
    for (const auto& [link, durationS] : {std::pair(&site, occupancy.siteS), std::pair(&port, occupancy.portS)}) {
        if (durationS > 0.0) {
            turn.beginS = std::max(turn.beginS, link->serve(fromS, durationS));
            turn.endS = std::max(turn.endS, link->freeS);
        }
    }
    return turn;
}

const Network::ReplicaLinks& Network::siteOf(int replica) const
{
    return m_replicas[std::size_t(m_activeInterventions->firstOfSite(replica))];
}

double Network::arrive(int from, int to, const Departure& departure)
{
    const Lock lock(m_mutex);
    double deliveredS = std::max(departure.lastByteS,
                                 takeTurn(&ReplicaLinks::downlink, to, departure.downlink, departure.firstByteS).endS);
    if (to == m_server) {
        deliveredS = handleAtServer(departure.reachS, deliveredS);
    }
    if (deliveredS <= departure.lastByteS) {
        return deliveredS;
    }
    // A busy receiver acknowledges late, which is what holds its senders back.
    if (ModeledConnection* connection = m_connections.find(from, to, departure.firstByteS)) {
        const double latencyS = 1e-3 * m_activeInterventions->link(from, to).latencyMs;
        const double acknowledgedS = deliveredS + latencyS;
        if (Crossing* crossing = connection->window.postpone(departure.lastByteS, acknowledgedS)) {
            *crossing = crossing->restAt(departure.reachS);
            crossing->endS = std::max(crossing->endS, deliveredS - latencyS);
        }
        connection->expiryS = std::max(connection->expiryS, acknowledgedS);
    }
    return deliveredS;
}

void Network::cancelAfter(double nowS)
{
    const Lock lock(m_mutex);
    for (ReplicaLinks& replica : m_replicas) {
        for (Direction* direction : {&replica.uplink, &replica.downlink}) {
            direction->site.cancelAfter(nowS);
            direction->port.cancelAfter(nowS);
        }
        replica.queued.clear();
    }
    for (const ExchangeRow& rest : uncrossedAt(nowS)) {
        subtractTraffic(m_totals, rest);
        subtractTraffic(row(rest.from, rest.to), rest);
        subtractBytes(m_replicas[std::size_t(rest.from)].bytes, rest.bytes);
        subtractBytes(m_replicas[std::size_t(rest.to)].bytes, rest.bytes);
    }
    m_connections.cancelAfter(nowS);
    m_handling.cancelAfter(nowS);
    m_serverDueS.clear();
}

void Network::postpone(const std::function<Postponement(int from, int to)>& postponementOf)
{
    const Lock lock(m_mutex);
    m_connections.postpone(postponementOf);
}

Departure Network::replan(int from, int to, std::size_t bytes, double bytesLeft, double nowS)
{
    const Lock lock(m_mutex);
    return plan(from, to, m_activeInterventions->link(from, to), bytes, bytesLeft, 0.0, nowS);
}

double Network::retryS(int from, int to, std::size_t bytes) const
{
    // The minimum keeps a link without delay from retrying forever at the same instant.
    constexpr double kMinRetryS = 0.01;
    const Lock lock(m_mutex);
    const Link link = m_activeInterventions->link(from, to);
    const double oneWayS = 1e-3 * link.latencyMs + serializationS(link.bandwidthMbps, double(bytes));
    return std::max(kMinRetryS, 2.0 * oneWayS);
}

bool Network::isBackedUp(int from, int to, std::size_t limit, double nowS)
{
    const Lock lock(m_mutex);
    const ModeledConnection* connection = m_connections.find(from, to, nowS);
    if (connection == nullptr) {
        return false;
    }
    const double roundTripS = 2e-3 * m_activeInterventions->link(from, to).latencyMs;
    return connection->window.hasQueue(nowS) ||
           connection->window.unacknowledgedCount(nowS - roundTripS, nowS) >= limit;
}

double Network::backlogS(int from, int to, double nowS)
{
    const double uplinkS = uplinkBusyS(from, nowS);
    const Lock lock(m_mutex);
    const ModeledConnection* connection = m_connections.find(from, to, nowS);
    double connectionS = connection != nullptr ? connection->tcp.sentS() - nowS : 0.0;
    // A sender cannot know how long a dropout will last, but only how long it has lasted.
    connectionS = std::min(connectionS, std::abs(nowS - m_activeInterventions->silenceBetween(from, to).sinceS));
    return std::max(connectionS, m_activeInterventions->areAtOneSite(from, to) ? 0.0 : uplinkS);
}

/// Queues a message that the server has completely received at \p receivedS, and returns when it will be handled.
double Network::handleAtServer(double reachS, double receivedS)
{
    double handledS = receivedS;
    if (m_serverS > 0.0) {
        m_handling.serve(receivedS, m_serverS);
        handledS = m_handling.freeS;
    }
    while (!m_serverDueS.empty() && m_serverDueS.front() <= reachS) {
        m_serverDueS.pop_front();
    }
    m_serverDueS.insert(std::ranges::upper_bound(m_serverDueS, handledS), handledS);
    return handledS;
}

int Network::queuedCount(int replica, double nowS, std::optional<int> to) const
{
    const Lock lock(m_mutex);
    const bool staysAtSite = to && m_activeInterventions->areAtOneSite(replica, *to);
    const auto isInTheWay = [&](const Queued& each) {
        return each.untilS > nowS && (each.staysAtSite || !staysAtSite);
    };
    return int(std::ranges::count_if(m_replicas[std::size_t(replica)].queued, isInTheWay));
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
    return std::max({nowS, siteOf(replica).uplink.site.freeS, m_replicas[std::size_t(replica)].uplink.port.freeS}) -
           nowS;
}

bool Network::deliver(int from, int to)
{
    const Lock lock(m_mutex);
    if (m_activeInterventions->isPartitionedBetween(from, to)) {
        return false;
    }
    ++m_totals.delivered;
    ++row(from, to).delivered;
    return true;
}

void Network::countLost(int from, int to)
{
    add({.from = from, .to = to, .lost = 1});
}

void Network::countTraffic(int from, int to, std::size_t payloadBytes)
{
    const Lock lock(m_mutex);
    const std::size_t bytes = payloadBytes + kHeaderBytes;
    addLocked(rowOf(from, to, trafficOf(m_activeInterventions->link(from, to), bytes, double(bytes))));
}

void Network::add(const ExchangeRow& more)
{
    const Lock lock(m_mutex);
    addLocked(more);
}

void Network::addLocked(const ExchangeRow& more)
{
    const auto raise = [&more](auto& counts) {
        counts.sent += more.sent;
        counts.delivered += more.delivered;
        counts.lost += more.lost;
        counts.bytes += more.bytes;
        counts.payloadBytes += more.payloadBytes;
    };
    raise(m_totals);
    raise(row(more.from, more.to));
    m_replicas[std::size_t(more.from)].bytes += more.bytes;
    m_replicas[std::size_t(more.to)].bytes += more.bytes;
}

void Network::setActiveInterventions(std::shared_ptr<const ActiveInterventions> active)
{
    const Lock lock(m_mutex);
    m_activeInterventions = std::move(active);
}

bool Network::connected(int a, int b) const
{
    const Lock lock(m_mutex);
    return !m_activeInterventions->isPartitionedBetween(a, b);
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

std::vector<ExchangeRow> Network::uncrossedAt(double nowS) const
{
    std::vector<ExchangeRow> rests;
    m_connections.visit([&](const ModeledConnection& connection) {
        Crossing sum;
        for (const SendWindow::Entry& entry : connection.window.entries()) {
            const Crossing rest = entry.crossing.restAt(nowS);
            sum.bytes += std::round(rest.bytes);
            sum.payloadBytes += std::round(rest.payloadBytes);
        }
        if (sum.bytes > 0.0) {
            rests.push_back(rowOf(connection.from, connection.to, sum));
        }
    });
    return rests;
}

Network::Totals Network::totals(double nowS) const
{
    const Lock lock(m_mutex);
    Totals totals = m_totals;
    for (const ExchangeRow& rest : uncrossedAt(nowS)) {
        subtractTraffic(totals, rest);
    }
    return totals;
}

std::vector<ExchangeRow> Network::exchanges(double nowS) const
{
    const Lock lock(m_mutex);
    std::vector<ExchangeRow> rows = countedRows();
    for (const ExchangeRow& rest : uncrossedAt(nowS)) {
        const std::pair link(rest.from, m_countsPairs ? rest.to : kAllPeers);
        if (const auto counted = std::ranges::lower_bound(rows, link, {}, linkOf); counted != rows.end()) {
            subtractTraffic(*counted, rest);
        }
    }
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
    std::ranges::sort(rows, {}, linkOf);
    return rows;
}

std::vector<std::uint64_t> Network::bytesByReplica(double nowS) const
{
    const Lock lock(m_mutex);
    std::vector<std::uint64_t> bytes(m_replicas.size());
    std::transform(m_replicas.begin(), m_replicas.end(), bytes.begin(),
                   [](const ReplicaLinks& replica) { return replica.bytes; });
    for (const ExchangeRow& rest : uncrossedAt(nowS)) {
        subtractBytes(bytes[std::size_t(rest.from)], rest.bytes);
        subtractBytes(bytes[std::size_t(rest.to)], rest.bytes);
    }
    return bytes;
}

std::vector<double> Network::busyByReplica(double nowS) const
{
    const Lock lock(m_mutex);
    std::vector<double> busy;
    for (const ReplicaLinks& replica : m_replicas) {
        const ReplicaLinks& site = siteOf(int(busy.size()));
        busy.push_back(std::max({site.uplink.site.busyUntil(nowS), site.downlink.site.busyUntil(nowS),
                                 replica.uplink.port.busyUntil(nowS), replica.downlink.port.busyUntil(nowS)}));
    }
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

void Network::SerialResource::cancelAfter(double nowS)
{
    busyS = std::max(0.0, busyUntil(nowS));
    freeS = std::min(freeS, nowS);
}

double Network::SerialResource::busyUntil(double nowS) const
{
    return busyS - std::max(0.0, freeS - nowS);  // The remaining work is contiguous.
}

}  // namespace gossip

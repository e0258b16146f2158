// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/relay.h"

#include "engine/core/spec/scenario.h"

#include <algorithm>
#include <iterator>
#include <set>

namespace gossip::transport {

namespace {

/// A member may run a node, a window and commands at once.
constexpr std::ptrdiff_t kMaxTunnelsPerMember = 8;
/// A restarted node may be connected beside its predecessor for a moment.
constexpr int kMaxNeighborsPerMember = 2;

}  // namespace

Relay::Relay(const MemberFile& file, std::uint64_t nonce, FindConnection findConnection)
    : m_file(file),
      m_key(publicKeyOf(file.secret)),
      m_process(deriveProcessId(m_key, nonce)),
      m_findConnection(std::move(findConnection))
{}

Relay::Arrival Relay::receive(Connection& source, RelayFrame frame, std::size_t maxBodyBytes, const BufferPool& buffers)
{
    if (const auto* neighbors = std::get_if<Neighbors>(&frame)) {
        if (std::ssize(neighbors->nodes) > std::ptrdiff_t{kMaxNeighborsPerMember} * kMaxMembers ||
            std::ranges::any_of(neighbors->nodes, [&](const auto& node) { return node.key.size() != m_key.size(); })) {
            return {.content = Connection::Rejection{"malformed"}};
        }
        source.neighbors.clear();
        for (const ProcessIdentity& node : neighbors->nodes) {
            source.neighbors[deriveProcessId(node.key, node.nonce)] = node.key;
        }
    } else if (source.peer.process == 0 || !m_file.list.findActiveMember(source.key)) {
        return {};
    } else if (auto* request = std::get_if<ForwardRequest>(&frame)) {
        return forward(source, std::move(*request));
    } else if (const auto* forwarded = std::get_if<Forwarded>(&frame)) {
        return unwrap(source, *forwarded, maxBodyBytes, buffers);
    } else if (const auto route = m_routes.find(std::get<Unreachable>(frame).process);
               route != m_routes.end() && route->second.relay == source.peer.process) {
        route->second.tunnel->close();
    }
    return {};
}

// --- Forwarding for others ---

void Relay::advertise(Connection& connection) const
{
    if (std::exchange(connection.advertisedNeighbors, m_neighborsVersion) != m_neighborsVersion) {
        Neighbors neighbors;
        for (const auto& [process, identity] : m_neighbors) {
            neighbors.nodes.push_back(identity);
        }
        connection.send(RelayFrame(std::move(neighbors)));
    }
}

Relay::Arrival Relay::forward(Connection& source, ForwardRequest request)
{
    // An oversized frame would close the receiver's connection.
    if (!isNode || request.box.size() > Segment::kMaxBytes + Segment::kOverheadBytes) {
        return {.content = Connection::Rejection{isNode ? "oversized" : "not-allowed"}};
    }
    Connection* target = m_findConnection(request.to, source.peer.lane);
    if (target == nullptr) {
        source.send(RelayFrame(Unreachable{request.to}));
        return {};
    }
    ByteCount& ofPair = m_queuedByPair[{source.key, target->key}];
    ofPair = ofPair ? ofPair : std::make_shared<std::atomic<std::size_t>>(0);
    const std::size_t bytes = request.box.size() + Segment::kOverheadBytes;
    if (*ofPair + bytes > kMaxQueuedBytesPerPair || *m_queued + bytes > kMaxQueuedBytes) {
        return {.content = Connection::Rejection{"relay-full"}};
    }
    *ofPair += bytes;
    *m_queued += bytes;
    target->send(RelayFrame(Forwarded{{source.key, source.nonce}, std::move(request.box)}),
                 [ofPair, total = m_queued, bytes] {
                     *ofPair -= bytes;
                     *total -= bytes;
                 });
    return {};
}

// --- This process's own tunnels ---

Relay::Arrival Relay::unwrap(const Connection& source, const Forwarded& frame, std::size_t maxBodyBytes,
                             const BufferPool& buffers)
{
    const std::string& key = frame.from.key;
    if (!m_file.list.findActiveMember(key)) {
        return {};  // The relay may have another version of the member list.
    }
    const ProcessId process = deriveProcessId(key, frame.from.nonce);
    const auto found = m_routes.find(process);
    Route* route = found == m_routes.end() ? nullptr : &found->second;
    const std::optional<Segment> segment = (route ? route->cipher : SegmentCipher(m_file.secret, key)).open(frame.box);
    if (!segment || segment->from != process || segment->to != m_process || process == m_process) {
        return {.content = Connection::Rejection{"unreadable"}};
    }
    if (segment->peerEpoch == 0 && isNode && (!route || segment->epoch > route->tunnel->peerEpoch())) {
        // The answer waits for maintain(), so that the layers above notice the end of the previous tunnel.
        if (Tunnel* tunnel =
                addRoute(process, key, source.peer.process, m_file.list.findActiveMember(source.key)->name)) {
            tunnel->answer(*segment);
        }
        return {};
    }
    if (!route || route->relay != source.peer.process) {
        return {};
    }
    if (!route->tunnel->isOpen() && std::ranges::count_if(m_routes, [&key](const auto& each) {
                                        return each.second.key == key && each.second.tunnel->isOpen();
                                    }) >= kMaxTunnelsPerMember) {
        route->tunnel->close();
    }
    Connection::Received content = route->tunnel->receive(*segment, m_nowS, maxBodyBytes, buffers);
    const std::optional<PeerInfo> from = peerInfoOf(process, *route);
    if (from) {
        flush(process, *route);
    }
    return {from.value_or(PeerInfo()), std::move(content)};
}

void Relay::send(ProcessId to, Lane lane, WireMessage message)
{
    if (const auto found = m_routes.find(to); found != m_routes.end() && peerInfoOf(to, found->second)) {
        found->second.tunnel->connection(lane).send(std::move(message));
        flush(to, found->second);
    }
}

void Relay::flush(ProcessId process, Route& route)
{
    while (std::optional<Segment> segment = route.tunnel->nextSegment(m_nowS)) {
        segment->from = m_process;
        segment->to = process;
        segment->isFromNode = isNode;
        segment->listVersion = m_file.list.version;
        if (Connection* connection = m_findConnection(route.relay, segment->lane)) {
            connection->send(RelayFrame(ForwardRequest{process, route.cipher.seal(*segment)}));
        } else {
            route.tunnel->close();
        }
    }
}

void Relay::maintain(const Peers& direct, double nowS, double silentS)
{
    m_nowS = nowS;
    std::erase_if(m_routes, [&](const auto& each) {
        const auto& [process, route] = each;
        const auto relay = direct.find(route.relay);
        // When a direct connection takes over, the tunnel still delivers what it was given.
        return relay == direct.end() || !relay->second.isNode || !m_file.list.findActiveMember(route.key) ||
               route.tunnel->hasFailed(nowS, silentS) ||
               (direct.contains(process) && route.tunnel->isIdle(nowS - silentS));
    });
    openTunnels(direct);
    for (auto& [process, route] : m_routes) {
        flush(process, route);
    }
}

/// Only one end chooses the relay: the one that is not a node, or else the one with the lower id. It tries the relays
/// in the order of their names and keeps one for as long as it works.
void Relay::openTunnels(const Peers& direct)
{
    constexpr double kWaitForDirectS = 0.5;
    struct Offers {
        std::string key;
        std::set<std::pair<std::string, ProcessId>> relays;
    };
    std::map<ProcessId, Offers> offersByNode;
    for (const auto& [relay, info] : direct) {
        const Connection* connection = info.isNode ? m_findConnection(relay, Lane::control) : nullptr;
        if (connection == nullptr) {
            continue;
        }
        for (const auto& [process, key] : connection->neighbors) {
            if ((!isNode || (m_process < process && key != m_key)) && !direct.contains(process) &&
                m_file.list.findActiveMember(key)) {
                offersByNode[process].key = key;
                offersByNode[process].relays.emplace(info.name, relay);
            }
        }
    }
    std::erase_if(m_searches, [&](const auto& each) { return !offersByNode.contains(each.first); });
    for (const auto& [process, offers] : offersByNode) {
        Search& search = m_searches.try_emplace(process, Search{m_nowS}).first->second;
        if (m_routes.contains(process)) {
            search.sinceS = m_nowS;
        } else if (m_nowS - search.sinceS >= kWaitForDirectS) {
            const auto& [name, relay] =
                *std::next(offers.relays.begin(), std::ptrdiff_t(search.attempts++ % offers.relays.size()));
            addRoute(process, offers.key, relay, name);
            search.sinceS = m_nowS;
        }
    }
}

/// The limit applies to each relay separately, so that one relay cannot crowd out the tunnels through another.
Tunnel* Relay::addRoute(ProcessId process, const std::string& key, ProcessId relay, const std::string& relayName)
{
    m_routes.erase(process);
    if (std::ranges::count_if(m_routes, [&](const auto& each) {
            return each.second.key == key && each.second.relayName == relayName;
        }) >= kMaxTunnelsPerMember) {
        return nullptr;
    }
    Route route{key, relay, relayName, {m_file.secret, key}, std::make_unique<Tunnel>(++m_lastEpoch, m_nowS)};
    return m_routes.emplace(process, std::move(route)).first->second.tunnel.get();
}

void Relay::heartbeat(const Peers& direct)
{
    for (auto& [process, route] : m_routes) {
        route.tunnel->queueKeepAlives();
        if (peerInfoOf(process, route) && route.tunnel->peerListVersion() < m_file.list.version) {
            route.tunnel->connection(Lane::control).send(MemberListUpdate{m_file.list.text});
        }
    }
    std::map<ProcessId, ProcessIdentity> neighbors;
    std::map<std::string, int> countByKey;
    for (const auto& [process, info] : direct) {
        const Connection* connection = isNode && info.isNode ? m_findConnection(process, Lane::control) : nullptr;
        if (connection != nullptr && ++countByKey[connection->key] <= kMaxNeighborsPerMember) {
            neighbors[process] = {connection->key, connection->nonce};
        }
    }
    if (neighbors != m_neighbors) {
        m_neighbors = std::move(neighbors);
        ++m_neighborsVersion;
    }
}

std::optional<PeerInfo> Relay::peerInfoOf(ProcessId process, const Route& route) const
{
    const Member* member = m_file.list.findActiveMember(route.key);
    if (member == nullptr || !route.tunnel->isOpen()) {
        return std::nullopt;
    }
    return PeerInfo{process, member->name,   member->roles, route.tunnel->isPeerNode() && member->roles.worker,
                    {},      route.relayName};
}

std::vector<std::pair<std::string, Connection*>> Relay::lanes()
{
    std::vector<std::pair<std::string, Connection*>> all;
    for (auto& [process, route] : m_routes) {
        for (const Lane lane : {Lane::control, Lane::bulk}) {
            all.emplace_back(route.key, &route.tunnel->connection(lane));
        }
    }
    return all;
}

Relay::Peers Relay::peers() const
{
    Peers found;
    for (const auto& [process, route] : m_routes) {
        if (const std::optional<PeerInfo> info = peerInfoOf(process, route)) {
            found[process] = *info;
        }
    }
    return found;
}

}  // namespace gossip::transport

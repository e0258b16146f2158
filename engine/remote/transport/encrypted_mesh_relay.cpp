// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/encrypted_mesh.h"

#include <utility>

namespace gossip::transport {

std::map<ProcessId, PeerInfo> EncryptedMesh::connectedPeers() const
{
    std::map<ProcessId, PeerInfo> found = directPeers();
    found.merge(m_relay.peers());
    return found;
}

void EncryptedMesh::handleRelayFrame(Connection& connection, RelayFrame frame, std::vector<ReceivedMessage>& arrivals)
{
    Relay::Arrival arrival = m_relay.receive(connection, std::move(frame), maxBodyBytes, m_buffers);
    if (auto* message = std::get_if<WireMessage>(&arrival.content)) {
        arrivals.push_back({std::move(arrival.from), std::move(*message)});
    } else if (const auto* refusal = std::get_if<Connection::Rejection>(&arrival.content)) {
        ++refused[refusal->reason];
    } else if (const auto* signal = std::get_if<ControlFrame>(&arrival.content)) {
        if (std::holds_alternative<MemberListUpdate>(*signal)) {
            handleControlFrame(connection, *signal);
        } else {
            ++refused["malformed"];
        }
    }
}

void EncryptedMesh::maintainRelay(double nowS, bool isHeartbeatDue)
{
    const std::map<ProcessId, PeerInfo> direct = directPeers();
    if (isHeartbeatDue) {
        m_relay.heartbeat(direct);
    }
    m_relay.maintain(direct, nowS, silentS);
    for (auto& [place, connection] : m_connections) {
        if (connection.peer.lane == Lane::control && direct.contains(connection.peer.process)) {
            m_relay.advertise(connection);
        }
    }
}

}  // namespace gossip::transport

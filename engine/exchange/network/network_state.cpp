// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/network.h"

#include <vector>

namespace gossip {

void Departure::serialize(Archive& archive)
{
    archive.bounded(bytes, 0.0, kMaxMessageBytes);
    for (double* timeS : {&firstByteS, &lastByteS, &downlink.siteS, &downlink.portS, &reachS}) {
        archive.bounded(*timeS, 0.0, kMaxPlannedS);
    }
}

void Network::SerialResource::serialize(Archive& archive)
{
    archive.bounded(freeS, 0.0, kMaxPlannedS);
    archive.bounded(busyS, 0.0, kMaxPlannedS);
}

void Network::serialize(Archive& archive)
{
    archive.section("network");
    const Lock lock(m_mutex);
    const int replicas = int(m_replicas.size());
    archive(m_handling);
    for (ReplicaLinks& replica : m_replicas) {
        archive(replica.random, replica.packetRandom, replica.bytes);
        archive(replica.uplink.site, replica.uplink.port, replica.downlink.site, replica.downlink.port);
        archive.sequence(replica.queued, [&](Queued& each) {
            archive.bounded(each.untilS, 0.0, kMaxPlannedS);
            archive(each.staysAtSite);
        });
    }
    m_connections.serialize(archive, replicas);
    archive.boundedSequence(m_serverDueS, 0.0, kMaxPlannedS);
    std::vector<ExchangeRow> rows = countedRows();
    archive.sequence(rows, [&](ExchangeRow& pair) {
        archive.bounded(pair.from, 0, replicas - 1);
        archive.bounded(pair.to, kAllPeers, replicas - 1);
        archive(pair.sent, pair.delivered, pair.lost, pair.bytes, pair.payloadBytes);
    });
    archive(m_totals.sent, m_totals.delivered, m_totals.lost, m_totals.bytes, m_totals.payloadBytes);
    if (archive.isLoading()) {
        m_byPair.clear();
        for (const ExchangeRow& pair : rows) {
            ExchangeRow& counted = row(pair.from, pair.to);
            counted.sent = pair.sent;
            counted.delivered = pair.delivered;
            counted.lost = pair.lost;
            counted.bytes = pair.bytes;
            counted.payloadBytes = pair.payloadBytes;
        }
    }
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/network/transfer_time.h"

#include "engine/exchange/network/tcp_connection.h"

#include <algorithm>
#include <cmath>
#include <vector>

namespace gossip {

namespace {

/// Returns the times of successive messages over one lasting connection, in ascending order.
std::vector<double> sampleTransfersS(const Link& link, double bytes, double pauseS)
{
    constexpr int kWarmUpMessages = 4;
    constexpr int kLossySamples = 200;
    const int samples = link.packetLoss > 0.0 ? kLossySamples : 1;
    // The seed is fixed, so that every worker and every PC arrives at the same estimate.
    RandomStream random(0, RandomPurpose::packet, 0);
    TcpConnection connection;
    std::vector<double> timesS;
    double nowS = 0.0;
    for (int message = 0; message < kWarmUpMessages + samples; ++message) {
        const double deliveredS = connection.send(nowS, bytes, link, random).lastByteS;
        if (message >= kWarmUpMessages) {
            timesS.push_back(deliveredS - nowS);
        }
        nowS = deliveredS + pauseS;
    }
    std::ranges::sort(timesS);
    return timesS;
}

}  // namespace

double transferS(const Link& link, double bytes, const TransferBatch& batch)
{
    const double sharedLinkS = 1e-3 * link.latencyMs + batch.perReplica * serializationS(link.bandwidthMbps, bytes);
    const std::vector<double> timesS = sampleTransfersS(link, bytes, batch.pauseS);
    // The slowest of m draws is among the i fastest of n samples with the probability (i/n)^m.
    double meanS = 0.0;
    double chanceSoFar = 0.0;
    for (std::size_t i = 0; i < timesS.size(); ++i) {
        const double chance = std::pow(double(i + 1) / double(timesS.size()), batch.total);
        meanS += (chance - chanceSoFar) * std::max(timesS[i], sharedLinkS);
        chanceSoFar = chance;
    }
    return meanS;
}

double chargedModelBytes(const NetworkSpec& network, double realBytes)
{
    return network.modelMb > 0.0 ? 1e6 * network.modelMb : realBytes;
}

}  // namespace gossip

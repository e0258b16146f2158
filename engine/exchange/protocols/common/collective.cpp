// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/collective.h"

#include "engine/exchange/network/network.h"
#include "engine/exchange/network/transfer_time.h"

namespace gossip {

OptionKey collectiveKey()
{
    return {.key = "collective",
            .label = GOSSIP_TEXT("Averaging algorithm"),
            .help =
                GOSSIP_TEXT("How all workers compute their average. A direct exchange costs one latency but sends the "
                            "most. A sharded exchange costs two, and a ring two per worker; both send the least. "
                            "By default, the fastest for the network at the start is used."),
            .choices = {"auto", "ring", "sharded", "direct"}};
}

Collective chosenCollective(Collective wanted, const RunConstants& run, double steps)
{
    // Without a ring, n² messages are under way at once, and one process may have to hold them all.
    constexpr std::size_t kMaxWorkersWithoutRing = 128;
    constexpr std::size_t kMaxValuesInFlight = std::size_t{1} << 26U;
    if (wanted != Collective::fastest) {
        return wanted;
    }
    const auto n = std::size_t(run.workers);
    if (n > kMaxWorkersWithoutRing) {
        return Collective::ring;
    }
    // A real network's speed is unknown. The sharded exchange sends as little as the ring, and pays the latency only
    // twice.
    if (run.isDistributed && run.network.latencyMs == 0.0) {
        return Collective::sharded;
    }
    // By the times in collective.h, the ring is never faster than the sharded exchange. That leaves one stage with the
    // whole array against two stages with one n-th of it.
    const auto stageS = [&run](std::size_t bytes, double pauseS) {
        const int peers = run.workers - 1;
        const TransferBatch allToAll{.perReplica = peers, .total = run.workers * peers, .pauseS = pauseS};
        return transferS(run.network, double(bytes + kHeaderBytes), allToAll) + 1e-3 * run.network.jitterMs;
    };
    const double computingS = steps * run.stepS;
    const double shardedS = stageS(run.modelBytes / n, computingS) + stageS(run.modelBytes / n, 0.0);
    const bool isDirectFaster = stageS(run.modelBytes, computingS) < shardedS;
    const bool doesDirectFitInMemory = n * n * run.parameterCount <= kMaxValuesInFlight;
    return isDirectFaster && doesDirectFitInMemory ? Collective::direct : Collective::sharded;
}

ExpectedTraffic collectiveTraffic(Collective wanted, const RunConstants& run, double steps)
{
    const double peers = run.workers - 1;
    const Collective collective = chosenCollective(wanted, run, steps);
    if (collective == Collective::direct) {
        return {.messages = peers / steps, .bytes = peers / steps * double(run.modelBytes), .messagesAtOnce = peers};
    }
    ExpectedTraffic chunks = trafficOf(2.0 * peers / steps, double(run.modelBytes) / run.workers);
    chunks.messagesAtOnce = collective == Collective::ring ? 1.0 : peers;
    chunks.modelsAtOnce = chunks.messagesAtOnce / run.workers;
    return chunks;
}

}  // namespace gossip

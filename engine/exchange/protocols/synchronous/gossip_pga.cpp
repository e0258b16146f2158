// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/global_average.h"
#include "engine/exchange/protocols/common/neighbor_rounds.h"
#include "engine/exchange/protocols/registration.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

/// Gossip-PGA (Chen, Yuan, Zhang, Pan, Xu, Yin: "Accelerating Gossip SGD with Periodic Global Averaging", ICML 2021,
/// arXiv 2105.09080, algorithm 1).
///
/// The algorithm: after each update, neighbors mix by the topology's matrix W. At every H-th step, all workers compute
/// the exact mean instead:
///     x_i ← Σ_j W_ij (x_j − η g_j)
///     x_i ← Σ_j (x_j − η g_j) / M    at every H-th step
/// NeighborRounds does the former, and GlobalAverage the latter.
///
/// Matrix form: X ← W (X − η G), and X ← 11ᵀ/M (X − η G) when H divides t. Messages: one per neighbor and step, except
/// that every H-th step costs one Collective.
/// If a timeout let groups continue separately during a partition, the next global average reunites them (see
/// GlobalAverage).
class GossipPga : public GlobalAverage {
public:
    struct Options {
        int period = 10;
        Collective collective = Collective::fastest;

        void describe(OptionKeys& keys)
        {
            keys.add(period, {.key = "period",
                              .minimum = 1,
                              .maximum = 1e6,
                              .label = GOSSIP_TEXT("Global averaging period H"),
                              .help = GOSSIP_TEXT(
                                  "Number of steps between global averages. 1 averages globally at every step.")});
            keys.add(collective, collectiveKey());
        }
    };
    using Headers = HeaderTypes<ChunkHeader, StateHeader, NeighborRounds::Header>;

    GossipPga(const Options& options, int workers) : GlobalAverage(options.period, options.collective, workers) {}

    [[nodiscard]] bool accepts(const Message& message, std::size_t size) const override
    {
        if (NeighborRounds::handles(message)) {
            return message.isWhole() && message.content == MessageContent::part;
        }
        return GlobalAverage::accepts(message, size);
    }

    void receive(Worker& worker, Message message) override
    {
        if (!NeighborRounds::handles(message)) {
            GlobalAverage::receive(worker, std::move(message));
            return;
        }
        m_neighbors.receive(worker, std::move(message));
        tryFinishMixing(worker);
    }

    void handle(Worker& worker, const Notice& notice) override
    {
        if (notice.kind == Notice::rejected && NeighborRounds::handles(*notice.message)) {
            notice.message->dropValues();
            receive(worker, std::move(*notice.message));
            return;
        }
        GlobalAverage::handle(worker, notice);
        if (notice.kind == Notice::timer) {
            m_neighbors.onTimer(worker, notice.token);
            tryFinishMixing(worker);
        } else if (notice.kind == Notice::crashed) {
            m_mixing = false;
            m_neighbors.restart(commonStep());
        }
    }

    [[nodiscard]] ProtocolState state() const override
    {
        ProtocolState shown = m_neighbors.state();
        shown.synchronized = GlobalAverage::state().synchronized;
        return shown;
    }

    void serialize(Archive& archive) override
    {
        archive(m_mixing, m_neighbors);
        GlobalAverage::serialize(archive);
    }

private:
    void afterLocalStep(Worker& worker) override
    {
        m_mixing = true;
        m_neighbors.begin(worker, commonStep());
        m_neighbors.startWaiting(worker);
        tryFinishMixing(worker);
    }

    void tryFinishMixing(Worker& worker)
    {
        if (m_mixing && m_neighbors.tryMix(worker)) {
            m_mixing = false;
            worker.resume();
        }
    }

    /// Neighbors are notified even if this worker goes straight into a global average, so that they do not wait for it.
    /// Members still waiting in an average that others have finished are notified too, because this worker may have to
    /// wait for them.
    void onStateReplaced(Worker& worker) override
    {
        m_mixing = false;
        m_neighbors.announceRestart(worker, commonStep());
        announce(worker);
    }

    bool m_mixing = false;  ///< True while waiting for neighbors.
    NeighborRounds m_neighbors;
};

}  // namespace

ProtocolEntry gossipPgaEntry()
{
    const auto traffic = [](const GossipPga::Options& options, const TrafficInputs& run) {
        const double period = options.period;
        const ExpectedTraffic mixing = trafficOf(run.neighbors * (period - 1.0) / period, double(run.modelBytes));
        const ExpectedTraffic average = collectiveTraffic(options.collective, run, period);
        return ExpectedTraffic{.messages = mixing.messages + average.messages,
                               .bytes = mixing.bytes + average.bytes,
                               .messagesAtOnce = std::max(mixing.messagesAtOnce, average.messagesAtOnce),
                               .modelsAtOnce = std::max(mixing.modelsAtOnce, average.modelsAtOnce)};
    };
    return makeEntry<GossipPga>(
        {.id = "gossip-pga",
         .label = GOSSIP_TEXT("Gossip-PGA"),
         .help = GOSSIP_TEXT(
             "Gossip with periodic global averaging: neighbors average at every step, and all workers average every H "
             "steps. It keeps large, sparse networks close to consensus, but all workers wait for each other."),
         .source = "Chen et al. 2021, arXiv 2105.09080",
         .reliable = true,
         .barrier = true,
         .mixing = MixingModel::neighborsInPart,
         .needsFixedLinks = true,
         .sharesOneModel = true},
        traffic);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/pair_exchange.h"
#include "engine/exchange/protocols/registration.h"

namespace gossip {

namespace {

/// Elastic Gossip (Pramod: "Elastic Gossip: Distributing Neural Network Training Using Gossip-like Protocols", arXiv
/// 1812.02407).
///
/// The algorithm: after a step, with probability p, worker i pairs with one uniformly random neighbor j and waits for
/// its answer. Both move toward each other:
///     x_i ← x_i − a (x_i − x_j)
///     x_j ← x_j + a (x_i − x_j)
/// The scenario calls the moving rate a "rho"; 0.5 averages the two models.
///
/// Matrix form of an exchange: K = I − a (e_i − e_j)(e_i − e_j)ᵀ. Messages: 2p per step.
class ElasticGossip : public PairExchange {
public:
    struct Options {
        double probability = kDefaultGossipProbability;
        double rho = 0.5;

        void describe(OptionKeys& keys)
        {
            keys.add(probability, probabilityKey());
            keys.add(rho, {.key = "rho",
                           .minimum = 0.01,
                           .label = GOSSIP_TEXT("Moving rate α"),
                           .help = GOSSIP_TEXT(
                               "How far the two models move toward each other. At 0.5 they meet at their average.")});
        }
    };
    explicit ElasticGossip(const Options& options) : PairExchange(options.rho), m_probability(options.probability) {}

    void beforeStep(Worker& worker) override { processDeferred(worker); }

    void afterStep(Worker& worker) override
    {
        processDeferred(worker);
        if (const auto partner = randomNeighbor(worker, m_probability)) {
            offer(worker, *partner);
            waitForAnswer(worker);
        }
    }

    void handle(Worker& worker, const Notice& notice) override
    {
        if (notice.kind == Notice::probabilitySet) {
            m_probability = notice.probability;
        }
        PairExchange::handle(worker, notice);
    }

    [[nodiscard]] ProtocolState state() const override
    {
        ProtocolState result = PairExchange::state();
        result.probability = m_probability;
        return result;
    }

    void serialize(Archive& archive) override
    {
        archive.bounded(m_probability, 0.0, 1.0);
        PairExchange::serialize(archive);
    }

private:
    [[nodiscard]] bool changesDuringSteps() const override { return false; }

    double m_probability;
};

}  // namespace

ProtocolEntry elasticGossipEntry()
{
    const auto traffic = [](const ElasticGossip::Options& options, const TrafficInputs& run) {
        return trafficOf(2.0 * options.probability, double(run.modelBytes));
    };
    return makeEntry<ElasticGossip>(
        {.id = "elastic-gossip",
         .label = GOSSIP_TEXT("Elastic Gossip"),
         .help = GOSSIP_TEXT("Pairs of workers move their models toward each other, which preserves the global "
                             "average. The models stay closer than with push gossip at the same rate, but traffic "
                             "doubles and the initiator waits for the reply."),
         .source = "Pramod 2018, arXiv 1812.02407",
         .reliable = true,
         .mixing = MixingModel::pairs},
        traffic);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/pair_exchange.h"
#include "engine/exchange/protocols/registration.h"

namespace gossip {

namespace {

/// AD-PSGD (Lian, Zhang, Zhang, Liu: "Asynchronous Decentralized Parallel Stochastic Gradient Descent", ICML 2018,
/// arXiv 1710.06952, algorithm 1).
///
/// The algorithm: while worker i computes its gradient, it averages with one uniformly random neighbor j:
///     before the step:  x̂ = x_i
///     during the step:  x_i, x_j ← (x_i + x_j)/2
///     after the step:   x_i ← x_i − η g(x̂)
///
/// Offers are answered immediately, even during a step, so no cycle of waits can arise and the paper's bipartite graph
/// is not needed. A worker waits at the end of its step only if the answer has not arrived yet.
///
/// Matrix form of an average: K = I − ½ (e_i − e_j)(e_i − e_j)ᵀ. Messages: 2 per step.
class AdPsgd : public PairExchange {
public:
    AdPsgd() : PairExchange(0.5) {}

    void beforeStep(Worker& worker) override
    {
        // The gradient is taken at a copy x̂, so that averages may change x during the step.
        worker.setGradientPoint(worker.parameters());
        if (const auto partner = randomNeighbor(worker)) {
            offer(worker, *partner);
        }
    }

    void afterStep(Worker& worker) override { waitForAnswer(worker); }

private:
    [[nodiscard]] bool changesDuringSteps() const override { return true; }
};

}  // namespace

ProtocolEntry adPsgdEntry()
{
    const auto traffic = [](const AdPsgd::Options&, const TrafficInputs& run) {
        return trafficOf(2.0, double(run.modelBytes));
    };
    return makeEntry<AdPsgd>(
        {.id = "ad-psgd",
         .label = GOSSIP_TEXT("AD-PSGD"),
         .help = GOSSIP_TEXT(
             "Asynchronous decentralized SGD: at every step, each worker averages with one random peer while it "
             "computes. It tolerates stragglers and keeps the models close, but sends two models per step."),
         .source = "Lian, Zhang, Zhang, Liu 2018, arXiv 1710.06952",
         .reliable = true,
         .mixing = MixingModel::pairs},
        traffic);
}

}  // namespace gossip

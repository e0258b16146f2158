// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/global_average.h"
#include "engine/exchange/protocols/registration.h"

namespace gossip {

namespace {

/// DiLoCo (Douillard et al.: "DiLoCo: Distributed Low-Communication Training of Language Models", arXiv 2311.08105):
/// local SGD with an outer optimizer.
///
/// The algorithm: after every tau local steps, the workers compute their mean x. The outer optimizer treats θ − x as a
/// gradient at the round's starting point θ, and all workers continue from its result:
///     u = θ + η (x − θ)
///     θ ← u + γ (u − u_before)
/// With u_before = θ initially, this equals PyTorch's SGD with Nesterov momentum γ and learning rate η on the gradient
/// θ − x. Each worker keeps its own inner optimizer state. Messages: as for local SGD.
///
/// A worker that adopts another worker's parameters starts without outer momentum; the gap between its θ and the
/// others' then shrinks by a factor of about √(γ (1 − η)) per round. All get the same mean x, so the gap follows
/// d ← (1 − η)((1 + γ) d − γ d_before), and that factor is the modulus of this recurrence's complex roots.
class Diloco : public GlobalAverage {
public:
    struct Options {
        int tau = 50;
        double rate = 0.7;
        double momentum = 0.9;
        Collective collective = Collective::fastest;

        void describe(OptionKeys& keys)
        {
            keys.add(tau, localStepsKey());
            keys.add(rate,
                     {.key = "outer_rate",
                      .minimum = 0.01,
                      .label = GOSSIP_TEXT("Outer learning rate"),
                      .help = GOSSIP_TEXT(
                          "Step size of the outer optimizer, applied to the update from each round of local steps. "
                          "1 applies the full update.")});
            keys.add(momentum, {.key = "outer_momentum",
                                .maximum = 0.99,
                                .label = GOSSIP_TEXT("Outer momentum"),
                                .help = GOSSIP_TEXT("Momentum of the outer optimizer. Without global averaging, a high "
                                                    "value drives the models apart.")});
            keys.add(collective, collectiveKey());
        }
    };
    Diloco(const Options& options, int workers)
        : GlobalAverage(options.tau, options.collective, workers),
          m_options(options)
    {}

    void beforeStep(Worker& worker) override
    {
        GlobalAverage::beforeStep(worker);
        startIfNew(worker.parameters());
    }

    void serialize(Archive& archive) override
    {
        GlobalAverage::serialize(archive);
        archive.parameters(m_anchor);
        archive.parameters(m_previousU);
    }

private:
    void startIfNew(std::span<const float> x)
    {
        if (m_anchor.empty() || m_previousU.empty()) {
            m_anchor.assign(x.begin(), x.end());
            m_previousU = m_anchor;
        }
    }

    void applyMean(Worker& worker, const Operand& mean) override
    {
        GlobalAverage::applyMean(worker, mean);
        const std::span<float> x = worker.parameters();
        startIfNew(x);
        for (std::size_t i = 0; i < x.size(); ++i) {
            const float u = m_anchor[i] + float(m_options.rate) * (x[i] - m_anchor[i]);
            x[i] = u + float(m_options.momentum) * (u - m_previousU[i]);
            m_anchor[i] = x[i];
            m_previousU[i] = u;
        }
    }

    void onStateReplaced(Worker&) override { m_anchor.clear(); }

    Options m_options;
    FlatArray m_anchor;     ///< θ; empty until the outer optimizer has started.
    FlatArray m_previousU;  ///< u_before
};

}  // namespace

ProtocolEntry dilocoEntry()
{
    const auto traffic = [](const Diloco::Options& options, const TrafficInputs& run) {
        return collectiveTraffic(options.collective, run, options.tau);
    };
    return makeEntry<Diloco>(
        {.id = "diloco",
         .label = GOSSIP_TEXT("DiLoCo"),
         .help = GOSSIP_TEXT(
             "Local SGD with an outer momentum step on the averaged update, designed for infrequent communication. "
             "Every round waits for the slowest worker, and one crash stalls all workers."),
         .source = "Douillard et al. 2023, arXiv 2311.08105",
         .followsTopology = false,
         .reliable = true,
         .barrier = true,
         .family = ProtocolFamily::localSgd,
         .sharesOneModel = true},
        traffic);
}

}  // namespace gossip

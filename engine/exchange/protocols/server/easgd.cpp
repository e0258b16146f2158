// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/registration.h"
#include "engine/exchange/protocols/server/server_client.h"

#include <algorithm>

namespace gossip {

namespace {

/// Asynchronous EASGD (Zhang, Choromanska, LeCun: "Deep learning with Elastic Averaging SGD", arXiv 1412.6651,
/// algorithm 1).
///
/// The algorithm: every tau local steps, a worker and the server, which holds the center x̃, move toward each other:
///     server:  e = α (x − x̃),  x̃ ← x̃ + e
///     worker:  x ← x − η g(x) − e
/// The gradient is taken at x before the move, and the moving rate is α = η ρ.
///
/// Matrix form of an exchange: the row of x̃ is (1 − α, α), the row of x is (α, 1 − α). Messages: 2/tau per step (x to
/// the server, e back).
class Easgd : public ServerClient {
public:
    struct Options {
        int tau = 10;
        double alpha = 0.0;
        double rho = 0.0;

        void describe(OptionKeys& keys)
        {
            keys.add(tau, localStepsKey());
            keys.add(alpha, {.key = "alpha",
                             .label = GOSSIP_TEXT("Moving rate α"),
                             .help = GOSSIP_TEXT(
                                 "How far the worker and the server move toward each other at each exchange. 0 uses "
                                 "0.9 divided by the number of workers."),
                             .replacedBy = "rho"});
            keys.add(rho, {.key = "rho",
                           .maximum = 1000.0,
                           .label = GOSSIP_TEXT("Elastic penalty ρ"),
                           .help = GOSSIP_TEXT(
                               "Sets the moving rate as in the paper: α = ρ × learning rate. 0 turns this off.")});
        }

        [[nodiscard]] double movingRate(int workers) const
        {
            constexpr double kDefaultBeta = 0.9;  // β = M α in the paper
            return alpha > 0.0 ? alpha : kDefaultBeta / workers;
        }
    };
    /// The server has already moved by e when it replies, so replies must not expire, and waiting ones are summed.
    Easgd(const Options& options, int workers)
        : ServerClient(options.tau, MergePolicy::bySum),
          m_alpha(float(options.movingRate(workers)))
    {}

private:
    std::span<const float> valuesToPush(Worker& worker) override { return worker.parameters(); }

    void applyReply(Worker& worker, std::span<const float> move, Arrival arrival) override
    {
        if (arrival == Arrival::inTime) {
            worker.setGradientPoint(worker.parameters());  // The next gradient is taken at x before the move.
            seeCenter(worker, move);
        }
        addScaled(worker.parameters(), move, -1.0F);
    }

    /// While x is still what the worker has pushed, the reply tells it the new center: x − e/α + e.
    void seeCenter(Worker& worker, std::span<const float> move) const
    {
        if (RunningAverage* average = worker.runningAverage()) {
            average->addPeerModel(worker.parameters(), move, 1.0F - 1.0F / m_alpha);
        }
    }

    float m_alpha;
};

/// EAMSGD (algorithm 2) adds Nesterov momentum δ in the worker. Like PyTorch, our SGD stores Nesterov's look-ahead
/// point x + δ v as its parameters, so the elastic move acts on that point.
class Eamsgd : public Easgd {
public:
    struct Options : Easgd::Options {
        double delta = 0.99;

        void describe(OptionKeys& keys)
        {
            Easgd::Options::describe(keys);
            keys.add(delta,
                     {.key = "delta",
                      .maximum = 0.999,
                      .label = GOSSIP_TEXT("Momentum δ"),
                      .help = GOSSIP_TEXT("Nesterov momentum of the workers, which replaces the training momentum. "
                                          "High values require a small learning rate.")});
        }
    };
    using Easgd::Easgd;
};

/// The EASGD server, which holds the center variable x̃.
class EasgdServer : public ParameterServer {
public:
    using Options = Easgd::Options;
    EasgdServer(const Options& options, int workers)
        : ParameterServer(MergePolicy::bySum),
          m_alpha(float(options.movingRate(workers)))
    {}

private:
    std::span<const float> applyPush(Worker& server, Message& push) override
    {
        const std::span<float> center = server.parameters();
        const std::span<float> move = push.rawValues();
        for (std::size_t i = 0; i < center.size(); ++i) {
            move[i] = m_alpha * (move[i] - center[i]);
            center[i] += move[i];
        }
        return move;
    }

    float m_alpha;
};

/// Sets the α that takes effect, which is η ρ as in the paper if rho is given.
void deriveAlpha(Scenario& scenario)
{
    auto options = OptionKeys::read<Easgd::Options>(scenario.protocol);
    if (options.rho > 0.0) {
        options.alpha = std::min(1.0, options.rho * scenario.training.learningRate);
    }
    scenario.protocol.parameters["alpha"] = options.movingRate(scenario.workers.count);
}

template <class Options>
ExpectedTraffic elasticTraffic(const Options& options, const TrafficInputs& run)
{
    return trafficOf(2.0 / options.tau, double(run.modelBytes));
}

}  // namespace

ProtocolEntry easgdEntry()
{
    ProtocolEntry entry = makeEntry<Easgd>(
        {.id = "easgd",
         .label = GOSSIP_TEXT("EASGD"),
         .help = GOSSIP_TEXT("Elastic Averaging SGD: each worker and a central model on a server periodically move "
                             "toward each other. It is stable with infrequent communication, but the server is a "
                             "bottleneck and a single point of failure."),
         .source = "Zhang, Choromanska, LeCun 2015, arXiv 1412.6651",
         .followsTopology = false,
         .reliable = true,
         .hasServer = true,
         .family = ProtocolFamily::server},
        elasticTraffic<Easgd::Options>);
    entry.makeServer = makeInstance<EasgdServer>;
    entry.adaptScenario = deriveAlpha;
    return entry;
}

ProtocolEntry eamsgdEntry()
{
    ProtocolEntry entry = makeEntry<Eamsgd>(
        {.id = "eamsgd",
         .label = GOSSIP_TEXT("EAMSGD"),
         .help = GOSSIP_TEXT(
             "EASGD with Nesterov momentum on the workers. Of the server-based protocols it copes best with "
             "infrequent communication, but it needs a smaller learning rate and the server remains a bottleneck."),
         .source = "Zhang, Choromanska, LeCun 2015, arXiv 1412.6651",
         .followsTopology = false,
         .reliable = true,
         .hasServer = true,
         .family = ProtocolFamily::server},
        elasticTraffic<Eamsgd::Options>);
    entry.makeServer = makeInstance<EasgdServer>;
    entry.adaptScenario = [](Scenario& scenario) {
        deriveAlpha(scenario);
        scenario.training.momentum = OptionKeys::read<Eamsgd::Options>(scenario.protocol).delta;
        scenario.training.nesterov = scenario.training.momentum > 0.0;
    };
    return entry;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/entries.h"
#include "engine/exchange/protocols/server/downpour.h"
#include "engine/exchange/protocols/server/easgd.h"

#include <algorithm>

namespace gossip::protocol {

namespace {

ExpectedTraffic serverRoundTripTraffic(const TrafficInputs& c)
{
    return trafficOf(2.0 / c.parameters.at("tau"), c.modelBytes);
}

std::vector<ParameterInfo> elasticParameters()
{
    return {localSteps(10),
            {.key = "alpha",
             .minimum = 0.0,
             .maximum = 1.0,
             .defaultValue = 0.0,
             .unit = {},
             .label = GOSSIP_TEXT("Moving rate α"),
             .help = GOSSIP_TEXT("How far the worker and the server move toward each other at each exchange. 0 uses "
                                 "0.9 divided by the number of workers.")},
            {.key = "rho",
             .minimum = 0.0,
             .maximum = 1000.0,
             .defaultValue = 0.0,
             .unit = {},
             .label = GOSSIP_TEXT("Elastic penalty ρ"),
             .help = GOSSIP_TEXT("Sets the moving rate as in the paper: α = ρ × learning rate. 0 turns this off.")}};
}

std::unique_ptr<Protocol> makeEasgd(const ProtocolSpec& spec, int)
{
    return std::make_unique<Easgd>(int(spec.parameters.at("tau")), effectiveTimeout(spec));
}

double elasticMovingRate(const ProtocolSpec& spec, int workers)
{
    constexpr double kDefaultBeta = 0.9;  // β = M α in the paper
    const double alpha = spec.parameters.at("alpha");
    return alpha > 0.0 ? alpha : kDefaultBeta / workers;
}

std::unique_ptr<Protocol> makeEasgdServer(const ProtocolSpec& spec, int workers)
{
    return std::make_unique<EasgdServer>(elasticMovingRate(spec, workers), effectiveTimeout(spec));
}

/// Sets the α that takes effect, which is η ρ as in the paper if rho is given.
void deriveAlpha(Scenario& scenario)
{
    auto& parameters = scenario.protocol.parameters;
    if (const double rho = parameters.at("rho"); rho > 0.0) {
        parameters["alpha"] = std::min(1.0, rho * scenario.training.learningRate);
    }
    parameters["alpha"] = elasticMovingRate(scenario.protocol, scenario.workers.count);
}

ProtocolEntry easgd()
{
    return {{.id = "easgd",
             .label = GOSSIP_TEXT("EASGD"),
             .help = GOSSIP_TEXT("Elastic Averaging SGD: each worker and a central model on a server periodically move "
                                 "toward each other. It is stable with infrequent communication, but the server is a "
                                 "bottleneck and a single point of failure."),
             .source = "Zhang, Choromanska, LeCun 2015, arXiv 1412.6651",
             .parameters = withRobustAggregation(elasticParameters()),
             .reliable = true,
             .hasServer = true,
             .family = ProtocolFamily::server},
            serverRoundTripTraffic,
            makeEasgd,
            makeEasgdServer,
            deriveAlpha};
}

ProtocolEntry eamsgd()
{
    std::vector<ParameterInfo> parameters = elasticParameters();
    parameters.push_back({.key = "delta",
                          .minimum = 0.0,
                          .maximum = 0.999,
                          .defaultValue = 0.99,
                          .unit = {},
                          .label = GOSSIP_TEXT("Momentum δ"),
                          .help = GOSSIP_TEXT("Nesterov momentum of the workers, which replaces the training momentum. "
                                              "High values require a small learning rate.")});
    return {{.id = "eamsgd",
             .label = GOSSIP_TEXT("EAMSGD"),
             .help = GOSSIP_TEXT(
                 "EASGD with Nesterov momentum on the workers. Of the server-based protocols it copes best with "
                 "infrequent communication, but it needs a smaller learning rate and the server remains a bottleneck."),
             .source = "Zhang, Choromanska, LeCun 2015, arXiv 1412.6651",
             .parameters = withRobustAggregation(std::move(parameters)),
             .reliable = true,
             .hasServer = true,
             .family = ProtocolFamily::server},
            serverRoundTripTraffic,
            makeEasgd,
            makeEasgdServer,
            [](Scenario& scenario) {
                deriveAlpha(scenario);
                scenario.training.momentum = scenario.protocol.parameters.at("delta");
                scenario.training.nesterov = scenario.training.momentum > 0.0;
            }};
}

ProtocolEntry downpour()
{
    return {{.id = "downpour",
             .label = GOSSIP_TEXT("Downpour SGD"),
             .help = GOSSIP_TEXT("Workers push their accumulated updates to a parameter server and continue from its "
                                 "parameters. It is fast with frequent communication and unstable otherwise; the "
                                 "server is a bottleneck and a single point of failure."),
             .source = "Dean et al. 2012",
             .parameters = withRobustAggregation({localSteps(1)}),
             .reliable = true,
             .hasServer = true,
             .family = ProtocolFamily::server},
            serverRoundTripTraffic,
            [](const ProtocolSpec& spec, int) {
                return std::make_unique<Downpour>(int(spec.parameters.at("tau")), effectiveTimeout(spec));
            },
            [](const ProtocolSpec& spec, int) { return std::make_unique<DownpourServer>(effectiveTimeout(spec)); }};
}

}  // namespace

std::vector<ProtocolEntry> serverEntries()
{
    return {easgd(), eamsgd(), downpour()};
}

}  // namespace gossip::protocol

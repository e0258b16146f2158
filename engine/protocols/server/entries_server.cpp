// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/entries.h"

#include "protocols/server/downpour.h"
#include "protocols/server/easgd.h"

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
             .label = GOSSIP_TEXT("Pull alpha"),
             .help = GOSSIP_TEXT("How far worker and server move towards each other at each exchange; 0: 0.9 divided "
                                 "by the number of workers.")},
            {.key = "rho",
             .minimum = 0.0,
             .maximum = 1000.0,
             .defaultValue = 0.0,
             .unit = {},
             .label = GOSSIP_TEXT("Pull by rho"),
             .help = GOSSIP_TEXT(
                 "The paper's other way to set the pull: alpha is rho times the learning rate; 0: not used.")}};
}

std::unique_ptr<Protocol> makeEasgd(const ProtocolSpec& spec, int)
{
    return std::make_unique<Easgd>(int(spec.parameters.at("tau")), effectiveTimeout(spec));
}

std::unique_ptr<Protocol> makeEasgdServer(const ProtocolSpec& spec, int workers)
{
    constexpr double kDefaultBeta = 0.9;  // β = M α in the paper
    const double alpha = spec.parameters.at("alpha");
    return std::make_unique<EasgdServer>(alpha > 0.0 ? alpha : kDefaultBeta / workers, effectiveTimeout(spec));
}

/// If rho is given, sets α = η ρ as in the paper.
void deriveAlphaFromRho(Scenario& scenario)
{
    auto& parameters = scenario.protocol.parameters;
    if (const double rho = parameters.at("rho"); rho > 0.0) {
        parameters["alpha"] = std::min(1.0, rho * scenario.training.learningRate);
    }
}

ProtocolEntry easgd()
{
    return {
        {.id = "easgd",
         .label = GOSSIP_TEXT("Elastic server (EASGD)"),
         .help = GOSSIP_TEXT(
             "A server holds a centre; now and then each worker and the centre pull on each other like springs. Steady "
             "with few exchanges, but all traffic meets at the server, and without it nobody exchanges."),
         .source = "Zhang, Choromanska, LeCun 2015, arXiv 1412.6651",
         .parameters = withRobustAggregation(elasticParameters()),
         .reliable = true,
         .hasServer = true,
         .family = ProtocolFamily::server},
        serverRoundTripTraffic,
        makeEasgd,
        makeEasgdServer,
        deriveAlphaFromRho};
}

ProtocolEntry eamsgd()
{
    std::vector<ParameterInfo> parameters = elasticParameters();
    parameters.push_back(
        {.key = "delta",
         .minimum = 0.0,
         .maximum = 0.999,
         .defaultValue = 0.99,
         .unit = {},
         .label = GOSSIP_TEXT("Momentum delta"),
         .help = GOSSIP_TEXT(
             "Nesterov momentum of the workers; it takes the place of the training's. High momentum needs a "
             "small learning rate.")});
    return {{.id = "eamsgd",
             .label = GOSSIP_TEXT("Elastic server with momentum (EAMSGD)"),
             .help = GOSSIP_TEXT(
                 "EASGD whose workers have Nesterov momentum. Stands long times between exchanges best of the server's "
                 "methods, but wants its own small learning rate; the server stays the bottleneck."),
             .source = "Zhang, Choromanska, LeCun 2015, arXiv 1412.6651",
             .parameters = withRobustAggregation(std::move(parameters)),
             .reliable = true,
             .hasServer = true,
             .family = ProtocolFamily::server},
            serverRoundTripTraffic,
            makeEasgd,
            makeEasgdServer,
            [](Scenario& scenario) {
                deriveAlphaFromRho(scenario);
                scenario.training.momentum = scenario.protocol.parameters.at("delta");
                scenario.training.nesterov = scenario.training.momentum > 0.0;
            }};
}

ProtocolEntry downpour()
{
    return {{.id = "downpour",
             .label = GOSSIP_TEXT("Parameter server (Downpour)"),
             .help = GOSSIP_TEXT(
                 "Workers push the sum of their steps to a server and go on from its parameters. Simple and quick with "
                 "frequent exchanges, unstable with rare ones; the server is the bottleneck and what breaks."),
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

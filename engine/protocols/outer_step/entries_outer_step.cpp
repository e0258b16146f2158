// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/entries.h"

#include "core/rounding.h"
#include "protocols/outer_step/decoupled.h"
#include "protocols/outer_step/diloco.h"
#include "protocols/outer_step/gasloc.h"

#include <algorithm>

namespace gossip::protocol {

namespace {

std::vector<ParameterInfo> outerParameters(double momentum, const std::vector<ParameterInfo>& more = {})
{
    std::vector<ParameterInfo> all = {
        localSteps(50),
        {.key = "outer_rate",
         .minimum = 0.01,
         .maximum = 1.0,
         .defaultValue = 0.7,
         .unit = {},
         .label = GOSSIP_TEXT("Outer learning rate"),
         .help = GOSSIP_TEXT("How much of what a round of local steps came to is taken; 1: all of it.")},
        {.key = "outer_momentum",
         .minimum = 0.0,
         .maximum = 0.99,
         .defaultValue = momentum,
         .unit = {},
         .label = GOSSIP_TEXT("Outer momentum"),
         .help = GOSSIP_TEXT("How much of the last round's move is made again. Too much drives apart models that are "
                             "not all averaged.")}};
    all.insert(all.end(), more.begin(), more.end());
    return all;
}

OuterStep outerStepOf(const ProtocolSpec& spec)
{
    return {spec.parameters.at("outer_rate"), spec.parameters.at("outer_momentum")};
}

std::unique_ptr<Protocol> makeGasloc(const ProtocolSpec& spec, int workers, Gasloc::Partners partners,
                                     Gasloc::Momentum momentum)
{
    return std::make_unique<Gasloc>(
        Gasloc::Options{int(spec.parameters.at("tau")), partners, momentum, workers, effectiveTimeout(spec)},
        outerStepOf(spec));
}

ExpectedTraffic randomPairsTraffic(const TrafficInputs& c)
{
    return trafficOf(double(c.workers - c.workers % 2) / c.workers / c.parameters.at("tau"), c.modelBytes);
}

ProtocolEntry diloco()
{
    return {{.id = "diloco",
             .label = GOSSIP_TEXT("Mean with momentum (DiLoCo)"),
             .help = GOSSIP_TEXT(
                 "As local SGD, but the mean of all is carried further by a momentum from round to round. Made for "
                 "rare exchanges; at each of them everybody waits for the slowest, and one crash stops all."),
             .source = "Douillard et al. 2023, arXiv 2311.08105",
             .parameters = withClipping(outerParameters(0.9)),
             .reliable = true,
             .barrier = true,
             .family = ProtocolFamily::localSgd,
             .sendsFragments = true},
            [](const TrafficInputs& c) { return ringAllReduceTraffic(c, c.parameters.at("tau")); },
            [](const ProtocolSpec& spec, int workers) {
                return std::make_unique<Diloco>(int(spec.parameters.at("tau")), outerStepOf(spec), workers,
                                                effectiveTimeout(spec));
            }};
}

ProtocolEntry gasloc()
{
    const ParameterInfo partners{
        .key = "partners",
        .minimum = 0,
        .maximum = 1,
        .defaultValue = 0,
        .integer = true,
        .unit = {},
        .label = GOSSIP_TEXT("Who meets"),
        .help = GOSSIP_TEXT(
            "pairs: random pairs of all workers, others in every round. neighbours: all neighbours of the topology."),
        .choices = {"pairs", "neighbours"}};
    return {{.id = "gasloc",
             .label = GOSSIP_TEXT("Gossip with momentum (after GASLoC)"),
             .help = GOSSIP_TEXT("DiLoCo's rounds and momentum, but a worker meets only one random partner or its "
                                 "neighbours. Little traffic and no centre; partners wait for each other."),
             .source = "arXiv 2606.11081",
             .parameters = withRobustAggregation(outerParameters(0.3, {partners})),
             .reliable = true,
             .needsFixedLinks = true},
            [](const TrafficInputs& c) {
                return Gasloc::Partners(int(c.parameters.at("partners"))) == Gasloc::Partners::pairs
                           ? randomPairsTraffic(c)
                           : trafficOf(c.neighbors / c.parameters.at("tau"), c.modelBytes);
            },
            [](const ProtocolSpec& spec, int workers) {
                return makeGasloc(spec, workers, Gasloc::Partners(int(spec.parameters.at("partners"))),
                                  Gasloc::Momentum::nesterov);
            }};
}

ProtocolEntry noloco()
{
    return {{.id = "noloco",
             .label = GOSSIP_TEXT("Pairs with momentum (NoLoCo)"),
             .help = GOSSIP_TEXT("After each round of local steps random pairs move towards their middle, with a "
                                 "momentum. One message a round and never a mean of all; the two wait for each other."),
             .source = "Kolehmainen et al. 2025, arXiv 2506.10911",
             .parameters = withRobustAggregation(outerParameters(0.5)),
             .reliable = true},
            randomPairsTraffic,
            [](const ProtocolSpec& spec, int workers) {
                return makeGasloc(spec, workers, Gasloc::Partners::pairs, Gasloc::Momentum::heavyBall);
            }};
}

DecoupledOptions decoupledOptions(const ProtocolSpec& spec, int workers)
{
    const auto& parameters = spec.parameters;
    return {.tau = std::uint32_t(parameters.at("tau")),
            .fragments = std::uint32_t(parameters.at("fragments")),
            .quorum = std::max<std::size_t>(1, ceilWithTolerance(parameters.at("quorum") * workers)),
            .graceS = parameters.at("grace_ms") * 1e-3,
            .workers = workers,
            .deliveryTimeoutS = effectiveTimeout(spec)};
}

ProtocolEntry decoupled()
{
    const ParameterInfo quorum{.key = "quorum",
                               .minimum = 0.0,
                               .maximum = 1.0,
                               .defaultValue = 0.5,
                               .unit = {},
                               .label = GOSSIP_TEXT("Quorum"),
                               .help = GOSSIP_TEXT("The server merges a fragment once this share of the workers has "
                                                   "sent it. With fewer alive nothing is merged.")};
    const ParameterInfo grace{.key = "grace_ms",
                              .minimum = 0,
                              .maximum = 60000,
                              .defaultValue = 50,
                              .unit = "ms",
                              .label = GOSSIP_TEXT("Grace time"),
                              .help =
                                  GOSSIP_TEXT("So long the server waits for the others after the quorum is there.")};
    return {
        {.id = "decoupled",
         .label = GOSSIP_TEXT("Quorum server (after Decoupled DiLoCo)"),
         .help = GOSSIP_TEXT("Workers send fragments to a server and never wait; it merges as soon as enough of them "
                             "are there. Slow and dead workers stop nobody, but without the server nobody exchanges."),
         .source = "arXiv 2604.21428",
         .parameters = withRobustAggregation(outerParameters(0.5, {fragmentCount(4), quorum, grace})),
         .reliable = true,
         .hasServer = true,
         .family = ProtocolFamily::server,
         .sendsFragments = true},
        [](const TrafficInputs& c) {
            return trafficOf(2.0 * c.parameters.at("fragments") / c.parameters.at("tau"),
                             c.modelBytes / c.parameters.at("fragments"));
        },
        [](const ProtocolSpec& spec, int workers) {
            return std::make_unique<DecoupledLearner>(decoupledOptions(spec, workers));
        },
        [](const ProtocolSpec& spec, int workers) {
            return std::make_unique<DecoupledServer>(decoupledOptions(spec, workers), outerStepOf(spec));
        }};
}

}  // namespace

std::vector<ProtocolEntry> outerStepEntries()
{
    return {diloco(), gasloc(), noloco(), decoupled()};
}

}  // namespace gossip::protocol

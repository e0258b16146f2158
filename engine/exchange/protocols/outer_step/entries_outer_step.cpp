// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/core/rounding.h"
#include "engine/exchange/protocols/entries.h"
#include "engine/exchange/protocols/outer_step/decoupled.h"
#include "engine/exchange/protocols/outer_step/diloco.h"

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
         .help = GOSSIP_TEXT("Step size of the outer optimizer, applied to the update from each round of local steps. "
                             "1 applies the full update.")},
        {.key = "outer_momentum",
         .minimum = 0.0,
         .maximum = 0.99,
         .defaultValue = momentum,
         .unit = {},
         .label = GOSSIP_TEXT("Outer momentum"),
         .help = GOSSIP_TEXT(
             "Momentum of the outer optimizer. Without global averaging, a high value drives the models apart.")}};
    all.insert(all.end(), more.begin(), more.end());
    return all;
}

OuterStep outerStepOf(const ProtocolSpec& spec)
{
    return {spec.parameters.at("outer_rate"), spec.parameters.at("outer_momentum")};
}

ProtocolEntry diloco()
{
    return {{.id = "diloco",
             .label = GOSSIP_TEXT("DiLoCo"),
             .help = GOSSIP_TEXT(
                 "Local SGD with an outer momentum step on the averaged update, designed for infrequent communication. "
                 "Every round waits for the slowest worker, and one crash stalls all workers."),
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
                               .help = GOSSIP_TEXT("Fraction of the workers that must send a fragment before the "
                                                   "server merges it. If fewer are running, nothing is merged.")};
    const ParameterInfo grace{
        .key = "grace_ms",
        .minimum = 0,
        .maximum = 60000,
        .defaultValue = 50,
        .unit = "ms",
        .label = GOSSIP_TEXT("Grace period"),
        .help = GOSSIP_TEXT("How long the server waits for the remaining workers once the quorum is reached.")};
    return {{.id = "decoupled",
             .label = GOSSIP_TEXT("Decoupled DiLoCo (variant)"),
             .help = GOSSIP_TEXT(
                 "Workers send fragments to a server without waiting, and the server merges them once a quorum has "
                 "arrived. It tolerates stragglers and crashed workers, but the server is a single point of failure."),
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
    return {diloco(), decoupled()};
}

}  // namespace gossip::protocol

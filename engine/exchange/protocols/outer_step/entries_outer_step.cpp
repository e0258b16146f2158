// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/entries.h"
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

}  // namespace

std::vector<ProtocolEntry> outerStepEntries()
{
    return {diloco()};
}

}  // namespace gossip::protocol

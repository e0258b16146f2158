// SPDX-License-Identifier: GPL-3.0-or-later
#include "protocols/entries.h"

#include "protocols/synchronous/d_psgd.h"
#include "protocols/synchronous/gossip_pga.h"
#include "protocols/synchronous/local_sgd.h"
#include "protocols/synchronous/relay.h"

namespace gossip::protocol {

namespace {

ProtocolEntry allReduce()
{
    return {
        {.id = "allreduce",
         .label = GOSSIP_TEXT("All in step (all-reduce)"),
         .help = GOSSIP_TEXT(
             "After every step all workers take the exact mean, passed round in a ring: the same as one machine with a "
             "larger batch. Exact, but everybody waits for the slowest and one crash stops all."),
         .source = "Patarasuk, Yuan 2009",
         .parameters = withClipping({}),
         .reliable = true,
         .barrier = true,
         .family = ProtocolFamily::allReduce,
         .sendsFragments = true},
        [](const TrafficInputs& c) { return ringAllReduceTraffic(c, 1.0); },
        [](const ProtocolSpec& spec, int workers) {
            return std::make_unique<AllReduceSgd>(workers, effectiveTimeout(spec));
        },
        {},
        [](Scenario& scenario) {
            // The ring carries parameters, and its result replaces them. Rounding them after every step would erase
            // each update that is smaller than the rounding error, so the training would stall or drift.
            if (scenario.workload == Workload::training) {
                scenario.network.compression = Compression::none;
            }
        }};
}

ProtocolEntry localSgd()
{
    return {
        {.id = "local-sgd",
         .label = GOSSIP_TEXT("Mean now and then (local SGD)"),
         .help = GOSSIP_TEXT(
             "Every worker trains alone for some steps, then all take the exact mean together. Little traffic, but at "
             "each mean everybody waits for the slowest and one crash stops all."),
         .source = "Stich 2018, arXiv 1805.09767",
         .parameters = withClipping({localSteps(50)}),
         .reliable = true,
         .barrier = true,
         .family = ProtocolFamily::localSgd,
         .sendsFragments = true},
        [](const TrafficInputs& c) { return ringAllReduceTraffic(c, c.parameters.at("tau")); },
        [](const ProtocolSpec& spec, int workers) {
            return std::make_unique<LocalSgd>(int(spec.parameters.at("tau")), workers, effectiveTimeout(spec));
        }};
}

ProtocolEntry dPsgd()
{
    return {
        {.id = "d-psgd",
         .label = GOSSIP_TEXT("Neighbours in step (D-PSGD)"),
         .help = GOSSIP_TEXT("In every step each worker takes a weighted mean of its neighbours' models, sent while it "
                             "computes. Exact and "
                             "without a centre, but neighbours wait for each other, and one crash soon stops all."),
         .source = "Lian et al. 2017, arXiv 1705.09056",
         .parameters = withRobustAggregation({}),
         .reliable = true,
         .barrier = true,
         .mixing = MixingModel::neighbors,
         .needsFixedLinks = true},
        [](const TrafficInputs& c) { return trafficOf(c.neighbors, c.modelBytes); },
        [](const ProtocolSpec& spec, int workers) { return std::make_unique<DPsgd>(workers, effectiveTimeout(spec)); }};
}

ProtocolEntry gossipPga()
{
    return {
        {.id = "gossip-pga",
         .label = GOSSIP_TEXT("Neighbours, and all now and then (Gossip-PGA)"),
         .help = GOSSIP_TEXT(
             "Neighbours mix in every step, and every so often all workers take the exact mean together: gossip with a "
             "central average now and then. Keeps large sparse networks together; everybody waits."),
         .source = "Chen et al. 2021, arXiv 2105.09080",
         .parameters = withClipping(
             {{.key = "period",
               .minimum = 1,
               .maximum = 1e6,
               .defaultValue = 10,
               .integer = true,
               .unit = {},
               .label = GOSSIP_TEXT("Steps between averages H"),
               .help = GOSSIP_TEXT(
                   "Every so many steps all workers take the mean of all instead of their neighbours'; 1: always.")}}),
         .reliable = true,
         .barrier = true,
         .needsFixedLinks = true,
         .sendsFragments = true},
        [](const TrafficInputs& c) {
            const double period = c.parameters.at("period");
            const ExpectedTraffic mixing = trafficOf(c.neighbors * (period - 1.0) / period, c.modelBytes);
            const ExpectedTraffic average = ringAllReduceTraffic(c, period);
            return ExpectedTraffic{mixing.messages + average.messages, mixing.bytes + average.bytes};
        },
        [](const ProtocolSpec& spec, int workers) {
            return std::make_unique<GossipPga>(int(spec.parameters.at("period")), workers, effectiveTimeout(spec));
        }};
}

ProtocolEntry relay()
{
    return {
        {.id = "relay",
         .label = GOSSIP_TEXT("Sums along a tree (RelaySGD)"),
         .help = GOSSIP_TEXT(
             "Workers pass sums of models along a tree, so that each gets the exact mean, a few steps late. Good with "
             "uneven data, but neighbours wait for each other, and one crash or cut divides the tree."),
         .source = "Vogels et al. 2021, arXiv 2110.04175",
         .parameters = withClipping({}),
         .reliable = true,
         .needsFixedLinks = true},
        [](const TrafficInputs& c) { return trafficOf(2.0 * (c.workers - 1) / c.workers, c.modelBytes); },
        [](const ProtocolSpec& spec, int workers) { return std::make_unique<Relay>(workers, effectiveTimeout(spec)); }};
}

}  // namespace

std::vector<ProtocolEntry> synchronousEntries()
{
    return {allReduce(), localSgd(), dPsgd(), gossipPga(), relay()};
}

}  // namespace gossip::protocol

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/entries.h"
#include "engine/exchange/protocols/synchronous/d_psgd.h"
#include "engine/exchange/protocols/synchronous/gossip_pga.h"
#include "engine/exchange/protocols/synchronous/local_sgd.h"
#include "engine/exchange/protocols/synchronous/sparse_broadcast.h"
#include "engine/exchange/protocols/synchronous/sparse_code.h"

namespace gossip::protocol {

namespace {

ProtocolEntry allReduce()
{
    return {{.id = "allreduce",
             .label = GOSSIP_TEXT("All-reduce SGD"),
             .help = GOSSIP_TEXT("Synchronous SGD: after every step, a ring all-reduce computes the exact average, "
                                 "which is equivalent to one worker with a larger batch. Every step waits for the "
                                 "slowest worker, and one crash stalls all workers."),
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
    return {{.id = "local-sgd",
             .label = GOSSIP_TEXT("Local SGD"),
             .help = GOSSIP_TEXT("Each worker takes τ local steps, and then all workers average their models, as in "
                                 "federated averaging (FedAvg). Traffic is low, but every round waits for the slowest "
                                 "worker, and one crash stalls all workers."),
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
         .label = GOSSIP_TEXT("D-PSGD"),
         .help = GOSSIP_TEXT("Decentralized parallel SGD: at every step, each worker takes a weighted average of its "
                             "neighbors' models. It preserves the average without a server, but neighbors wait for "
                             "each other, and one crash soon stalls all workers."),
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
         .label = GOSSIP_TEXT("Gossip-PGA"),
         .help = GOSSIP_TEXT(
             "Gossip with periodic global averaging: neighbors average at every step, and all workers average every H "
             "steps. It keeps large, sparse networks close to consensus, but all workers wait for each other."),
         .source = "Chen et al. 2021, arXiv 2105.09080",
         .parameters = withClipping(
             {{.key = "period",
               .minimum = 1,
               .maximum = 1e6,
               .defaultValue = 10,
               .integer = true,
               .unit = {},
               .label = GOSSIP_TEXT("Global averaging period H"),
               .help = GOSSIP_TEXT("Number of steps between global averages. 1 averages globally at every step.")}}),
         .reliable = true,
         .barrier = true,
         .mixing = MixingModel::neighborsInPart,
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

ProtocolEntry sparseBroadcast()
{
    return {{.id = "sparse-broadcast",
             .label = GOSSIP_TEXT("Sparse broadcast"),
             .help = GOSSIP_TEXT("Synchronous, and not gossip: at every step, each worker sends the largest values of "
                                 "its update to all others and keeps the rest for later. With few workers it comes "
                                 "close to all-reduce at a fraction of the traffic, but every step waits for the "
                                 "slowest worker."),
             .source = "after Sattler et al. 2019, arXiv 1903.02891",
             .parameters = withClipping(
                 {{.key = "density",
                   .minimum = 0.0001,
                   .maximum = 1.0,
                   .defaultValue = 0.049,
                   .unit = {},
                   .label = GOSSIP_TEXT("Update density"),
                   .help = GOSSIP_TEXT("Fraction of the parameters in each update. A lower density saves traffic, but "
                                       "small changes are sent later.")}}),
             .reliable = true,
             .family = ProtocolFamily::allReduce,
             .sendsFragments = true},
            [](const TrafficInputs& c) {
                const std::size_t count = SparseBroadcast::valueCount(c.parameters.at("density"), c.modelParameters);
                return trafficOf(c.workers - 1, expectedSparseBytes(count, c.modelParameters));
            },
            [](const ProtocolSpec& spec, int workers) {
                return std::make_unique<SparseBroadcast>(spec.parameters.at("density"), workers,
                                                         effectiveTimeout(spec));
            },
            {},
            // The updates have their own code, and a worker that catches up needs the exact model.
            [](Scenario& scenario) { scenario.network.compression = Compression::none; }};
}

}  // namespace

std::vector<ProtocolEntry> synchronousEntries()
{
    return {allReduce(), localSgd(), dPsgd(), gossipPga(), sparseBroadcast()};
}

}  // namespace gossip::protocol

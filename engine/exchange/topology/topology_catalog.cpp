// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/topology/topology_catalog.h"

#include "engine/core/result.h"

#include <algorithm>

namespace gossip {

namespace {

ParameterInfo edgeProbabilityParameter()
{
    return {.key = "edge_probability",
            .minimum = 0.0,
            .maximum = 1.0,
            .defaultValue = 0.0,
            .unit = {},
            .label = GOSSIP_TEXT("Edge probability"),
            .help = GOSSIP_TEXT("Probability that two workers are linked. 0 selects 2 ln(n)/n for n workers, which "
                                "almost always gives a connected graph.")};
}

ParameterInfo degreeParameter()
{
    return {
        .key = "degree",
        .minimum = 2,
        .maximum = 1000,
        .defaultValue = 4,
        .integer = true,
        .unit = {},
        .label = GOSSIP_TEXT("Degree"),
        .help = GOSSIP_TEXT(
            "Number of nearest neighbors on the ring that each worker is linked to before rewiring. Must be even.")};
}

ParameterInfo rewireParameter()
{
    return {.key = "rewire",
            .minimum = 0.0,
            .maximum = 1.0,
            .defaultValue = 0.1,
            .unit = {},
            .label = GOSSIP_TEXT("Rewiring probability"),
            .help = GOSSIP_TEXT(
                "Probability that a link is redirected to a random worker, which creates a shortcut across the ring.")};
}

}  // namespace

const std::vector<TopologyInfo>& topologies()
{
    static const std::vector<TopologyInfo> infos = {
        {"complete", GOSSIP_TEXT("Every worker can send to every other worker.")},
        {"ring",
         GOSSIP_TEXT("Each worker has two neighbors. Needs few links, but large rings reach consensus slowly.")},
        {"torus",
         GOSSIP_TEXT(
             "A grid that wraps around, with four neighbors per worker. The number of workers must not be prime.")},
        {"exponential",
         GOSSIP_TEXT(
             "Each worker sends to the workers 1, 2, 4, 8, … places ahead. Reaches consensus quickly with few links.")},
        {"one-peer-exponential",
         GOSSIP_TEXT(
             "The exponential graph with one peer per step: each worker cycles through the distances 1, 2, 4, …")},
        {"star", GOSSIP_TEXT("All workers are linked only to worker 0, which is a single point of failure.")},
        {"erdos-renyi",
         GOSSIP_TEXT("A random graph in which every pair of workers is linked with the same probability."),
         {edgeProbabilityParameter()}},
        {"small-world",
         GOSSIP_TEXT("A ring with some links rewired at random (Watts–Strogatz)."),
         {degreeParameter(), rewireParameter()}},
        {.id = "edges",
         .help = GOSSIP_TEXT("A custom list of directed links, [[from, to], …]. Workers are numbered from 0."),
         .hasEdgeList = true},
    };
    return infos;
}

const TopologyInfo* findTopology(const std::string& id)
{
    const auto found = std::ranges::find(topologies(), id, &TopologyInfo::id);
    return found == topologies().end() ? nullptr : &*found;
}

}  // namespace gossip

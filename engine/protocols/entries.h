// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "protocols/protocol.h"

#include <gossip/catalogue.h>
#include <gossip/scenario.h>
#include <gossip/traffic.h>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

/// The registered protocols: each one's description, and how a node's instance is made.
namespace gossip::protocol {

/// What a protocol's traffic depends on.
struct Conditions {
    const std::map<std::string, double>& given;  ///< all of the protocol's parameters
    int workers;                                 ///< at least two
    double neighbours;                           ///< that a worker may send to in one of its rounds, in the mean
    double allNeighbours;                        ///< in any round
    std::size_t modelParameters;
    double modelBytes;                                  ///< of one model as it travels
    double stepS;                                       ///< 0: not known
    std::function<double(double most)> neighboursUpTo;  ///< as `neighbours`, where nobody sends to more than so many
};

struct Entry {
    ProtocolInfo info;
    /// What a worker's step sends in the mean, without headers; empty: nothing.
    std::function<ExpectedTraffic(const Conditions&)> traffic;
    std::function<std::unique_ptr<Protocol>(const ProtocolSpec&, int workers)> make;
    std::function<std::unique_ptr<Protocol>(const ProtocolSpec&, int workers)> makeServer = {};  ///< empty: no server
    /// What the parameters mean for other settings of the scenario; empty: nothing.
    std::function<void(Scenario&)> choose = {};
};

std::vector<Entry> gossipEntries();       ///< nobody waits for all
std::vector<Entry> synchronousEntries();  ///< everybody waits for everybody, or for the neighbours
std::vector<Entry> outerStepEntries();    ///< DiLoCo and its kin
std::vector<Entry> serverEntries();       ///< one node in the middle
std::vector<Entry> referenceEntries();    ///< nobody sends

/// Parameters that several protocols have.
ParameterInfo exchangeProbability();
ParameterInfo localSteps(double usual);
ParameterInfo fragmentCount(double usual);
/// With those of RobustMerge behind them.
std::vector<ParameterInfo> withMerge(std::vector<ParameterInfo> own);
/// Only a fixed radius, where sums go round a ring or along a tree: one sender speaks for many there, and must not be
/// outvoted.
std::vector<ParameterInfo> withClipping(std::vector<ParameterInfo> own);

inline ExpectedTraffic messages(double count, double bytesOfOne)
{
    return {count, count * bytesOfOne};
}

/// A ring all-reduce every so many steps: 2(M − 1) chunks of 1/M of the model from every worker.
inline ExpectedTraffic ringAverage(const Conditions& c, double steps)
{
    return messages(2.0 * (c.workers - 1) / steps, c.modelBytes / c.workers);
}

}  // namespace gossip::protocol

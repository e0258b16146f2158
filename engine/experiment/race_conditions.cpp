// SPDX-License-Identifier: GPL-3.0-or-later
#include <gossip/experiment/race_conditions.h>

#include <gossip/protocols/catalog.h>

#include <algorithm>

namespace gossip {

namespace {

constexpr double kStepMs = 10.0;

}  // namespace

bool isGossip(const std::string& protocol)
{
    const ProtocolInfo* info = findProtocol(protocol);
    return info != nullptr && info->exchanges && !info->barrier && !info->hasServer;
}

std::vector<std::string> defaultRaceProtocols(const Scenario& scenario)
{
    std::vector<std::string> protocols{"gosgd", "easgd", "allreduce", "isolated"};
    const std::string& own = scenario.protocol.id;
    if (isGossip(own) && std::ranges::count(protocols, own) == 0) {
        protocols.insert(protocols.begin(), own);
    }
    return protocols;
}

Scenario withClock(Scenario scenario, Clock clock)
{
    scenario.clock = clock;
    if (clock == Clock::simulated && scenario.workers.stepMs <= 0.0) {
        scenario.workers.stepMs = kStepMs;
    }
    return scenario;
}

}  // namespace gossip

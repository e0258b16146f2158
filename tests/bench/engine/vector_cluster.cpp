// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/engine/vector_cluster.h"

#include "engine/run/scenario/parser.h"

namespace gossip::bench {
namespace {

Scenario vectorScenario(Workload workload, int workers, int numbers)
{
    Scenario scenario;
    scenario.workload = workload;
    scenario.clock = gossip::Clock::simulated;
    scenario.workers.count = workers;
    scenario.workers.stepMs = 1e3 * VectorCluster::kStepS;
    scenario.workers.stepJitter = VectorCluster::kJitter;
    scenario.dimension = numbers;
    scenario.network.latencyMs = 1.0;
    scenario.protocol.parameters = {{"probability", VectorCluster::kProbability}};
    return *checkScenario(scenario);
}

}  // namespace

VectorCluster::VectorCluster(Workload workload, int workers, int numbers)
    : m_scenario(vectorScenario(workload, workers, numbers)),
      m_work(makeWorkFactory(m_scenario, nullptr, nullptr)),
      m_simulated({m_scenario, m_work, m_listener, m_ledger}, nullptr, {.threads = 1})
{
    m_simulated.start();
}

void VectorCluster::runFor(double virtualS)
{
    const double untilS = m_simulated.now() + virtualS;
    while (toTicks(m_simulated.now()) < toTicks(untilS)) {
        m_simulated.advance(untilS);
    }
}

std::uint64_t VectorCluster::events()
{
    const Cluster& cluster = m_simulated.cluster();
    return cluster.stepsDone() + cluster.network().totals().delivered;
}

}  // namespace gossip::bench

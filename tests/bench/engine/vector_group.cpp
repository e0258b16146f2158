// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/bench/engine/vector_group.h"

#include "engine/scenario/parser.h"

namespace gossip::bench {
namespace {

Scenario vectorScenario(Workload workload, int workers, int numbers)
{
    Scenario scenario;
    scenario.workload = workload;
    scenario.clock = gossip::Clock::simulated;
    scenario.workers.count = workers;
    scenario.workers.stepMs = 1e3 * VectorGroup::kStepS;
    scenario.workers.stepJitter = VectorGroup::kJitter;
    scenario.dimension = numbers;
    scenario.network.latencyMs = 1.0;
    scenario.protocol.parameters = {{"probability", VectorGroup::kProbability}};
    return *checkScenario(scenario);
}

}  // namespace

VectorGroup::VectorGroup(Workload workload, int workers, int numbers)
    : m_scenario(vectorScenario(workload, workers, numbers)),
      m_work(makeWorkFactory(m_scenario, nullptr, nullptr)),
      m_simulated({m_scenario, m_work, m_listener, m_ledger}, nullptr, {.threads = 1})
{
    m_simulated.start();
}

void VectorGroup::runFor(double virtualS)
{
    const double untilS = m_simulated.now() + virtualS;
    while (toTicks(m_simulated.now()) < toTicks(untilS)) {
        m_simulated.advance(untilS);
    }
}

std::uint64_t VectorGroup::events()
{
    const WorkerGroup& group = m_simulated.group();
    return group.stepsDone() + group.network().totals().delivered;
}

}  // namespace gossip::bench

// SPDX-License-Identifier: GPL-3.0-or-later
#include "cluster/nodes.h"

#include "cluster/directory.h"
#include "core/vector_ops.h"
#include "core/whole.h"

#include <gossip/catalogue.h>

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

std::uint64_t stepLimitOf(const StopSpec& stop, const WorkFactory& work)
{
    std::uint64_t limit = stop.steps;
    if (stop.epochs > 0.0 && work.samplesPerStep() > 0) {
        const std::uint64_t byEpochs = wholeUp(stop.epochs * double(work.samplesPerEpoch()) / work.samplesPerStep());
        limit = limit == 0 ? byEpochs : std::min(limit, byEpochs);
    }
    return limit;
}

std::vector<Topology> topologiesOf(const Scenario& scenario)
{
    std::vector<Topology> all{*Topology::make(scenario.topology, scenario.workers.count, scenario.seed)};
    for (const TopologyChange& change : scenario.topologyChanges) {
        all.push_back(*Topology::make(change.topology, scenario.workers.count, scenario.seed));
    }
    return all;
}

}  // namespace

double fastestOf(const WorkersSpec& workers)
{
    return workers.speed.empty() ? 1.0 : *std::max_element(workers.speed.begin(), workers.speed.end());
}

Nodes::Nodes(const ClusterSetup& setup, ClusterHost& owner)
    : scenario(setup.scenario),
      work(setup.work),
      host(owner),
      listener(setup.listener),
      ledger(setup.ledger),
      placement(setup.placement),
      topologies(topologiesOf(scenario)),
      network(scenario.network, scenario.workers.count, scenario.seed, findProtocol(scenario.protocol.id)->hasServer,
              *Measured::read(scenario)),
      arrays(work->flatSize()),
      steps(stepLimitOf(scenario.stop, *work), scenario.clock == Clock::simulated),
      exchanges(findProtocol(scenario.protocol.id)->exchanges),
      stepsOf(std::size_t(workers()) + (findProtocol(scenario.protocol.id)->hasServer ? 1 : 0)),
      m_fastest(fastestOf(scenario.workers)),
      m_inForce(std::make_shared<const Disturbances>(scenario, findProtocol(scenario.protocol.id)->hasServer))
{
    for (int id = 0; id < int(stepsOf.size()); ++id) {
        const auto add = [&](FlatArray x, std::unique_ptr<LocalWork> own, std::unique_ptr<Protocol> protocol) {
            replicas.push_back(std::make_unique<Replica>(id, scenario, std::move(x), std::move(own),
                                                         std::move(protocol), stepsOf[std::size_t(id)]));
        };
        if (!placement.isHere(id)) {
            add({}, nullptr, std::make_unique<HeardProtocol>());
            replicas.back()->life = Life::crashed;  // until it is heard of
        } else if (id < workers()) {
            add(startOf(id), work->makeLocal(id), makeProtocol(scenario.protocol, workers()));
        } else {
            add(meanStart(), nullptr, makeServer(scenario.protocol, workers()));
        }
    }
    for (const auto& replica : replicas) {
        m_parts.push_back({replica.get(), replica->protocol.get(), replica->work.get(), replica->x.data()});
    }
}

FlatArray Nodes::startOf(int worker) const
{
    FlatArray x(work->flatSize());
    work->initialise(worker, x);
    return x;
}

/// Where a server starts. EASGD and Downpour let all begin at the centre (arXiv 1412.6651, algorithms 1 to 3: x̃ is
/// drawn, xⁱ = x̃); where workers begin apart, as in averaging, the centre that keeps their mean is the mean itself:
/// elastic exchanges keep the sum of workers and centre, and Downpour's workers take the centre over as it is.
FlatArray Nodes::meanStart() const
{
    std::vector<double> sum(work->flatSize(), 0.0);
    for (int worker = 0; worker < workers(); ++worker) {
        addTo(sum, startOf(worker));
    }
    FlatArray mean(sum.size());
    std::transform(sum.begin(), sum.end(), mean.begin(), [this](double all) { return float(all / workers()); });
    return mean;
}

void Nodes::fetchSoon(int node, bool isStep, Nearness nearness) const
{
    constexpr std::size_t kOfReplica = 256;  // [bytes] what most steps and messages need of it stands first
    constexpr std::size_t kOfProtocol = 256;
    const Parts& parts = m_parts[std::size_t(node)];
    switch (nearness) {
    case Nearness::far:
        gossip::fetchSoon(&parts, sizeof(Parts));
        gossip::fetchSoon(&replicas[std::size_t(node)], 1);
        gossip::fetchSoon(&stepsOf[std::size_t(node)], 1);
        break;
    case Nearness::middle:
        gossip::fetchSoon(parts.replica, kOfReplica);
        gossip::fetchSoon(parts.protocol, kOfProtocol);
        network.fetchSoon(node);
        if (isStep) {
            gossip::fetchSoon(parts.work, 1);
            gossip::fetchSoon(parts.x, 1);
        }
        break;
    case Nearness::close:
        parts.protocol->fetchSoon();
        break;
    }
}

double Nodes::epochsDone() const
{
    const std::size_t perEpoch = work->samplesPerEpoch();
    return perEpoch == 0 ? 0.0 : double(steps.done()) * work->samplesPerStep() / double(perEpoch);
}

std::shared_ptr<const Disturbances> Nodes::disturbances() const
{
    const Lock lock(m_inForceMutex);
    return m_inForce;
}

void Nodes::setDisturbances(std::shared_ptr<const Disturbances> now)
{
    network.follow(now);
    const Lock lock(m_inForceMutex);
    m_inForce = std::move(now);
}

double Nodes::slowFactor(int worker) const
{
    const auto& speed = scenario.workers.speed;
    const double own = speed.empty() ? 1.0 : m_fastest / speed[std::size_t(worker)];
    const Lock lock(m_inForceMutex);
    return own * m_inForce->slowFactor(worker) / network.measured().speed(worker, lastProgressS);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/group_state.h"

#include "engine/core/rounding.h"
#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/exchange/protocols/rule/rule.h"
#include "engine/exchange/topology/topology_catalog.h"
#include "engine/run/workers/replica_context.h"
#include "engine/run/workers/replica_directory.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

/// Returns the number of steps after which stop.steps or stop.epochs ends the run, or 0 if neither applies.
std::uint64_t stepLimitOf(const StopSpec& stop, const WorkFactory& work)
{
    const bool hasEpochLimit = stop.epochs > 0.0 && work.hasData();
    if (!hasEpochLimit) {
        return stop.steps;
    }
    const std::uint64_t byEpochs =
        ceilWithTolerance(stop.epochs * double(work.samplesPerEpoch()) / work.samplesPerStep());
    if (stop.steps == 0) {
        return byEpochs;
    }
    return std::min(stop.steps, byEpochs);
}

bool protocolHasServer(const Scenario& scenario)
{
    return findProtocol(scenario.protocol.id)->hasServer;
}

std::vector<Topology> topologiesOf(const Scenario& scenario)
{
    std::vector<Topology> all{*Topology::make(scenario.topology, scenario.workers.count, scenario.seed)};
    for (const TopologyChange& change : scenario.topologyChanges) {
        all.push_back(*Topology::make(change.topology, scenario.workers.count, scenario.seed));
    }
    return all;
}

/// Stands in for a rule that does not compile, or a protocol whose constructor has failed. The run then starts, and
/// ends as it does after any later failure: with a summary.
class FailedProtocol final : public Protocol {
public:
    explicit FailedProtocol(Error why) : m_why(std::move(why)) {}
    void beforeStep(Worker&) override { throw ProtocolFailure(m_why); }
    void serialize(Archive&) override {}

private:
    Error m_why;
};

/// Creates a worker's protocol, or a FailedProtocol if that has failed for this or an earlier worker.
/// \param failure  Keeps the first failure, which may have taken long, so that it is not repeated for every worker.
std::unique_ptr<Protocol> makeProtocolUnlessFailed(const Scenario& scenario, std::optional<Error>& failure)
{
    if (!failure) {
        try {
            return makeProtocol(scenario.protocol, scenario.workers.count);
        } catch (const ProtocolFailure& first) {
            failure = first.error;
        }
    }
    return std::make_unique<FailedProtocol>(*failure);
}

}  // namespace

double maxWorkerSpeed(const WorkersSpec& workers)
{
    if (workers.speed.empty()) {
        return 1.0;
    }
    return std::ranges::max(workers.speed);
}

GroupState::GroupState(const GroupSetup& setup, GroupDriver& owner)
    : scenario(setup.scenario),
      work(setup.work),
      constants(runConstantsOf(scenario, work->parameterCount())),
      headerTypes(headerTypesOf(scenario.protocol)),
      driver(owner),
      listener(setup.listener),
      ledger(setup.ledger),
      placement(setup.placement),
      topologies(topologiesOf(scenario)),
      network(scenario.network, scenario.workers.count, scenario.seed, protocolHasServer(scenario),
              placement.transport != nullptr),
      arrays(work->parameterCount()),
      steps(stepLimitOf(scenario.stop, *work), scenario.clock == Clock::simulated),
      exchanges(findProtocol(scenario.protocol.id)->exchanges),
      exchangeRate(exchangesPerStep(scenario.protocol)),
      stepsByReplica(std::size_t(workers()) + (protocolHasServer(scenario) ? 1 : 0)),
      timeout(scenario, constants),
      m_maxSpeed(maxWorkerSpeed(scenario.workers))
{
    setActiveInterventions(std::make_shared<const ActiveInterventions>(scenario, protocolHasServer(scenario)));
    createReplicas();
}

void GroupState::createReplicas()
{
    std::optional<Error> failure;
    if (const Result<void> compiled = checkRuleOf(scenario.protocol); !compiled) {
        failure = compiled.error();
    }
    for (int id = 0; id < int(stepsByReplica.size()); ++id) {
        if (!placement.isLocal(id)) {
            addReplica({}, nullptr, std::make_unique<ProxyProtocol>());
            replicas.back()->state = ReplicaState::crashed;  // A proxy counts as down until its first report arrives.
        } else if (id < workers()) {
            addReplica(initialParameters(id), work->makeLocal(id), makeProtocolUnlessFailed(scenario, failure));
        } else {
            addReplica(meanInitialParameters(), nullptr, makeServer(scenario.protocol, workers()));
        }
    }
}

void GroupState::addReplica(FlatArray x, std::unique_ptr<LocalWork> localWork, std::unique_ptr<Protocol> protocol)
{
    const std::size_t id = replicas.size();
    replicas.push_back(std::make_unique<Replica>(int(id), scenario, std::move(x), std::move(localWork),
                                                 std::move(protocol), stepsByReplica[id]));
}

void GroupState::inform(Replica& replica, const Notice& notice, double nowS)
{
    Outbox discarded;
    ReplicaContext context(*this, replica, nowS, discarded);
    replica.protocol->handle(context, notice);
}

bool GroupState::returnMessage(Replica& replica, RoutedMessage& message, double nowS)
{
    if (!replica.protocol->state().weight || !message.hasValues() || !allFinite(message.values())) {
        return false;
    }
    inform(replica, {Notice::returned, &message}, nowS);
    return true;
}

bool GroupState::returnWeight(Replica& replica, const SumWeight& weight, double nowS)
{
    RoutedMessage own;
    own.from = replica.id;
    own.to = replica.id;
    own.parameters = arrays.acquire();
    std::ranges::copy(replica.x, own.parameters->begin());
    own.count = replica.x.size();
    own.weight = weight;
    own.senderStep = replica.steps;
    return returnMessage(replica, own, nowS);
}

FlatArray GroupState::initialParameters(int worker) const
{
    FlatArray x(work->parameterCount());
    work->initialize(worker, x);
    return x;
}

/// Returns the server's initial parameters. In EASGD and Downpour all workers start at the center (arXiv 1412.6651,
/// algorithms 1 to 3: x̃ is drawn, xⁱ = x̃). If the workers start apart, as in the averaging workload, only their mean
/// preserves the mean: elastic exchanges keep the sum of workers and center, and Downpour's workers copy the center.
FlatArray GroupState::meanInitialParameters() const
{
    std::vector<double> sum(work->parameterCount(), 0.0);
    for (int worker = 0; worker < workers(); ++worker) {
        addTo(sum, initialParameters(worker));
    }
    FlatArray mean(sum.size());
    std::transform(sum.begin(), sum.end(), mean.begin(), [this](double all) { return float(all / workers()); });
    return mean;
}

bool GroupState::doesAnyWorkerExchange(const ActiveInterventions& interventions) const
{
    const bool hasProbability = initialExchangeProbability(scenario.protocol).has_value();
    return exchanges && (!hasProbability || interventions.highestProbability() > 0.0);
}

double GroupState::epochsDone() const
{
    const std::size_t perEpoch = work->samplesPerEpoch();
    if (perEpoch == 0) {
        return 0.0;
    }
    return double(steps.done()) * work->samplesPerStep() / double(perEpoch);
}

std::shared_ptr<const ActiveInterventions> GroupState::activeInterventions() const
{
    const Lock lock(m_activeInterventionsMutex);
    return m_activeInterventions;
}

void GroupState::setActiveInterventions(std::shared_ptr<const ActiveInterventions> now)
{
    timeout.adaptTo(*now);
    network.setActiveInterventions(now);
    hasDropouts = now->hasDropouts();
    const Lock lock(m_activeInterventionsMutex);
    m_activeInterventions = std::move(now);
    ++changeCount;
}

double GroupState::slowFactor(int worker) const
{
    const auto& speed = scenario.workers.speed;
    const double own = speed.empty() ? 1.0 : m_maxSpeed / speed[std::size_t(worker)];
    const Lock lock(m_activeInterventionsMutex);
    return own * m_activeInterventions->slowFactor(worker);
}

}  // namespace gossip

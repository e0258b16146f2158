// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/node_lifecycle.h"

#include "engine/exchange/network/event_format.h"
#include "engine/exchange/protocols/catalog.h"

#include <algorithm>
#include <memory>
#include <numeric>
#include <utility>
#include <variant>

namespace gossip {

namespace {

constexpr double kRejoinTimeoutS = 1.0;  // Used if the protocol has no timeout.
// Generous, because a new process has no useful state of its own.
constexpr double kMinDistributedRejoinTimeoutS = 10.0;

}  // namespace

ActiveFaults::Change NodeLifecycle::apply(const Command& command, double nowS, Outbox& outbox)
{
    if (const Fault* fault = std::get_if<Fault>(&command)) {
        return injectFault(*fault, nowS, outbox);
    }
    return expire(std::get<EndFaults>(command).faultIds, nowS, outbox);
}

/// Changes the active faults with \p mutate, which also logs the change, and then updates all nodes.
/// \param revived  Nodes that rejoin even if they have diverged.
template <class Act>
ActiveFaults::Change NodeLifecycle::changeFaults(const Act& mutate, const std::vector<int>& revived, double nowS,
                                                 Outbox& outbox)
{
    const Lock changing(m_nodes.faultChangeMutex);
    auto next = std::make_shared<ActiveFaults>(*m_nodes.activeFaults());
    ActiveFaults::Change change = mutate(*next);
    if (!change.isEmpty()) {
        m_nodes.setActiveFaults(std::move(next));
    }
    syncNodesWithFaults(revived, nowS, outbox);
    return change;
}

ActiveFaults::Change NodeLifecycle::injectFault(const Fault& fault, double nowS, Outbox& outbox)
{
    const auto mutate = [&](ActiveFaults& all) {
        ActiveFaults::Change change = all.apply(fault, nowS);
        m_nodes.listener.onEvent(makeFaultBeginEvent(fault, nowS, change.begun.empty() ? 0 : change.begun.front()));
        return change;
    };
    return changeFaults(mutate, fault.kind == FaultKind::rejoin ? fault.workers : std::vector<int>(), nowS, outbox);
}

ActiveFaults::Change NodeLifecycle::expire(const std::vector<std::uint64_t>& ids, double nowS, Outbox& outbox)
{
    const auto end = [&](ActiveFaults& all) {
        ActiveFaults::Change change = all.end(ids, nowS);
        for (const std::uint64_t id : change.ended) {
            m_nodes.listener.onEvent(makeFaultEndEvent(*all.find(id)));
        }
        return change;
    };
    return changeFaults(end, {}, nowS, outbox);
}

void NodeLifecycle::setAway(bool isAway, double nowS, Outbox& outbox)
{
    const Lock changing(m_nodes.faultChangeMutex);
    m_isAway = isAway;
    // Synchronous protocols must agree on a round.
    m_skipStateRequests = !findProtocol(m_nodes.scenario.protocol.id)->barrier &&
                          std::ranges::none_of(m_nodes.replicas, [](const auto& each) { return each->isAlive(); });
    syncNodesWithFaults({}, nowS, outbox);
    m_skipStateRequests = false;
}

void NodeLifecycle::discardModels(std::uint64_t outdatedHosts, double nowS)
{
    const Lock changing(m_nodes.faultChangeMutex);
    m_nodes.outdatedHosts = outdatedHosts;
    for (const auto& node : m_nodes.replicas) {
        const Lock lock(node->mutex);
        if (!m_nodes.placement.isLocal(node->id) || !node->isAlive()) {
            continue;
        }
        node->keptWeight = takeDown(*node, ReplicaState::crashed, nowS);
        node->firstCurrentIncarnation = node->incarnation.load();
    }
}

void NodeLifecycle::adoptModels(double nowS, Outbox& outbox)
{
    const Lock changing(m_nodes.faultChangeMutex);
    syncNodesWithFaults({}, nowS, outbox);
}

/// Crashes the live nodes that are now down and rejoins those that no longer are.
void NodeLifecycle::syncNodesWithFaults(const std::vector<int>& revived, double nowS, Outbox& outbox)
{
    const std::shared_ptr<const ActiveFaults> now = m_nodes.activeFaults();
    const bool hasProbability = initialExchangeProbability(m_nodes.scenario.protocol).has_value();
    for (const auto& worker : m_nodes.replicas) {
        if (!m_nodes.placement.isLocal(worker->id)) {
            continue;
        }
        const bool isDown = m_isAway || now->isDown(worker->id);
        {
            const Lock lock(worker->mutex);
            worker->corruption = now->corruption(worker->id);
            if (hasProbability) {
                m_nodes.inform(*worker, {.kind = Notice::probabilitySet, .probability = now->probability(worker->id)},
                               nowS);
            }
            if (isDown && worker->state != ReplicaState::crashed) {
                takeDown(*worker, ReplicaState::crashed, nowS);
            }
        }
        const bool isRevived =
            std::find(revived.begin(), revived.end(), m_nodes.scenarioId(worker->id)) != revived.end();
        if (!isDown &&
            (worker->state == ReplicaState::crashed || (worker->state == ReplicaState::diverged && isRevived))) {
            rejoin(*worker, nowS, outbox);
        }
    }
}

double NodeLifecycle::takeDown(Replica& worker, ReplicaState newState, double nowS)
{
    double held = 0.0;
    if (worker.state == ReplicaState::running) {
        if (const ProtocolState last = worker.protocol->state(); last.weight) {
            worker.weightAtCrash = *last.weight;
            held = last.weight->value();
            m_nodes.ledger.add(*last.weight, worker.x);
            for (const Message* kept : last.conserved) {
                held += kept->weight.value();
                m_nodes.ledger.add(kept->weight, kept->rawValues());
            }
        }
        m_nodes.inform(worker, {Notice::crashed}, nowS);
        worker.usesSeparatePoint = false;
        worker.endWait(nowS);
    }
    if (worker.pendingRestore) {
        m_nodes.ledger.add(worker.pendingRestore->weight, worker.pendingRestore->values());
        worker.pendingRestore.reset();
    }
    worker.keptWeight.reset();
    worker.state = newState;
    ++worker.incarnation;
    return held;
}

void NodeLifecycle::diverge(Replica& worker, double nowS)
{
    takeDown(worker, ReplicaState::diverged, nowS);
    m_nodes.listener.onEvent(makeWorkerEvent(nowS, EventKind::diverged, m_nodes.scenarioId(worker.id)));
}

void NodeLifecycle::rejoin(Replica& worker, double nowS, Outbox& outbox)
{
    {
        const Lock lock(worker.mutex);
        worker.state = ReplicaState::rejoining;
        worker.askedPeers.clear();
    }
    askNextPeer(worker, nowS, outbox);
}

void NodeLifecycle::retryRejoin(const RejoinTicket& ticket, double nowS, Outbox& outbox)
{
    Replica& rejoiner = m_nodes.at(ticket.node);
    {
        const Lock lock(rejoiner.mutex);
        if (rejoiner.state != ReplicaState::rejoining || rejoiner.incarnation != ticket.incarnation ||
            rejoiner.pendingRestore) {
            return;
        }
    }
    askNextPeer(rejoiner, nowS, outbox);
}

void NodeLifecycle::repeatStateRequests(std::uint64_t changedHosts, double nowS, Outbox& outbox)
{
    for (const auto& node : m_nodes.replicas) {
        {
            const Lock lock(node->mutex);
            if (node->state != ReplicaState::rejoining || node->askedPeers.empty()) {
                continue;
            }
            const int asked = node->askedPeers.back();
            if (!m_nodes.at(asked).isAlive() || (changedHosts >> m_nodes.placement.host(asked) & 1U) != 0) {
                node->mayGetNoState = true;
            }
            if (!node->mayGetNoState) {
                continue;
            }
            std::vector<int> earlier = std::exchange(node->askedPeers, {});
            if (!nextPeerToAsk(*node)) {  // A peer may come back before the timeout.
                node->askedPeers = std::move(earlier);
                continue;
            }
        }
        askNextPeer(*node, nowS, outbox);
    }
}

void NodeLifecycle::askNextPeer(Replica& rejoiner, double nowS, Outbox& outbox)
{
    std::optional<int> peer;
    const double protocolTimeoutS = m_nodes.constants.timeoutS;
    const double timeoutS =
        std::max(protocolTimeoutS > 0.0 ? protocolTimeoutS : kRejoinTimeoutS,
                 m_nodes.scenario.clock == Clock::distributed ? kMinDistributedRejoinTimeoutS : 0.0);
    ReplicaContext view(m_nodes, rejoiner, nowS, outbox);
    {
        const Lock lock(rejoiner.mutex);
        if (rejoiner.state != ReplicaState::rejoining || rejoiner.pendingRestore) {
            return;  // A model has arrived meanwhile.
        }
        peer = m_nodes.exchanges && !m_skipStateRequests ? nextPeerToAsk(rejoiner) : std::nullopt;
        if (peer) {
            rejoiner.askedPeers.push_back(*peer);
            rejoiner.mayGetNoState = false;
            view.send({.to = *peer, .content = MessageContent::stateRequest, .deliveryTimeoutS = timeoutS});
        } else {  // With no peer to ask, the node continues from its own last state.
            rejoiner.state = ReplicaState::running;
            m_nodes.ledger.restore(rejoiner.weightAtCrash, rejoiner.x);
            rejoiner.protocol->handle(view, {.kind = Notice::rejoined, .weight = rejoiner.weightAtCrash});
            finishRejoin(rejoiner, view, std::nullopt);
        }
    }
    view.flush();
    if (peer) {
        m_nodes.host.scheduleRejoinTimeout({rejoiner.id, rejoiner.incarnation}, nowS + timeoutS);
    }
}

std::vector<int> NodeLifecycle::peersToAsk(int rejoiner) const
{
    const std::optional<int> server = m_nodes.server();
    if (server && rejoiner != *server) {
        return {*server};
    }
    const Neighbors peers = server ? Neighbors::allExcept(rejoiner, m_nodes.workers())
                                   : m_nodes.topologyAt(m_nodes.lastProgressS).in(rejoiner);  // Its in-neighbors.
    return {peers.begin(), peers.end()};
}

std::optional<int> NodeLifecycle::nextPeerToAsk(Replica& rejoiner)
{
    // A failed connection is detected immediately, so only peers that could reply are asked.
    const auto isIneligible = [&](int peer) {
        rejoiner.mutex.assertHeld();
        return std::ranges::count(rejoiner.askedPeers, peer) > 0 || !m_nodes.at(peer).isAlive() ||
               !m_nodes.network.connected(rejoiner.id, peer) || !m_nodes.mayAdoptFrom(rejoiner, peer) ||
               (rejoiner.keptWeight && !m_nodes.receivesFrom(peer, rejoiner.id));
    };
    std::vector<int> candidates = peersToAsk(rejoiner.id);
    std::erase_if(candidates, isIneligible);
    // Its neighbors and its own state may have been lost with its process.
    if (candidates.empty() && m_nodes.placement.transport) {
        candidates.resize(std::size_t(m_nodes.workers()));
        std::iota(candidates.begin(), candidates.end(), 0);
        std::erase_if(candidates, isIneligible);
    }
    if (candidates.empty()) {
        return std::nullopt;
    }
    return candidates[rejoiner.rejoinRandom.below(std::uint32_t(candidates.size()))];
}

void NodeLifecycle::restoreState(Replica& worker, ModelMessage& message, ReplicaContext& view)
{
    worker.state = ReplicaState::running;
    std::ranges::copy(message.values(), worker.x.begin());
    worker.protocol->handle(view, {.kind = Notice::rejoined, .message = &message, .weight = message.weight});
    if (!m_nodes.placement.isLocal(message.from)) {  // That PC knows this model, just as it knew the initial one.
        worker.privateStepsLeft = m_nodes.placement.privateSteps;
    }
    finishRejoin(worker, view, m_nodes.scenarioId(message.from));
}

void NodeLifecycle::finishRejoin(Replica& worker, ReplicaContext& view, std::optional<int> helper)
{
    if (worker.work) {
        worker.work->reset();
    }
    if (const std::optional<double> kept = std::exchange(worker.keptWeight, std::nullopt)) {
        // A node that found no peer has already got the weight of its own model back.
        const double regained = helper ? 0.0 : worker.weightAtCrash.value();
        if (const SumWeight rest(std::max(0.0, *kept - regained));
            !rest.isZero() && m_nodes.returnWeight(worker, rest, view.nowS())) {
            m_nodes.ledger.restore(rest, worker.x);
        }
    }
    view.makeRunnable();
    m_nodes.listener.onEvent(makeWorkerEvent(view.nowS(), EventKind::rejoined, m_nodes.scenarioId(worker.id), helper));
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/replica_lifecycle.h"

#include "engine/exchange/network/event_format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/workers/islands.h"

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

ActiveFaults::Change ReplicaLifecycle::apply(const Command& command, double nowS, Outbox& outbox)
{
    if (const Fault* fault = std::get_if<Fault>(&command)) {
        return injectFault(*fault, nowS, outbox);
    }
    return expire(std::get<EndFaults>(command).faultIds, nowS, outbox);
}

/// Changes the active faults with \p mutate, which also logs the change, and then updates all replicas.
/// \param revived  Replicas that rejoin even if they have diverged.
template <class Act>
ActiveFaults::Change ReplicaLifecycle::changeFaults(const Act& mutate, const std::vector<int>& revived, double nowS,
                                                    Outbox& outbox)
{
    const Lock changing(m_shared.faultChangeMutex);
    m_progress.creditSteps();
    auto next = std::make_shared<ActiveFaults>(*m_shared.activeFaults());
    ActiveFaults::Change change = mutate(*next);
    if (!change.isEmpty()) {
        m_shared.setActiveFaults(std::move(next));
    }
    syncReplicasWithFaults(revived, nowS, outbox);
    return change;
}

ActiveFaults::Change ReplicaLifecycle::injectFault(const Fault& fault, double nowS, Outbox& outbox)
{
    const auto mutate = [&](ActiveFaults& all) {
        ActiveFaults::Change change = all.apply(fault, nowS);
        m_shared.listener.onEvent(makeFaultBeginEvent(fault, nowS, change.begun.empty() ? 0 : change.begun.front()));
        return change;
    };
    return changeFaults(mutate, fault.kind == FaultKind::rejoin ? fault.workers : std::vector<int>(), nowS, outbox);
}

ActiveFaults::Change ReplicaLifecycle::expire(const std::vector<std::uint64_t>& ids, double nowS, Outbox& outbox)
{
    const auto end = [&](ActiveFaults& all) {
        ActiveFaults::Change change = all.end(ids, nowS);
        for (const std::uint64_t id : change.ended) {
            m_shared.listener.onEvent(makeFaultEndEvent(*all.find(id)));
        }
        return change;
    };
    return changeFaults(end, {}, nowS, outbox);
}

void ReplicaLifecycle::setAway(bool isAway, double nowS, Outbox& outbox)
{
    const Lock changing(m_shared.faultChangeMutex);
    m_isAway = isAway;
    if (isAway) {  // A process that joins late cannot know how its checkpoint compares with the others' models.
        for (const auto& replica : m_shared.replicas) {
            m_progress.forget(replica->id);
        }
    } else {
        m_progress.creditSteps();
    }
    // Synchronous protocols must agree on a round.
    m_skipStateRequests = !findProtocol(m_shared.scenario.protocol.id)->barrier &&
                          std::ranges::none_of(m_shared.replicas, [](const auto& each) { return each->isAlive(); });
    syncReplicasWithFaults({}, nowS, outbox);
    m_skipStateRequests = false;
}

void ReplicaLifecycle::discardModels(std::uint64_t outdatedHosts, double nowS)
{
    const Lock changing(m_shared.faultChangeMutex);
    m_shared.outdatedHosts = outdatedHosts;
    for (const auto& replica : m_shared.replicas) {
        const Lock lock(replica->mutex);
        if (!m_shared.placement.isLocal(replica->id) || !replica->isAlive()) {
            continue;
        }
        replica->keptWeight = takeDown(*replica, ReplicaState::crashed, nowS);
        replica->firstCurrentIncarnation = replica->incarnation.load();
        m_progress.forget(replica->id);
    }
}

void ReplicaLifecycle::adoptModels(double nowS, Outbox& outbox)
{
    const Lock changing(m_shared.faultChangeMutex);
    syncReplicasWithFaults({}, nowS, outbox);
}

/// Crashes the live replicas that are now down, and rejoins those that no longer are or that can now catch up.
void ReplicaLifecycle::syncReplicasWithFaults(const std::vector<int>& revived, double nowS, Outbox& outbox)
{
    const std::shared_ptr<const ActiveFaults> now = m_shared.activeFaults();
    const bool hasProbability = initialExchangeProbability(m_shared.scenario.protocol).has_value();
    for (const auto& worker : m_shared.replicas) {
        if (!m_shared.placement.isLocal(worker->id)) {
            continue;
        }
        const bool isDown = m_isAway || now->isDown(worker->id);
        {
            const Lock lock(worker->mutex);
            if (std::exchange(worker->corruption, now->corruption(worker->id)) && !worker->corruption) {
                m_shared.inform(*worker, {Notice::driftEnded}, nowS);
            }
            if (hasProbability) {
                m_shared.inform(*worker, {.kind = Notice::probabilitySet, .probability = now->probability(worker->id)},
                                nowS);
            }
            if (isDown && worker->state != ReplicaState::crashed) {
                takeDown(*worker, ReplicaState::crashed, nowS);
            }
            dropStaleModel(*worker, nowS);
        }
        const bool isRevived =
            std::find(revived.begin(), revived.end(), m_shared.scenarioId(worker->id)) != revived.end();
        if (!isDown &&
            (worker->state == ReplicaState::crashed || (worker->state == ReplicaState::diverged && isRevived))) {
            rejoin(*worker, nowS, outbox);
        }
    }
}

double ReplicaLifecycle::takeDown(Replica& worker, ReplicaState newState, double nowS)
{
    double held = 0.0;
    if (worker.state == ReplicaState::running) {
        if (const ProtocolState last = worker.protocol->state(); last.weight) {
            worker.weightAtCrash = *last.weight;
            held = last.weight->value();
            m_shared.ledger.add(*last.weight, worker.x);
            for (const Message* kept : last.conserved) {
                held += kept->weight.value();
                m_shared.ledger.add(kept->weight, kept->rawValues());
            }
        }
        m_shared.inform(worker, {Notice::crashed}, nowS);
        worker.usesSeparatePoint = false;
        worker.endWait(nowS);
        m_shared.listener.onActivity({worker.id, nowS, false});
    }
    if (worker.pendingRestore) {
        m_shared.ledger.add(worker.pendingRestore->weight, worker.pendingRestore->values());
        worker.pendingRestore.reset();
    }
    worker.keptWeight.reset();
    worker.state = newState;
    ++worker.incarnation;
    return held;
}

/// Takes a live replica down if it is behind and can reach a more trained model, so that it rejoins with that one.
void ReplicaLifecycle::dropStaleModel(Replica& worker, double nowS)
{
    if (!worker.isAlive() || !m_progress.isBehind(worker.id)) {
        return;
    }
    if (mostStepsInReach(worker, Sources::liveOrReturning) > m_progress.stepsOf(worker.id)) {
        takeDown(worker, ReplicaState::crashed, nowS);
        worker.firstCurrentIncarnation = worker.incarnation.load();
    }
}

std::uint64_t ReplicaLifecycle::mostStepsInReach(const Replica& worker, Sources sources) const
{
    const std::shared_ptr<const ActiveFaults> faults = m_shared.activeFaults();
    std::uint64_t most = m_progress.stepsOf(worker.id);
    for (const auto& peer : m_shared.replicas) {
        if (m_progress.stepsOf(peer->id) <= most) {
            continue;
        }
        const bool isSource = !faults->isDown(peer->id) && (peer->isAlive() || sources == Sources::liveOrReturning);
        const bool sendsUsableModels = faults->corruption(peer->id) != CorruptMode::nan;
        if (isSource && sendsUsableModels && m_shared.mayAdoptFrom(worker, peer->id) &&
            networkConnects(m_shared, *faults, worker.id, peer->id)) {
            most = m_progress.stepsOf(peer->id);
        }
    }
    return most;
}

bool ReplicaLifecycle::mayAdopt(const Replica& rejoiner, int peer) const
{
    return m_shared.mayAdoptFrom(rejoiner, peer) &&
           m_progress.stepsOf(peer) >= mostStepsInReach(rejoiner, Sources::live);
}

void ReplicaLifecycle::diverge(Replica& worker, double nowS)
{
    m_progress.forget(worker.id);
    takeDown(worker, ReplicaState::diverged, nowS);
    m_shared.listener.onEvent(makeWorkerEvent(nowS, EventKind::diverged, m_shared.scenarioId(worker.id)));
}

void ReplicaLifecycle::rejoin(Replica& worker, double nowS, Outbox& outbox)
{
    bool awaitsBetterPeer = false;
    {
        const Lock lock(worker.mutex);
        worker.state = ReplicaState::rejoining;
        worker.askedPeers.clear();
        awaitsBetterPeer = mostStepsInReach(worker, Sources::liveOrReturning) > mostStepsInReach(worker, Sources::live);
    }
    if (awaitsBetterPeer) {  // That peer restarts at the same time, and cannot answer yet.
        m_shared.driver.scheduleRejoinTimeout({worker.id, worker.incarnation}, nowS + kRejoinTimeoutS);
    } else {
        askNextPeer(worker, nowS, outbox);
    }
}

void ReplicaLifecycle::retryRejoin(const RejoinTicket& ticket, double nowS, Outbox& outbox)
{
    Replica& rejoiner = m_shared.at(ticket.replica);
    {
        const Lock lock(rejoiner.mutex);
        if (rejoiner.state != ReplicaState::rejoining || rejoiner.incarnation != ticket.incarnation ||
            rejoiner.pendingRestore) {
            return;
        }
    }
    askNextPeer(rejoiner, nowS, outbox);
}

void ReplicaLifecycle::repeatStateRequests(std::uint64_t changedHosts, double nowS, Outbox& outbox)
{
    for (const auto& replica : m_shared.replicas) {
        {
            const Lock lock(replica->mutex);
            if (replica->state != ReplicaState::rejoining || replica->askedPeers.empty()) {
                continue;
            }
            const int asked = replica->askedPeers.back();
            if (!m_shared.at(asked).isAlive() || (changedHosts >> m_shared.placement.host(asked) & 1U) != 0) {
                replica->mayGetNoState = true;
            }
            if (!replica->mayGetNoState) {
                continue;
            }
            std::vector<int> earlier = std::exchange(replica->askedPeers, {});
            if (!nextPeerToAsk(*replica)) {  // A peer may come back before the timeout.
                replica->askedPeers = std::move(earlier);
                continue;
            }
        }
        askNextPeer(*replica, nowS, outbox);
    }
}

void ReplicaLifecycle::askNextPeer(Replica& rejoiner, double nowS, Outbox& outbox)
{
    std::optional<int> peer;
    const double protocolTimeoutS = m_shared.timeoutS;
    const double timeoutS =
        std::max(protocolTimeoutS > 0.0 ? protocolTimeoutS : std::max(kRejoinTimeoutS, m_shared.answerS.load()),
                 m_shared.scenario.clock == Clock::distributed ? kMinDistributedRejoinTimeoutS : 0.0);
    ReplicaContext view(m_shared, rejoiner, nowS, outbox);
    {
        const Lock lock(rejoiner.mutex);
        if (rejoiner.state != ReplicaState::rejoining || rejoiner.pendingRestore) {
            return;  // A model has arrived meanwhile.
        }
        peer = m_shared.exchanges && !m_skipStateRequests ? nextPeerToAsk(rejoiner) : std::nullopt;
        if (peer) {
            rejoiner.askedPeers.push_back(*peer);
            rejoiner.mayGetNoState = false;
            view.send({.to = *peer, .content = MessageContent::stateRequest, .deliveryTimeoutS = timeoutS});
        } else {  // With no peer to ask, the replica continues from its own last state.
            m_progress.onRestart(rejoiner.id, rejoiner.id);
            rejoiner.state = ReplicaState::running;
            m_shared.ledger.restore(rejoiner.weightAtCrash, rejoiner.x);
            rejoiner.protocol->handle(view, {.kind = Notice::rejoined, .weight = rejoiner.weightAtCrash});
            finishRejoin(rejoiner, view, std::nullopt);
        }
    }
    view.flush();
    if (peer) {
        m_shared.driver.scheduleRejoinTimeout({rejoiner.id, rejoiner.incarnation}, nowS + timeoutS);
    }
}

std::vector<int> ReplicaLifecycle::peersToAsk(int rejoiner) const
{
    const std::optional<int> server = m_shared.server();
    if (server && rejoiner != *server) {
        return {*server};
    }
    const Neighbors peers = server ? Neighbors::allExcept(rejoiner, m_shared.workers())
                                   : m_shared.topologyAt(m_shared.lastProgressS).in(rejoiner);  // Its in-neighbors.
    return {peers.begin(), peers.end()};
}

std::optional<int> ReplicaLifecycle::nextPeerToAsk(Replica& rejoiner)
{
    const std::uint64_t wantedSteps = mostStepsInReach(rejoiner, Sources::live);
    const bool needsOtherModel = wantedSteps > m_progress.stepsOf(rejoiner.id);
    // A failed connection is detected immediately, so only peers that could reply are asked.
    const auto isIneligible = [&](int peer) {
        rejoiner.mutex.assertHeld();
        return !m_shared.at(peer).isAlive() || m_progress.stepsOf(peer) < wantedSteps ||
               !m_shared.network.connected(rejoiner.id, peer) || !m_shared.mayAdoptFrom(rejoiner, peer) ||
               (rejoiner.keptWeight && !m_shared.receivesFrom(peer, rejoiner.id));
    };
    const auto eligibleAmong = [&](std::vector<int> peers) {
        rejoiner.mutex.assertHeld();
        std::erase_if(peers, isIneligible);
        for (const int asked : rejoiner.askedPeers) {
            std::erase(peers, asked);
        }
        return peers;
    };
    std::vector<int> candidates = eligibleAmong(peersToAsk(rejoiner.id));
    // Its neighbors may be down too. On a real PC, its own state may also have been lost with its process.
    if (candidates.empty() && (needsOtherModel || m_shared.placement.transport)) {
        std::vector<int> workers(std::size_t(m_shared.workers()));
        std::iota(workers.begin(), workers.end(), 0);
        candidates = eligibleAmong(std::move(workers));
    }
    if (candidates.empty() && needsOtherModel && !rejoiner.askedPeers.empty()) {  // All requests or replies were lost.
        rejoiner.askedPeers.clear();
        return nextPeerToAsk(rejoiner);
    }
    if (candidates.empty()) {
        return std::nullopt;
    }
    return candidates[rejoiner.rejoinRandom.below(std::uint32_t(candidates.size()))];
}

void ReplicaLifecycle::restoreState(Replica& worker, RoutedMessage& message, ReplicaContext& view)
{
    m_progress.onRestart(worker.id, message.from);
    worker.state = ReplicaState::running;
    std::ranges::copy(message.values(), worker.x.begin());
    worker.protocol->handle(view, {.kind = Notice::rejoined, .message = &message, .weight = message.weight});
    finishRejoin(worker, view, m_shared.scenarioId(message.from));
}

void ReplicaLifecycle::finishRejoin(Replica& worker, ReplicaContext& view, std::optional<int> helper)
{
    if (worker.work) {
        worker.work->reset();
    }
    if (const std::optional<double> kept = std::exchange(worker.keptWeight, std::nullopt)) {
        // A replica that found no peer has already got the weight of its own model back.
        const double regained = helper ? 0.0 : worker.weightAtCrash.value();
        if (const SumWeight rest(std::max(0.0, *kept - regained));
            !rest.isZero() && m_shared.returnWeight(worker, rest, view.nowS())) {
            m_shared.ledger.restore(rest, worker.x);
        }
    }
    view.makeRunnable();
    m_shared.listener.onEvent(
        makeWorkerEvent(view.nowS(), EventKind::rejoined, m_shared.scenarioId(worker.id), helper));
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/replica_lifecycle.h"

#include "engine/exchange/network/event_format.h"
#include "engine/exchange/protocols/protocol_catalog.h"
#include "engine/run/workers/islands.h"
#include "engine/run/workers/rank_mask.h"

#include <algorithm>
#include <memory>
#include <numeric>
#include <utility>
#include <variant>

namespace gossip {

namespace {

constexpr double kRejoinTimeoutS = 1.0;  // Used if the protocol has no timeout.
// This is generous, because a new process has no useful state of its own.
constexpr double kMinDistributedRejoinTimeoutS = 10.0;

}  // namespace

ReplicaLifecycle::ReplicaLifecycle(GroupState& shared)
    : m_shared(shared),
      m_hasProbability(initialExchangeProbability(shared.scenario.protocol).has_value()),
      m_progress(shared)
{}

ActiveInterventions::Change ReplicaLifecycle::apply(const InterventionCommand& command, double nowS, Outbox& outbox)
{
    if (const Intervention* intervention = std::get_if<Intervention>(&command)) {
        return intervene(*intervention, nowS, outbox);
    }
    return expire(std::get<EndInterventions>(command).interventionIds, nowS, outbox);
}

/// Changes the active faults with \p mutate, which also logs the change, and then updates all replicas.
/// \param revived  Replicas that rejoin even if they have diverged.
template <class Mutate>
ActiveInterventions::Change ReplicaLifecycle::changeInterventions(const Mutate& mutate, const std::vector<int>& revived,
                                                                  double nowS, Outbox& outbox)
{
    const Lock changing(m_shared.interventionChangeMutex);
    m_progress.creditSteps();
    auto next = std::make_shared<ActiveInterventions>(*m_shared.activeInterventions());
    ActiveInterventions::Change change = mutate(*next);
    if (!change.isEmpty()) {
        m_shared.setActiveInterventions(std::move(next));
    }
    // This is needed even if no fault has changed, because divergence is not a fault and reviving a replica ends none.
    syncReplicasWithInterventions(revived, nowS, outbox);
    return change;
}

ActiveInterventions::Change ReplicaLifecycle::intervene(const Intervention& intervention, double nowS, Outbox& outbox)
{
    const auto mutate = [&](ActiveInterventions& all) {
        ActiveInterventions::Change change = all.apply(intervention, nowS);
        const std::uint64_t id = change.begun.empty() ? 0 : change.begun.front();
        m_shared.listener.onEvent(makeInterventionBeginEvent(intervention, nowS, id));
        return change;
    };
    std::vector<int> revived;
    if (intervention.kind == InterventionKind::rejoin) {
        revived = intervention.workers;
    }
    return changeInterventions(mutate, revived, nowS, outbox);
}

ActiveInterventions::Change ReplicaLifecycle::expire(const std::vector<std::uint64_t>& ids, double nowS, Outbox& outbox)
{
    const auto end = [&](ActiveInterventions& all) {
        ActiveInterventions::Change change = all.end(ids, nowS);
        for (const std::uint64_t id : change.ended) {
            m_shared.listener.onEvent(makeInterventionEndEvent(*all.find(id)));
            if (all.find(id)->intervention.kind == InterventionKind::dropout) {
                discardModelsAfter(*all.find(id), all);
            }
        }
        return change;
    };
    return changeInterventions(end, {}, nowS, outbox);
}

void ReplicaLifecycle::restoreInterventions(std::vector<InterventionInstance> instances, double nowS)
{
    const Lock changing(m_shared.interventionChangeMutex);
    auto active = std::make_shared<ActiveInterventions>(*m_shared.activeInterventions());
    active->restore(std::move(instances));
    m_shared.setActiveInterventions(std::move(active));
    Outbox unused;  // All replicas are running, so none asks for a model.
    syncReplicasWithInterventions({}, nowS, unused);
}

void ReplicaLifecycle::setAway(bool isAway, double nowS, Outbox& outbox)
{
    const Lock changing(m_shared.interventionChangeMutex);
    m_isAway = isAway;
    if (isAway) {  // A process that joins late cannot know how its checkpoint compares with the others' models.
        for (const auto& replica : m_shared.replicas) {
            m_progress.forget(replica->id);
        }
    } else {
        m_progress.creditSteps();
    }
    // If no replica is alive, each keeps its own state, except in synchronous protocols, which must agree on a round.
    const bool isSynchronous = findProtocol(m_shared.scenario.protocol.id)->barrier;
    const bool isAnyAlive = std::ranges::any_of(m_shared.replicas, [](const auto& each) { return each->isAlive(); });
    m_skipStateRequests = !isSynchronous && !isAnyAlive;
    syncReplicasWithInterventions({}, nowS, outbox);
    m_skipStateRequests = false;
}

void ReplicaLifecycle::discardModels(std::uint64_t outdatedRanks, double nowS)
{
    const Lock changing(m_shared.interventionChangeMutex);
    m_shared.outdatedRanks = outdatedRanks;
    for (const auto& replica : m_shared.replicas) {
        const Lock lock(replica->mutex);
        if (!m_shared.placement.isLocal(replica->id) || !replica->isAlive()) {
            continue;
        }
        discardModel(*replica, nowS);
        replica->firstCurrentIncarnation = replica->incarnation.load();
    }
}

void ReplicaLifecycle::discardModel(Replica& replica, double nowS)
{
    replica.keptWeight = takeDown(replica, ReplicaState::crashed, nowS);
    replica.upToDateUntilS.reset();
    m_progress.forget(replica.id);
}

/// Does what real PCs do when a minority returns that had been given up; see remote::OutageRecovery. The numbers of
/// workers on both sides stand for their steps.
void ReplicaLifecycle::discardModelsAfter(const InterventionInstance& dropout, const ActiveInterventions& others)
{
    const std::vector<int>& returning = dropout.intervention.workers;
    const bool wasGivenUp = dropout.endedS > dropout.silence.givenUpS();
    // Workers that wait for each other indefinitely cannot get ahead.
    const bool canGetAhead = m_shared.scenario.workload == Workload::training && m_shared.timeout.seconds() > 0.0 &&
                             m_shared.doesAnyWorkerExchange(others);
    if (!wasGivenUp || !canGetAhead) {
        return;
    }
    int ours = 0;
    int theirs = 0;
    for (const auto& worker : m_shared.workerReplicas()) {
        if (worker->isAlive() && !others.isInDropout(worker->id)) {
            ++(std::ranges::contains(returning, worker->id) ? ours : theirs);
        }
    }
    if (theirs <= kClearlyMoreSteps * ours) {
        return;
    }
    for (const int id : returning) {
        Replica& replica = m_shared.at(id == kServerReplica ? m_shared.workers() : id);
        const Lock lock(replica.mutex);
        if (m_shared.placement.isLocal(replica.id) && replica.isAlive() && !others.isInDropout(id)) {
            discardModel(replica, dropout.endedS);
        }
    }
}

void ReplicaLifecycle::adoptModels(double nowS, Outbox& outbox)
{
    const Lock changing(m_shared.interventionChangeMutex);
    syncReplicasWithInterventions({}, nowS, outbox);
}

/// Crashes the live replicas that are now down, and rejoins those that no longer are or that can now catch up.
void ReplicaLifecycle::syncReplicasWithInterventions(const std::vector<int>& revived, double nowS, Outbox& outbox)
{
    const std::shared_ptr<const ActiveInterventions> interventions = m_shared.activeInterventions();
    for (const auto& worker : m_shared.replicas) {
        if (!m_shared.placement.isLocal(worker->id)) {
            continue;
        }
        const bool isDown = m_isAway || interventions->isDown(worker->id);
        {
            const Lock lock(worker->mutex);
            applyInterventionsTo(*worker, *interventions, nowS);
            if (isDown && worker->state != ReplicaState::crashed) {
                takeDown(*worker, ReplicaState::crashed, nowS);
            }
            dropStaleModel(*worker, nowS);
        }
        const bool isRevived = std::ranges::find(revived, m_shared.scenarioId(worker->id)) != revived.end();
        // The state `crashed` also covers the replicas that dropStaleModel(), discardModels() or setAway() has stopped.
        // No fault keeps a diverged replica down, so without isRevived any change of faults would restart it.
        const bool wantsToRejoin =
            worker->state == ReplicaState::crashed || (worker->state == ReplicaState::diverged && isRevived);
        if (!isDown && wantsToRejoin) {
            rejoin(*worker, nowS, outbox);
        }
    }
}

/// Updates the replica's corruption and exchange probability, and informs its protocol.
void ReplicaLifecycle::applyInterventionsTo(Replica& worker, const ActiveInterventions& interventions, double nowS)
{
    const bool wasCorrupt = worker.corruption.has_value();
    worker.corruption = interventions.corruption(worker.id);
    if (wasCorrupt && !worker.corruption) {
        m_shared.inform(worker, {Notice::driftEnded}, nowS);
    }
    if (m_hasProbability) {
        m_shared.inform(worker, {.kind = Notice::probabilitySet, .probability = interventions.probability(worker.id)},
                        nowS);
    }
}

double ReplicaLifecycle::takeDown(Replica& worker, ReplicaState newState, double nowS)
{
    double held = 0.0;
    // A rejoining or diverged replica can crash too, but its weight entered the ledger when it first went down.
    if (worker.state == ReplicaState::running) {
        const ProtocolState last = worker.protocol->state();
        if (last.weight) {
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
        worker.downSinceS = nowS;
        const bool isUpToDate = newState != ReplicaState::diverged && !m_progress.isBehind(worker.id);
        worker.upToDateUntilS = isUpToDate ? std::optional(nowS) : std::nullopt;
        m_shared.listener.onActivity({worker.id, nowS, Activity::Kind::down});
    }
    if (worker.pendingRestore) {
        m_shared.ledger.add(worker.pendingRestore->weight, worker.pendingRestore->values());
        worker.pendingRestore.reset();
    }
    // A crash during the replacement of a discarded model is an ordinary crash, so the kept weight stays in the ledger.
    worker.keptWeight.reset();
    worker.state = newState;
    ++worker.incarnation;
    ++m_shared.changeCount;
    return held;
}

/// Takes a live replica down if it is behind and can reach a more trained model, so that it rejoins with that one.
void ReplicaLifecycle::dropStaleModel(Replica& worker, double nowS)
{
    if (!worker.isAlive() || !m_progress.isBehind(worker.id)) {
        return;
    }
    // Returning peers count, because this check runs only in syncReplicasWithInterventions(), and is not repeated when
    // such a peer completes its rejoin.
    if (mostStepsInReach(worker, Sources::liveOrReturning) > m_progress.stepsOf(worker.id)) {
        takeDown(worker, ReplicaState::crashed, nowS);
        // Messages that are still on their way carry the stale model too. This makes their receivers refuse them; see
        // MessageRouter::isOutdated().
        worker.firstCurrentIncarnation = worker.incarnation.load();
    }
}

std::uint64_t ReplicaLifecycle::mostStepsInReach(const Replica& worker, Sources sources) const
{
    const std::shared_ptr<const ActiveInterventions> interventions = m_shared.activeInterventions();
    std::uint64_t most = m_progress.stepsOf(worker.id);
    for (const auto& peer : m_shared.replicas) {
        if (m_progress.stepsOf(peer->id) <= most) {
            continue;
        }
        const bool isSource =
            !interventions->isDown(peer->id) && (peer->isAlive() || sources == Sources::liveOrReturning);
        // Receivers reject non-finite values, so a rejoiner that insisted on such a peer's model would ask forever.
        const bool sendsUsableModels = interventions->corruption(peer->id) != CorruptMode::nan;
        if (isSource && sendsUsableModels && m_shared.mayAdoptFrom(worker, peer->id) &&
            networkConnects(m_shared, *interventions, worker.id, peer->id)) {
            most = m_progress.stepsOf(peer->id);
        }
    }
    return most;
}

bool ReplicaLifecycle::mayAdopt(const Replica& rejoiner, int peer) const
{
    // Only live peers set the standard, as in nextPeerToAsk(). Otherwise the rejoiner could refuse the very reply that
    // it has asked for.
    return m_shared.mayAdoptFrom(rejoiner, peer) &&
           m_progress.stepsOf(peer) >= mostStepsInReach(rejoiner, Sources::live);
}

void ReplicaLifecycle::diverge(Replica& worker, double nowS)
{
    m_progress.forget(worker.id);
    takeDown(worker, ReplicaState::diverged, nowS);
    m_shared.listener.onEvent(makeWorkerEvent(nowS, EventKind::diverged, m_shared.scenarioId(worker.id)));
}

/// Starts the rejoin of a replica that is down.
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

void ReplicaLifecycle::repeatStateRequests(std::uint64_t changedRanks, double nowS, Outbox& outbox)
{
    for (const auto& replica : m_shared.replicas) {
        if (prepareToAskAgain(*replica, changedRanks)) {
            askNextPeer(*replica, nowS, outbox);
        }
    }
}

/// Returns true if the replica's latest state request may get no reply and a peer is available. In that case, it also
/// forgets which peers have been asked.
bool ReplicaLifecycle::prepareToAskAgain(Replica& replica, std::uint64_t changedRanks)
{
    const Lock lock(replica.mutex);
    if (replica.state != ReplicaState::rejoining || replica.askedPeers.empty()) {
        return false;
    }
    const int asked = replica.askedPeers.back();
    if (!m_shared.at(asked).isAlive() || hasRank(changedRanks, m_shared.placement.rank(asked))) {
        replica.mustRepeatStateRequest = true;
    }
    if (!replica.mustRepeatStateRequest) {
        return false;
    }
    std::vector<int> earlier = std::exchange(replica.askedPeers, {});
    if (!nextPeerToAsk(replica)) {  // A peer may come back before the timeout.
        replica.askedPeers = std::move(earlier);
        return false;
    }
    return true;
}

double ReplicaLifecycle::stateRequestTimeoutS() const
{
    double timeoutS = m_shared.scenario.protocol.timeoutS.value_or(0.0);
    if (timeoutS <= 0.0) {  // A peer answers at once, so its step time does not matter.
        timeoutS = std::max(kRejoinTimeoutS, m_shared.timeout.answerS());
    }
    if (m_shared.scenario.clock == Clock::distributed) {
        timeoutS = std::max(timeoutS, kMinDistributedRejoinTimeoutS);
    }
    return timeoutS;
}

/// Sends a state request to the next peer. If there is none, the replica continues from its own last state.
void ReplicaLifecycle::askNextPeer(Replica& rejoiner, double nowS, Outbox& outbox)
{
    std::optional<int> peer;
    const double timeoutS = stateRequestTimeoutS();
    ReplicaContext context(m_shared, rejoiner, nowS, outbox);
    {
        const Lock lock(rejoiner.mutex);
        if (rejoiner.state != ReplicaState::rejoining || rejoiner.pendingRestore) {
            return;  // A model has arrived meanwhile.
        }
        if (m_shared.exchanges && !m_skipStateRequests) {
            peer = nextPeerToAsk(rejoiner);
        }
        if (peer) {
            rejoiner.askedPeers.push_back(*peer);
            rejoiner.mustRepeatStateRequest = false;
            context.send({.to = *peer, .content = MessageContent::stateRequest, .deliveryTimeoutS = timeoutS});
        } else {
            restartFromOwnState(rejoiner, context);
        }
    }
    context.flush();
    if (peer) {
        m_shared.driver.scheduleRejoinTimeout({rejoiner.id, rejoiner.incarnation}, nowS + timeoutS);
    }
}

void ReplicaLifecycle::restartFromOwnState(Replica& rejoiner, ReplicaContext& context)
{
    m_progress.onRestart(rejoiner.id, rejoiner.id);
    rejoiner.state = ReplicaState::running;
    m_shared.ledger.restore(rejoiner.weightAtCrash, rejoiner.x);
    rejoiner.protocol->handle(context, {.kind = Notice::rejoined, .weight = rejoiner.weightAtCrash});
    finishRejoin(rejoiner, context, std::nullopt);
}

/// Returns the replicas from which \p rejoiner normally receives models.
std::vector<int> ReplicaLifecycle::peersToAsk(int rejoiner) const
{
    const std::optional<int> server = m_shared.server();
    if (server && rejoiner != *server) {
        return {*server};
    }
    if (server) {
        const Neighbors others = Neighbors::allExcept(rejoiner, m_shared.workers());
        return {others.begin(), others.end()};
    }
    const Neighbors inNeighbors = m_shared.topologyAt(m_shared.lastProgressS).in(rejoiner);
    return {inNeighbors.begin(), inNeighbors.end()};
}

/// Returns true if \p peer has not been asked yet, has a good enough model, and could reply. A failed connection is
/// detected immediately, so a peer that cannot reply is never asked.
bool ReplicaLifecycle::isWorthAsking(const Replica& rejoiner, int peer, std::uint64_t wantedSteps) const
{
    if (!m_shared.at(peer).isAlive() || m_progress.stepsOf(peer) < wantedSteps) {
        return false;
    }
    if (!m_shared.network.connected(rejoiner.id, peer) || !m_shared.mayAdoptFrom(rejoiner, peer)) {
        return false;
    }
    // A kept weight means that this rejoin follows a real outage; see discardModels(). The peer's node may not be
    // receiving from this one yet, and would then miss the request.
    if (rejoiner.keptWeight && !m_shared.receivesFrom(peer, rejoiner.id)) {
        return false;
    }
    return std::ranges::find(rejoiner.askedPeers, peer) == rejoiner.askedPeers.end();
}

/// Draws a random peer among those worth asking, or returns nullopt if there is none.
std::optional<int> ReplicaLifecycle::nextPeerToAsk(Replica& rejoiner)
{
    const std::uint64_t wantedSteps = mostStepsInReach(rejoiner, Sources::live);
    const bool needsOtherModel = wantedSteps > m_progress.stepsOf(rejoiner.id);
    const auto eligibleAmong = [&](const std::vector<int>& peers) {
        rejoiner.mutex.assertHeld();
        std::vector<int> eligible;
        for (const int peer : peers) {
            if (isWorthAsking(rejoiner, peer, wantedSteps)) {
                eligible.push_back(peer);
            }
        }
        return eligible;
    };
    std::vector<int> candidates = eligibleAmong(peersToAsk(rejoiner.id));
    // Its neighbors may be down too. On a real node, its own state may also have been lost with its process.
    if (candidates.empty() && (needsOtherModel || m_shared.placement.transport)) {
        std::vector<int> workers(std::size_t(m_shared.workers()));
        std::iota(workers.begin(), workers.end(), 0);
        candidates = eligibleAmong(workers);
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

void ReplicaLifecycle::restoreState(Replica& worker, RoutedMessage& message, ReplicaContext& context)
{
    m_progress.onRestart(worker.id, message.from);
    worker.state = ReplicaState::running;
    std::ranges::copy(message.values(), worker.x.begin());
    if (worker.average) {
        worker.average->clear();
    }
    worker.protocol->handle(context, {.kind = Notice::rejoined, .message = &message, .weight = message.weight});
    finishRejoin(worker, context, m_shared.scenarioId(message.from));
}

void ReplicaLifecycle::finishRejoin(Replica& worker, ReplicaContext& context, std::optional<int> source)
{
    if (worker.work) {
        worker.work->reset();
    }
    if (const std::optional<double> kept = std::exchange(worker.keptWeight, std::nullopt)) {
        // A replica that found no peer has already got the weight of its own model back.
        const double regained = source ? 0.0 : worker.weightAtCrash.value();
        const SumWeight rest(std::max(0.0, *kept - regained));
        if (!rest.isZero() && m_shared.returnWeight(worker, rest, context.nowS())) {
            m_shared.ledger.restore(rest, worker.x);
        }
    }
    ++m_shared.changeCount;
    context.makeRunnable();
    m_shared.listener.onEvent(
        makeWorkerEvent(context.nowS(), EventKind::rejoined, m_shared.scenarioId(worker.id), source));
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/worker_group.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/interventions/intervention_state.h"
#include "engine/exchange/network/event_format.h"

#include <cassert>
#include <cmath>
#include <memory>
#include <ranges>
#include <string>
#include <utility>

namespace gossip {

WorkerGroup::WorkerGroup(const GroupSetup& setup, GroupDriver& driver)
    : GroupView(setup, driver),
      m_router(m_shared),
      m_lifecycle(m_shared),
      m_presence(m_shared)
{}

bool WorkerGroup::isRunnable(int worker) const
{
    const Replica& replica = m_shared.at(worker);
    return replica.work && replica.isAlive() && !replica.suspended && m_shared.steps.isTicketLeft();
}

bool WorkerGroup::isCurrent(const StepTicket& ticket) const
{
    const Replica& replica = m_shared.at(ticket.worker);
    return replica.isAlive() && replica.incarnation == ticket.incarnation;
}

// A step is beginStep(), computeStep() and finishStep(). They use these terms:
// - ReplicaContext is the Worker that a protocol's hooks receive.
// - A worker's incarnation counts its crashes, so a ticket from before a crash no longer matches.
std::optional<StepTicket> WorkerGroup::beginStep(int id, double nowS, Outbox& outbox)
{
    assert(id >= 0);
    assert(id < m_shared.workers());
    Replica& worker = m_shared.at(id);
    ReplicaContext context(m_shared, worker, nowS, outbox);
    std::uint64_t incarnation = 0;
    {
        const Lock lock(worker.mutex);
        if (!worker.isAlive() || worker.suspended) {
            return std::nullopt;
        }
        if (!m_shared.steps.start()) {
            return std::nullopt;
        }
        Protocol& protocol = *worker.protocol;
        context.callAndReportMix([&] { protocol.beforeStep(context); });
        const WorkerSet* present = protocol.presentWorkers();
        const bool hasAverage = worker.average && !worker.average->model().empty();
        const std::span<const float> model = hasAverage ? worker.average->model() : worker.x;
        worker.work->prepareStep(
            {.step = worker.steps.load(),
             .epoch = m_shared.epochsDone(),
             .flipsLabels = worker.corruption == CorruptMode::labelFlip,
             .timeS = nowS,
             .classRatios = m_presence.classRatiosOf(id, nowS, present),
             .model = m_presence.adjusts() && present == nullptr ? model : std::span<const float>()});
        worker.gradientPoint = worker.usesSeparatePoint ? worker.separatePoint : worker.x;
        worker.usesSeparatePoint = false;
        worker.stepping = true;
        incarnation = worker.incarnation;
    }
    context.flush();
    return StepTicket{id, incarnation};
}

float WorkerGroup::computeStep(const StepTicket& ticket, nn::ExecutionSlot* slot)
{
    Replica& worker = m_shared.at(ticket.worker);
    return worker.work->compute(worker.gradientPoint, slot);
}

bool WorkerGroup::finishStep(const StepTicket& ticket, float loss, double nowS, Outbox& outbox)
{
    Replica& worker = m_shared.at(ticket.worker);
    ReplicaContext context(m_shared, worker, nowS, outbox);
    bool stepped = false;
    {
        const Lock lock(worker.mutex);
        worker.stepping = false;
        const bool isSameIncarnation = worker.isAlive() && worker.incarnation == ticket.incarnation;
        stepped = isSameIncarnation && applyUpdate(worker, loss);
        if (stepped) {
            completeStep(worker, loss, context);
        } else {
            m_shared.steps.drop();  // Another worker may make up for the dropped step.
            if (isSameIncarnation) {
                worker.newestLoss = loss;
                m_lifecycle.diverge(worker, nowS);
            } else if (worker.pendingRestore) {
                // The worker crashed during this step, and a peer's model has had to wait until the step stopped
                // reading x.
                m_lifecycle.restoreState(worker, *worker.pendingRestore, context);
                worker.pendingRestore.reset();
            }
        }
    }
    context.flush();
    return stepped;
}

/// Applies the computed update to the worker's parameters. Returns false if the worker has diverged.
bool WorkerGroup::applyUpdate(Replica& worker, float loss)
{
    if (!std::isfinite(loss)) {
        return false;
    }
    worker.work->apply(worker.x);
    // A finite loss proves nothing about a network's parameters, because ReLU and max pooling swallow NaN.
    return !m_shared.work->hasData() || allFinite(worker.x);
}

/// Counts a successful step and lets the protocol send.
void WorkerGroup::completeStep(Replica& worker, float loss, ReplicaContext& context)
{
    worker.newestLoss = loss;
    worker.statistics.lossSum += double(loss);
    ++worker.statistics.lossCount;
    worker.steps.store(worker.steps.load() + 1, std::memory_order_release);  // This is the only writer.
    m_shared.steps.end();
    m_shared.lastProgressS.store(context.nowS(), std::memory_order_relaxed);
    Protocol& protocol = *worker.protocol;
    context.callAndReportMix([&] { protocol.afterStep(context); });
    // Some protocols take the optimizer's update back in afterStep(), so x is the worker's model only now.
    if (worker.average && !protocol.averagesOnlySharedModels(context.run())) {
        const double exchangeRate = protocol.state().probability.value_or(m_shared.exchangeRate);
        worker.average->addOwnModel(worker.x, exchangeRate);
    }
    if (!worker.suspended) {
        m_shared.listener.onActivity({worker.id, context.nowS(), Activity::Kind::working});
    }
}

void WorkerGroup::deliver(RoutedMessage&& message, double nowS, Outbox& outbox)
{
    if (!m_shared.placement.isLocal(message.to)) {
        m_shared.placement.transport->send(std::move(message));
    } else if (!receive(message, nowS, outbox)) {
        m_router.trace(message, MessageStatus::lost, nowS);
        m_router.onLost(std::move(message), nowS);
    }
}

bool WorkerGroup::isValidMessage(const RoutedMessage& message) const
{
    const Replica& receiver = m_shared.at(message.to);
    const Lock lock(receiver.mutex);
    if (!m_shared.placement.isLocal(message.to)) {
        return false;
    }
    if (message.content == MessageContent::stateRequest) {
        return !message.parameters;
    }
    return receiver.protocol->accepts(message, m_shared.work->parameterCount());
}

bool WorkerGroup::receive(RoutedMessage& message, double nowS, Outbox& outbox)
{
    Replica& worker = m_shared.at(message.to);
    ReplicaContext context(m_shared, worker, nowS, outbox);
    bool arrives = false;
    {
        const Lock lock(worker.mutex);
        arrives = canAccept(worker, message) && !m_router.isOutdated(message) && passNetwork(message);
        if (arrives) {
            m_shared.lastProgressS.store(nowS, std::memory_order_relaxed);
            handleMessage(worker, std::move(message), context);
        }
    }
    context.flush();
    return arrives;
}

/// Returns true if \p receiver can use \p message in its current state.
bool WorkerGroup::canAccept(const Replica& receiver, const RoutedMessage& message) const
{
    if (receiver.state == ReplicaState::rejoining) {
        // A reply to a state request is an ordinary model message, so any good enough model ends the rejoin, even one
        // that was not asked for. Other contents cannot replace the parameters.
        return message.content == MessageContent::model && m_lifecycle.mayAdopt(receiver, message.from);
    }
    if (!receiver.isAlive()) {
        return false;
    }
    return message.content != MessageContent::stateRequest || maySendState(receiver, message.from);
}

/// Returns false if a partition stops \p message. Otherwise counts it as delivered, if its sender is local: a message
/// is counted only in its sender's process.
bool WorkerGroup::passNetwork(const RoutedMessage& message)
{
    if (m_shared.placement.isLocal(message.from)) {
        return m_shared.network.deliver(message.from, message.to);
    }
    return m_shared.network.connected(message.from, message.to);
}

/// Limits the replies to another node, which might only pretend to rejoin. Unlimited replies could fill the memory.
bool WorkerGroup::maySendState(const Replica& worker, int rejoiner) const
{
    const Placement& placement = m_shared.placement;
    return placement.isLocal(rejoiner) || placement.transport->queuedCount(worker.id) <= workers();
}

void WorkerGroup::handleMessage(Replica& worker, RoutedMessage&& message, ReplicaContext& context)
{
    const bool finite = allFinite(message.values());
    m_router.trace(message, finite ? MessageStatus::delivered : MessageStatus::rejected, context.nowS());
    if (!finite) {
        reject(worker, std::move(message), context);
    } else if (message.content == MessageContent::stateRequest) {
        worker.protocol->sendState(context, message.from);
    } else if (worker.state == ReplicaState::running) {
        // A stale sender may be unable to catch up, because the link works in one direction only. Without its weight,
        // its model does not pull the receiver back.
        if (m_lifecycle.progress().isStaleFor(message.from, worker.id)) {
            m_shared.ledger.add(std::exchange(message.weight, SumWeight()), message.values());
        }
        Protocol& protocol = *worker.protocol;
        context.callAndReportMix([&] { protocol.receive(context, std::move(message)); });
    } else if (worker.pendingRestore) {  // Only the first reply is used; a second one is lost along with its weight.
        m_shared.ledger.add(message.weight, message.values());
    } else if (worker.stepping) {  // A dropped step is still reading x.
        worker.pendingRestore = std::move(message);
    } else {
        m_lifecycle.restoreState(worker, message, context);
    }
}

void WorkerGroup::reject(Replica& receiver, RoutedMessage&& message, ReplicaContext& context)
{
    m_router.recordLoss(message);
    ++m_shared.rejected;
    const bool isFirstFromSender = receiver.rejectedFrom.insert(message.from).second;
    if (isFirstFromSender) {
        m_shared.listener.onEvent(makeWorkerEvent(context.nowS(), EventKind::rejected, m_shared.scenarioId(receiver.id),
                                                  m_shared.scenarioId(message.from)));
    }
    if (receiver.state == ReplicaState::running) {
        receiver.protocol->handle(context, {Notice::rejected, &message});
    }
}

/// In real time, a peer can turn out to be slow while \p worker waits for it. Returns true if the timer \p token has
/// been set again because the timeout has grown since.
bool WorkerGroup::extendTimeout(Replica& worker, std::uint32_t token, ReplicaContext& context) const
{
    auto& [timeoutToken, timeoutS] = worker.runningTimeout;
    const bool isAwaited = worker.suspended && token == timeoutToken;
    if (m_shared.scenario.clock == Clock::simulated || !isAwaited || context.timeoutS() <= timeoutS) {
        return false;
    }
    context.startTimer(context.timeoutS() - std::exchange(timeoutS, context.timeoutS()), token);
    return true;
}

void WorkerGroup::fireTimer(const TimerTicket& ticket, double nowS, Outbox& outbox)
{
    Replica& worker = m_shared.at(ticket.replica);
    ReplicaContext context(m_shared, worker, nowS, outbox);
    {
        const Lock lock(worker.mutex);
        if (worker.state == ReplicaState::running && worker.incarnation == ticket.incarnation &&
            !extendTimeout(worker, ticket.token, context)) {
            worker.protocol->handle(context, {.kind = Notice::timer, .token = ticket.token});
        }
    }
    context.flush();
}

void WorkerGroup::resumeAt(const ResumePoint& point)
{
    m_shared.steps.addRemote(point.steps);
    m_shared.lastProgressS = point.nowS;
    for (const auto& [replica, saved] : std::views::zip(m_shared.replicas, point.replicas)) {
        const Lock lock(replica->mutex);
        replica->steps = saved.steps;
        replica->waitedS = saved.waitedS;
        replica->x = saved.model;
        replica->average = saved.average;
    }
    for (const ExchangeRow& link : point.traffic) {
        m_shared.network.add(link);
    }
    beginInterval(point.nowS);
    m_lifecycle.restoreInterventions(point.interventions, point.nowS);
}

void WorkerGroup::serialize(Archive& archive)
{
    const auto replicas = int(m_shared.replicas.size());
    archive.setArrayPool(m_shared.arrays);
    archive.setReplicaCount(replicas);
    archive.setHeaderTypes(m_shared.headerTypes);
    archive.section("group");
    // Loading fails unless the checkpoint has the same number of replicas and of parameters.
    for (const std::size_t expected : {m_shared.replicas.size(), m_shared.work->parameterCount()}) {
        std::size_t stored = expected;
        archive.bounded(stored, expected, expected);
    }
    archive(m_shared.steps, m_router, m_shared.rejected, m_shared.lostExchangeReplies);
    double lastProgressS = m_shared.lastProgressS;
    archive.anyNumber(lastProgressS);
    serializeInterval(archive);
    archive(m_shared.ledger, m_shared.network);
    archive.section("interventions");
    std::vector<InterventionInstance> interventions = m_shared.activeInterventions()->all();
    serializeInterventionInstances(archive, interventions, replicas, server().has_value());
    if (archive.isLoading()) {
        m_shared.lastProgressS = lastProgressS;
        auto active = std::make_shared<ActiveInterventions>(m_shared.scenario, server().has_value());
        active->restore(std::move(interventions));
        m_shared.setActiveInterventions(std::move(active));
    }
    for (const auto& replica : m_shared.replicas) {
        archive.section("worker " + std::to_string(replica->id));
        if (m_shared.placement.isLocal(replica->id)) {
            replica->serialize(archive);
        } else {
            archive(replica->steps);
        }
    }

    archive(m_lifecycle, m_shared.lostToPartitions, m_shared.lostToDropouts, m_shared.lostToCrashes,
            m_shared.lostAtRandom);
    for (const auto& replica : m_shared.replicas) {
        const Lock lock(replica->mutex);
        archive(replica->firstCurrentIncarnation, replica->sendAttempts.all, replica->sendAttempts.blocked);
        archive.optional(replica->keptWeight, [&](double& weight) { archive.bounded(weight, 0.0, kMaxTimeS); });
    }
}

}  // namespace gossip

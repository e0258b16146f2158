// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/workers/replica_context.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/network/compression.h"
#include "engine/exchange/network/event_format.h"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <limits>

namespace gossip {

namespace {

/// Returns true unless \p a and \p b have given each other up. They notice a partition at once. Retransmissions bridge
/// a brief cut, so only one that has outlasted the timeout counts.
bool areInTouch(const ActiveInterventions& interventions, int a, int b, double nowS, double timeoutS)
{
    return !interventions.isPartitionedBetween(a, b) && nowS < interventions.silenceBetween(a, b).givenUpS() &&
           (timeoutS <= 0.0 || nowS < interventions.cutSinceS(a, b) + timeoutS);
}

/// Corrupts the values that a Byzantine worker sends.
void corrupt(std::span<float> x, CorruptMode mode, RandomStream& noise)
{
    constexpr float kScale = 10.0F;
    switch (mode) {
    case CorruptMode::nan:
        std::ranges::fill(x, std::numeric_limits<float>::quiet_NaN());
        break;
    case CorruptMode::noise: {
        // The noise is as large as the values themselves, so the attack has the same relative strength for any model.
        const double rms = std::sqrt(squaredNorm(x) / double(x.size()));
        for (float& value : x) {
            value += float(rms * noise.normal());
        }
        break;
    }
    case CorruptMode::signFlip:
        for (float& value : x) {
            value = -value;
        }
        break;
    case CorruptMode::scale:
        for (float& value : x) {
            value = kScale * value;
        }
        break;
    case CorruptMode::labelFlip:
        break;  // The worker sends its model unchanged; its training labels are wrong.
    }
}

}  // namespace

void ReplicaContext::require(bool condition, const char* violation) const
{
    if (!condition) {
        std::fprintf(stderr, "Protocol \"%s\" on replica %d %s.\n", m_shared.scenario.protocol.id.c_str(), id(),
                     violation);
        std::abort();
    }
}

void ReplicaContext::requireReplica(int replica) const
{
    require(replica >= 0 && std::size_t(replica) < m_shared.replicas.size(), "named a replica that does not exist");
}

Compression ReplicaContext::compressionOf(const OutgoingMessage& outgoing) const
{
    return outgoing.exact ? Compression::none : m_shared.scenario.network.compression;
}

std::size_t ReplicaContext::payloadSize(const OutgoingMessage& outgoing) const
{
    if (outgoing.bytes) {
        return run().chargedBytes(*outgoing.bytes);
    }
    std::size_t bytes = wireBytes(outgoing.values.size(), compressionOf(outgoing));
    if (outgoing.code) {
        bytes += outgoing.code->size();
    }
    bytes = run().chargedBytes(bytes);
    if (!outgoing.weight.isZero()) {
        bytes += kWeightBytes;
    }
    return bytes;
}

RunningAverage* ReplicaContext::runningAverage()
{
    m_replica.mutex.assertHeld();
    return m_replica.average ? &*m_replica.average : nullptr;
}

bool ReplicaContext::canReach(int replica) const
{
    requireReplica(replica);
    return m_shared.at(replica).isAlive() &&
           areInTouch(*m_shared.activeInterventions(), id(), replica, nowS(), timeoutS());
}

bool ReplicaContext::hasFallenSilent(int replica) const
{
    requireReplica(replica);
    return m_shared.hasDropouts.load(std::memory_order_relaxed) &&
           nowS() >= m_shared.activeInterventions()->silenceBetween(id(), replica).givenUpS();
}

std::optional<double> ReplicaContext::goodbyeS(int replica) const
{
    requireReplica(replica);
    if (const double leftS = m_shared.at(replica).leftS; std::isfinite(leftS)) {
        return leftS;
    }
    const std::shared_ptr<const ActiveInterventions> faults = m_shared.activeInterventions();
    const bool couldHear = faults->canDeliver(replica, id()) && !faults->silenceBetween(replica, id()).exists();
    return couldHear ? faults->switchedOffS(replica) : std::nullopt;
}

WorkerSet ReplicaContext::mutuallyReachableWorkers() const
{
    const std::shared_ptr<const ActiveInterventions> interventions = m_shared.activeInterventions();
    if (!interventions->hasCutBetweenPair()) {
        return reachableWorkers(*this);
    }
    // Each worker joins the first group of which it reaches everybody, so that all find the same groups.
    std::vector<std::vector<int>> groups;
    std::size_t own = 0;
    for (int worker = 0; worker < workers(); ++worker) {
        if (worker != id() && !m_shared.at(worker).isAlive()) {
            continue;
        }
        const auto isReached = [&](int other) { return areInTouch(*interventions, worker, other, nowS(), timeoutS()); };
        auto group =
            std::ranges::find_if(groups, [&](const auto& each) { return std::ranges::all_of(each, isReached); });
        if (group == groups.end()) {
            group = groups.emplace(group);
        }
        group->push_back(worker);
        own = worker == id() ? std::size_t(group - groups.begin()) : own;
    }
    WorkerSet members;
    for (const int worker : groups[own]) {
        members.insert(worker);
    }
    return members;
}

bool ReplicaContext::linkIsFree(std::size_t receivers) const
{
    return hasRoomInQueue(receivers, std::nullopt);
}

bool ReplicaContext::linkIsFreeTo(int receiver, std::size_t receivers) const
{
    requireReplica(receiver);
    return hasRoomInQueue(receivers, receiver);
}

bool ReplicaContext::wouldGrowStale(int receiver) const
{
    if (m_shared.scenario.workload != Workload::training || m_shared.work->isOfStudy()) {
        return false;
    }
    double waitS = m_shared.network.backlogS(id(), receiver, nowS());
    if (const Placement& placement = m_shared.placement; !placement.isLocal(receiver)) {
        waitS += placement.transport->backlogS(receiver, nowS());
    }
    return waitS > kMaxModelWaitS;
}

bool ReplicaContext::hasRoomInQueue(std::size_t receivers, std::optional<int> to) const
{
    constexpr std::size_t kMaxQueuedPerReceiver = 2;
    int queued = m_shared.network.queuedCount(id(), nowS(), to);
    if (const Transport* transport = m_shared.placement.transport) {
        queued += transport->queuedCount(id());
    }
    const bool isFree = std::size_t(queued) < kMaxQueuedPerReceiver * receivers && !(to && wouldGrowStale(*to));
    m_replica.mutex.assertHeld();
    ++m_replica.sendAttempts.all;
    if (!isFree) {
        ++m_replica.sendAttempts.blocked;
    }
    return isFree;
}

void ReplicaContext::requireValid(const OutgoingMessage& outgoing) const
{
    m_replica.mutex.assertHeld();
    requireReplica(outgoing.to);
    const std::size_t size = m_replica.x.size();
    require(outgoing.offset <= size && outgoing.values.size() <= size - outgoing.offset,
            "sent values that reach beyond the parameter array");

    const bool mayBePartial = outgoing.content != MessageContent::model && outgoing.mergePolicy == MergePolicy::never;
    require(mayBePartial || outgoing.values.size() == size,
            "sent a model or a mergeable message that is not a whole parameter array");

    const bool isEncoded = outgoing.content == MessageContent::encoded;
    const bool hasOnlyCode = outgoing.code && outgoing.values.empty();
    require(isEncoded ? hasOnlyCode : !outgoing.code || outgoing.content == MessageContent::model,
            "sent a code that does not agree with the content of its message");

    const HeaderType* headerType = outgoing.header.type();
    if (headerType != nullptr) {
        const bool isDeclared = std::ranges::find(m_shared.headerTypes, headerType) != m_shared.headerTypes.end();
        require(isDeclared, "sent a header whose type is not among its Headers");
    }
}

void ReplicaContext::send(const OutgoingMessage& outgoing)
{
    m_replica.mutex.assertHeld();
    requireValid(outgoing);
    RoutedMessage& message = m_outbox.emplace_back();
    message.from = m_replica.id;
    message.to = outgoing.to;
    message.count = outgoing.values.size();
    message.weight = outgoing.weight;
    message.content = outgoing.content;
    message.header = outgoing.header;
    message.mergePolicy = outgoing.mergePolicy;
    message.members = outgoing.members;
    message.code = outgoing.code;
    message.payloadBytes = payloadSize(outgoing);
    message.senderStep = m_replica.steps.load();
    message.senderIncarnation = m_replica.incarnation.load();
    if (outgoing.deliveryTimeoutS > 0.0) {
        message.deadlineS = nowS() + outgoing.deliveryTimeoutS;
    }
    if (!outgoing.values.empty()) {
        message.offset = outgoing.offset;
        message.parameters = m_shared.arrays.acquire(message.count);
        const std::span<float> carried = message.rawValues();
        std::copy(outgoing.values.begin(), outgoing.values.end(), carried.begin());
        applyCorruption(carried);
        quantizeInPlace(carried, compressionOf(outgoing));
    }
}

void ReplicaContext::applyCorruption(std::span<float> values)
{
    m_replica.mutex.assertHeld();
    if (m_replica.corruption) {
        corrupt(values, *m_replica.corruption, m_replica.corruptNoise);
    }
}

void ReplicaContext::recordMix(int from, std::uint64_t senderStep, double share)
{
    m_replica.mutex.assertHeld();
    requireReplica(from);
    const std::uint64_t currentStep = m_shared.stepsByReplica[std::size_t(from)].load();
    // The known step count of a remote sender can lag behind that in its message. The staleness is then 0.
    const std::uint64_t staleness = currentStep - std::min(currentStep, senderStep);
    m_replica.statistics.stalenessSum += share * double(staleness);
    m_replica.statistics.stalenessShare += share;
    if (m_mix) {
        m_mix->senders.push_back(from);
        m_mix->share += share;
    }
}

void ReplicaContext::recordSharedMix()
{
    m_replica.mutex.assertHeld();
    m_replica.statistics.stalenessShare += 1.0;
}

void ReplicaContext::setGradientPoint(std::span<const float> point, std::span<const float> shift, float factor)
{
    m_replica.mutex.assertHeld();
    require(point.size() == m_replica.x.size() && (shift.empty() || shift.size() == point.size()),
            "set a gradient point that is not as long as the parameter array");
    FlatArray& aligned = m_replica.separatePoint;  // The kernels need the alignment of a FlatArray.
    aligned.resize(point.size());
    if (shift.empty()) {
        std::ranges::copy(point, aligned.begin());
    } else {
        std::ranges::transform(point, shift, aligned.begin(), [factor](float a, float b) { return a + factor * b; });
    }
    m_replica.usesSeparatePoint = true;
}

void ReplicaContext::wait(std::optional<std::uint32_t> timeoutToken)
{
    m_replica.mutex.assertHeld();
    if (!m_replica.suspended) {
        m_replica.suspended = true;
        m_replica.suspendedSinceS = nowS();
        m_shared.listener.onActivity({m_replica.id, nowS(), Activity::Kind::waiting});
    }
    if (timeoutToken && timeoutS() > 0.0) {
        startTimer(timeoutS(), *timeoutToken);
    }
}

void ReplicaContext::resume()
{
    m_replica.mutex.assertHeld();
    if (m_replica.suspended) {
        m_replica.endWait(nowS());
        m_shared.listener.onActivity({m_replica.id, nowS(), Activity::Kind::working});
        makeRunnable();
    }
}

void ReplicaContext::startTimer(double delayS, std::uint32_t token)
{
    m_replica.mutex.assertHeld();
    if (delayS == timeoutS()) {
        m_replica.runningTimeout = {token, delayS};
    }
    m_timers.emplace_back(nowS() + delayS, TimerTicket{m_replica.id, m_replica.incarnation.load(), token});
}

void ReplicaContext::print(const std::string& line)
{
    m_shared.listener.onEvent(makePrintEvent(nowS(), m_shared.scenarioId(id()), line));
}

void ReplicaContext::notifyDriver()
{
    for (const auto& [atS, ticket] : m_timers) {
        m_shared.driver.scheduleTimer(ticket, atS);
    }
    m_timers.clear();
    // The server also rejoins and thereby becomes runnable, but it never steps.
    if (m_runnable && m_replica.id < m_shared.workers()) {
        m_shared.driver.onRunnable(m_replica.id);
    }
    m_runnable = false;
}

}  // namespace gossip

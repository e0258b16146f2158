// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/global_average.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/network/compression.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

namespace gossip {

namespace {

GlobalAverage::ChunkHeader chunkHeaderOf(const Message& message)
{
    return message.header.as<GlobalAverage::ChunkHeader>();
}

/// Returns the rank and the round of the sender's state. The greater pair prevails.
std::pair<std::uint32_t, std::uint32_t> precedenceOf(const Message& message)
{
    using StateHeader = GlobalAverage::StateHeader;
    return {message.members->rank,
            message.header.is<StateHeader>() ? message.header.as<StateHeader>().round : chunkHeaderOf(message).round};
}

std::uint32_t stageCount(Collective collective, const WorkerSet& members)
{
    return collective == Collective::ring      ? 2 * std::uint32_t(members.size() - 1)
           : collective == Collective::sharded ? 2
                                               : 1;
}

constexpr std::uint32_t kStateRequestToken = 0;  // Timer token.

/// A contiguous range of the parameter array.
struct Chunk {
    std::size_t first;
    std::size_t count;
};

/// Returns the chunk that \p from sends to \p to in a stage, of an array of \p values values.
Chunk chunkOf(Collective collective, const WorkerSet& members, std::uint32_t stage, int from, int to,
              std::size_t values)
{
    if (collective == Collective::direct) {
        return {0, values};
    }
    const auto size = std::size_t(members.size());
    const std::size_t number = collective == Collective::ring
                                   ? (std::size_t(members.indexOf(to)) + 2 * size - stage - 1) % size
                                   : std::size_t(members.indexOf(stage == 0 ? to : from));
    return {number * values / size, (number + 1) * values / size - number * values / size};
}

/// A chunk without values stands for one that was rejected.
bool isUsableChunk(const Message& message, std::size_t size)
{
    if (!message.header.is<GlobalAverage::ChunkHeader>() || !message.members) {
        return false;
    }
    const GlobalAverage::ChunkHeader chunk = chunkHeaderOf(message);
    const WorkerSet& members = message.members->workers;
    return message.from != message.to && members.contains(message.from) && members.contains(message.to) &&
           chunk.stage < stageCount(chunk.collective, members) &&
           (!message.hasValues() ||
            chunkOf(chunk.collective, members, chunk.stage, message.from, message.to, size).count ==
                message.valueCount());
}

}  // namespace

void GlobalAverage::ChunkHeader::serialize(Archive& archive)
{
    archive.enumeration(collective, Collective::direct);
    archive(round, stage, learningRate);
    archive.require(collective != Collective::fastest && std::isfinite(learningRate) && learningRate >= 0.0F);
}

GlobalAverage::GlobalAverage(int period, Collective collective, int workers)
    : m_period(std::uint32_t(period)),
      m_collective(collective)
{
    const WorkerSet all = WorkerSet::allWorkers(workers);
    m_members = std::make_shared<const Membership>(Membership{0, Membership::rankOf(all), all});
}

bool GlobalAverage::accepts(const Message& message, std::size_t size) const
{
    return message.header.is<StateHeader>() ? message.members && (message.isWhole() || !message.hasValues())
                                            : isUsableChunk(message, size);
}

ProtocolState GlobalAverage::state() const
{
    return {.synchronized = SynchronizedModels{m_round, m_latest, m_previous, m_period > 1}};
}

// --- Averaging ---

void GlobalAverage::beforeStep(Worker& worker)
{
    processDeferred(worker);
    if (m_period == 1 && m_latest.empty()) {  // Without local steps, the starting point is the only model so far.
        m_latest.assign(worker.parameters().begin(), worker.parameters().end());
    }
}

void GlobalAverage::afterStep(Worker& worker)
{
    processDeferred(worker);
    if (m_active) {
        return;
    }
    if (++m_phase >= m_period) {
        begin(worker);
    } else {
        afterLocalStep(worker);
    }
}

void GlobalAverage::begin(Worker& worker)
{
    if (worker.timeoutS() > 0.0) {
        WorkerSet reachable = reachableWorkers(worker);
        if (reachable.size() > m_members->workers.size()) {
            setMembership(nextVersion(worker), std::move(reachable));
        }
    }
    if (m_wantsNewGroup) {
        m_wantsNewGroup = false;
        setMembership(nextVersion(worker), m_members->workers);
    }
    m_active = true;
    worker.wait();
    start(worker);
}

void GlobalAverage::start(Worker& worker)
{
    const Operand own = contribution(worker);
    m_work.assign(own.values.begin(), own.values.end());
    m_learningRate = own.learningRate;
    m_stage = 0;
    ++m_starts;
    setTimer(worker);
    if (m_members->workers.size() == 1) {
        finish(worker);
        return;
    }
    sendStage(worker);
    processBufferedChunks(worker);
}

void GlobalAverage::sendStage(Worker& worker)
{
    const Collective collective = chosenCollective(m_collective, worker.run());
    const WorkerSet& members = m_members->workers;
    std::span<float> values;
    int to = worker.id();
    // Each worker begins with its successor, so that no downlink gets several messages at once.
    for (int left = collective == Collective::ring ? 1 : members.size() - 1; left > 0; --left) {
        to = members.next(to);
        const auto [first, count] = chunkOf(collective, members, m_stage, worker.id(), to, m_work.size());
        values = std::span(m_work).subspan(first, count);
        worker.send({.to = to,
                     .values = values,
                     .content = MessageContent::part,
                     .header = ChunkHeader{collective, m_round, m_stage, m_learningRate},
                     .offset = first,
                     .members = m_members});
    }
    if (m_stage == stageCount(collective, members) / 2) {  // These values enter the result, which all must have alike.
        quantizeInPlace(values, worker.run().network.compression);
    }
}

void GlobalAverage::addRingChunk(const Worker& worker, const Message& message)
{
    const auto n = std::uint32_t(m_members->workers.size());
    const auto [first, count] =
        chunkOf(Collective::ring, m_members->workers, m_stage, message.from, worker.id(), m_work.size());
    const auto mine = std::span(m_work).subspan(first, count);
    const bool isSum = m_stage < n - 1;
    const auto scale = [mine](float factor, float divisor) {
        std::ranges::transform(mine, mine.begin(), [=](float value) { return factor * value / divisor; });
    };
    if (!message.hasValues()) {  // The worker's own values, or later its partial sum, replace a rejected chunk.
        isSum ? scale(float(m_stage + 2), 1.0F) : scale(1.0F, float(m_stage + 2 - n));
    } else if (isSum) {
        addScaled(mine, message.rawValues().first(count), 1.0F);
    } else {
        std::ranges::copy(message.rawValues().first(count), mine.begin());
    }
    if (m_stage == n - 2) {  // This chunk's sum is complete.
        scale(1.0F, float(n));
    }
}

/// \param messages  One from each other member, in ascending order.
void GlobalAverage::addChunksOfAll(const Worker& worker, std::span<const Message> messages)
{
    const auto partOf = [&](std::span<float> array, int from) {
        const auto [first, count] = chunkOf(chunkHeaderOf(messages.front()).collective, m_members->workers, m_stage,
                                            from, worker.id(), array.size());
        return array.subspan(first, count);
    };
    const std::span<float> mine = partOf(m_work, worker.id());
    m_sum.assign(mine.size(), 0.0F);
    float terms = 0.0F;
    // All workers add in the same order, so that they get the same bits. A rejected chunk is left out.
    const auto ownPlace = std::size_t(m_members->workers.indexOf(worker.id()));
    for (std::size_t place = 0; place <= messages.size(); ++place) {
        std::span<const float> values = mine;
        if (place != ownPlace) {
            const Message& message = messages[place < ownPlace ? place : place - 1];
            values = message.rawValues().first(message.valueCount());
            if (m_stage > 0) {
                std::ranges::copy(values, partOf(m_work, message.from).begin());
                continue;
            }
        }
        if (!values.empty()) {
            addScaled(m_sum, values, 1.0F);
            ++terms;
        }
    }
    std::ranges::transform(m_sum, mine.begin(), [terms](float sum) { return sum / terms; });
}

/// Completes every stage whose chunks have all arrived. They belong to one round, so they have no staleness to record.
void GlobalAverage::processBufferedChunks(Worker& worker)
{
    const Collective collective = chosenCollective(m_collective, worker.run());
    while (m_active) {
        const int needed = collective == Collective::ring ? 1 : m_members->workers.size() - 1;
        const auto first = std::partition(m_early.begin(), m_early.end(), [this](const Message& m) {
            return chunkHeaderOf(m).round != m_round || chunkHeaderOf(m).stage != m_stage;
        });
        const std::span<Message> due(first, m_early.end());
        if (due.empty() || std::ssize(due) < needed) {
            return;
        }
        std::ranges::sort(due, {}, &Message::from);
        // The first member's learning rate reaches all others, directly or along the ring.
        m_learningRate = due.front().from < worker.id() ? chunkHeaderOf(due.front()).learningRate : m_learningRate;
        collective == Collective::ring ? addRingChunk(worker, due.front()) : addChunksOfAll(worker, due);
        m_early.erase(first, m_early.end());
        ++m_stage < stageCount(collective, m_members->workers) ? sendStage(worker) : finish(worker);
    }
}

void GlobalAverage::applyMean(Worker& worker, const Operand& mean)
{
    std::ranges::copy(mean.values, worker.parameters().begin());
}

void GlobalAverage::finish(Worker& worker)
{
    applyMean(worker, {m_work, m_learningRate});
    m_previous.swap(m_latest);
    m_latest.assign(worker.parameters().begin(), worker.parameters().end());
    m_isNewGroup = false;
    m_active = false;
    m_restarts = 0;
    m_askNext = -1;
    ++m_round;
    std::erase_if(m_early, [this](const Message& m) { return chunkHeaderOf(m).round < m_round; });
    if (m_members->rank != Membership::rankOf(m_members->workers)) {
        m_members = std::make_shared<const Membership>(
            Membership{m_members->version, Membership::rankOf(m_members->workers), m_members->workers});
    }
    if (hasMoreToAverage()) {
        return begin(worker);
    }
    worker.resume();
    m_phase = 0;
}

// --- Messages ---

void GlobalAverage::receive(Worker& worker, Message message)
{
    if (!message.members) {
        return;
    }
    const bool isAboutState = message.header.is<StateHeader>();
    if (isAboutState && message.hasValues()) {
        m_state = std::move(message);
        processDeferred(worker);
    } else if (isNewer(*message.members)) {
        adoptMembership(worker, message);
        // If this worker is behind, the chunk is used once the state has arrived.
        keepChunk(worker, std::move(message));
    } else if (isAboutState) {
        sendState(worker, message.from);
    } else {
        keepChunk(worker, std::move(message));
    }
}

void GlobalAverage::keepChunk(Worker& worker, Message message)
{
    const ChunkHeader chunk = chunkHeaderOf(message);
    const auto isRepeated = [&](const Message& m) {
        return m.from == message.from && chunkHeaderOf(m).round == chunk.round && chunkHeaderOf(m).stage == chunk.stage;
    };
    if (message.members->version != m_members->version || message.members->workers != m_members->workers ||
        chunk.round < m_round || chunk.collective != chosenCollective(m_collective, worker.run()) ||
        !isUsableChunk(message, worker.parameters().size()) || std::ranges::any_of(m_early, isRepeated)) {
        return;
    }
    m_early.push_back(std::move(message));
    processBufferedChunks(worker);
}

void GlobalAverage::onRejected(Worker& worker, Message message)
{
    if (message.header.is<ChunkHeader>()) {  // A corrupt sender must not block the others.
        message.dropValues();
        receive(worker, std::move(message));
    } else if (message.members && precedenceOf(message) > std::pair(m_members->rank, m_round)) {
        scheduleStateRequest(worker, message.from);
    }
}

void GlobalAverage::scheduleStateRequest(Worker& worker, int peer)
{
    constexpr double kPauseS = 0.1;  // Avoids a busy loop if the remaining workers also reply with corrupt states.
    m_askNext = successorOf(worker, peer);
    worker.startTimer(kPauseS, kStateRequestToken);
}

int GlobalAverage::successorOf(const Worker& worker, int peer) const
{
    const int next = m_members->workers.next(peer);
    return next == worker.id() ? m_members->workers.next(next) : next;
}

void GlobalAverage::requestState(Worker& worker, int peer)
{
    worker.send({.to = peer,
                 .content = MessageContent::headerOnly,
                 .header = StateHeader{m_round, m_phase},
                 .members = m_members});
}

void GlobalAverage::announce(Worker& worker)
{
    for (int peer = 0; peer < worker.workers(); ++peer) {
        if (peer != worker.id() && m_members->workers.contains(peer)) {
            requestState(worker, peer);
        }
    }
}

bool GlobalAverage::isNewer(const Membership& other) const
{
    return std::tie(m_members->version, m_members->workers) < std::tie(other.version, other.workers);
}

std::uint32_t GlobalAverage::nextVersion(const Worker& worker) const
{
    // Include the worker's ID so that concurrent changes get different versions.
    const auto workers = std::uint32_t(worker.workers());
    const std::uint32_t next = (m_members->version / workers + 1) * workers + std::uint32_t(worker.id());
    // If a forged version made the count wrap around, memberships could replace each other without end.
    return std::max(next, m_members->version);
}

void GlobalAverage::setMembership(std::uint32_t version, WorkerSet workers)
{
    const std::uint32_t rank = std::min(m_members->rank, Membership::rankOf(workers));
    m_members = std::make_shared<const Membership>(Membership{version, rank, std::move(workers)});
    m_isNewGroup = true;
    m_early.clear();
}

void GlobalAverage::adoptMembership(Worker& worker, const Message& message)
{
    const auto theirs = precedenceOf(message);
    const auto ours = std::pair(m_members->rank, m_round);
    setMembership(message.members->version, message.members->workers);
    if (theirs > ours) {
        requestState(worker, message.from);
    } else if (theirs < ours) {
        sendState(worker, message.from);
    }
    if (m_active) {
        start(worker);
    }
}

void GlobalAverage::sendState(Worker& worker, int to)
{
    worker.send(
        {.to = to, .values = worker.parameters(), .header = StateHeader{m_round, m_phase}, .members = m_members});
}

void GlobalAverage::processDeferred(Worker& worker)
{
    if (m_state && !worker.isStepping()) {
        const Message message = std::move(*m_state);
        m_state.reset();
        if (precedenceOf(message) > std::pair(m_members->rank, m_round)) {
            adoptState(worker, message);
        } else if (m_askNext >= 0) {  // This state is no newer, but another worker is known to be ahead.
            scheduleStateRequest(worker, message.from);
        }
    }
}

void GlobalAverage::adoptState(Worker& worker, const Message& message)
{
    std::ranges::copy(message.rawValues(), worker.parameters().begin());
    m_askNext = -1;
    const auto [round, phase] = message.header.as<StateHeader>();
    m_round = round;
    const Membership& newest = isNewer(*message.members) ? *message.members : *m_members;
    m_members = std::make_shared<const Membership>(Membership{newest.version, message.members->rank, newest.workers});
    // Use a new version, so that other lagging workers notice the change instead of buffering these chunks as early.
    setMembership(nextVersion(worker), m_members->workers);
    m_active = false;
    worker.resume();
    resumeAtPhase(worker, phase);
}

void GlobalAverage::onTimer(Worker& worker, std::uint32_t token)
{
    if (token == kStateRequestToken && m_askNext >= 0) {
        requestState(worker, m_askNext);
        return;
    }
    if (!m_active || token != timerToken()) {
        return;
    }
    if (WorkerSet reachable = reachableWorkers(worker); reachable != m_members->workers || m_stage == m_stageAtTimer) {
        ++m_restarts;
        setMembership(nextVersion(worker), std::move(reachable));
        start(worker);
    } else {
        setTimer(worker);
    }
}

void GlobalAverage::setTimer(Worker& worker)
{
    constexpr std::uint32_t kMaxDoublings = 10;
    m_stageAtTimer = m_stage;
    if (worker.timeoutS() > 0.0) {
        worker.startTimer(std::ldexp(worker.timeoutS(), int(std::min(m_restarts, kMaxDoublings))), timerToken());
    }
}

// --- Crash and rejoin ---

void GlobalAverage::rejoin(Worker& worker, const Message* reply)
{
    StateHeader state{m_round, m_phase};
    if (reply != nullptr && reply->members) {
        const Membership& theirs = *reply->members;
        WorkerSet workers = theirs.workers;
        workers.insert(worker.id());
        m_members = std::make_shared<const Membership>(
            Membership{std::max(m_members->version, theirs.version), theirs.rank, std::move(workers)});
        state = reply->header.as<StateHeader>();
    }
    m_round = state.round;
    setMembership(nextVersion(worker), m_members->workers);
    resumeAtPhase(worker, state.phase);
}

void GlobalAverage::resumeAtPhase(Worker& worker, std::uint32_t phase)
{
    m_phase = phase;
    m_latest.clear();
    m_previous.clear();
    onStateReplaced(worker);
    if (m_phase >= m_period) {
        begin(worker);
    }
}

void GlobalAverage::serialize(Archive& archive)
{
    serializeMembership(archive, m_members);
    archive.require(m_members != nullptr);
    archive(m_phase, m_round, m_stage, m_stageAtTimer, m_restarts, m_active, m_starts);
    archive(m_isNewGroup, m_wantsNewGroup, m_learningRate);
    archive.bounded(m_askNext, -1, archive.replicaCount() - 1);
    archive.parameters(m_work);
    archive.parameters(m_latest);
    archive.parameters(m_previous);
    archive.require(!m_active || !m_work.empty());
    archive(m_early, m_state);
    archive.require(!archive.isLoading() || std::ranges::all_of(m_early, [&](const Message& chunk) {
        return isUsableChunk(chunk, archive.arrayPool().arraySize()) && m_members &&
               chunk.members->workers == m_members->workers;
    }));
    archive.require(!m_state || (m_state->members && m_state->hasValues()));
}

void GlobalAverage::handle(Worker& worker, const Notice& notice)
{
    if (notice.kind == Notice::timer) {
        onTimer(worker, notice.token);
    } else if (notice.kind == Notice::rejected) {
        onRejected(worker, std::move(*notice.message));
    } else if (notice.kind == Notice::rejoined) {
        rejoin(worker, notice.message);
    } else if (notice.kind == Notice::crashed) {
        m_active = false;
        m_restarts = 0;
        m_early.clear();
        m_state.reset();
        m_askNext = -1;
    }
}

}  // namespace gossip

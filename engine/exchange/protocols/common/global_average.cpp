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

/// Returns the precedence and the round of the sender's state. Of two states, the one with the greater pair prevails.
std::pair<std::uint32_t, std::uint32_t> senderPriority(const Message& message)
{
    if (message.header.is<GlobalAverage::StateHeader>()) {
        return {message.members->precedence, message.header.as<GlobalAverage::StateHeader>().round};
    }
    return {message.members->precedence, chunkHeaderOf(message).round};
}

/// Returns the number of stages of one average. In each stage, a worker sends chunks and waits for those of others.
std::uint32_t stageCount(Collective collective, const WorkerSet& members)
{
    if (collective == Collective::ring) {
        return 2 * std::uint32_t(members.size() - 1);
    }
    return collective == Collective::sharded ? 2 : 1;
}

/// Returns the number of chunks that a worker sends in one stage, which is also the number that it receives.
int chunksPerStage(Collective collective, const WorkerSet& members)
{
    return collective == Collective::ring ? 1 : members.size() - 1;
}

void multiplyAndDivide(std::span<float> values, float factor, float divisor)
{
    for (float& value : values) {
        value = factor * value / divisor;
    }
}

/// The token of the timer that ends the pause before a state request.
constexpr std::uint32_t kStateRequestToken = 0;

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
    std::size_t number = 0;
    if (collective == Collective::ring) {  // Each chunk moves on by one worker per stage.
        // The member at position i sends chunk (i − stage) mod size, and `to` is at i + 1. Adding 2 · size keeps the
        // unsigned number from wrapping around.
        number = (std::size_t(members.indexOf(to)) + 2 * size - stage - 1) % size;
    } else {  // Each worker first collects its own chunk from all others, and then sends them its mean.
        const int owner = stage == 0 ? to : from;
        number = std::size_t(members.indexOf(owner));
    }
    const std::size_t first = number * values / size;
    const std::size_t end = (number + 1) * values / size;
    return {first, end - first};
}

/// Returns true if \p message is a chunk that agrees with its own membership, for an array of \p size values.
bool isUsableChunk(const Message& message, std::size_t size)
{
    if (!message.header.is<GlobalAverage::ChunkHeader>() || !message.members) {
        return false;
    }
    const GlobalAverage::ChunkHeader header = chunkHeaderOf(message);
    const WorkerSet& members = message.members->workers;
    const bool isBetweenMembers =
        message.from != message.to && members.contains(message.from) && members.contains(message.to);
    if (!isBetweenMembers || header.stage >= stageCount(header.collective, members)) {
        return false;
    }
    if (!message.hasValues()) {
        return true;  // It stands for a chunk that was rejected.
    }
    const Chunk expected = chunkOf(header.collective, members, header.stage, message.from, message.to, size);
    return message.valueCount() == expected.count;
}

void serializeOptionalWorker(Archive& archive, std::optional<int>& worker)
{
    constexpr int kNoWorker = -1;
    int number = worker.value_or(kNoWorker);
    archive.bounded(number, kNoWorker, archive.replicaCount() - 1);
    if (archive.isLoading()) {
        worker = number == kNoWorker ? std::nullopt : std::optional(number);
    }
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
    m_members = Membership::make(0, Membership::precedenceOf(all), all);
}

bool GlobalAverage::accepts(const Message& message, std::size_t size) const
{
    if (message.header.is<StateHeader>()) {
        return message.members && (message.isWhole() || !message.hasValues());
    }
    return isUsableChunk(message, size);
}

// What a worker has learned since the last round is progress on IID data, and mostly drift on other data.
bool GlobalAverage::averagesOnlySharedModels(const RunConstants& run) const
{
    return m_period == 1 || !run.hasIidData;
}

ProtocolState GlobalAverage::state() const
{
    return {.synchronized = SynchronizedModels{
                .round = m_round, .latest = m_latest, .previous = m_previous, .hasLocalSteps = m_period > 1}};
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
    // The state that has just been adopted may be that of a worker in an average, which this worker has then joined.
    if (m_isAveraging) {
        return;
    }
    ++m_phase;
    if (m_phase >= m_period) {
        beginAverage(worker);
    } else {
        afterLocalStep(worker);
    }
}

void GlobalAverage::beginAverage(Worker& worker)
{
    if (worker.timeoutS() > 0.0) {  // Workers that were excluded after a timeout are readmitted.
        WorkerSet reachable = worker.mutuallyReachableWorkers();
        if (reachable.size() > m_members->workers.size()) {
            setMembership(nextVersion(worker), std::move(reachable));
        }
    }
    if (m_wantsNewGroup) {
        m_wantsNewGroup = false;
        setMembership(nextVersion(worker), m_members->workers);
    }
    m_isAveraging = true;
    worker.wait();
    startAttempt(worker);
}

void GlobalAverage::startAttempt(Worker& worker)
{
    const Operand own = contribution(worker);
    m_work.assign(own.values.begin(), own.values.end());
    m_learningRate = own.learningRate;
    m_stage = 0;
    m_stalledTimeouts = 0;
    ++m_attempts;
    setTimer(worker);
    if (m_members->workers.size() == 1) {
        finishAverage(worker);
        return;
    }
    sendStage(worker);
    processBufferedChunks(worker);
}

Collective GlobalAverage::collectiveOf(const Worker& worker)
{
    // The choice takes a small simulation, so it is made only once.
    m_collective = chosenCollective(m_collective, worker.run(), m_period);
    return m_collective;
}

void GlobalAverage::sendStage(Worker& worker)
{
    const Collective collective = collectiveOf(worker);
    const WorkerSet& members = m_members->workers;
    const int chunkCount = chunksPerStage(collective, members);
    std::span<float> values;
    int to = worker.id();
    // Each worker begins with its successor, so that no downlink gets several messages at once.
    for (int sent = 0; sent < chunkCount; ++sent) {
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
    // The values of the middle stage enter the result as the receivers get them. This worker compresses its own copy
    // too, so that all workers end with the same result.
    if (m_stage == stageCount(collective, members) / 2) {
        quantizeInPlace(values, worker.run().network.compression);
    }
}

void GlobalAverage::addRingChunk(const Worker& worker, const Message& message)
{
    const auto n = std::uint32_t(m_members->workers.size());
    const std::span<float> mine = workChunk(Collective::ring, message.from, worker.id());
    // The first n − 1 stages pass on partial sums (reduce-scatter), and the others the finished means (all-gather).
    // While summing, the message has m_stage + 1 terms, and `mine` adds one. Afterward, `mine` still holds the partial
    // sum of m_stage + 2 − n terms that this worker passed on earlier.
    const bool isSumming = m_stage < n - 1;
    if (isSumming && message.hasValues()) {
        addScaled(mine, message.rawValues().first(mine.size()), 1.0F);
    } else if (isSumming) {  // This worker's own values stand in for each term of the rejected sum.
        multiplyAndDivide(mine, float(m_stage + 2), 1.0F);
    } else if (message.hasValues()) {
        std::ranges::copy(message.rawValues().first(mine.size()), mine.begin());
    } else {  // The mean of this worker's partial sum stands in for the rejected mean.
        multiplyAndDivide(mine, 1.0F, float(m_stage + 2 - n));
    }
    if (m_stage == n - 2) {  // This chunk's sum is complete.
        multiplyAndDivide(mine, 1.0F, float(n));
    }
}

std::span<float> GlobalAverage::workChunk(Collective collective, int from, int to)
{
    const auto [first, count] = chunkOf(collective, m_members->workers, m_stage, from, to, m_work.size());
    return std::span(m_work).subspan(first, count);
}

void GlobalAverage::averageChunks(const Worker& worker, std::span<const Message> messages)
{
    const std::span<float> mine = workChunk(chunkHeaderOf(messages.front()).collective, worker.id(), worker.id());
    m_sum.assign(mine.size(), 0.0F);
    float terms = 0.0F;
    const auto addTerm = [&](std::span<const float> values) {
        if (!values.empty()) {  // A rejected chunk is left out.
            addScaled(m_sum, values, 1.0F);
            ++terms;
        }
    };
    // All workers add in the order of the senders' numbers, so that they get the same bits.
    for (const Message& message : messages) {
        if (message.from < worker.id()) {
            addTerm(message.rawValues().first(message.valueCount()));
        }
    }
    addTerm(mine);
    for (const Message& message : messages) {
        if (message.from > worker.id()) {
            addTerm(message.rawValues().first(message.valueCount()));
        }
    }
    std::ranges::transform(m_sum, mine.begin(), [terms](float sum) { return sum / terms; });
}

void GlobalAverage::gatherMeans(const Worker& worker, std::span<const Message> messages)
{
    const Collective collective = chunkHeaderOf(messages.front()).collective;
    for (const Message& message : messages) {
        const std::span<const float> mean = message.rawValues().first(message.valueCount());
        std::ranges::copy(mean, workChunk(collective, message.from, worker.id()).begin());
    }
    // Compression can leave negative zeros in this worker's own chunk, but an 8-bit integer on the wire has none.
    // Adding zero makes them positive, as they are for receivers on other PCs.
    for (float& value : workChunk(collective, worker.id(), worker.id())) {
        value += 0.0F;
    }
}

void GlobalAverage::processBufferedChunks(Worker& worker)
{
    const Collective collective = collectiveOf(worker);
    const auto isOfOtherStage = [this](const Message& message) {
        return chunkHeaderOf(message).round != m_round || chunkHeaderOf(message).stage != m_stage;
    };
    while (m_isAveraging) {
        const auto firstDue = std::partition(m_bufferedChunks.begin(), m_bufferedChunks.end(), isOfOtherStage);
        const std::span<Message> due(firstDue, m_bufferedChunks.end());
        if (due.empty() || std::ssize(due) < chunksPerStage(collective, m_members->workers)) {
            return;
        }
        combineChunks(worker, collective, due);
        m_bufferedChunks.erase(firstDue, m_bufferedChunks.end());
        ++m_stage;
        if (m_stage < stageCount(collective, m_members->workers)) {
            sendStage(worker);
        } else {
            finishAverage(worker);
        }
    }
}

void GlobalAverage::combineChunks(const Worker& worker, Collective collective, std::span<Message> messages)
{
    // The chunks belong to the current round, so they have no staleness to record.
    std::ranges::sort(messages, {}, &Message::from);
    // The first member's learning rate reaches all others, directly or along the ring.
    if (messages.front().from < worker.id()) {
        m_learningRate = chunkHeaderOf(messages.front()).learningRate;
    }
    if (collective == Collective::ring) {
        addRingChunk(worker, messages.front());
    } else if (m_stage == 0) {
        averageChunks(worker, messages);
    } else {
        gatherMeans(worker, messages);
    }
}

void GlobalAverage::applyMean(Worker& worker, const Operand& mean)
{
    std::ranges::copy(mean.values, worker.parameters().begin());
}

void GlobalAverage::finishAverage(Worker& worker)
{
    applyMean(worker, {m_work, m_learningRate});
    worker.recordSharedMix();
    if (averagesOnlySharedModels(worker.run())) {
        worker.seeSharedModel();
    } else if (RunningAverage* average = worker.runningAverage()) {
        average->addMeanOfPeers(worker.parameters(), m_members->workers.size() - 1);
    }
    m_previous.swap(m_latest);
    m_latest.assign(worker.parameters().begin(), worker.parameters().end());
    m_isNewGroup = false;
    m_isAveraging = false;
    m_restarts = 0;
    m_askNext.reset();
    ++m_round;
    std::erase_if(m_bufferedChunks, [this](const Message& m) { return chunkHeaderOf(m).round < m_round; });
    // The state is now shared by all members, and so has the precedence of the whole group.
    const std::uint32_t precedence = Membership::precedenceOf(m_members->workers);
    if (m_members->precedence != precedence) {
        m_members = Membership::make(m_members->version, precedence, m_members->workers);
    }
    if (hasMoreToAverage()) {
        beginAverage(worker);
        return;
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
    // A state is judged by its priority, whatever its membership. A request with a newer membership is answered by
    // adoptMembership(), and only if this worker is ahead; keepChunk() then ignores it.
    if (isAboutState && message.hasValues()) {
        m_deferredState = std::move(message);
        processDeferred(worker);
    } else if (isNewer(*message.members)) {
        adoptMembership(worker, message);
        // If this worker is behind, the chunk is used once the state has arrived.
        keepChunk(worker, std::move(message));
    } else if (isAboutState) {
        // A StateHeader without values is a request.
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
    const bool isOfThisGroup =
        message.members->version == m_members->version && message.members->workers == m_members->workers;
    if (!isOfThisGroup || chunk.round < m_round) {
        return;
    }
    const bool isWellFormed =
        chunk.collective == collectiveOf(worker) && isUsableChunk(message, worker.parameters().size());
    if (!isWellFormed || std::ranges::any_of(m_bufferedChunks, isRepeated)) {
        return;
    }
    m_bufferedChunks.push_back(std::move(message));
    processBufferedChunks(worker);
}

void GlobalAverage::onRejected(Worker& worker, Message message)
{
    if (message.header.is<ChunkHeader>()) {  // A corrupt sender must not block the others.
        message.dropValues();
        receive(worker, std::move(message));
    } else if (message.members && senderPriority(message) > ownPriority()) {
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
    // The sets only break a tie between equal versions, so that all workers choose the same membership.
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
    // A group that grows gains precedence only when it has completed an average; see finishAverage().
    const std::uint32_t precedence = std::min(m_members->precedence, Membership::precedenceOf(workers));
    m_members = Membership::make(version, precedence, std::move(workers));
    m_isNewGroup = true;
    m_bufferedChunks.clear();
}

void GlobalAverage::adoptMembership(Worker& worker, const Message& message)
{
    const auto theirs = senderPriority(message);
    const auto ours = ownPriority();
    setMembership(message.members->version, message.members->workers);
    if (theirs > ours) {
        requestState(worker, message.from);
    } else if (theirs < ours) {
        sendState(worker, message.from);
    }
    // Chunks count only under the membership with which they were sent, so this worker has to send its own again.
    if (m_isAveraging) {
        startAttempt(worker);
    }
}

void GlobalAverage::sendState(Worker& worker, int to)
{
    worker.send(
        {.to = to, .values = worker.parameters(), .header = StateHeader{m_round, m_phase}, .members = m_members});
}

void GlobalAverage::processDeferred(Worker& worker)
{
    if (m_deferredState && !worker.isStepping()) {
        const Message message = std::move(*m_deferredState);
        m_deferredState.reset();
        if (senderPriority(message) > ownPriority()) {
            adoptState(worker, message);
        } else if (m_askNext.has_value()) {  // This state is no newer, but another worker is known to be ahead.
            scheduleStateRequest(worker, message.from);
        }
    }
}

void GlobalAverage::adoptState(Worker& worker, const Message& message)
{
    std::ranges::copy(message.rawValues(), worker.parameters().begin());
    m_askNext.reset();
    const auto [round, phase] = message.header.as<StateHeader>();
    m_round = round;
    // The precedence belongs to the state, so it is the sender's even if this worker's membership is the newer one.
    const Membership& newest = isNewer(*message.members) ? *message.members : *m_members;
    m_members = Membership::make(newest.version, message.members->precedence, newest.workers);
    // Use a new version, so that other lagging workers notice the change instead of buffering these chunks as early.
    setMembership(nextVersion(worker), m_members->workers);
    // An average in progress has the replaced values. resumeAtPhase() begins a new one if the sender is averaging.
    m_isAveraging = false;
    worker.resume();
    resumeAtPhase(worker, phase);
}

void GlobalAverage::onTimer(Worker& worker, std::uint32_t token)
{
    if (token == kStateRequestToken && m_askNext.has_value()) {
        requestState(worker, *m_askNext);
        return;
    }
    if (!m_isAveraging || token != timerToken()) {
        return;
    }
    WorkerSet reachable = worker.mutuallyReachableWorkers();
    // A stalled attempt restarts even if all members are reachable. The new version makes them compare their states
    // (see adoptMembership()), which helps if they are waiting in different rounds.
    m_stalledTimeouts = m_stage == m_stageAtTimer ? m_stalledTimeouts + 1 : 0;
    const bool isStalled = m_stalledTimeouts >= worker.run().patience;
    if (isStalled || reachable != m_members->workers) {
        ++m_restarts;
        setMembership(nextVersion(worker), std::move(reachable));
        startAttempt(worker);
    } else {
        setTimer(worker);
    }
}

void GlobalAverage::setTimer(Worker& worker)
{
    constexpr std::uint32_t kMaxDoublings = 10;
    m_stageAtTimer = m_stage;
    if (worker.timeoutS() > 0.0) {
        const auto doublings = int(std::min(m_restarts, kMaxDoublings));
        worker.startTimer(std::ldexp(worker.timeoutS(), doublings), timerToken());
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
        m_members =
            Membership::make(std::max(m_members->version, theirs.version), theirs.precedence, std::move(workers));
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
        beginAverage(worker);
    }
}

void GlobalAverage::serialize(Archive& archive)
{
    serializeMembership(archive, m_members);
    archive.require(m_members != nullptr);
    archive(m_phase, m_round, m_stage, m_stageAtTimer, m_restarts, m_isAveraging, m_attempts);
    archive(m_isNewGroup, m_wantsNewGroup, m_learningRate);
    serializeOptionalWorker(archive, m_askNext);
    archive.parameters(m_work);
    archive.parameters(m_latest);
    archive.parameters(m_previous);
    archive.require(!m_isAveraging || !m_work.empty());
    archive(m_bufferedChunks, m_deferredState);
    if (archive.isLoading()) {
        const auto fitsGroup = [&](const Message& chunk) {
            return isUsableChunk(chunk, archive.arrayPool().arraySize()) && m_members &&
                   chunk.members->workers == m_members->workers;
        };
        archive.require(std::ranges::all_of(m_bufferedChunks, fitsGroup));
    }
    archive.require(!m_deferredState || (m_deferredState->members && m_deferredState->hasValues()));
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
        m_isAveraging = false;
        m_restarts = 0;
        m_bufferedChunks.clear();
        m_deferredState.reset();
        m_askNext.reset();
    }
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/ring_average.h"

#include "engine/core/vector_ops.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

namespace gossip {

namespace {

enum RingMessage : std::uint8_t { kChunk = 100, kStateRequest, kState };

constexpr std::uint32_t kStateRequestToken = 0;  // Timer token.

/// A contiguous range of the parameter array.
struct Chunk {
    std::size_t first;
    std::size_t count;
};

/// Returns the chunk that lies \p back positions before the worker's own position in the ring.
Chunk chunkOf(const WorkerSet& ring, int worker, std::uint32_t back, std::size_t values)
{
    const auto size = std::size_t(ring.size());
    const std::size_t number = (std::size_t(ring.indexOf(worker)) + 2 * size - back) % size;
    return {number * values / size, (number + 1) * values / size - number * values / size};
}

}  // namespace

RingAverage::RingAverage(int period, int workers) : m_period(std::uint32_t(period))
{
    const WorkerSet all = WorkerSet::allWorkers(workers);
    m_members = std::make_shared<const Membership>(Membership{0, Membership::rankOf(all), all});
}

bool RingAverage::accepts(const Message& message, std::size_t size) const
{
    if (!message.members || message.kind != kChunk) {
        return message.members && (message.kind == kStateRequest || (message.kind == kState && message.isWhole()));
    }
    const WorkerSet& ring = message.members->workers;
    return ring.contains(message.to) && message.tag < 2 * std::uint32_t(ring.size() - 1) &&
           chunkOf(ring, message.to, message.tag + 1, size).count == message.valueCount();
}

// --- Averaging ---

void RingAverage::beforeStep(Worker& worker)
{
    processDeferred(worker);
}

void RingAverage::afterStep(Worker& worker)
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

void RingAverage::begin(Worker& worker)
{
    if (worker.timeoutS() > 0.0) {
        WorkerSet reachable = reachableWorkers(worker);
        if (reachable.size() > m_members->workers.size()) {
            setMembership(nextVersion(worker), std::move(reachable));
        }
    }
    m_active = true;
    worker.wait();
    start(worker);
}

void RingAverage::start(Worker& worker)
{
    const std::span<const float> x = worker.parameters();
    m_work.assign(x.begin(), x.end());
    m_step = 0;
    ++m_starts;
    setTimer(worker);
    if (m_members->workers.size() == 1) {
        finish(worker);
        return;
    }
    sendStep(worker);
    processBufferedChunks(worker);
}

void RingAverage::sendStep(Worker& worker)
{
    // The first n − 1 steps forward partial sums and the rest forward finished chunks; the same index formula covers
    // both.
    const auto [first, count] = chunkOf(m_members->workers, worker.id(), m_step, m_work.size());
    worker.send({.to = m_members->workers.next(worker.id()),
                 .values = std::span<const float>(m_work).subspan(first, count),
                 .content = MessageContent::part,
                 .kind = kChunk,
                 .round = m_round,
                 .tag = m_step,
                 .offset = first,
                 .members = m_members});
}

void RingAverage::processChunk(Worker& worker, Message& message)
{
    const auto n = std::uint32_t(m_members->workers.size());
    const auto [first, count] = chunkOf(m_members->workers, worker.id(), m_step + 1, m_work.size());
    const auto mine = std::span<float>(m_work).subspan(first, count);
    const bool isSum = m_step < n - 1;
    worker.robustify(message, worker.parameters().subspan(first, count), isSum ? m_step + 1 : 1);
    // A chunk combines many workers of the same round, so it has no staleness to record.
    const std::span<const float> theirs = message.partOf(message.rawValues());
    if (isSum) {
        addScaled(mine, theirs, 1.0F);
    } else {
        std::ranges::copy(theirs, mine.begin());
    }
    if (m_step == n - 2) {  // This chunk's sum is complete.
        for (float& value : mine) {
            value /= float(n);
        }
    }
    if (++m_step < 2 * (n - 1)) {
        sendStep(worker);
    } else {
        finish(worker);
    }
}

void RingAverage::processBufferedChunks(Worker& worker)
{
    const auto due = [this](const Message& m) { return m.round == m_round && m.tag == m_step; };
    for (auto found = m_early.begin();
         m_active && (found = std::find_if(m_early.begin(), m_early.end(), due)) != m_early.end();) {
        Message message = std::move(*found);
        m_early.erase(found);
        processChunk(worker, message);
    }
}

void RingAverage::finish(Worker& worker)
{
    std::copy(m_work.begin(), m_work.end(), worker.parameters().begin());
    m_active = false;
    m_restarts = 0;
    m_askNext = -1;
    ++m_round;
    std::erase_if(m_early, [this](const Message& m) { return m.round < m_round; });
    if (m_members->rank != Membership::rankOf(m_members->workers)) {
        m_members = std::make_shared<const Membership>(
            Membership{m_members->version, Membership::rankOf(m_members->workers), m_members->workers});
    }
    worker.resume();
    m_phase = 0;
    onAveraged(worker);
}

// --- Messages ---

void RingAverage::receive(Worker& worker, Message message)
{
    if (!message.members) {
        return;
    }
    if (message.kind == kState) {
        m_state = std::move(message);
        processDeferred(worker);
    } else if (isNewer(*message.members)) {
        adoptMembership(worker, message);
        // If this worker is behind, the chunk is used once the state has arrived.
        if (message.kind == kChunk && message.round >= m_round) {
            m_early.push_back(std::move(message));
        }
        processBufferedChunks(worker);
    } else if (message.kind == kStateRequest) {
        sendState(worker, message.from);
    } else if (message.members->version == m_members->version && message.members->workers == m_members->workers &&
               message.round >= m_round) {
        m_early.push_back(std::move(message));
        processBufferedChunks(worker);
    }
}

void RingAverage::onRejected(Worker& worker, Message message)
{
    // A corrupt sender must not block the others, so this worker's own values replace the rejected chunk.
    if (message.kind == kChunk && message.valueCount() > 0) {
        const std::span<const float> own = message.partOf(worker.parameters());
        const bool sums = int(message.tag) < message.members->workers.size() - 1;
        const float times = sums ? float(message.tag + 1) : 1.0F;
        std::ranges::transform(own, message.partOf(message.rawValues()).begin(), [&](float v) { return times * v; });
        receive(worker, std::move(message));
    } else if (message.kind == kState &&
               std::pair(message.members->rank, message.round) > std::pair(m_members->rank, m_round)) {
        scheduleStateRequest(worker, message.from);
    }
}

void RingAverage::scheduleStateRequest(Worker& worker, int peer)
{
    constexpr double kPauseS = 0.1;  // Avoids a busy loop if the remaining workers also reply with corrupt states.
    m_askNext = successorOf(worker, peer);
    worker.startTimer(kPauseS, kStateRequestToken);
}

int RingAverage::successorOf(const Worker& worker, int peer) const
{
    const int next = m_members->workers.next(peer);
    return next == worker.id() ? m_members->workers.next(next) : next;
}

void RingAverage::requestState(Worker& worker, int peer)
{
    worker.send({.to = peer,
                 .content = MessageContent::headerOnly,
                 .kind = kStateRequest,
                 .round = m_round,
                 .members = m_members});
}

void RingAverage::announce(Worker& worker)
{
    for (int peer = 0; peer < worker.workers(); ++peer) {
        if (peer != worker.id() && m_members->workers.contains(peer)) {
            requestState(worker, peer);
        }
    }
}

bool RingAverage::isNewer(const Membership& other) const
{
    return std::tie(m_members->version, m_members->workers) < std::tie(other.version, other.workers);
}

std::uint32_t RingAverage::nextVersion(const Worker& worker) const
{
    // Include the worker's ID so that concurrent changes get different versions.
    const auto workers = std::uint32_t(worker.workers());
    return (m_members->version / workers + 1) * workers + std::uint32_t(worker.id());
}

void RingAverage::setMembership(std::uint32_t version, WorkerSet workers)
{
    const std::uint32_t rank = std::min(m_members->rank, Membership::rankOf(workers));
    m_members = std::make_shared<const Membership>(Membership{version, rank, std::move(workers)});
    m_early.clear();
}

void RingAverage::adoptMembership(Worker& worker, const Message& message)
{
    const auto theirs = std::pair(message.members->rank, message.round);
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

void RingAverage::sendState(Worker& worker, int to)
{
    worker.send({.to = to,
                 .values = worker.parameters(),
                 .kind = kState,
                 .round = m_round,
                 .tag = m_phase,
                 .members = m_members});
}

void RingAverage::processDeferred(Worker& worker)
{
    if (m_state && !worker.isStepping()) {
        const Message message = std::move(*m_state);
        m_state.reset();
        if (std::pair(message.members->rank, message.round) > std::pair(m_members->rank, m_round)) {
            adoptState(worker, message);
        } else if (m_askNext >= 0) {  // This state is no newer, but another worker is known to be ahead.
            scheduleStateRequest(worker, message.from);
        }
    }
}

void RingAverage::adoptState(Worker& worker, const Message& message)
{
    std::ranges::copy(message.rawValues(), worker.parameters().begin());
    m_askNext = -1;
    m_round = message.round;
    const Membership& newest = isNewer(*message.members) ? *message.members : *m_members;
    m_members = std::make_shared<const Membership>(Membership{newest.version, message.members->rank, newest.workers});
    // Use a new version, so that other lagging workers notice the change instead of buffering these chunks as early.
    setMembership(nextVersion(worker), m_members->workers);
    m_active = false;
    worker.resume();
    resumeAtPhase(worker, message.tag);
}

void RingAverage::onTimer(Worker& worker, std::uint32_t token)
{
    if (token == kStateRequestToken && m_askNext >= 0) {
        requestState(worker, m_askNext);
        return;
    }
    if (!m_active || token != timerToken()) {
        return;
    }
    if (WorkerSet reachable = reachableWorkers(worker); reachable != m_members->workers || m_step == m_stepAtTimer) {
        ++m_restarts;
        setMembership(nextVersion(worker), std::move(reachable));
        start(worker);
    } else {
        setTimer(worker);
    }
}

void RingAverage::setTimer(Worker& worker)
{
    constexpr std::uint32_t kMaxDoublings = 10;
    m_stepAtTimer = m_step;
    if (worker.timeoutS() > 0.0) {
        worker.startTimer(std::ldexp(worker.timeoutS(), int(std::min(m_restarts, kMaxDoublings))), timerToken());
    }
}

// --- Crash and rejoin ---

void RingAverage::rejoin(Worker& worker, const Message* reply)
{
    if (reply != nullptr) {
        const Membership& theirs = *reply->members;
        WorkerSet workers = theirs.workers;
        workers.insert(worker.id());
        m_members = std::make_shared<const Membership>(
            Membership{std::max(m_members->version, theirs.version), theirs.rank, std::move(workers)});
        m_round = reply->round;
    }
    setMembership(nextVersion(worker), m_members->workers);
    resumeAtPhase(worker, reply != nullptr ? reply->tag : m_phase);
}

void RingAverage::resumeAtPhase(Worker& worker, std::uint32_t phase)
{
    m_phase = phase;
    onStateReplaced(worker);
    if (m_phase >= m_period) {
        begin(worker);
    }
}

void RingAverage::serialize(Archive& archive)
{
    serializeMembership(archive, m_members);
    archive.require(m_members != nullptr);
    archive(m_phase, m_round, m_step, m_stepAtTimer, m_restarts, m_active, m_starts);
    archive.bounded(m_askNext, -1, archive.replicaCount() - 1);
    archive.parameters(m_work);
    archive.require(!m_active || !m_work.empty());
    archive(m_early, m_state);
    archive.require(std::ranges::all_of(m_early, [](const Message& chunk) { return chunk.members != nullptr; }));
    archive.require(!m_state || (m_state->members && m_state->hasValues()));
}

void RingAverage::handle(Worker& worker, const Notice& notice)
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

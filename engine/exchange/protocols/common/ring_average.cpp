// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/common/ring_average.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/protocols/common/fragments.h"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

namespace gossip {

namespace {

enum RingMessage : std::uint8_t { kChunk = 100, kStateRequest, kState };

constexpr std::uint32_t kStateRequestToken = 0;  // Timer token.

/// Returns the chunk that lies \p back positions before the worker's own position in the ring.
ParameterSlice chunkOf(const WorkerSet& ring, int worker, std::uint32_t back, std::size_t values)
{
    const auto size = std::size_t(ring.size());
    return ParameterSlice::of(values, (std::size_t(ring.indexOf(worker)) + 2 * size - back) % size, size);
}

}  // namespace

RingAverage::RingAverage(int workers, double timeoutS, Callbacks callbacks)
    : m_workers(workers),
      m_timeoutS(timeoutS),
      m_callbacks(std::move(callbacks))
{
    const WorkerSet all = WorkerSet::allWorkers(workers);
    m_members = std::make_shared<const Membership>(Membership{0, Membership::rankOf(all), all});
}

bool RingAverage::handles(const ModelMessage& message)
{
    return message.kind >= kChunk;
}

bool RingAverage::isValidMessage(const ModelMessage& message, std::size_t size)
{
    if (!message.members || message.kind != kChunk) {
        return message.members && (message.kind == kStateRequest || (message.kind == kState && message.isWhole()));
    }
    const WorkerSet& ring = message.members->nodes;
    return ring.contains(message.to) && message.tag < 2 * std::uint32_t(ring.size() - 1) &&
           chunkOf(ring, message.to, message.tag + 1, size).count == message.count;
}

// --- Averaging ---

void RingAverage::begin(NodeContext& context)
{
    if (m_timeoutS > 0.0) {
        WorkerSet reachable = reachableWorkers(context);
        if (reachable.size() > m_members->nodes.size()) {
            setMembership(nextVersion(context), std::move(reachable));
        }
    }
    m_active = true;
    context.suspend();
    start(context);
}

void RingAverage::start(NodeContext& context)
{
    const std::span<const float> x = context.parameters();
    m_work.assign(x.begin(), x.end());
    m_step = 0;
    ++m_starts;
    setTimer(context);
    if (m_members->nodes.size() == 1) {
        finish(context);
        return;
    }
    sendStep(context);
    processBufferedChunks(context);
}

void RingAverage::sendStep(NodeContext& context)
{
    // The first n − 1 steps forward partial sums and the rest forward finished chunks; the same index formula covers
    // both.
    const auto [first, count] = chunkOf(m_members->nodes, context.id(), m_step, m_work.size());
    context.send({.to = m_members->nodes.next(context.id()),
                  .values = std::span<const float>(m_work).subspan(first, count),
                  .content = MessageContent::part,
                  .kind = kChunk,
                  .round = m_round,
                  .tag = m_step,
                  .offset = first,
                  .members = m_members});
}

void RingAverage::processChunk(NodeContext& context, ModelMessage& message)
{
    const auto n = std::uint32_t(m_members->nodes.size());
    const auto [first, count] = chunkOf(m_members->nodes, context.id(), m_step + 1, m_work.size());
    const auto mine = std::span<float>(m_work).subspan(first, count);
    const bool isSum = m_step < n - 1;
    context.robustify(message, context.parameters().subspan(first, count), isSum ? m_step + 1 : 1);
    if (isSum) {
        addScaled(mine, message.values(), 1.0F);
    } else {
        std::copy(message.values().begin(), message.values().end(), mine.begin());
    }
    if (m_step == n - 2) {  // This chunk's sum is complete.
        for (float& value : mine) {
            value /= float(n);
        }
    }
    if (++m_step < 2 * (n - 1)) {
        sendStep(context);
    } else {
        finish(context);
    }
}

void RingAverage::processBufferedChunks(NodeContext& context)
{
    const auto due = [this](const ModelMessage& m) { return m.round == m_round && m.tag == m_step; };
    for (auto found = m_early.begin();
         m_active && (found = std::find_if(m_early.begin(), m_early.end(), due)) != m_early.end();) {
        ModelMessage message = std::move(*found);
        m_early.erase(found);
        processChunk(context, message);
    }
}

void RingAverage::finish(NodeContext& context)
{
    std::copy(m_work.begin(), m_work.end(), context.parameters().begin());
    m_active = false;
    m_restarts = 0;
    m_askNext = -1;
    ++m_round;
    std::erase_if(m_early, [this](const ModelMessage& m) { return m.round < m_round; });
    if (m_members->rank != Membership::rankOf(m_members->nodes)) {
        m_members = std::make_shared<const Membership>(
            Membership{m_members->version, Membership::rankOf(m_members->nodes), m_members->nodes});
    }
    context.resume();
    m_callbacks.onAveraged(context);
}

// --- Messages ---

void RingAverage::receive(NodeContext& context, ModelMessage message)
{
    if (!message.members) {
        return;
    }
    if (message.kind == kState) {
        m_state = std::move(message);
        processDeferred(context);
    } else if (isNewer(*message.members)) {
        adoptMembership(context, message);
        // If this worker is behind, the chunk is used once the state has arrived.
        if (message.kind == kChunk && message.round >= m_round) {
            m_early.push_back(std::move(message));
        }
        processBufferedChunks(context);
    } else if (message.kind == kStateRequest) {
        sendState(context, message.from);
    } else if (message.members->version == m_members->version && message.members->nodes == m_members->nodes &&
               message.round >= m_round) {
        m_early.push_back(std::move(message));
        processBufferedChunks(context);
    }
}

void RingAverage::onRejected(NodeContext& context, ModelMessage message)
{
    // A corrupt sender must not block the others, so this worker's own values replace the rejected chunk.
    if (message.kind == kChunk && message.count > 0) {
        const auto own = std::span<const float>(context.parameters()).subspan(message.offset, message.count);
        const bool sums = int(message.tag) < message.members->nodes.size() - 1;
        const float times = sums ? float(message.tag + 1) : 1.0F;
        std::transform(own.begin(), own.end(), message.parameters->begin() + std::ptrdiff_t(message.offset),
                       [&](float v) { return times * v; });
        receive(context, std::move(message));
    } else if (message.kind == kState &&
               std::pair(message.members->rank, message.round) > std::pair(m_members->rank, m_round)) {
        scheduleStateRequest(context, message.from);
    }
}

void RingAverage::scheduleStateRequest(NodeContext& context, int node)
{
    constexpr double kPauseS = 0.1;  // Avoids a busy loop if the remaining workers also reply with corrupt states.
    m_askNext = successorOf(context, node);
    context.startTimer(kPauseS, kStateRequestToken);
}

int RingAverage::successorOf(const NodeContext& context, int node) const
{
    const int next = m_members->nodes.next(node);
    return next == context.id() ? m_members->nodes.next(next) : next;
}

void RingAverage::requestState(NodeContext& context, int node)
{
    context.send({.to = node,
                  .content = MessageContent::headerOnly,
                  .kind = kStateRequest,
                  .round = m_round,
                  .members = m_members});
}

void RingAverage::announce(NodeContext& context)
{
    for (int node = 0; node < context.workers(); ++node) {
        if (node != context.id() && m_members->nodes.contains(node)) {
            requestState(context, node);
        }
    }
}

bool RingAverage::isNewer(const Membership& other) const
{
    return std::tie(m_members->version, m_members->nodes) < std::tie(other.version, other.nodes);
}

std::uint32_t RingAverage::nextVersion(const NodeContext& context) const
{
    // Include the worker's ID so that concurrent changes get different versions.
    const auto workers = std::uint32_t(context.workers());
    return (m_members->version / workers + 1) * workers + std::uint32_t(context.id());
}

void RingAverage::setMembership(std::uint32_t version, WorkerSet nodes)
{
    const std::uint32_t rank = std::min(m_members->rank, Membership::rankOf(nodes));
    m_members = std::make_shared<const Membership>(Membership{version, rank, std::move(nodes)});
    m_early.clear();
}

void RingAverage::adoptMembership(NodeContext& context, const ModelMessage& message)
{
    const auto theirs = std::pair(message.members->rank, message.round);
    const auto ours = std::pair(m_members->rank, m_round);
    setMembership(message.members->version, message.members->nodes);
    if (theirs > ours) {
        requestState(context, message.from);
    } else if (theirs < ours) {
        sendState(context, message.from);
    }
    if (m_active) {
        start(context);
    }
}

void RingAverage::sendState(NodeContext& context, int to)
{
    context.send({.to = to,
                  .values = context.parameters(),
                  .kind = kState,
                  .round = m_round,
                  .tag = m_callbacks.phase(),
                  .members = m_members});
}

void RingAverage::processDeferred(NodeContext& context)
{
    if (m_state && !context.isStepping()) {
        const ModelMessage message = std::move(*m_state);
        m_state.reset();
        if (std::pair(message.members->rank, message.round) > std::pair(m_members->rank, m_round)) {
            adoptState(context, message);
        } else if (m_askNext >= 0) {  // This state is no newer, but another worker is known to be ahead.
            scheduleStateRequest(context, message.from);
        }
    }
}

void RingAverage::adoptState(NodeContext& context, const ModelMessage& message)
{
    std::copy(message.parameters->begin(), message.parameters->end(), context.parameters().begin());
    m_askNext = -1;
    m_round = message.round;
    const Membership& newest = isNewer(*message.members) ? *message.members : *m_members;
    m_members = std::make_shared<const Membership>(Membership{newest.version, message.members->rank, newest.nodes});
    // Use a new version, so that other lagging workers notice the change instead of buffering these chunks as early.
    setMembership(nextVersion(context), m_members->nodes);
    m_active = false;
    context.resume();
    m_callbacks.onStateReplaced(context, message.tag);
}

void RingAverage::onTimer(NodeContext& context, std::uint32_t token)
{
    if (token == kStateRequestToken && m_askNext >= 0) {
        requestState(context, m_askNext);
        return;
    }
    if (!m_active || token != timerToken()) {
        return;
    }
    if (WorkerSet reachable = reachableWorkers(context); reachable != m_members->nodes || m_step == m_stepAtTimer) {
        ++m_restarts;
        setMembership(nextVersion(context), std::move(reachable));
        start(context);
    } else {
        setTimer(context);
    }
}

void RingAverage::setTimer(NodeContext& context)
{
    constexpr std::uint32_t kMaxDoublings = 10;
    m_stepAtTimer = m_step;
    if (m_timeoutS > 0.0) {
        context.startTimer(std::ldexp(m_timeoutS, int(std::min(m_restarts, kMaxDoublings))), timerToken());
    }
}

// --- Crash and rejoin ---

void RingAverage::answerRejoin(NodeContext& context, int rejoiner)
{
    sendState(context, rejoiner);
}

void RingAverage::restoreState(NodeContext& context, const ModelMessage& message)
{
    const Membership& theirs = *message.members;
    WorkerSet nodes = theirs.nodes;
    nodes.insert(context.id());
    m_members = std::make_shared<const Membership>(
        Membership{std::max(m_members->version, theirs.version), theirs.rank, std::move(nodes)});
    setMembership(nextVersion(context), m_members->nodes);
    std::copy(message.parameters->begin(), message.parameters->end(), context.parameters().begin());
    m_round = message.round;
    m_callbacks.onStateReplaced(context, message.tag);
}

void RingAverage::onRestart(NodeContext& context)
{
    setMembership(nextVersion(context), m_members->nodes);
    m_callbacks.onStateReplaced(context, m_callbacks.phase());
}

void RingAverage::serialize(Archive& archive)
{
    Membership members = *m_members;
    members.serialize(archive, m_workers);
    if (archive.isLoading()) {
        m_members = std::make_shared<const Membership>(std::move(members));
    }
    archive(m_round, m_step, m_stepAtTimer, m_restarts, m_active, m_starts);
    archive.bounded(m_askNext, -1, m_workers - 1);
    archive.parameters(m_work);
    archive.require(!m_active || !m_work.empty());
    archive.sequence(m_early, [&](ModelMessage& message) {
        message.serialize(archive, m_workers);
        archive.require(message.members != nullptr);
    });
    archive.optional(m_state, [&](ModelMessage& message) {
        message.serialize(archive, m_workers);
        archive.require(message.members && message.parameters);
    });
}

void RingAverage::onCrash()
{
    m_active = false;
    m_restarts = 0;
    m_early.clear();
    m_state.reset();
    m_askNext = -1;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/choco.h"

#include "engine/core/vector_ops.h"
#include "engine/exchange/network/compression.h"
#include "engine/exchange/protocols/common/checkpoint_helpers.h"
#include "engine/exchange/protocols/common/neighbor_rounds.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace gossip {

namespace {

enum ChocoMessage : std::uint8_t { kDifference, kFullCopy, kChocoGreeting, kRequest, kChocoRejoinState };

}  // namespace

/// Returns the next round, or the round of neighbors that have left this worker behind.
std::uint32_t Choco::nextRound(const NodeContext& context) const
{
    const std::uint32_t next = m_round + 1;
    std::uint32_t newest = next;
    for (const auto& [from, link] : m_neighbors) {
        newest = std::max({newest, link.round, link.early.empty() ? 0 : link.early.back().round});
    }
    return m_options.timeoutS > 0.0 && newest > next + maxRoundsAhead(context.topology()) ? newest : next;
}

void Choco::afterStep(NodeContext& context)
{
    const std::uint32_t before = std::exchange(m_round, nextRound(context));
    const std::span<const float> x = context.parameters();
    if (m_publicCopy.empty()) {
        m_publicCopy.assign(x.begin(), x.end());
        for (const int to : context.topology().out(context.id())) {
            sendFullCopy(context, to, kFullCopy);
        }
    } else {
        m_difference.assign(x.begin(), x.end());
        addScaled(m_difference, m_publicCopy, -1.0F);
        publish(context, before);
    }
    m_waiting = true;
    context.suspend();
    if (m_options.timeoutS > 0.0) {
        context.startTimer(m_options.timeoutS, m_round);
    }
    tryFinishRound(context);
}

/// Compresses \p values in place.
/// \param parameterCount  Number of values that are parameters; padding is never sent.
/// \return The size on the wire, or nullopt for the default size.
std::optional<std::size_t> Choco::compress(std::span<float> values, std::size_t parameterCount) const
{
    switch (m_options.compressor) {
    case Compressor::topK: {
        const std::size_t kept = topKCount(parameterCount, m_options.keep);
        keepTopK(values, kept);
        return kept * kTopKEntryBytes;
    }
    case Compressor::int8:
        quantizeInPlace(values, Compression::int8);
        return wireBytes(parameterCount, Compression::int8);
    case Compressor::none:
        break;
    }
    return std::nullopt;
}

void Choco::publish(NodeContext& context, std::uint32_t before)
{
    const std::optional<std::size_t> bytes = compress(m_difference, context.parameterCount());
    addScaled(m_publicCopy, m_difference, 1.0F);
    const bool busy = isBusy(context);
    for (const int to : context.topology().out(context.id())) {
        if (busy || (m_options.timeoutS > 0.0 && !context.canReach(to))) {
            m_needFullCopy.insert(to);
        } else if (m_needFullCopy.erase(to) > 0) {
            sendFullCopy(context, to, kFullCopy);
        } else {
            context.send({.to = to,
                          .values = m_difference,
                          .content = MessageContent::part,
                          .kind = kDifference,
                          .round = m_round,
                          .tag = before,
                          .bytes = bytes,
                          .exact = true,
                          .deliveryTimeoutS = m_options.timeoutS});
        }
    }
}

void Choco::sendFullCopy(NodeContext& context, int to, std::uint8_t kind)
{
    context.send({.to = to,
                  .values = m_publicCopy,
                  .content = MessageContent::part,
                  .kind = kind,
                  .round = m_round,
                  .exact = true,
                  .deliveryTimeoutS = m_options.timeoutS});
}

/// Sends the full copy now or, if the link is busy, in place of the next difference.
void Choco::sendOrQueueFullCopy(NodeContext& context, int to)
{
    if (isBusy(context)) {
        m_needFullCopy.insert(to);
    } else {
        sendFullCopy(context, to, kFullCopy);
    }
}

/// Returns true if messages to neighbors that have timed out are still in flight.
bool Choco::isBusy(const NodeContext& context) const
{
    return m_options.timeoutS > 0.0 && !context.linkIsFree(context.topology().out(context.id()).size());
}

void Choco::requestFullCopy(NodeContext& context, int from)
{
    context.send(
        {.to = from, .content = MessageContent::headerOnly, .kind = kRequest, .deliveryTimeoutS = m_options.timeoutS});
}

void Choco::receive(NodeContext& context, ModelMessage message)
{
    if ((message.kind == kRequest || message.kind == kChocoGreeting) && !m_publicCopy.empty()) {
        sendOrQueueFullCopy(context, message.from);
    }
    if (message.kind == kRequest || message.kind == kChocoRejoinState || !message.parameters) {
        return;  // A rejoin reply is obsolete: the state was restored from another peer.
    }
    NeighborState& link = m_neighbors[message.from];
    link.absent = false;
    if (message.kind == kDifference) {
        // A first copy that is merely late will still arrive, and with one peer per round, differences are buffered
        // until their turn.
        const bool lost = (link.copy.empty() && link.round > 0) ||
                          link.early.size() > 2 * std::size_t(maxRoundsAhead(context.topology()));
        if (lost) {
            link.early.clear();
            requestFullCopy(context, message.from);
        }
        const auto later = [](std::uint32_t round, const ModelMessage& m) { return round < m.round; };
        link.early.insert(std::upper_bound(link.early.begin(), link.early.end(), message.round, later),
                          std::move(message));
    } else if (message.senderStep < link.senderStep) {
        // The copy was overtaken by a later message.
    } else if (message.kind == kChocoGreeting || link.copy.empty() || message.round >= link.round) {
        link.copy = *message.parameters;
        link.round = message.round;
        link.senderStep = message.senderStep;
        if (message.kind == kChocoGreeting) {
            std::erase_if(link.early, [&](const ModelMessage& m) { return m.senderStep <= message.senderStep; });
        }
    }
    tryFinishRound(context);
}

/// Applies buffered differences to the neighbor's copy, up to the current round.
void Choco::applyDifferences(NeighborState& link) const
{
    std::size_t used = 0;
    for (; used < link.early.size(); ++used) {
        const ModelMessage& message = link.early[used];
        if (message.round > link.round) {
            if (link.copy.empty() || message.tag != link.round || link.round >= m_round) {
                break;
            }
            addScaled(link.copy, *message.parameters, 1.0F);
            link.round = message.round;
            link.senderStep = message.senderStep;
        }
    }
    link.early.erase(link.early.begin(), link.early.begin() + std::ptrdiff_t(used));
}

void Choco::tryFinishRound(NodeContext& context)
{
    if (!m_waiting) {
        return;
    }
    const std::vector<Topology::Weight> row = neighborWeights(context, m_round);
    for (const Topology::Weight& column : row) {
        NeighborState& link = m_neighbors[column.worker];
        applyDifferences(link);
        if (link.round < m_round && !link.absent) {
            return;
        }
    }
    const std::span<float> x = context.parameters();
    if (m_options.timeoutS > 0.0) {
        m_balance.begin(x);
    }
    for (const Topology::Weight& column : row) {
        const NeighborState& link = m_neighbors[column.worker];
        if (link.round < m_round || link.copy.empty()) {
            ++m_balance.skippedCount;
            continue;
        }
        FlatArray robustified;  // The stored copy must remain exactly what its owner published.
        if (context.hasRobustAggregator()) {
            robustified = link.copy;
            context.robustify({column.worker, robustified}, m_publicCopy);
        }
        const FlatArray& other = context.hasRobustAggregator() ? robustified : link.copy;
        const auto pull = float(m_options.gamma * column.weight);
        for (std::size_t i = 0; i < x.size(); ++i) {
            x[i] += pull * (other[i] - m_publicCopy[i]);
        }
        context.recordMix(column.worker, link.senderStep, double(pull));
    }
    if (m_options.timeoutS > 0.0) {
        m_balance.end(x);
    }
    m_waiting = false;
    context.resume();
}

void Choco::onTimer(NodeContext& context, std::uint32_t token)
{
    if (!m_waiting || token != m_round) {
        return;
    }
    for (const Topology::Weight& column : neighborWeights(context, m_round)) {
        if (NeighborState& link = m_neighbors[column.worker]; link.round < m_round) {
            link.absent = true;
            link.early.clear();
            requestFullCopy(context, column.worker);
        }
    }
    tryFinishRound(context);
}

void Choco::onRejected(NodeContext& context, ModelMessage message)
{
    // The next difference will not apply, which triggers a request for the full copy.
    NeighborState& link = m_neighbors[message.from];
    link.copy.clear();
    link.early.clear();
    link.round = std::max(link.round, message.round);
    if (message.kind == kChocoGreeting && !m_publicCopy.empty()) {
        sendOrQueueFullCopy(context, message.from);
    }
    tryFinishRound(context);
}

void Choco::restoreState(NodeContext& context, const ModelMessage& message)
{
    Protocol::restoreState(context, message);
    m_round = std::max(m_round, message.round);
    announceRestart(context);
}

void Choco::announceRestart(NodeContext& context)
{
    const std::span<const float> x = context.parameters();
    m_publicCopy.assign(x.begin(), x.end());
    for (const int node : inAndOutNeighbors(context)) {
        sendFullCopy(context, node, kChocoGreeting);
    }
}

void Choco::sendState(NodeContext& context, int rejoiner)
{
    context.send({.to = rejoiner, .values = context.parameters(), .kind = kChocoRejoinState, .round = m_round});
}

void Choco::onCrash(NodeContext&)
{
    m_waiting = false;
    m_neighbors.clear();
    m_needFullCopy.clear();
}

int Choco::pendingModelCount() const
{
    return std::accumulate(m_neighbors.begin(), m_neighbors.end(), 0,
                           [](int sum, const auto& link) { return sum + int(link.second.early.size()); });
}

void Choco::serialize(Archive& archive)
{
    archive.parameters(m_publicCopy);
    archive(m_round, m_waiting);
    archive.require(!m_waiting || !m_publicCopy.empty());
    archive.boundedSequence(m_needFullCopy, 0, m_options.workers - 1);
    archive.map(m_neighbors, [&](int& from, NeighborState& link) {
        archive.bounded(from, 0, m_options.workers - 1);
        archive.parameters(link.copy);
        archive(link.round, link.senderStep);
        serializeMessagesWithValues(archive, link.early, m_options.workers);
        archive(link.absent);
    });
    archive(m_balance);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/gossip/push_sum.h"

#include "engine/exchange/protocols/common/checkpoint_helpers.h"
#include "engine/exchange/protocols/common/neighbor_rounds.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

enum PushSumMessage : std::uint8_t {
    kPush,
    kPushSumRejoinState,  ///< Parameters and weight for a rejoining worker, outside any round.
    kPushSumGreeting,     ///< A restarted worker announces its first round and asks for the neighbor's.
    kFirstRound,          ///< The reply to kPushSumGreeting.
};

constexpr double kMaxScale = 10.0;

/// Returns the node to which \p node sends in \p round, or \p node itself if it has no out-neighbor.
int pushTarget(const Topology& topology, int node, std::uint32_t round)
{
    const int workers = topology.workers();
    if (topology.isComplete() && workers > 1) {
        return (node + 1 + int(round % std::uint32_t(workers - 1))) % workers;
    }
    std::vector<int> hops;
    for (const int to : topology.out(node, round)) {
        hops.push_back((to - node + workers) % workers);
    }
    std::sort(hops.begin(), hops.end());
    return hops.empty() ? node : (node + hops[round % hops.size()]) % workers;
}

}  // namespace

std::vector<int> PushSum::sources(const NodeContext& context) const
{
    const Topology& topology = context.topology();
    if (topology.isComplete() && m_workers > 1) {
        return {(context.id() + m_workers - 1 - int(m_round % std::uint32_t(m_workers - 1))) % m_workers};
    }
    std::vector<int> found;
    for (const int from : topology.in(context.id(), m_round)) {
        if (pushTarget(topology, from, m_round) == context.id()) {
            found.push_back(from);
        }
    }
    return found;
}

void PushSum::mix(NodeContext& context)
{
    GoSgd::mix(context);
    m_before.clear();
    if (std::abs(m_workers * weight().value() - 1.0) > 1e-9) {
        const std::span<const float> z = context.parameters();
        m_before.assign(z.begin(), z.end());
    }
}

void PushSum::rescaleUpdate(std::span<float> z) const
{
    const auto scale = float(std::min(kMaxScale, 1.0 / (m_workers * weight().value())));
    for (std::size_t i = 0; i < m_before.size(); ++i) {
        z[i] = m_before[i] + scale * (z[i] - m_before[i]);
    }
}

void PushSum::afterStep(NodeContext& context)
{
    rescaleUpdate(context.parameters());
    const int to = pushTarget(context.topology(), context.id(), m_round);
    if (to != context.id() && (waitsForever() || (context.canReach(to) && context.linkIsFree()))) {
        push(context, {.to = to,
                       .kind = kPush,
                       .round = m_round,
                       .deliveryTimeoutS = m_overlap ? 0.0 : m_timeoutS,  // With overlap, pushes never expire.
                       .mergePolicy = m_overlap ? MergePolicy::byWeight : MergePolicy::never});
    }
    if (m_overlap) {
        advanceToRound(context, m_round + 1);
        return;
    }
    m_waiting = true;
    context.suspend();
    if (m_timeoutS > 0.0) {
        context.startTimer(m_timeoutS, m_round);
    }
    tryFinishRound(context);
}

bool PushSum::isMissing(const NodeContext& context, int neighbor) const
{
    const auto beginning = m_firstRounds.find(neighbor);
    const bool comes = beginning == m_firstRounds.end() || beginning->second <= m_round;
    return comes && m_received.count({m_round, neighbor}) == 0 && (waitsForever() || context.canReach(neighbor));
}

void PushSum::tryFinishRound(NodeContext& context)
{
    if (!m_waiting) {
        return;
    }
    const std::vector<int> from = sources(context);
    if (std::none_of(from.begin(), from.end(), [&](int node) { return isMissing(context, node); })) {
        advanceToRound(context, m_round + 1);
    }
}

/// Releases the pushes of earlier rounds for mixing and resumes the worker.
void PushSum::advanceToRound(NodeContext& context, std::uint32_t round)
{
    m_round = round;
    m_received.erase(m_received.begin(), m_received.lower_bound({m_round, 0}));
    std::erase_if(m_firstRounds, [this](const auto& each) { return each.second <= m_round; });
    // Sort so that the result does not depend on the order of arrival.
    const auto due = std::partition(m_early.begin(), m_early.end(),
                                    [this](const ModelMessage& message) { return message.round >= m_round; });
    std::sort(due, m_early.end(), [](const ModelMessage& a, const ModelMessage& b) {
        return std::pair(a.round, a.from) < std::pair(b.round, b.from);
    });
    for (auto message = due; message != m_early.end(); ++message) {
        GoSgd::receive(context, std::move(*message));
    }
    m_early.erase(due, m_early.end());
    m_waiting = false;
    context.resume();
}

/// A sender beyond this round has continued without this worker after a partition or a crash.
std::uint32_t PushSum::maxExpectedRound(const NodeContext& context) const
{
    // An in-neighbor with k links sends to this worker once every k rounds, and the return path may be long.
    const Topology& topology = context.topology();
    return m_round +
           std::uint32_t(m_overlap || topology.isComplete() ? std::uint64_t(m_workers) : topology.linkCount());
}

bool PushSum::isValidMessage(const ModelMessage& message, std::size_t) const
{
    return message.kind == kPushSumGreeting || message.kind == kFirstRound ? !message.parameters : message.isWhole();
}

void PushSum::receive(NodeContext& context, ModelMessage message)
{
    const std::uint32_t round = message.round;
    if (message.kind == kPushSumGreeting || message.kind == kFirstRound) {
        m_firstRounds[message.from] = round;
        if (message.kind == kPushSumGreeting) {
            sendNextRound(context, message.from, kFirstRound);
        }
        tryFinishRound(context);
        return;
    }
    markReceived(message);
    if (m_overlap || round < m_round || message.kind == kPushSumRejoinState) {
        GoSgd::receive(context, std::move(message));
    } else {
        m_early.push_back(std::move(message));
    }
    if (!waitsForever() && round > maxExpectedRound(context)) {
        advanceToRound(context, round);
    }
    tryFinishRound(context);
}

void PushSum::onRejected(NodeContext& context, ModelMessage message)
{
    markReceived(message);
    tryFinishRound(context);
}

void PushSum::markReceived(const ModelMessage& message)
{
    if (!m_overlap && message.kind == kPush && message.round >= m_round) {
        m_received.insert({message.round, message.from});
    }
}

/// Sends the round of this worker's next push.
void PushSum::sendNextRound(NodeContext& context, int to, std::uint8_t kind)
{
    context.send({.to = to,
                  .content = MessageContent::headerOnly,
                  .kind = kind,
                  .round = m_round + (m_waiting ? 1 : 0),
                  .deliveryTimeoutS = m_timeoutS});
}

void PushSum::announceRestart(NodeContext& context)
{
    if (!m_overlap) {
        for (const int node : inAndOutNeighbors(context)) {
            sendNextRound(context, node, kPushSumGreeting);
        }
    }
}

void PushSum::onTimer(NodeContext& context, std::uint32_t token)
{
    if (m_waiting && token == m_round) {
        advanceToRound(context, m_round + 1);
    }
}

void PushSum::restoreState(NodeContext& context, const ModelMessage& message)
{
    m_round = message.round;
    GoSgd::restoreState(context, message);
    announceRestart(context);
}

void PushSum::onRestart(NodeContext& context)
{
    GoSgd::onRestart(context);
    announceRestart(context);
}

void PushSum::sendState(NodeContext& context, int rejoiner)
{
    push(context, {.to = rejoiner, .kind = kPushSumRejoinState, .round = m_round});
}

void PushSum::onCrash(NodeContext& context)
{
    m_waiting = false;
    m_received.clear();
    m_firstRounds.clear();
    for (const ModelMessage& message : std::exchange(m_early, {})) {
        context.ledger().add(WeightLoss::dead, message.weight, message.values());
    }
    GoSgd::onCrash(context);
}

void PushSum::visitPending(const WeightVisitor& visit) const
{
    GoSgd::visitPending(visit);
    for (const ModelMessage& message : m_early) {
        visit(message.weight, message.values());
    }
}

void PushSum::serialize(Archive& archive)
{
    GoSgd::serialize(archive);
    archive(m_round, m_waiting);
    archive.sequence(m_received, [&](std::pair<std::uint32_t, int>& roundAndSender) {
        archive(roundAndSender.first);
        archive.bounded(roundAndSender.second, 0, m_workers - 1);
    });
    archive.map(m_firstRounds, [&](int& from, std::uint32_t& round) {
        archive.bounded(from, 0, m_workers - 1);
        archive(round);
    });
    archive.parameters(m_before);
    serializeMessagesWithValues(archive, m_early, m_workers);
}

}  // namespace gossip

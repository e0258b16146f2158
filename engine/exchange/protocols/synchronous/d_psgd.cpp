// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/synchronous/d_psgd.h"

#include "engine/exchange/protocols/common/checkpoint_helpers.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

constexpr std::uint8_t kDPsgdRejoinState = 0;

std::shared_ptr<const Membership> groupOf(const WorkerSet& nodes)
{
    return std::make_shared<const Membership>(Membership{0, Membership::rankOf(nodes), nodes});
}

}  // namespace

DPsgd::DPsgd(int workers, double timeoutS)
    : m_workers(workers),
      m_timeoutS(timeoutS),
      m_group(groupOf(WorkerSet::allWorkers(workers))),
      m_reachable(m_group->nodes),
      m_rounds(timeoutS, workers)
{}

void DPsgd::mix(NodeContext& context)
{
    updateGroup(context);
    m_round = m_rounds.catchUpRound(context, m_round);
    m_rounds.begin(context, m_round, m_group);
}

/// If a worker has become unreachable, the state from now on belongs to the remaining workers.
void DPsgd::updateGroup(NodeContext& context)
{
    if (m_timeoutS <= 0.0) {
        return;
    }
    WorkerSet reachable = reachableWorkers(context);
    if (!reachable.includes(m_reachable)) {
        m_group = groupOf(reachable);
    }
    m_reachable = std::move(reachable);
}

void DPsgd::afterStep(NodeContext& context)
{
    if (!m_pendingState.empty()) {
        adoptPendingState(context);
        return;
    }
    m_waiting = true;
    context.suspend();
    m_rounds.startWaiting(context);
    tryFinishRound(context);
}

void DPsgd::tryFinishRound(NodeContext& context)
{
    if (m_waiting && m_rounds.tryMix(context)) {
        m_waiting = false;
        ++m_round;
        context.resume();
    }
}

bool DPsgd::isForeign(const NodeContext& context, const ModelMessage& message) const
{
    // Two members of one group that detect a crash at different times still list each other.
    const bool shared = message.members->nodes.contains(context.id()) && m_group->nodes.contains(message.from);
    return !shared && message.members->nodes != m_group->nodes;
}

bool DPsgd::isOutrankedBy(const Membership& other) const
{
    return other.rank != m_group->rank ? other.rank > m_group->rank : other.nodes < m_group->nodes;
}

void DPsgd::receive(NodeContext& context, ModelMessage message)
{
    if (!NeighborRounds::handles(message) || !message.members || !message.parameters) {
        return;  // A late reply to a rejoin that has already completed.
    }
    if (isForeign(context, message)) {
        if (!isOutrankedBy(*message.members)) {
            return;  // The sender will adopt this group's state.
        }
        m_group = message.members;
        m_round = message.round;
        m_pendingState = *message.parameters;
        m_rounds.restart(m_round);
        m_rounds.receive(context, std::move(message));
        if (!context.isStepping()) {
            adoptPendingState(context);
        }
        return;
    }
    context.robustify(message, context.parameters());
    m_rounds.receive(context, std::move(message));
    tryFinishRound(context);
}

void DPsgd::adoptPendingState(NodeContext& context)
{
    std::copy(m_pendingState.begin(), m_pendingState.end(), context.parameters().begin());
    m_pendingState.clear();
    m_waiting = false;
    context.resume();
}

void DPsgd::onRejected(NodeContext& context, ModelMessage message)
{
    if (NeighborRounds::handles(message) && message.members && !isForeign(context, message)) {
        m_rounds.onRejected(context, std::move(message));
        tryFinishRound(context);
    }
}

void DPsgd::onTimer(NodeContext& context, std::uint32_t token)
{
    m_rounds.onTimer(context, token);
    tryFinishRound(context);
}

void DPsgd::restoreState(NodeContext& context, const ModelMessage& message)
{
    Protocol::restoreState(context, message);
    m_round = message.round;
    m_group = message.members ? message.members : m_group;
    m_reachable = reachableWorkers(context);
    m_rounds.announceRestart(context, m_round, m_group);
}

void DPsgd::sendState(NodeContext& context, int rejoiner)
{
    context.send({.to = rejoiner,
                  .values = context.parameters(),
                  .kind = kDPsgdRejoinState,
                  .round = m_round,
                  .members = m_group});
}

void DPsgd::onCrash(NodeContext&)
{
    m_waiting = false;
    m_pendingState.clear();
    m_rounds.restart(m_round);
}

void DPsgd::onRestart(NodeContext& context)
{
    updateGroup(context);
    m_rounds.announceRestart(context, m_round, m_group);
}

void DPsgd::serialize(Archive& archive)
{
    archive(m_round, m_waiting);
    serializeMembership(archive, m_group, m_workers);
    archive.require(m_group != nullptr);
    m_reachable.serialize(archive, m_workers);
    archive.parameters(m_pendingState);
    archive(m_rounds);
}

}  // namespace gossip

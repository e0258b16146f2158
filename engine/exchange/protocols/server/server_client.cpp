// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/server/server_client.h"

#include "engine/core/vector_ops.h"

#include <utility>

namespace gossip {

namespace {

enum ServerMessage : std::uint8_t { kClientPush, kServerAnswer, kServerRejoinState };

}  // namespace

void ServerClient::mix(NodeContext& context)
{
    if (m_lateReply) {
        applyReply(context, *m_lateReply, true);
        m_lateReply.reset();
    }
}

void ServerClient::afterStep(NodeContext& context)
{
    mix(context);
    if (++m_sinceExchange < m_tau || !context.linkIsFree()) {
        return;
    }
    m_sinceExchange = 0;
    m_waiting = true;
    ++m_round;
    const int server = context.workers();
    context.send({.to = server,
                  .values = valuesToPush(context),
                  .content = MessageContent::part,
                  .kind = kClientPush,
                  .round = m_round,
                  .deliveryTimeoutS = m_timeoutS});
    context.suspend();
    if (m_timeoutS > 0.0) {
        context.startTimer(m_timeoutS, m_round);
    }
}

void ServerClient::receive(NodeContext& context, ModelMessage message)
{
    if (message.kind != kServerAnswer) {
        return;  // A late reply to a rejoin that has already completed.
    }
    if (m_waiting && message.round == m_round) {
        m_waiting = false;
        applyReply(context, *message.parameters, false);
        context.resume();
    } else if (!context.isStepping()) {
        applyReply(context, *message.parameters, true);
    } else if (m_lateReply && message.mergePolicy == MergePolicy::bySum) {
        addScaled(*m_lateReply, *message.parameters, 1.0F);
    } else {
        m_lateReply = std::move(message.parameters);
    }
}

void ServerClient::onTimer(NodeContext& context, std::uint32_t token)
{
    if (m_waiting && token == m_round) {
        m_waiting = false;
        context.resume();
    }
}

void ServerClient::restoreState(NodeContext& context, const ModelMessage& message)
{
    Protocol::restoreState(context, message);
    onStateRestored(context.parameters());
}

void ServerClient::sendState(NodeContext& context, int rejoiner)
{
    context.send({.to = rejoiner, .values = context.parameters(), .kind = kServerRejoinState});
}

void ServerClient::onCrash(NodeContext&)
{
    m_waiting = false;
    m_sinceExchange = 0;
    m_lateReply.reset();
}

void ServerClient::serialize(Archive& archive)
{
    archive(m_sinceExchange, m_round, m_waiting, m_lateReply);
}

void ParameterServer::receive(NodeContext& context, ModelMessage message)
{
    // A saturated link means that workers keep timing out and pushing again while replies are queued; drop such pushes.
    if (message.kind == kClientPush && context.linkIsFree(std::size_t(context.workers()))) {
        robustifyPush(context, message);
        handlePush(context.parameters(), *message.parameters);
        context.send({.to = message.from,
                      .values = *message.parameters,
                      .content = MessageContent::part,
                      .kind = kServerAnswer,
                      .round = message.round,
                      .deliveryTimeoutS = m_replyMergePolicy == MergePolicy::never ? m_timeoutS : 0.0,
                      .mergePolicy = m_replyMergePolicy});
    }
}

void ParameterServer::sendState(NodeContext& context, int rejoiner)
{
    context.send({.to = rejoiner, .values = context.parameters(), .kind = kServerRejoinState});
}

}  // namespace gossip

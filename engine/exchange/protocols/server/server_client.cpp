// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/server/server_client.h"

#include <utility>

namespace gossip {

void ServerClient::beforeStep(Worker& worker)
{
    if (m_lateReply) {
        applyReply(worker, m_lateReply->rawValues(), true);
        m_lateReply.reset();
    }
}

void ServerClient::afterStep(Worker& worker)
{
    beforeStep(worker);
    if (++m_sinceExchange < m_tau || !worker.linkIsFree()) {
        return;
    }
    m_sinceExchange = 0;
    m_waiting = true;
    ++m_round;
    const int server = worker.workers();
    worker.send({.to = server,
                 .values = valuesToPush(worker),
                 .content = MessageContent::part,
                 .header = Header{Kind::push, m_round},
                 .deliveryTimeoutS = worker.timeoutS()});
    worker.wait(m_round);
}

void ServerClient::receive(Worker& worker, Message message)
{
    const auto [kind, round] = message.header.as<Header>();
    if (kind != Kind::answer) {
        return;  // A late reply to a rejoin that has already completed.
    }
    if (m_waiting && round == m_round) {
        m_waiting = false;
        applyReply(worker, message.rawValues(), false);
        worker.resume();
    } else if (!worker.isStepping()) {
        applyReply(worker, message.rawValues(), true);
    } else if (m_lateReply && m_replyMergePolicy == MergePolicy::bySum) {
        m_lateReply->merge(message, m_replyMergePolicy);
    } else {
        m_lateReply = std::move(message);
    }
}

void ServerClient::handle(Worker& worker, const Notice& notice)
{
    if (notice.kind == Notice::timer && m_waiting && notice.token == m_round) {
        m_waiting = false;
        worker.resume();
    } else if (notice.kind == Notice::rejoined && notice.message != nullptr) {
        onStateRestored(worker.parameters());
    } else if (notice.kind == Notice::crashed) {
        m_waiting = false;
        m_sinceExchange = 0;
        m_lateReply.reset();
    }
}

void ServerClient::serialize(Archive& archive)
{
    archive(m_sinceExchange, m_round, m_waiting, m_lateReply);
    archive.require(!m_lateReply || m_lateReply->hasValues());
}

void ParameterServer::receive(Worker& worker, Message message)
{
    const auto [kind, round] = message.header.as<ServerClient::Header>();
    // A saturated link means that workers keep timing out and pushing again while replies are queued; drop such pushes.
    if (kind == ServerClient::Kind::push && worker.linkIsFree(std::size_t(worker.workers()))) {
        worker.send({.to = message.from,
                     .values = applyPush(worker, message),
                     .content = MessageContent::part,
                     .header = ServerClient::Header{ServerClient::Kind::answer, round},
                     .deliveryTimeoutS = m_replyMergePolicy == MergePolicy::never ? worker.timeoutS() : 0.0,
                     .mergePolicy = m_replyMergePolicy});
    }
}

}  // namespace gossip

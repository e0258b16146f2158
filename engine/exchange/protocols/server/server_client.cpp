// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/server/server_client.h"

#include <utility>

namespace gossip {

void ServerClient::beforeStep(Worker& worker)
{
    if (m_lateReply) {
        applyReply(worker, m_lateReply->rawValues(), Arrival::late);
        m_lateReply.reset();
    }
}

void ServerClient::afterStep(Worker& worker)
{
    beforeStep(worker);  // This applies a reply that arrived during the step.
    ++m_sinceExchange;
    if (m_sinceExchange < m_tau || !worker.linkIsFree()) {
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

bool ServerClient::accepts(const Message& message, std::size_t /*size*/) const
{
    const bool isRefusal = message.header.as<Header>().kind == Kind::refusal;
    return isRefusal ? !message.hasValues() : message.isWhole();
}

void ServerClient::receive(Worker& worker, Message message)
{
    const auto [kind, round] = message.header.as<Header>();
    if (kind == Kind::refusal) {
        stopWaitingFor(worker, round);
        return;
    }
    if (kind != Kind::answer) {
        return;  // A late reply to a rejoin that has already completed.
    }
    worker.recordSharedMix();
    if (m_waiting && round == m_round) {
        m_waiting = false;
        applyReply(worker, message.rawValues(), Arrival::inTime);
        worker.resume();
    } else if (!worker.isStepping()) {
        applyReply(worker, message.rawValues(), Arrival::late);
    } else if (m_lateReply && m_replyMergePolicy == MergePolicy::bySum) {
        m_lateReply->merge(message, m_replyMergePolicy);
    } else {
        m_lateReply = std::move(message);
    }
}

void ServerClient::handle(Worker& worker, const Notice& notice)
{
    if (notice.kind == Notice::timer) {
        stopWaitingFor(worker, notice.token);
    } else if (notice.kind == Notice::rejected) {  // No other answer will come.
        stopWaitingFor(worker, notice.message->header.as<Header>().round);
    } else if (notice.kind == Notice::rejoined && notice.message != nullptr) {
        onStateRestored(worker.parameters());
    } else if (notice.kind == Notice::crashed) {
        m_waiting = false;
        m_sinceExchange = 0;
        m_lateReply.reset();
    }
}

void ServerClient::stopWaitingFor(Worker& worker, std::uint32_t round)
{
    if (m_waiting && round == m_round) {
        m_waiting = false;
        worker.resume();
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
    if (kind != ServerClient::Kind::push) {
        return;
    }
    if (!worker.linkIsFree(std::size_t(worker.workers()))) {
        return;  // Workers keep timing out and pushing again while replies are still queued, so the push is dropped.
    }
    const std::span<const float> reply = applyPush(worker, message);
    if (RunningAverage* average = worker.runningAverage()) {
        // The server counts in pushes, of which M make one exchange per worker.
        average->addOwnModel(worker.parameters(), 1.0 / worker.workers());
    }
    // A reply that can be summed is a move that the server has already made, so the worker must get it (EASGD). Any
    // other reply is a whole model, which the next one supersedes (Downpour).
    const bool canExpire = m_replyMergePolicy == MergePolicy::never;
    worker.send({.to = message.from,
                 .values = reply,
                 .content = MessageContent::part,
                 .header = ServerClient::Header{ServerClient::Kind::answer, round},
                 .deliveryTimeoutS = canExpire ? worker.timeoutS() : 0.0,
                 .mergePolicy = m_replyMergePolicy});
}

void ParameterServer::handle(Worker& worker, const Notice& notice)
{
    if (notice.kind != Notice::rejected) {
        return;
    }
    // Without a timeout, the sender of a corrupt push would otherwise wait forever.
    const std::uint32_t round = notice.message->header.as<ServerClient::Header>().round;
    worker.send({.to = notice.message->from,
                 .content = MessageContent::headerOnly,
                 .header = ServerClient::Header{ServerClient::Kind::refusal, round},
                 .deliveryTimeoutS = worker.timeoutS()});
}

}  // namespace gossip

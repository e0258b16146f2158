// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/study_exchange.h"

#include "engine/remote/transport/member_list.h"

#include <algorithm>
#include <utility>

namespace gossip::remote {

LocalizedText lostMessagesWarning(const std::string& site)
{
    return {GOSSIP_TEXT("Fewer than half of the models that %1 sent have arrived. If its link is too slow, raise "
                        "workers.step_ms, or communicate less often."),
            {site}};
}

void StudyExchange::ask(std::vector<Call> calls)
{
    constexpr std::size_t kMaxReplyBytes = 64'000'000;
    const Lock lock(m_mutex);
    m_maxBodyBytes = kMaxReplyBytes;
    m_outstanding.clear();
    for (Call& call : calls) {
        call.request.id = transport::randomId();
        m_outstanding.push_back({std::move(call), {.heardS = transport::steadyS()}});
    }
}

std::vector<StudyExchange::Progress> StudyExchange::progress() const
{
    const Lock lock(m_mutex);
    std::vector<Progress> all;
    for (const Outstanding& each : m_outstanding) {
        all.push_back(each.progress);
    }
    return all;
}

std::vector<StudyExchange::Call> StudyExchange::questions() const
{
    const Lock lock(m_mutex);
    std::vector<Call> all;
    for (const auto& [member, question] : m_questions) {
        all.push_back(question);
    }
    return all;
}

void StudyExchange::answer(const Call& question, Answer answer)
{
    const Lock lock(m_mutex);
    const auto newest = m_questions.find(question.peer.name);
    if (newest != m_questions.end() && newest->second.request.id == question.request.id) {
        m_questions.erase(newest);
    }
    m_unsentAnswers.emplace_back(question, std::move(answer));
}

void StudyExchange::allowBodyBytes(std::size_t bytes)
{
    const Lock lock(m_mutex);
    m_maxBodyBytes = bytes;
}

std::size_t StudyExchange::maxBodyBytes() const
{
    const Lock lock(m_mutex);
    return m_maxBodyBytes;
}

RejectReason StudyExchange::handleRequest(Call question)
{
    if (!question.peer.roles.controller || !question.peer.roles.observer) {
        return kNotAllowed;
    }
    const Lock lock(m_mutex);
    const std::string member = question.peer.name;
    m_questions[member] = std::move(question);
    return nullptr;
}

void StudyExchange::handleReply(ProcessId from, const StudyReply& reply, const MessageBody& body)
{
    const Lock lock(m_mutex);
    for (Outstanding& each : m_outstanding) {
        if (each.call.peer.process == from && each.call.request.id == reply.id && !each.progress.answer) {
            each.progress.answer = Answer{reply.problem, body};
        }
    }
}

void StudyExchange::tick(transport::Wire& wire, const std::map<ProcessId, transport::PeerInfo>& peers)
{
    constexpr double kMaxRepeatDelayS = 60.0;
    const Lock lock(m_mutex);
    for (const auto& [call, reply] : m_unsentAnswers) {
        MessageSender{wire, call.run}.send(call.peer.process, StudyReply{call.request.id, reply.problem},
                                           transport::Lane::bulk, reply.body);
    }
    m_unsentAnswers.clear();
    const double nowS = transport::steadyS();
    for (auto& [call, state, repeatS, delayS] : m_outstanding) {
        if (!peers.contains(call.peer.process)) {
            repeatS = 0.0;  // The request or its reply may have been lost with the connection.
            continue;
        }
        state.heardS = nowS;
        if (!state.answer && nowS >= repeatS) {
            MessageSender{wire, call.run}.send(call.peer.process, call.request, transport::Lane::bulk, call.body);
            repeatS = nowS + delayS;
            delayS = std::min(2.0 * delayS, kMaxRepeatDelayS);
        }
    }
}

}  // namespace gossip::remote

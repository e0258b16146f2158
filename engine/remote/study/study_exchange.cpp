// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/study/study_exchange.h"

#include "engine/learning/backbone/patch_gaussian.h"

#include <algorithm>

namespace gossip::remote {

void StudyExchange::startAllGather(std::optional<StudyShare> share, MessageBody body)
{
    // A share can take long on a slow link, and is lost only with a connection, after which it is sent again at once.
    constexpr double kFirstDelayS = 10.0;
    constexpr double kMaxDelayS = 30.0;
    const Lock lock(m_mutex);
    m_ownShare = share;
    m_ownBody = std::move(body);
    m_answer.reset();
    m_sending = {kFirstDelayS, kMaxDelayS};
}

MessageBody StudyExchange::answer() const
{
    const Lock lock(m_mutex);
    return m_answer;
}

void StudyExchange::handleShares(const StudyShares& shares, const MessageBody& body)
{
    const Lock lock(m_mutex);
    if (m_ownShare && m_ownShare->attempt == shares.attempt && m_ownShare->step == shares.step && body) {
        m_ownShare.reset();
        m_answer = body;
    }
}

void StudyExchange::tick(transport::Wire& wire, ProcessId leader)
{
    const Lock lock(m_mutex);
    m_sending.withdrawIf([leader](ProcessId asked) { return asked != leader; });
    if (m_ownShare && leader != 0) {
        MessageSender sender{wire};
        m_sending.ask(leader, *m_ownShare, m_ownBody);
        m_sending.sendDue(sender, transport::steadyS());
    }
}

void StudyExchange::collectFrom(std::vector<transport::Member> sites)
{
    const Lock lock(m_mutex);
    m_members = std::move(sites);
    beginAttempt();
}

void StudyExchange::beginAttempt()
{
    m_sites.assign(m_members.size(), {});
    m_attempt = m_members.empty() ? 0 : transport::randomId();
    m_step = 0;
    m_previousShares.reset();
}

std::uint64_t StudyExchange::attempt() const
{
    const Lock lock(m_mutex);
    return m_attempt;
}

RejectReason StudyExchange::handleShare(transport::Wire& wire, const transport::PeerInfo& from, const StudyShare& share,
                                        const MessageBody& body)
{
    const Lock lock(m_mutex);
    const auto member = std::ranges::find(m_members, from.key, &transport::Member::key);
    if (member == m_members.end() || !body) {
        return kNotAllowed;
    }
    Site& site = m_sites[std::size_t(member - m_members.begin())];
    if (share.attempt != m_attempt) {
        return nullptr;
    }
    // A restarted site is back at step 0. Only the latest answer is kept, so it cannot catch up, and all begin again.
    const bool hasSiteRestarted = site.pass != 0 && site.pass != share.pass;
    if (hasSiteRestarted) {
        beginAttempt();
        return nullptr;
    }
    const bool hasMissedAnswer = share.step + 1 == m_step && m_previousShares;
    if (hasMissedAnswer) {
        sendPreviousShares(wire, from.process);
    } else if (share.step == m_step) {
        site = {.process = from.process, .pass = share.pass, .share = body};
        finishStepIfComplete(wire, share.isSum);
    }
    return nullptr;
}

void StudyExchange::finishStepIfComplete(transport::Wire& wire, bool isSum)
{
    if (std::ranges::any_of(m_sites, [](const Site& site) { return site.share == nullptr; })) {
        return;
    }
    m_previousShares = std::make_shared<const std::string>(toBytes(takeShares(isSum)));
    ++m_step;
    for (const Site& site : m_sites) {
        sendPreviousShares(wire, site.process);
    }
}

void StudyExchange::sendPreviousShares(transport::Wire& wire, ProcessId to) const
{
    MessageSender{wire}.send(to, StudyShares{m_attempt, m_step - 1}, transport::Lane::bulk, m_previousShares);
}

/// If the sums do not fit together, the list is empty, which every site refuses.
std::vector<std::string> StudyExchange::takeShares(bool isSum)
{
    std::vector<std::string> shares;
    for (Site& site : m_sites) {
        shares.push_back(*std::exchange(site.share, nullptr));
    }
    if (!isSum) {
        return shares;
    }
    CovarianceSum total;
    for (const std::string& bytes : shares) {
        const std::optional<CovarianceSum> sum = fromBytes<CovarianceSum>(bytes);
        if (!sum || !total.add(*sum)) {
            return {};
        }
    }
    return {toBytes(total)};
}

}  // namespace gossip::remote

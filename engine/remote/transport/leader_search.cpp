// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/leader_search.h"

#include "engine/core/spec/scenario.h"

namespace gossip::transport {
namespace {

constexpr double kSearchPatienceS = 6.0;

LocalizedText refusalText(JoinRefusal refusal, const std::string& leader)
{
    switch (refusal) {
    case JoinRefusal::notAMember:
        return {GOSSIP_TEXT("%1 has removed this PC. To join again, ask there for a new code."), {leader}};
    case JoinRefusal::wrongCode:
        return {GOSSIP_TEXT("The last four characters of the code are wrong. Compare them with the leader’s screen."),
                {}};
    case JoinRefusal::codeEnded:
        return {GOSSIP_TEXT("This code has ended. Ask for a new one at the leader."), {}};
    case JoinRefusal::addressBlocked:
        return {GOSSIP_TEXT("A wrong code was entered here five times. Ask for a new one at the leader."), {}};
    case JoinRefusal::full:
        break;
    }
    return {GOSSIP_TEXT("The leader already has %1 PCs. Remove one there, and ask for a new code."),
            {std::to_string(kMaxMembers)}};
}

}  // namespace

std::vector<Finder::Found> LeaderSearch::poll(PcMembership& membership)
{
    std::vector<Finder::Found> found = isRefused() ? std::vector<Finder::Found>() : m_finder.poll();
    for (const auto& [announcement, address] : found) {
        if (membership.members.empty() && m_code && !announcement.salt.empty()) {
            if (fingerprintOf(announcement.key, announcement.salt) == m_code->fingerprint) {
                membership.members = {{"", announcement.key}};
            } else {
                m_hasHeardOtherCode = true;
            }
        }
        if (membership.isLeader(announcement.key)) {
            m_lastAnswerS = steadyS();
            m_firstAnswerS = m_leaderAddress.empty() ? m_lastAnswerS : m_firstAnswerS;
            m_leaderAddress = address;
        }
    }
    if (steadyS() - m_lastAnswerS > 2.0 * kSearchPatienceS) {
        m_leaderAddress.clear();
    }
    std::erase_if(found, [&membership](const Finder::Found& each) { return !membership.find(each.announcement.key); });
    return found;
}

LeaderProblem LeaderSearch::problem(const std::string& leader) const
{
    if (m_refusal) {
        return {.text = refusalText(*m_refusal, leader), .needsCode = true};
    }
    if (steadyS() - (m_leaderAddress.empty() ? m_beganS : m_firstAnswerS) < kSearchPatienceS) {
        return {};
    }
    if (!m_leaderAddress.empty()) {
        return {{GOSSIP_TEXT("The leader at %1 answers, but does not let this PC connect. On the leader, allow Gossip "
                             "Lab in the firewall (TCP port %2)."),
                 {hostOf(m_leaderAddress), portOf(m_leaderAddress)}}};
    }
    if (!leader.empty()) {
        return {.text = {GOSSIP_TEXT("%1 does not answer. Check the network cable or Wi-Fi of this PC, and that Gossip "
                                     "Lab is open on %1 and allowed in its firewall. This PC keeps trying."),
                         {leader}},
                .needsAddress = true};
    }
    if (m_hasHeardOtherCode) {
        return {{GOSSIP_TEXT("A leader answers, but it shows another code. Compare the code with its screen. If your "
                             "leader is on another network, enter its address."),
                 {}},
                true,
                true};
    }
    return {.text = {GOSSIP_TEXT("No leader answers. If it is on another network, enter the address that it shows. "
                                 "Otherwise allow Gossip Lab in the leader’s firewall (TCP and UDP port %1), or let "
                                 "another PC invite."),
                     {std::to_string(kClusterPort)}},
            .needsAddress = true};
}

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
// Inviting and revoking members in agreement with the nodes.
#include "engine/core/text/string_utils.h"
#include "engine/remote/node/node_agent.h"
#include "engine/remote/node/node_agent_impl.h"

#include <algorithm>
#include <set>

namespace gossip {

namespace {

using Membership = NodeAgent::Impl::Membership;

/// Returns the members that may run a node and have not reported the same list, except for \p excluded.
std::vector<std::string> unconfirmedNodes(const Membership& membership, const std::string& excluded = {})
{
    std::set<std::string> names;
    for (const transport::Member& member : membership.members) {
        if (member.roles.worker && !member.isRevokedOrExpired() && member.name != excluded &&
            std::ranges::count(membership.nodesWithSameList, member.name) == 0) {
            names.insert(member.name);
        }
    }
    return {names.begin(), names.end()};
}

/// Waits until this process has what the reachable nodes know. The limits count from when the agent was opened, so one
/// that has been open for a while does not wait for nodes that are switched off.
Result<void> adoptNewestList(const NodeAgent::Impl& agent, double firstNodeS, const ContinuePredicate& shouldContinue)
{
    constexpr double kRemainingNodesS = 1.5;
    const auto leftS = [&agent](double limitS) { return agent.openedS() + limitS - transport::steadyS(); };
    const auto isAnyConnected = [&agent] {
        const Membership now = agent.membership();
        return !now.nodesWithSameList.empty() || !now.nodesWithOtherList.empty();
    };
    const Result<bool> found = waitUntil(isAnyConnected, shouldContinue, leftS(firstNodeS));
    GOSSIP_TRY(found);
    if (*found) {
        GOSSIP_TRY(waitUntil([&agent] { return unconfirmedNodes(agent.membership()).empty(); }, shouldContinue,
                             std::min(kRemainingNodesS, leftS(firstNodeS + kRemainingNodesS))));
        GOSSIP_TRY(waitUntil([&agent] { return agent.membership().nodesWithOtherList.empty(); }, shouldContinue));
    }
    return {};
}

/// Waits until the connected nodes hold the list that has just been written to the owner's folder, and reports on them.
/// \param name  The member that the change is about.
Result<MemberChange> confirmMemberList(const NodeAgent::Impl& agent, const std::string& name,
                                       const ContinuePredicate& shouldContinue)
{
    const Result<transport::MemberFile> written = transport::MemberFile::read(ownerMemberFile(agent.memberFolder()));
    GOSSIP_TRY(written);
    Membership now;
    const auto isSpread = [&] {
        now = agent.membership();
        if (!transport::includesMembers(now.members, written->list.members)) {
            now.nodesWithSameList.clear();  // The agent has not read the new list yet.
            return false;
        }
        return now.nodesWithOtherList.empty();
    };
    (void)waitUntil(isSpread, shouldContinue);  // The change is made, so it is reported even if the wait is canceled.
    MemberChange change{!now.nodesWithSameList.empty(), now.notes};
    if (change.isConfirmed) {
        change.report.push_back({GOSSIP_TEXT("These nodes have confirmed the new list of members: %1"),
                                 {formatNameList(now.nodesWithSameList)}});
        if (const std::vector<std::string> others = unconfirmedNodes(now, name); !others.empty()) {
            change.report.push_back(
                {GOSSIP_TEXT("Not reached: %1. They keep the old list until they meet a PC that has the new one."),
                 {formatNameList(others)}});
        }
    }
    return change;
}

}  // namespace

Result<MemberChange> NodeAgent::invite(const Invitation& invitation, const std::string& file,
                                       const ContinuePredicate& shouldContinue)
{
    constexpr double kFirstNodeS = 2.0;  // Short, because PCs are often invited before any node runs.
    GOSSIP_TRY(adoptNewestList(*m_impl, kFirstNodeS, shouldContinue));
    GOSSIP_TRY(inviteMember(m_impl->memberFolder(), invitation, file));
    Result<MemberChange> change = confirmMemberList(*m_impl, invitation.name, shouldContinue);
    if (change && !change->isConfirmed) {
        change->report.push_back(
            {GOSSIP_TEXT("No node was reached, so %1 will bring them the new list of members. If the owner's folder is "
                         "from a backup, the owner has to connect to a node first."),
             {invitation.name}});
    }
    return change;
}

Result<MemberChange> NodeAgent::revoke(const std::string& name, const ContinuePredicate& shouldContinue)
{
    GOSSIP_TRY(adoptNewestList(*m_impl, kDefaultWaitS, shouldContinue));
    GOSSIP_TRY(revokeMember(m_impl->memberFolder(), name));
    Result<MemberChange> change = confirmMemberList(*m_impl, name, shouldContinue);
    if (change && change->isConfirmed) {
        change->report.insert(change->report.begin(), {GOSSIP_TEXT("%1 is revoked."), {name}});
    } else if (change) {
        change->report.push_back(
            {GOSSIP_TEXT(
                 "No node has confirmed that %1 is revoked, so the nodes may still accept it. The revocation is saved "
                 "in the owner's folder. Start a node or give the address of one, and revoke %1 again."),
             {name}});
    }
    return change;
}

}  // namespace gossip

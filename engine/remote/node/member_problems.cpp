// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/node/member_problems.h"

#include "engine/core/text/string_utils.h"

namespace gossip::remote {

void MemberProblems::update(const transport::EncryptedMesh& mesh)
{
    m_listFork = mesh.listKeeper().fork();
    m_incompatibleVersions = mesh.incompatibleVersions;
    m_rejectingAddresses = mesh.rejectingAddresses();
    m_unavailableInterface = mesh.unavailableInterface();
}

std::vector<LocalizedText> MemberProblems::ofConnections(const std::string& self, const std::string& cluster) const
{
    std::vector<LocalizedText> problems;
    if (!m_unavailableInterface.empty()) {
        problems.push_back({GOSSIP_TEXT("The network interface %1 is not up or has no address. It is used as soon as "
                                        "it has one. If that does not happen, check its name with: ip address"),
                            {m_unavailableInterface}});
    }
    if (!m_rejectingAddresses.ofMembers.empty()) {
        problems.push_back(
            {GOSSIP_TEXT("%1 was rejected by %2: it was revoked, has expired, or was invited from an old backup. Ask "
                         "the owner to run %3, and if that does not help, for a new invitation."),
             {self, formatNameList(m_rejectingAddresses.ofMembers), "gossiplab-cli cluster status"}});
    }
    if (!m_rejectingAddresses.ofOthers.empty()) {
        problems.push_back(
            {GOSSIP_TEXT("The PC at %1 is not a member of %2: it was revoked, belongs to another cluster, or was "
                         "invited after this PC. Check the address and the member file. If it was invited later, copy "
                         "its members.json into the folder of this member file."),
             {formatNameList(m_rejectingAddresses.ofOthers), cluster}});
    }
    if (transport::steadyS() < m_duplicateWarningUntilS) {
        problems.push_back({GOSSIP_TEXT("Two nodes use the member file of %1, and only the first is accepted. "
                                        "Each PC needs an invitation of its own."),
                            {self}});
    }
    for (const auto& [name, version] : m_incompatibleVersions) {
        problems.push_back(
            {GOSSIP_TEXT(
                 "%1 uses message format %2, but %3 uses %4. Install the same version of Gossip Lab on all PCs."),
             {name, version, self, transport::wireVersion()}});
    }
    if (transport::steadyS() < m_declinedIssuer.second) {
        problems.push_back({GOSSIP_TEXT("%1 stays out of the current run, because %2, which started it, is no longer a "
                                        "member. Stop that run with %3, and start a new one."),
                            {self, m_declinedIssuer.first, "gossiplab-cli cluster stop"}});
    }
    return problems;
}

std::vector<LocalizedText> MemberProblems::ofMemberList(const std::vector<transport::Member>& members) const
{
    std::vector<LocalizedText> notes;
    if (m_listFork == transport::ListFork::merged) {
        notes.push_back(
            {GOSSIP_TEXT("The owner's list of members and that of the nodes had diverged, probably because a backup "
                         "was restored. They have been merged: all invitations and all revocations of both hold."),
             {}});
    } else if (m_listFork == transport::ListFork::unresolved) {
        notes.push_back({GOSSIP_TEXT("Two lists of members have diverged, probably because a backup was restored. To "
                                     "merge them, run %1 with owner.member in the owner's folder."),
                         {"gossiplab-cli cluster status"}});
    }
    std::map<std::string, int> counts;
    for (const transport::Member& member : members) {
        if (!member.isRevokedOrExpired() && ++counts[member.name] == 2) {
            notes.push_back({GOSSIP_TEXT("%1 was invited twice, and both member files are valid. Revoke it, which "
                                         "cancels both, and invite it again."),
                             {member.name}});
        }
    }
    return notes;
}

}  // namespace gossip::remote

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/encrypted_mesh.h"

#include <map>
#include <string>
#include <vector>

namespace gossip::remote {

/// What keeps this member from working with the others, and how to explain it. Times are those of transport::steadyS().
class MemberProblems {
public:
    /// Copies what the mesh has found, so that other threads can read it. Call it on the thread of the mesh.
    void update(const transport::EncryptedMesh& mesh);
    /// Notes until \p untilS that a second node uses this member's file.
    void noteDuplicateNode(double untilS) { m_duplicateWarningUntilS = untilS; }
    /// Notes until \p untilS that this node stays out of the run of the former controller \p issuer.
    void noteDeclinedRun(const std::string& issuer, double untilS) { m_declinedIssuer = {issuer, untilS}; }

    [[nodiscard]] std::vector<LocalizedText> ofConnections(const std::string& self, const std::string& cluster) const;
    /// Returns what the user should know about forks of the member list.
    [[nodiscard]] std::vector<LocalizedText> ofMemberList(const std::vector<transport::Member>& members) const;

private:
    transport::ListFork m_listFork = transport::ListFork::none;
    std::map<std::string, std::string> m_incompatibleVersions;
    transport::RejectingAddresses m_rejectingAddresses;
    std::string m_unavailableInterface;
    double m_duplicateWarningUntilS = 0.0;
    std::pair<std::string, double> m_declinedIssuer;
};

}  // namespace gossip::remote

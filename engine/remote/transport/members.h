// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/result.h"

#include <string>
#include <vector>

/// Membership of a cluster of PCs. The owner keeps a folder (NAME.net) with the key that signs the member list. Each
/// member holds a file (NAME.member) with its own key and the newest list that it has received.
namespace gossip {

/// The default port on which a node listens (TCP), and the port to which beacons are sent (UDP).
inline constexpr int kClusterPort = 47800;

/// The permissions of a member. By default it only hosts workers, because models can reveal the data of other sites.
struct Roles {
    bool worker = true;       ///< May host workers.
    bool observer = false;    ///< May observe a run and receive its models.
    bool controller = false;  ///< May start and stop runs and inject faults.
};
/// Parses role names. Fails on any name other than "worker", "observer" and "controller".
Result<Roles> parseRoles(const std::vector<std::string>& names);

/// Describes a member to be added by inviteMember().
struct Invitation {
    std::string name;
    Roles roles = {};
    std::string address = {};  ///< HOST[:PORT] of its node, for networks that beacons do not reach. Empty if unknown.
    int days = 0;              ///< Duration of the membership, or 0 for until it is revoked.
};

/// Creates the owner's folder, with the owner as the only member. Fails if \p folder already exists.
Result<void> createCluster(const std::string& folder);
/// Returns the path of the member file in \p folder with which the owner observes and controls runs.
std::string ownerMemberFile(const std::string& folder);
/// Returns the default file name for the member \p name.
std::string defaultMemberFileName(const std::string& name);
/// Checks that a new cluster could invite all of \p names, with their member files in the current folder. Writes
/// nothing.
Result<void> checkInitialMembers(const std::vector<std::string>& names);
/// Adds a member and writes its member file, readable only by the current user. Never overwrites a file, but
/// updates the list in this cluster's other member files beside it. It asks no node; see NodeAgent::invite().
Result<void> inviteMember(const std::string& folder, const Invitation& invitation, const std::string& file);
/// Revokes a membership in the owner's folder only; see NodeAgent::revoke().
Result<void> revokeMember(const std::string& folder, const std::string& name);

}  // namespace gossip

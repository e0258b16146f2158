// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/result.h>

#include <string>
#include <vector>

/// Who belongs to a cluster of PCs. Its owner keeps a folder (NAME.net) with the key that signs the list of members;
/// each member holds a file (NAME.member) with its own key and the newest list that it has heard of.
namespace gossip {

/// The one port that a node listens on (TCP), and that beacons are sent to (UDP).
inline constexpr int kClusterPort = 47800;
inline constexpr int kMostMembers = 64;

struct Roles {
    bool worker = true;      ///< may hold workers
    bool observer = true;    ///< may see a run and its models
    bool controller = true;  ///< may start, disturb and stop runs
};
/// \param names  of worker, observer, controller
Result<Roles> rolesOf(const std::vector<std::string>& names);

struct Invitation {
    std::string name;
    Roles roles = {};
    std::string address = {};  ///< HOST[:PORT] of its node, for where beacons do not reach; empty: not known
    int days = 0;              ///< for which it is a member; 0: until it is revoked
};

/// Makes the owner's folder, with the owner as the only member. Fails where there is something of that name.
Result<void> foundCluster(const std::string& folder);
/// The member file in it, with which the owner observes and controls.
std::string ownerFile(const std::string& folder);
/// What a member's file is called, unless a person says otherwise.
std::string memberFileOf(const std::string& name);
/// Fails where a new cluster could not invite all of them, with their files in the current folder. Writes nothing.
Result<void> checkFirstMembers(const std::vector<std::string>& names);
/// Adds a member and writes its file, which only this user can read. Never writes over a file.
Result<void> inviteMember(const std::string& folder, const Invitation& invitation, const std::string& file);
/// Shuts a member out. Others hear of it as soon as a Station with ownerFile() reaches one of them.
Result<void> revokeMember(const std::string& folder, const std::string& name);

}  // namespace gossip

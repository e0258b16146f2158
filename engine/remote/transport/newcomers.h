// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/member_list.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>

/// How a process meets members that were invited after its own member list was signed.
namespace gossip::transport {

/// Lets a few unknown keys connect to a node for a moment, in which they can present a signed list that names them.
/// They are sent nothing but keep-alives, and their messages are not delivered. Only those who know a node's public
/// key, that is, who have seen a member list, get this far in the handshake.
/// Threading: one thread at a time.
class NewcomerGate {
public:
    static constexpr std::size_t kMaxKeys = 8;  ///< Within kMemoryS, not counting those that have proved to be members.
    static constexpr std::size_t kMaxKeysPerHost = 2;
    static constexpr int kMaxConnectionsPerKey = 4;
    static constexpr int kMaxFrames = 16;  ///< Per connection.
    static constexpr std::size_t kMaxFrameBytes = MemberList::kMaxBytes + 1024;
    static constexpr double kGraceS = 3.0;
    static constexpr double kMemoryS = 10.0;

    /// Decides on one handshake with a key that the member list lacks.
    bool admit(const std::string& key, const std::string& host, double nowS);
    /// Returns true while \p key may stay connected without being a member.
    [[nodiscard]] bool isWaiting(const std::string& key) const;
    /// Forgets the keys that \p list names, and ends the time of those that have waited for kGraceS.
    /// \return The number of keys whose time has ended in this call.
    std::uint64_t expire(const MemberList& list, double nowS);

private:
    struct Newcomer {
        std::string host;
        double sinceS = 0.0;
        int connections = 0;
        bool isWaiting = true;
    };
    std::map<std::string, Newcomer> m_byKey;
};

inline constexpr std::size_t kIntroductionBytes = 136;

/// Returns what the owner signs in order to certify \p key.
std::string keyStatement(const std::string& key);
/// Returns a member's public key and the owner's signature of it, encrypted for the members of its cluster. A node's
/// beacon carries this, because CURVE cannot connect to a node whose key is unknown.
std::string makeIntroduction(const MemberFile& file);
/// Adds the key in \p introduction to the introduced keys of \p file's list, if it is new and the owner has signed it.
void takeIntroduction(std::string_view introduction, MemberFile& file);

}  // namespace gossip::transport

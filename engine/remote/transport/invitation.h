// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/frames.h"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace gossip::transport {

/// What the user types to join. As with `kubeadm join`, it pins the leader's key and carries a token.
struct JoinCode {
    std::uint64_t fingerprint = 0;  ///< 60 bits; see fingerprintOf().
    std::uint32_t token = 0;        ///< 20 random bits.

    /// Reads Crockford's Base32, regardless of case, width, dashes and spaces.
    static Result<JoinCode> parse(std::string_view text);
    [[nodiscard]] std::string text() const;  ///< XXXX-XXXX-XXXX-XXXX
};

inline constexpr std::size_t kSaltBytes = 16;
/// Returns the salted BLAKE2b of a leader's key. The salt is public and new for each code, so that an attacker cannot
/// search for a key with the same fingerprint in advance.
std::uint64_t fingerprintOf(const std::string& key, const std::string& salt);

/// A leader's code, and its decision on keys that are not members. Times are those of steadyS().
/// Threading: one thread at a time.
class Invitation {
public:
    static constexpr double kValidS = 900.0;
    static constexpr std::size_t kMaxWrongTokens = 20;
    static constexpr std::size_t kMaxWrongTokensPerAddress = 5;
    static constexpr std::size_t kMaxFrameBytes = 512;

    Invitation() = default;  ///< It has no code, and refuses every key.
    Invitation(const std::string& leaderKey, double nowS);

    /// Decides on the only frame that an unknown \p key may send, and adds it to \p membership if it has the token.
    /// \return Nullopt if the key is a member now.
    std::optional<JoinRefusal> admit(std::string_view frame, const std::string& key, const std::string& ip,
                                     NodeMembership& membership, double nowS);
    /// Lets the code expire now, unless it has expired already.
    /// \param why  A GOSSIP_TEXT() for whyExpired().
    void expire(const char* why, double nowS);

    [[nodiscard]] bool isOpen(double nowS) const { return nowS < m_expiresS; }
    [[nodiscard]] double expiresS() const { return m_expiresS; }
    [[nodiscard]] const JoinCode& code() const { return m_code; }
    [[nodiscard]] const std::string& salt() const { return m_salt; }  ///< Empty if there has never been a code.
    /// Returns why the code has expired, or an empty text while it is valid.
    [[nodiscard]] LocalizedText whyExpired(double nowS) const { return {isOpen(nowS) ? "" : m_whyExpired, {}}; }

private:
    std::string m_salt;
    JoinCode m_code;
    double m_expiresS = -1.0;
    const char* m_whyExpired = "";
    /// One mistake counts once, although a node may try it at several addresses of the leader.
    std::set<std::uint32_t> m_wrongTokens;
    std::map<std::string, std::size_t> m_wrongTokensByIp;
};

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/members.h"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// The signed member list and the cryptographic helpers for it. Keys are 32 raw bytes in memory and hexadecimal in
/// files.
namespace gossip::transport {

class Signer;

/// One entry of the member list.
struct Member {
    std::string name;
    std::string key;       ///< Public CURVE key.
    std::string verifier;  ///< Public Ed25519 key that verifies this member's signatures.
    Roles roles;
    std::string address;       ///< HOST:PORT, or empty if unknown.
    std::int64_t expires = 0;  ///< Seconds since 1970, or 0 if the membership never expires.
    bool revoked = false;

    [[nodiscard]] bool isRevokedOrExpired() const;
};

/// Returns true if \p members has every invitation and every revocation of \p others.
bool includesMembers(const std::vector<Member>& members, const std::vector<Member>& others);

/// The contents of members.json: the members of a cluster, signed by its owner (Ed25519). The owner only ever adds and
/// revokes entries. Two lists of which neither includes the other have forked from a backup of the owner's folder.
struct MemberList {
    static constexpr std::size_t kMaxBytes = std::size_t{64} * 1024;  ///< Maximum size of `text`.

    std::string cluster;
    std::uint64_t version = 0;
    std::vector<Member> members;
    std::string text;          ///< The serialized list, including the signature.
    std::uint64_t digest = 0;  ///< Equal for two lists that include each other.
    /// Keys that the owner has issued but that this list lacks, as heard from beacons. They are not part of `text`.
    std::vector<std::string> introducedKeys = {};

    /// Parses a list. Fails unless it is signed by the owner.
    static Result<MemberList> read(std::string_view text, const std::string& ownerKey);
    /// Increments the version, and renews `text` and `digest`.
    void sign(const Signer& owner);
    /// Returns true if this list has all that \p other has, and more. Only such a list may replace \p other.
    [[nodiscard]] bool supersedes(const MemberList& other) const;
    /// Adds the invitations and revocations of \p other. The result still has to be signed.
    void merge(const MemberList& other);
    /// Returns the entry with this public key, even if it is revoked or expired, or null.
    [[nodiscard]] const Member* findMember(const std::string& key) const;
    /// Returns the member with this public key, or null if there is none or it is revoked or expired.
    [[nodiscard]] const Member* findActiveMember(const std::string& key) const;
    /// Returns all public keys that may connect: those of the active members, then the introduced keys.
    [[nodiscard]] std::vector<std::string> admittedKeys() const;
};

/// The contents of a NAME.member file: one member's secret key and its copy of the member list.
struct MemberFile {
    std::string secret;    ///< Secret CURVE key.
    std::string ownerKey;  ///< The owner's public key, which verifies member lists.
    MemberList list;
    /// The owner's signature of this member's public key; see makeIntroduction().
    std::string keySignature = {};

    static Result<MemberFile> read(const std::string& path);
    Result<void> write(const std::string& path) const;
    /// Returns this member's entry in the list. Null only for a list that a genuine owner would never produce.
    [[nodiscard]] const Member* self() const;
};

/// Creates Ed25519 signatures with a key pair derived from a 32-byte secret.
class Signer {
public:
    explicit Signer(const std::string& secret);
    [[nodiscard]] const std::string& verifier() const { return m_verifier; }
    [[nodiscard]] std::string sign(const std::string& content) const;

private:
    std::string m_verifier;
    std::string m_key;
};
bool verifySignature(const std::string& content, const std::string& signature, const std::string& verifier);
/// Returns a 16-byte keyed hash (BLAKE2b). It cannot be computed without the key, and its value cannot be chosen.
std::string keyedHash(const std::string& content, const std::string& key);

std::string publicKeyOf(const std::string& secret);
std::string toHex(std::string_view bytes);
/// Decodes hexadecimal text. Returns an empty string unless the text encodes exactly \p bytes bytes.
std::string fromHex(std::string_view text, std::size_t bytes = 32);

/// Returns the string's data as the pointer type that libsodium expects.
inline const unsigned char* sodiumBytes(const std::string& bytes)
{
    return reinterpret_cast<const unsigned char*>(bytes.data());
}
inline unsigned char* sodiumBytes(std::string& bytes)
{
    return reinterpret_cast<unsigned char*>(bytes.data());
}

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/members.h>

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Keys are 32 bytes, and in hexadecimal in files.
namespace gossip::transport {

class Signer;

struct Member {
    std::string name;
    std::string key;       ///< CURVE, public
    std::string verifier;  ///< Ed25519, public
    Roles roles;
    std::string address;       ///< HOST:PORT; empty: not known
    std::int64_t expires = 0;  ///< [s] since 1970; 0: never
    bool revoked = false;

    [[nodiscard]] bool isShutOut() const;
};

/// members.json, signed by the owner (Ed25519).
struct MemberList {
    static constexpr std::size_t kLongest = std::size_t{64} * 1024;  ///< [bytes] of its text

    std::string cluster;
    std::uint64_t version = 0;
    std::vector<Member> members;
    /// The keys that the owner will hand out next. Who holds one may connect, and show the list that names it: so no
    /// door has to be open to strangers.
    std::vector<std::string> spares;
    std::string text;  ///< as it was read, with the signature

    /// Fails unless the owner has signed it.
    static Result<MemberList> read(std::string_view text, const std::string& ownerKey);
    /// Makes `text`.
    void sign(const Signer& owner);
    /// Null: nobody has this key, or no longer.
    [[nodiscard]] const Member* holderOf(const std::string& key) const;
    /// Of all who may connect: members, then spares.
    [[nodiscard]] std::vector<std::string> admitted() const;
};

/// NAME.member.
struct MemberFile {
    std::string secret;    ///< CURVE
    std::string ownerKey;  ///< verifies lists
    MemberList list;

    static Result<MemberFile> read(const std::string& path);
    Result<void> write(const std::string& path) const;
    /// Null only of a list that no owner makes.
    [[nodiscard]] const Member* self() const;
};

/// Ed25519, with a key that follows from a secret of 32 bytes.
class Signer {
public:
    explicit Signer(const std::string& secret);
    [[nodiscard]] const std::string& verifier() const { return m_verifier; }
    [[nodiscard]] std::string sign(const std::string& content) const;

private:
    std::string m_verifier;
    std::string m_key;
};
bool isSigned(const std::string& content, const std::string& signature, const std::string& verifier);
/// 16 bytes that nobody can make without the key, or steer (BLAKE2b).
std::string tagOf(const std::string& content, const std::string& key);

/// "HOST:PORT" of HOST or HOST:PORT, where HOST is a name or an IPv4 address.
Result<std::string> addressOf(const std::string& text);
std::string publicKeyOf(const std::string& secret);
std::string toHex(std::string_view bytes);
/// Empty unless it is of so many bytes.
std::string fromHex(std::string_view text, std::size_t bytes = 32);

/// As libsodium takes bytes.
inline const unsigned char* raw(const std::string& bytes)
{
    return reinterpret_cast<const unsigned char*>(bytes.data());
}
inline unsigned char* raw(std::string& bytes)
{
    return reinterpret_cast<unsigned char*>(bytes.data());
}

}  // namespace gossip::transport

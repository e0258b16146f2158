// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/member_list.h"

#include "engine/core/system/files.h"
#include "engine/remote/transport/wire.h"

#include <nlohmann/json.hpp>
#include <sodium.h>

#include <algorithm>
#include <cstring>

namespace gossip::transport {

namespace {

using SortedJson = nlohmann::json;

/// Parses JSON and drops everything nested deeper than in a valid file, because serializing it again would recurse just
/// as deep.
SortedJson parseShallow(std::string_view text)
{
    constexpr int kMaxDepth = 8;
    return SortedJson::parse(text,
                             [](int depth, SortedJson::parse_event_t, SortedJson&) { return depth <= kMaxDepth; });
}

SortedJson memberToJson(const Member& member)
{
    const Roles& roles = member.roles;
    return {{"name", member.name},
            {"key", toHex(member.key)},
            {"verifier", toHex(member.verifier)},
            {"roles", {{"worker", roles.worker}, {"observer", roles.observer}, {"controller", roles.controller}}},
            {"address", member.address},
            {"expires", member.expires},
            {"revoked", member.revoked}};
}

Member memberFromJson(const SortedJson& json)
{
    const SortedJson& roles = json.at("roles");
    return {json.at("name"),
            fromHex(json.at("key").get<std::string>()),
            fromHex(json.at("verifier").get<std::string>()),
            {roles.at("worker"), roles.at("observer"), roles.at("controller")},
            json.at("address"),
            json.at("expires"),
            json.at("revoked")};
}

std::uint64_t digestOf(const std::vector<Member>& members)
{
    std::uint64_t sum = 0;
    for (const Member& member : members) {
        std::uint64_t hash = 0;
        std::memcpy(&hash, keyedHash(member.revoked ? "" : memberToJson(member).dump(), member.key).data(),
                    sizeof hash);
        sum += hash;
    }
    return sum;
}

/// Returns true if \p entry need not change on account of \p other, which has the same key.
bool covers(const Member& entry, const Member& other)
{
    return entry.revoked || memberToJson(entry) == memberToJson(other);
}

Error notSignedError()
{
    return error(GOSSIP_TEXT("The list of members is damaged, or not signed by the cluster's owner."));
}

Error invalidMemberFileError(const std::string& path)
{
    return error(GOSSIP_TEXT("%1 is not a member file, or it was altered. Ask the cluster's owner for an invitation."),
                 {path});
}

}  // namespace

bool Member::isRevokedOrExpired() const
{
    return revoked || (expires > 0 && unixTimeS() > double(expires));
}

bool includesMembers(const std::vector<Member>& members, const std::vector<Member>& others)
{
    return std::ranges::all_of(others, [&members](const Member& other) {
        const auto entry = std::ranges::find(members, other.key, &Member::key);
        return entry != members.end() && covers(*entry, other);
    });
}

Result<MemberList> MemberList::read(std::string_view text, const std::string& ownerKey)
try {
    const SortedJson whole = parseShallow(text.substr(0, kMaxBytes));
    const SortedJson& json = whole.at("list");
    const std::string content = json.dump();
    const std::string signature = fromHex(whole.at("signature").get<std::string>(), crypto_sign_BYTES);
    if (whole.size() != 2 || !verifySignature(content, signature, ownerKey)) {
        return notSignedError();
    }
    MemberList list{json.at("cluster"), json.at("version"), {}, whole.dump()};
    for (const SortedJson& member : json.at("members")) {
        list.members.push_back(memberFromJson(member));
    }
    list.digest = digestOf(list.members);
    return list;
} catch (const SortedJson::exception&) {
    return notSignedError();
}

void MemberList::sign(const Signer& owner)
{
    SortedJson json{{"cluster", cluster}, {"version", ++version}};
    for (const Member& member : members) {
        json["members"].push_back(memberToJson(member));
    }
    digest = digestOf(members);
    text = SortedJson{{"list", json}, {"signature", toHex(owner.sign(json.dump()))}}.dump();
}

bool MemberList::supersedes(const MemberList& other) const
{
    return digest != other.digest && includesMembers(members, other.members);
}

void MemberList::merge(const MemberList& other)
{
    version = std::max(version, other.version);
    for (const Member& member : other.members) {
        if (const auto entry = std::ranges::find(members, member.key, &Member::key); entry == members.end()) {
            members.push_back(member);
        } else if (!covers(*entry, member)) {
            entry->revoked = true;  // It was revoked there, or the two entries contradict each other.
        }
    }
}

const Member* MemberList::findMember(const std::string& key) const
{
    const auto found = std::ranges::find(members, key, &Member::key);
    return found == members.end() ? nullptr : &*found;
}

const Member* MemberList::findActiveMember(const std::string& key) const
{
    const Member* member = findMember(key);
    return member == nullptr || member->isRevokedOrExpired() ? nullptr : member;
}

std::vector<std::string> MemberList::admittedKeys() const
{
    std::vector<std::string> keys;
    for (const Member& member : members) {
        if (!member.isRevokedOrExpired()) {
            keys.push_back(member.key);
        }
    }
    keys.insert(keys.end(), introducedKeys.begin(), introducedKeys.end());
    return keys;
}

Result<MemberFile> MemberFile::read(const std::string& path)
try {
    const std::optional<std::string> text = platform::readFile(path, 4 * MemberList::kMaxBytes);
    if (!text) {
        return error(GOSSIP_TEXT("The member file %1 cannot be read. Check that it exists and belongs to this user."),
                     {path});
    }
    const SortedJson json = parseShallow(*text);
    MemberFile file{
        fromHex(json.at("secret_key").get<std::string>()), fromHex(json.at("owner_key").get<std::string>()), {}};
    const Result<MemberList> list = MemberList::read(json.at("members").dump(), file.ownerKey);
    if (!list || file.secret.empty()) {
        return invalidMemberFileError(path);
    }
    file.list = *list;
    file.keySignature = fromHex(json.at("key_signature").get<std::string>(), crypto_sign_BYTES);
    return file.self() ? Result<MemberFile>(file) : invalidMemberFileError(path);
} catch (const SortedJson::exception&) {
    return invalidMemberFileError(path);
}

Result<void> MemberFile::write(const std::string& path) const
{
    const SortedJson json{{"secret_key", toHex(secret)},
                          {"owner_key", toHex(ownerKey)},
                          {"key_signature", toHex(keySignature)},
                          {"members", SortedJson::parse(list.text)}};
    return platform::writeFileAtomically(path, json.dump(1) + "\n", platform::FileReaders::owner);
}

const Member* MemberFile::self() const
{
    return list.findMember(publicKeyOf(secret));
}

Signer::Signer(const std::string& secret)
    : m_verifier(crypto_sign_PUBLICKEYBYTES, '\0'),
      m_key(crypto_sign_SECRETKEYBYTES, '\0')
{
    std::string seed(crypto_sign_SEEDBYTES, '\0');
    crypto_kdf_derive_from_key(sodiumBytes(seed), seed.size(), 0, "signing_", sodiumBytes(secret));
    crypto_sign_seed_keypair(sodiumBytes(m_verifier), sodiumBytes(m_key), sodiumBytes(seed));
}

std::string Signer::sign(const std::string& content) const
{
    std::string signature(crypto_sign_BYTES, '\0');
    crypto_sign_detached(sodiumBytes(signature), nullptr, sodiumBytes(content), content.size(), sodiumBytes(m_key));
    return signature;
}

bool verifySignature(const std::string& content, const std::string& signature, const std::string& verifier)
{
    return sodium_init() >= 0 && signature.size() == crypto_sign_BYTES &&
           verifier.size() == crypto_sign_PUBLICKEYBYTES &&
           crypto_sign_verify_detached(sodiumBytes(signature), sodiumBytes(content), content.size(),
                                       sodiumBytes(verifier)) == 0;
}

std::string keyedHash(const std::string& content, const std::string& key)
{
    std::string tag(crypto_generichash_BYTES_MIN, '\0');
    crypto_generichash(sodiumBytes(tag), tag.size(), sodiumBytes(content), content.size(), sodiumBytes(key),
                       key.size());
    return tag;
}

std::string publicKeyOf(const std::string& secret)
{
    std::string key(crypto_scalarmult_BYTES, '\0');
    crypto_scalarmult_base(sodiumBytes(key), sodiumBytes(secret));
    return key;
}

std::string toHex(std::string_view bytes)
{
    std::string text(2 * bytes.size(), '\0');
    sodium_bin2hex(text.data(), text.size() + 1, reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size());
    return text;
}

std::string fromHex(std::string_view text, std::size_t bytes)
{
    std::string found(bytes, '\0');
    const bool isRead = text.size() == 2 * bytes && sodium_hex2bin(sodiumBytes(found), bytes, text.data(), text.size(),
                                                                   nullptr, nullptr, nullptr) == 0;
    return isRead ? found : std::string();
}

}  // namespace gossip::transport

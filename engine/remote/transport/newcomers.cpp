// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/newcomers.h"

#include <sodium.h>

#include <algorithm>
#include <utility>

namespace gossip::transport {

namespace {

constexpr std::size_t kIntroducedKeyBytes = crypto_scalarmult_BYTES;
constexpr std::size_t kIntroductionPlainBytes = kIntroducedKeyBytes + crypto_sign_BYTES;
constexpr std::size_t kIntroductionNonceBytes = crypto_secretbox_NONCEBYTES;
static_assert(kIntroductionBytes == kIntroductionNonceBytes + crypto_secretbox_MACBYTES + kIntroductionPlainBytes);

/// The owner's public key serves as the common secret, because only member files contain it.
std::string introductionSecret(const MemberFile& file)
{
    std::string secret(crypto_secretbox_KEYBYTES, '\0');
    crypto_kdf_derive_from_key(sodiumBytes(secret), secret.size(), 0, "beacons_", sodiumBytes(file.ownerKey));
    return secret;
}

}  // namespace

bool NewcomerGate::admit(const std::string& key, const std::string& host, double nowS)
{
    const auto fromHost = std::ranges::count(m_byKey, host, [](const auto& each) { return each.second.host; });
    if (!m_byKey.contains(key) && (m_byKey.size() >= kMaxKeys || std::size_t(fromHost) >= kMaxKeysPerHost)) {
        return false;
    }
    Newcomer& newcomer = m_byKey.try_emplace(key, Newcomer{host, nowS}).first->second;
    return newcomer.isWaiting && newcomer.connections++ < kMaxConnectionsPerKey;
}

bool NewcomerGate::isWaiting(const std::string& key) const
{
    const auto found = m_byKey.find(key);
    return found != m_byKey.end() && found->second.isWaiting;
}

std::uint64_t NewcomerGate::expire(const MemberList& list, double nowS)
{
    std::erase_if(m_byKey, [&](const auto& each) {
        return list.findMember(each.first) || (!each.second.isWaiting && nowS - each.second.sinceS > kMemoryS);
    });
    std::uint64_t expired = 0;
    for (auto& [key, newcomer] : m_byKey) {
        if (nowS - newcomer.sinceS > kGraceS && std::exchange(newcomer.isWaiting, false)) {
            ++expired;
        }
    }
    return expired;
}

std::string keyStatement(const std::string& key)
{
    return "member key " + key;
}

std::string makeIntroduction(const MemberFile& file)
{
    std::string plain = publicKeyOf(file.secret) + file.keySignature;
    plain.resize(kIntroductionPlainBytes);
    std::string sealed(kIntroductionBytes, '\0');
    randombytes_buf(sealed.data(), kIntroductionNonceBytes);
    crypto_secretbox_easy(sodiumBytes(sealed) + kIntroductionNonceBytes, sodiumBytes(plain), plain.size(),
                          sodiumBytes(sealed), sodiumBytes(introductionSecret(file)));
    return sealed;
}

void takeIntroduction(std::string_view introduction, MemberFile& file)
{
    const std::string sealed(introduction);
    std::string plain(kIntroductionPlainBytes, '\0');
    if (sealed.size() != kIntroductionBytes ||
        crypto_secretbox_open_easy(sodiumBytes(plain), sodiumBytes(sealed) + kIntroductionNonceBytes,
                                   sealed.size() - kIntroductionNonceBytes, sodiumBytes(sealed),
                                   sodiumBytes(introductionSecret(file))) != 0) {
        return;
    }
    const std::string key = plain.substr(0, kIntroducedKeyBytes);
    if (!file.list.findMember(key) && std::ranges::count(file.list.introducedKeys, key) == 0 &&
        verifySignature(keyStatement(key), plain.substr(kIntroducedKeyBytes), file.ownerKey)) {
        file.list.introducedKeys.push_back(key);
    }
}

}  // namespace gossip::transport

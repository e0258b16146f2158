// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/invitation.h"

#include "engine/core/text/class_names.h"

#include <algorithm>
#include <cstring>

namespace gossip::transport {
namespace {

constexpr std::string_view kCodeDigits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr unsigned kDigitBits = 5;
constexpr unsigned kFingerprintDigits = 12;
constexpr unsigned kTokenDigits = 4;

std::uint64_t leadingDigits(const std::string& bytes, unsigned digits)
{
    std::uint64_t number = 0;
    std::memcpy(&number, bytes.data(), sizeof number);
    return number >> (64 - kDigitBits * digits);
}

}  // namespace

Result<JoinCode> JoinCode::parse(std::string_view text)
{
    std::vector<std::size_t> digits;
    for (const char typed : foldCaseAndWidth(text)) {
        // Letters that look like digits count as those. A Japanese keyboard makes dashes that are not ASCII.
        const char letter = typed == 'o' ? '0' : typed == 'i' || typed == 'l' ? '1' : typed;
        if (letter > ' ' && letter != '-' && static_cast<unsigned char>(letter) < 0x80) {
            digits.push_back(kCodeDigits.find(letter >= 'a' && letter <= 'z' ? char(letter - 'a' + 'A') : letter));
        }
    }
    if (digits.size() != kFingerprintDigits + kTokenDigits || std::ranges::count(digits, std::string_view::npos) > 0) {
        return error(GOSSIP_TEXT("A code has 16 letters and digits, such as K7QM-3XWP-9TDA-42HF. Compare it with the "
                                 "leader’s screen."));
    }
    JoinCode code;
    for (std::size_t i = 0; i < kFingerprintDigits; ++i) {
        code.fingerprint = code.fingerprint << kDigitBits | digits[i];
    }
    for (std::size_t i = kFingerprintDigits; i < digits.size(); ++i) {
        code.token = code.token << kDigitBits | std::uint32_t(digits[i]);
    }
    return code;
}

std::string JoinCode::text() const
{
    std::string text;
    for (const auto& [number, digits] : {std::pair(fingerprint, kFingerprintDigits), {token, kTokenDigits}}) {
        for (unsigned left = digits; left > 0; --left) {
            text += left % 4 == 0 && !text.empty() ? "-" : "";
            text += kCodeDigits[(number >> (kDigitBits * (left - 1))) % kCodeDigits.size()];
        }
    }
    return text;
}

std::uint64_t fingerprintOf(const std::string& key, const std::string& salt)
{
    return leadingDigits(keyedHash(key, salt), kFingerprintDigits);
}

Invitation::Invitation(const std::string& leaderKey, double nowS)
    : m_salt(randomBytes(kSaltBytes)),
      m_code{fingerprintOf(leaderKey, m_salt),
             std::uint32_t(leadingDigits(randomBytes(sizeof(std::uint64_t)), kTokenDigits))},
      m_endsS(nowS + kValidS),
      m_whyEnded(GOSSIP_TEXT("The code has ended after 15 minutes."))
{}

std::optional<JoinRefusal> Invitation::admit(std::string_view frame, const std::string& key, const std::string& ip,
                                             PcMembership& membership, double nowS)
{
    const std::optional<ControlFrame> decoded = frame.size() <= kMaxFrameBytes ? decodeFrame(frame) : std::nullopt;
    const KeepAlive* greeting = decoded ? std::get_if<KeepAlive>(&*decoded) : nullptr;
    if (greeting == nullptr || !greeting->join) {
        return JoinRefusal::notAMember;
    }
    if (!isOpen(nowS)) {
        return JoinRefusal::codeEnded;
    }
    const auto earlier = m_wrongTokensByIp.find(ip);
    if (earlier != m_wrongTokensByIp.end() && earlier->second >= kMaxWrongTokensPerAddress) {
        return JoinRefusal::addressBlocked;
    }
    if (const std::uint32_t token = greeting->join->token; token != m_code.token) {
        // Repeating a token that is known to be wrong gains nothing, and must not fill the memory with addresses.
        if (m_wrongTokens.insert(token).second) {
            ++m_wrongTokensByIp[ip];
        }
        if (m_wrongTokens.size() >= kMaxWrongTokens) {
            end(GOSSIP_TEXT("The code has ended because it was entered wrongly 20 times."), nowS);
        }
        return JoinRefusal::wrongCode;
    }
    return membership.add(greeting->join->name, key) ? std::nullopt : std::optional(JoinRefusal::full);
}

void Invitation::end(const char* why, double nowS)
{
    if (isOpen(nowS)) {
        m_endsS = nowS;
        m_whyEnded = why;
    }
}

}  // namespace gossip::transport

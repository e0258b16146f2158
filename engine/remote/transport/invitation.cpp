// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/invitation.h"

#include "engine/core/text/ascii.h"
#include "engine/core/text/class_names.h"

#include <algorithm>
#include <cstring>

namespace gossip::transport {
namespace {

constexpr std::string_view kCodeDigits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
constexpr unsigned kDigitBits = 5;
constexpr unsigned kFingerprintDigits = 12;
constexpr unsigned kTokenDigits = 4;

/// Returns as many of the highest bits of the first eight \p bytes as make up this number of \p digits.
std::uint64_t leadingDigits(const std::string& bytes, unsigned digits)
{
    std::uint64_t number = 0;
    std::memcpy(&number, bytes.data(), sizeof number);
    return number >> (64 - kDigitBits * digits);
}

/// Returns true for the characters that are skipped in a typed code. A Japanese keyboard makes dashes that are not
/// ASCII.
bool isCodeSeparator(char typed)
{
    return !isAscii(typed) || typed <= ' ' || typed == '-';
}

/// Returns the character of kCodeDigits that \p typed stands for. Letters that look like digits count as those.
char canonicalCodeDigit(char typed)
{
    if (typed == 'o') {
        return '0';
    }
    if (typed == 'i' || typed == 'l') {
        return '1';
    }
    return isAsciiLower(typed) ? char(typed - 'a' + 'A') : typed;
}

/// Returns the lowest \p digits of \p number in Base32, the most significant one first.
std::string toCodeDigits(std::uint64_t number, unsigned digits)
{
    std::string text;
    for (unsigned left = digits; left > 0; --left) {
        text += kCodeDigits[(number >> (kDigitBits * (left - 1))) % kCodeDigits.size()];
    }
    return text;
}

/// Returns nullopt unless the untrusted \p frame is a greeting that asks for admission.
std::optional<JoinRequest> joinRequestIn(std::string_view frame)
{
    if (frame.size() > Invitation::kMaxFrameBytes) {
        return std::nullopt;
    }
    const std::optional<ControlFrame> decoded = decodeFrame(frame);
    if (!decoded || !std::holds_alternative<KeepAlive>(*decoded)) {
        return std::nullopt;
    }
    return std::get<KeepAlive>(*decoded).join;
}

}  // namespace

Result<JoinCode> JoinCode::parse(std::string_view text)
{
    std::vector<std::size_t> digits;
    for (const char typed : foldCaseAndWidth(text)) {
        if (!isCodeSeparator(typed)) {
            digits.push_back(kCodeDigits.find(canonicalCodeDigit(typed)));
        }
    }
    const bool hasUnknownDigit = std::ranges::find(digits, std::string_view::npos) != digits.end();
    if (digits.size() != kFingerprintDigits + kTokenDigits || hasUnknownDigit) {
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
    constexpr std::size_t kGroupSize = 4;
    const std::string digits = toCodeDigits(fingerprint, kFingerprintDigits) + toCodeDigits(token, kTokenDigits);
    std::string text = digits.substr(0, kGroupSize);
    for (std::size_t first = kGroupSize; first < digits.size(); first += kGroupSize) {
        text += "-" + digits.substr(first, kGroupSize);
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
      m_expiresS(nowS + kValidS),
      m_whyExpired(GOSSIP_TEXT("The code has expired after 15 minutes."))
{}

std::optional<JoinRefusal> Invitation::admit(std::string_view frame, const std::string& key, const std::string& ip,
                                             NodeMembership& membership, double nowS)
{
    const std::optional<JoinRequest> request = joinRequestIn(frame);
    if (!request) {
        return JoinRefusal::notAMember;
    }
    if (!isOpen(nowS)) {
        return JoinRefusal::codeExpired;
    }
    const auto earlier = m_wrongTokensByIp.find(ip);
    if (earlier != m_wrongTokensByIp.end() && earlier->second >= kMaxWrongTokensPerAddress) {
        return JoinRefusal::addressBlocked;
    }
    if (request->token != m_code.token) {
        // Repeating a token that is known to be wrong gains nothing, and must not fill the memory with addresses.
        if (m_wrongTokens.insert(request->token).second) {
            ++m_wrongTokensByIp[ip];
        }
        if (m_wrongTokens.size() >= kMaxWrongTokens) {
            expire(GOSSIP_TEXT("The code has expired because it was entered wrongly 20 times."), nowS);
        }
        return JoinRefusal::wrongCode;
    }
    if (!membership.add(request->name, key)) {
        return JoinRefusal::full;
    }
    return std::nullopt;
}

void Invitation::expire(const char* why, double nowS)
{
    if (isOpen(nowS)) {
        m_expiresS = nowS;
        m_whyExpired = why;
    }
}

}  // namespace gossip::transport

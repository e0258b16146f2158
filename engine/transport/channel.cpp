// SPDX-License-Identifier: GPL-3.0-or-later
#include "transport/channel.h"

#include "transport/form.h"

namespace gossip::transport {

static constexpr Lane lastOf(Lane)
{
    return Lane::bulk;
}
static auto fieldsOf(Beat& v)
{
    return std::tie(v.process, v.lane, v.port, v.listVersion, v.guesses);
}
static auto fieldsOf(NewerList& v)
{
    return std::tie(v.text);
}
static auto fieldsOf(Addresses& v)
{
    return std::tie(v.keyAt);
}
static auto fieldsOf(Envelope& v)
{
    return std::tie(v.head, v.bodyBytes);
}

namespace {

/// Each that arrives shows that its connection lives, also on a line of 0.5 Mbit/s.
constexpr std::size_t kFrameBytes = std::size_t{64} * 1024;

/// The first bytes of every signal, in all versions.
constexpr std::string_view kProgram = "gossiplab ";
std::string versionMark()
{
    return std::string(kProgram) + wireVersion() + " ";
}

}  // namespace

std::string wireVersion()
{
    return std::to_string(kWireVersion) + "." + std::to_string(kStateVersion);
}

void Channel::send(const Signal& signal)
{
    isBroken = isBroken || !m_socket.send(m_route, versionMark() + bytesOf(signal));
}

void Channel::send(Letter letter)
{
    const std::string_view body = letter.body ? *letter.body : std::string_view();
    send(Envelope{std::move(letter.head), body.size()});
    for (std::size_t first = 0; first < body.size() && !isBroken; first += kFrameBytes) {
        isBroken = !m_socket.send(m_route, body.substr(first, kFrameBytes), letter.body);
    }
}

std::variant<std::monostate, Signal, Letter, Channel::Refused>
Channel::take(std::string_view frame, std::size_t largestBody, const Buffers& buffers)
{
    heardS = steadyS();
    if (m_coming.bodyBytes > 0) {
        if (frame.size() > m_coming.bodyBytes) {
            isBroken = true;
            return Refused{"malformed"};
        }
        m_coming.bodyBytes -= frame.size();
        if (m_body) {
            m_body->append(frame);
        }
        if (m_body && m_coming.bodyBytes == 0) {
            return Letter{std::move(m_coming.head), std::move(m_body)};
        }
        return {};
    }
    if (!frame.starts_with(kProgram)) {
        return Refused{"malformed"};
    }
    const std::string mark = versionMark();
    if (!frame.starts_with(mark)) {
        const std::string_view told = frame.substr(kProgram.size(), mark.size());
        return Refused{"wrong-version", std::string(told.substr(0, told.find_first_not_of("0123456789.")))};
    }
    std::optional<Signal> signal = valueIn<Signal>(frame.substr(mark.size()));
    if (!signal) {
        return Refused{"malformed"};
    }
    if (!std::holds_alternative<Envelope>(*signal)) {
        return std::move(*signal);
    }
    m_coming = std::get<Envelope>(std::move(*signal));
    if (m_coming.bodyBytes == 0) {
        return Letter{std::move(m_coming.head)};
    }
    if (m_coming.bodyBytes > largestBody) {
        return Refused{"oversized"};
    }
    m_body = buffers.take();
    m_body->clear();
    m_body->reserve(m_coming.bodyBytes);
    return {};
}

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/connection.h"

#include "engine/core/archive.h"
#include "engine/remote/transport/member_list.h"

#include <cstring>

namespace gossip::transport {

static void serialize(Archive& archive, KeepAlive& frame)
{
    archive(frame.process);
    archive.enumeration(frame.lane, Lane::bulk);
    archive(frame.port, frame.listDigest, frame.failedKeyAttempts);
}
static void serialize(Archive& archive, MemberListUpdate& frame)
{
    archive(frame.text);
}
static void serialize(Archive& archive, AddressBook& frame)
{
    archive(frame.keyByAddress);
}
static void serialize(Archive& archive, MessageStart& frame)
{
    archive(frame.header, frame.bodyBytes);
}

namespace {

/// Size of a body frame. Each frame counts as a sign of life, so frames must arrive often enough even on a 0.5 Mbit/s
/// link.
constexpr std::size_t kFrameBytes = std::size_t{64} * 1024;

/// Every control frame starts with these bytes, in all wire versions.
constexpr std::string_view kFrameMagic = "gossiplab ";
std::string versionPrefix()
{
    return std::string(kFrameMagic) + wireVersion() + " ";
}

}  // namespace

std::string wireVersion()
{
    return std::to_string(kWireVersion) + "." + std::to_string(kStateVersion);
}

ProcessId deriveProcessId(const std::string& key, std::uint64_t nonce)
{
    ProcessId process = 0;
    std::memcpy(&process, keyedHash(std::to_string(nonce), key).data(), sizeof process);
    return process | 1U;
}

Connection::Connection(Socket& socket, std::string route) : m_socket(socket), m_route(std::move(route)) {}

void Connection::send(const ControlFrame& signal)
{
    if (!isBroken && sendBudget.isExceeded()) {
        hasExceededSendBudget = true;
        isBroken = true;
    }
    if (!isBroken) {
        const auto frame =
            sendBudget.chargeFrame(std::make_shared<const std::string>(versionPrefix() + toBytes(signal)));
        isBroken = !m_socket.send(m_route, *frame, frame);
    }
}

void Connection::send(WireMessage message)
{
    const std::string_view body = message.body ? *message.body : std::string_view();
    send(MessageStart{std::move(message.header), body.size()});
    message.body = message.body ? sendBudget.chargeBody(message.body) : nullptr;
    for (std::size_t first = 0; first < body.size() && !isBroken; first += kFrameBytes) {
        isBroken = !m_socket.send(m_route, body.substr(first, kFrameBytes), message.body);
    }
}

Connection::Received Connection::receiveFrame(std::string_view frame, std::size_t maxBodyBytes,
                                              const BufferPool& buffers)
{
    lastReceivedS = steadyS();
    if (m_incoming.bodyBytes > 0) {
        if (frame.size() > m_incoming.bodyBytes) {
            isBroken = true;
            return Rejection{"malformed"};
        }
        m_incoming.bodyBytes -= frame.size();
        if (m_body) {
            m_body->append(frame);
        }
        if (m_body && m_incoming.bodyBytes == 0) {
            return WireMessage{std::move(m_incoming.header), std::move(m_body)};
        }
        return {};
    }
    if (!frame.starts_with(kFrameMagic)) {
        return Rejection{"malformed"};
    }
    const std::string mark = versionPrefix();
    if (!frame.starts_with(mark)) {
        const std::string_view peerVersion = frame.substr(kFrameMagic.size(), mark.size());
        return Rejection{"wrong-version",
                         std::string(peerVersion.substr(0, peerVersion.find_first_not_of("0123456789.")))};
    }
    std::optional<ControlFrame> signal = fromBytes<ControlFrame>(frame.substr(mark.size()));
    if (!signal) {
        return Rejection{"malformed"};
    }
    if (!std::holds_alternative<MessageStart>(*signal)) {
        return std::move(*signal);
    }
    m_incoming = std::get<MessageStart>(std::move(*signal));
    if (m_incoming.bodyBytes == 0) {
        return WireMessage{std::move(m_incoming.header)};
    }
    if (m_incoming.bodyBytes > maxBodyBytes) {
        discardMessage();
        return Rejection{"oversized"};
    }
    m_body = buffers.acquire();
    m_body->clear();
    m_body->reserve(m_incoming.bodyBytes);
    return {};
}

void Connection::discardMessage()
{
    std::string().swap(m_incoming.header);
    m_body.reset();
}

}  // namespace gossip::transport

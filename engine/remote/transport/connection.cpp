// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/connection.h"

#include <cstring>

namespace gossip::transport {

namespace {

/// Size of a body frame. Each frame counts as a sign of life, so frames must arrive often enough even on a 0.5 Mbit/s
/// link.
constexpr std::size_t kFrameBytes = std::size_t{64} * 1024;

}  // namespace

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
        const auto frame = sendBudget.chargeFrame(std::make_shared<const std::string>(encodeFrame(signal)));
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
    std::optional<ControlFrame> signal = decodeFrame(frame);
    if (!signal) {
        return isOfOtherVersion(frame) ? kWrongVersion : Rejection{"malformed"};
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

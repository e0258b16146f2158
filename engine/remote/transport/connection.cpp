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
    // An odd id is never 0, and leaves the even id below it for the recorder; see remote::Multiplexer.
    return process | 1U;
}

Connection::Connection(Socket& socket, std::string route) : m_socket(socket), m_route(std::move(route)) {}

void Connection::send(const ControlFrame& control)
{
    if (isBroken) {
        return;
    }
    if (sendBudget.isExceeded()) {
        hasExceededSendBudget = true;
        isBroken = true;
        return;
    }
    const auto frame = sendBudget.chargeFrame(std::make_shared<const std::string>(encodeFrame(control)));
    isBroken = !m_socket.send(m_route, *frame, frame);
}

void Connection::send(WireMessage message)
{
    const std::string_view body = message.body ? *message.body : std::string_view();
    send(MessageStart{std::move(message.header), body.size()});
    if (!message.body) {
        return;
    }
    const SendBudget::Buffer owner = sendBudget.chargeBody(message.body);
    for (std::size_t first = 0; first < body.size() && !isBroken; first += kFrameBytes) {
        isBroken = !m_socket.send(m_route, body.substr(first, kFrameBytes), owner);
    }
}

Connection::Received Connection::receiveFrame(std::string_view frame, std::size_t maxBodyBytes,
                                              const BufferPool& buffers)
{
    lastReceivedS = steadyS();
    if (m_incoming.bodyBytes > 0) {
        return receiveBodyFrame(frame);
    }
    std::optional<ControlFrame> control = decodeFrame(frame);
    if (!control) {
        return isOfOtherVersion(frame) ? kWrongVersion : Rejection{"malformed"};
    }
    if (!std::holds_alternative<MessageStart>(*control)) {
        return std::move(*control);
    }
    m_incoming = std::get<MessageStart>(std::move(*control));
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

Connection::Received Connection::receiveBodyFrame(std::string_view frame)
{
    if (frame.size() > m_incoming.bodyBytes) {
        isBroken = true;
        return Rejection{"malformed"};
    }
    m_incoming.bodyBytes -= frame.size();
    if (!m_body) {
        return {};  // The message is being discarded.
    }
    m_body->append(frame);
    if (m_incoming.bodyBytes > 0) {
        return {};
    }
    return WireMessage{std::move(m_incoming.header), std::move(m_body)};
}

void Connection::discardMessage()
{
    std::string().swap(m_incoming.header);  // Unlike clear(), this frees the memory.
    m_body.reset();
}

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/platform/sockets.h"
#include "engine/remote/transport/buffer_pool.h"
#include "engine/remote/transport/frames.h"
#include "engine/remote/transport/round_trip_meter.h"
#include "engine/remote/transport/send_budget.h"
#include "engine/remote/transport/socket.h"
#include "engine/remote/transport/wire.h"

#include <map>
#include <optional>
#include <string>
#include <variant>

namespace gossip::transport {

/// Returns the id of the process that greets with \p nonce and holds the member key \p key. It is odd.
ProcessId deriveProcessId(const std::string& key, std::uint64_t nonce);

/// One authenticated connection to another process. Splits outgoing messages into frames and reassembles incoming ones.
class Connection {
public:
    /// \param route  Routing id of the connection; see Socket::send().
    Connection(Socket& socket, std::string route);

    void send(const ControlFrame& control);
    void send(WireMessage message);

    /// Why a frame was rejected.
    using Rejection = const char*;
    static constexpr Rejection kWrongVersion = "wrong-version";
    using Received = std::variant<std::monostate, ControlFrame, WireMessage, Rejection>;
    /// Processes one received frame.
    /// \param maxBodyBytes  A message with a larger body is rejected and its frames are discarded.
    /// \return The control frame or message that this frame completes, a rejection, or std::monostate if nothing is
    /// complete.
    Received receiveFrame(std::string_view frame, std::size_t maxBodyBytes, const BufferPool& buffers);

    /// Returns true once the peer's first KeepAlive has arrived.
    [[nodiscard]] bool hasGreeted() const { return peer.process != 0; }
    [[nodiscard]] bool isReceivingBody() const { return m_body != nullptr; }
    /// Frees the message that is being received, and ignores the rest of it.
    void discardMessage();

    std::string key;                   ///< Public key of the peer, authenticated by the handshake.
    std::string host;                  ///< IP address of the peer.
    std::string dialedAddress;         ///< Empty for an accepted connection.
    bool isAccepted = false;           ///< False for an outgoing connection.
    platform::TcpConnection tcp;       ///< Set once the connection is established.
    std::uint64_t deliveredBytes = 0;  ///< The sum of wireBytesOf() of the frames received.
    SendBudget sendBudget;             ///< Sending beyond it breaks the connection.
    bool hasExceededSendBudget = false;
    int descriptor = -1;  ///< File descriptor of an accepted connection; -1 for an outgoing one.
    /// The peer's first KeepAlive. Before it arrives, only the lane is known, and only on the connecting side.
    KeepAlive peer;
    RoundTripMeter meter;
    double openedS = steadyS();
    double lastReceivedS = openedS;
    bool isBroken = false;  ///< If true, nothing more is sent on this connection.

private:
    Received receiveBodyFrame(std::string_view frame);

    Socket& m_socket;
    std::string m_route;
    MessageStart m_incoming;              ///< The message being received; bodyBytes counts the bytes still missing.
    std::shared_ptr<std::string> m_body;  ///< Body received so far, or null if the body is being discarded.
};

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/system/sockets.h"
#include "engine/remote/transport/buffer_pool.h"
#include "engine/remote/transport/send_budget.h"
#include "engine/remote/transport/socket.h"
#include "engine/remote/transport/wire.h"

#include <map>
#include <optional>
#include <string>
#include <variant>

namespace gossip::transport {

/// Version of the wire format. Increment it whenever the serialized form of any message changes.
inline constexpr std::uint32_t kWireVersion = 8;
/// Returns kWireVersion and kStateVersion as one string, such as "2.17".
std::string wireVersion();
/// Returns the id of the process that greets with \p nonce and holds the member key \p key.
ProcessId deriveProcessId(const std::string& key, std::uint64_t nonce);

/// Sent on each connection, first as a greeting and then periodically to show that the connection is alive.
struct KeepAlive {
    /// On the wire this is only a nonce. The receiver derives the process id from the nonce and the sender's key, so no
    /// member can claim another member's id.
    ProcessId process = 0;
    Lane lane = Lane::control;
    std::uint16_t port = 0;        ///< Port that the sender listens on, or 0 if it is not a node.
    std::uint64_t listDigest = 0;  ///< MemberList::digest of the sender's list.
    /// Number of wrong server keys that the sender tried at this address before the right one.
    std::uint32_t failedKeyAttempts = 0;
};
/// Carries the signed member list to a peer that has a different one.
struct MemberListUpdate {
    std::string text;
};
/// The addresses at which the sender reaches other nodes.
struct AddressBook {
    std::map<std::string, std::string> keyByAddress;  ///< Public key of the node at each HOST:PORT.
};
/// First frame of a WireMessage. The body follows in separate frames.
struct MessageStart {
    std::string header;
    std::uint64_t bodyBytes = 0;
};
/// Any frame that is not a piece of a message body.
using ControlFrame = std::variant<KeepAlive, MemberListUpdate, AddressBook, MessageStart>;

/// One authenticated connection to another process. Splits outgoing messages into frames and reassembles incoming ones.
class Connection {
public:
    /// \param route  Routing id of the connection; see Socket::send().
    Connection(Socket& socket, std::string route);

    void send(const ControlFrame& signal);
    void send(WireMessage message);

    /// Describes why a frame was rejected.
    struct Rejection {
        const char* reason;
        std::string version = {};  ///< Wire version of the peer, if a version mismatch is the reason.
    };
    using Received = std::variant<std::monostate, ControlFrame, WireMessage, Rejection>;
    /// Processes one received frame.
    /// \param maxBodyBytes  A message with a larger body is rejected and its frames are discarded.
    /// \return The control frame or message that this frame completes, a rejection, or std::monostate if nothing is
    /// complete.
    Received receiveFrame(std::string_view frame, std::size_t maxBodyBytes, const BufferPool& buffers);

    [[nodiscard]] bool isReceivingBody() const { return m_body != nullptr; }
    /// Frees the message that is being received, and ignores the rest of it.
    void discardMessage();

    std::string key;  ///< Public key of the peer, authenticated by the handshake.
    std::string host;
    bool isAccepted = false;      ///< False for an outgoing connection.
    platform::TcpConnection tcp;  ///< Set once the connection is established.
    bool wasEstablished = false;
    std::uint64_t deliveredBytes = 0;  ///< The sum of wireBytesOf() of the frames received.
    SendBudget sendBudget;             ///< Sending beyond it breaks the connection.
    bool hasExceededSendBudget = false;
    int descriptor = -1;  ///< File descriptor of an accepted connection; -1 for an outgoing one.
    /// The peer's first KeepAlive. Before it arrives, only the lane is known, and only on the connecting side.
    KeepAlive peer;
    double openedS = steadyS();
    double lastReceivedS = openedS;
    bool isBroken = false;             ///< If true, nothing more is sent on this connection.
    std::uint64_t sentListDigest = 0;  ///< Digest of the member list that was last sent.
    int framesAsNonMember = 0;         ///< Frames received while the key was not that of an active member.

private:
    Socket& m_socket;
    std::string m_route;
    MessageStart m_incoming;              ///< The message being received; bodyBytes counts the bytes still missing.
    std::shared_ptr<std::string> m_body;  ///< Body received so far, or null if the body is being discarded.
};

}  // namespace gossip::transport

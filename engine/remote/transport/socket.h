// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/network/events.h"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct zmq_msg_t;

/// RAII wrappers for ZeroMQ objects. Only Socket::waitFor() blocks.
/// Threading: one thread at a time.
namespace gossip::transport {

using ZmqContext = std::shared_ptr<void>;
ZmqContext makeZmqContext();

/// One received ZeroMQ frame.
class Frame {
public:
    Frame();
    [[nodiscard]] std::string_view bytes() const;
    /// Returns a property of the frame's connection, such as "User-Id" or "Peer-Address", or an empty string if it is
    /// not set.
    [[nodiscard]] std::string property(const char* name) const;
    [[nodiscard]] int descriptor() const;
    /// Returns the number of bytes that the frame took on a TCP connection with CURVE.
    [[nodiscard]] std::uint64_t wireBytes() const;

private:
    friend class Socket;
    std::unique_ptr<zmq_msg_t, void (*)(zmq_msg_t*)> m_message;
};

/// Owns a ZeroMQ socket. If the system refuses to create the socket, all calls fail.
class Socket {
public:
    Socket(ZmqContext context, int type);
    ~Socket();
    Socket(const Socket&) = delete;
    Socket& operator=(const Socket&) = delete;

    void setOption(int option, std::string_view value);
    void setOption(int option, int value);
    /// Sets the memory limits and timeouts for a socket that talks to other PCs, and starts monitoring it for
    /// nextEvent().
    void configureForNetwork();
    bool bind(const std::string& endpoint);
    void unbind(const std::string& endpoint);
    bool connect(const std::string& endpoint);
    [[nodiscard]] std::string lastEndpoint() const;  ///< The endpoint that was bound last, with its actual port.

    /// Sends one frame without blocking. Returns false on failure.
    /// \param route  Routing id of the connection for a ROUTER socket, otherwise empty.
    /// \param owner  If set, it keeps \p bytes alive and they are sent without copying.
    bool send(std::string_view route, std::string_view bytes, const std::shared_ptr<const std::string>& owner = {});
    void send(const std::vector<std::string>& frames);
    /// Returns the frames of the next message, or an empty list if no message is waiting. Of a message with
    /// more than eight frames, only eight are returned.
    std::vector<Frame> receive();

    struct Event {
        int kind = 0;  ///< One of the ZMQ_EVENT_* constants.
        int value = 0;
    };
    std::optional<Event> nextEvent();

    /// Waits up to \p timeoutS seconds until one of \p sockets has a message or an event. The sockets must be bound or
    /// connected.
    /// \return The sockets that are ready.
    static std::vector<Socket*> waitFor(const std::vector<Socket*>& sockets, double timeoutS);

    static constexpr std::size_t kMaxFrameBytes = std::size_t{4} << 20U;  ///< A larger frame closes its connection.

private:
    bool hasPendingInput();

    ZmqContext m_context;
    void* m_socket;
    std::unique_ptr<Socket> m_events;
    /// The socket had no input and was not used since, so its descriptor will signal new input.
    bool m_isQuiet = false;
};

}  // namespace gossip::transport

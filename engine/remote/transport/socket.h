// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <zmq.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace gossip::transport {

/// Returns a context whose sockets copy the frames that they receive, so that their memory can be limited.
zmq::context_t makeZmqContext();

/// Returns a property of the frame's connection, such as "User-Id" or "Peer-Address", or an empty string if it is
/// unset.
std::string propertyOf(const zmq::message_t& frame, const char* name);
/// Returns the descriptor of the frame's connection, or -1 if it has none.
int descriptorOf(const zmq::message_t& frame);
/// Returns the number of bytes that the frame took on a TCP connection with CURVE.
std::uint64_t wireBytesOf(const zmq::message_t& frame);

/// A zmq::socket_t with its monitor. Its calls never throw, because a peer can make them fail, for example by
/// disconnecting or by using up this process's descriptors. If the system refuses to create the socket, all calls fail.
/// Threading: one thread at a time. Only waitFor() blocks.
class Socket {
public:
    /// \param context  Must outlive this object.
    Socket(zmq::context_t& context, zmq::socket_type type);
    ~Socket();
    Socket(const Socket&) = delete;
    Socket& operator=(const Socket&) = delete;

    /// Sets one of the options in zmq::sockopt.
    void set(auto option, const auto& value)
    {
        succeeds([&] { m_socket.set(option, value); });
    }
    /// Sets the memory limits and timeouts for a socket that talks to other nodes, and starts monitoring it for
    /// nextEvent().
    void configureForNetwork();
    bool bind(const std::string& endpoint)
    {
        return succeeds([&] { m_socket.bind(endpoint); });
    }
    void unbind(const std::string& endpoint)
    {
        succeeds([&] { m_socket.unbind(endpoint); });
    }
    bool connect(const std::string& endpoint)
    {
        return succeeds([&] { m_socket.connect(endpoint); });
    }
    /// Returns the endpoint, with its actual port, after bind() has succeeded.
    [[nodiscard]] std::string lastEndpoint() const { return m_socket.get(zmq::sockopt::last_endpoint); }

    /// Sends one frame without blocking. Returns false on failure.
    /// \param route  Routing id of the connection for a ROUTER socket, otherwise empty.
    /// \param owner  If set, it keeps \p bytes alive and they are sent without copying.
    bool send(std::string_view route, std::string_view bytes, const std::shared_ptr<const std::string>& owner = {});
    /// Sends one multipart message without blocking.
    void send(const std::vector<std::string>& frames);
    /// Returns the frames of the next message, or an empty list if no message is waiting. Of a message with
    /// more than eight frames, only eight are returned.
    std::vector<zmq::message_t> receive();

    /// A report of ZeroMQ's socket monitor, for example that a connection has begun or ended.
    struct Event {
        int kind = 0;   ///< One of the ZMQ_EVENT_* constants.
        int value = 0;  ///< The descriptor of the connection, or an error code.
    };
    /// Returns nullopt if no event is waiting. Requires configureForNetwork().
    std::optional<Event> nextEvent();

    /// Waits up to \p timeoutS seconds until one of \p sockets has a message or an event. The sockets must be bound or
    /// connected.
    /// \return The sockets that are ready.
    static std::vector<Socket*> waitFor(const std::vector<Socket*>& sockets, double timeoutS);

    static constexpr std::size_t kMaxFrameBytes = std::size_t{4} << 20U;  ///< A larger frame closes its connection.

private:
    /// Returns false and sets errno if \p call throws. A call that a signal has interrupted is repeated, so that no
    /// frame is lost.
    static bool succeeds(const std::function<void()>& call);
    bool sendFrame(zmq::message_t frame, bool hasMore);
    bool hasPendingInput();

    zmq::context_t& m_context;
    zmq::socket_t m_socket;
    std::unique_ptr<Socket> m_events;
    /// The socket had no input and was not used since, so its descriptor will signal new input.
    bool m_isQuiet = false;
};

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

struct zmq_msg_t;

/// Owners of ZeroMQ's things. Nothing here blocks but waitFor() and lookUp(). Threading: one thread at a time.
namespace gossip::transport {

using Context = std::shared_ptr<void>;
Context makeContext();

/// Ends a connection that a ROUTER has accepted, for which ZeroMQ has no call.
void cutConnection(int descriptor);
/// The IPv4 address of a name; empty: it has none. May block for long, and would stop all connections inside ZeroMQ.
std::string lookUp(const std::string& host);

/// A frame that has come.
class Frame {
public:
    Frame();
    [[nodiscard]] std::string_view bytes() const;
    /// Of its connection: "User-Id", "Peer-Address"; empty: there is none.
    [[nodiscard]] std::string property(const char* name) const;
    [[nodiscard]] int descriptor() const;

private:
    friend class Socket;
    std::unique_ptr<zmq_msg_t, void (*)(zmq_msg_t*)> m_message;
};

/// Where the system refuses a socket, all calls fail.
class Socket {
public:
    Socket(Context context, int type);
    ~Socket();
    Socket(const Socket&) = delete;
    Socket& operator=(const Socket&) = delete;

    void set(int option, std::string_view value);
    void set(int option, int value);
    /// Of a socket to other PCs: what bounds its memory and its waits. Its events are told from here on.
    void guard();
    bool bind(const std::string& endpoint);
    bool connect(const std::string& endpoint);
    [[nodiscard]] int port() const;  ///< that it is bound to

    /// \param route  of a ROUTER's connection, else empty
    /// \param owner  of the bytes, which are then not copied
    bool send(std::string_view route, std::string_view bytes, const std::shared_ptr<const std::string>& owner = {});
    void send(const std::vector<std::string>& frames);
    /// The frames of one message; none: nothing has come.
    std::vector<Frame> receive();

    struct Event {
        int kind = 0;  ///< ZMQ_EVENT_…
        int value = 0;
    };
    std::optional<Event> nextEvent();

    /// At most until one of them has something to be received, or an event. They are bound or connected. \return those
    static std::vector<Socket*> waitFor(const std::vector<Socket*>& sockets, double longestS);

    static constexpr std::size_t kLargestFrame = std::size_t{4} << 20U;  ///< a larger one ends its connection

private:
    bool hasNews();

    Context m_context;
    void* m_socket;
    std::unique_ptr<Socket> m_events;
    bool m_isQuiet = false;  ///< it had nothing, and was not used since: its descriptor will tell of what comes
};

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/socket.h"

#include "engine/core/platform/sockets.h"
#include "engine/remote/transport/wire.h"

#include <cerrno>
#include <cmath>
#include <cstdint>
#include <cstring>
#include <utility>

namespace gossip::transport {

zmq::context_t makeZmqContext()
{
    zmq::context_t made;
    // Otherwise a frame of a few bytes can keep a whole receive buffer alive, and the bytes that were read would say
    // little about the memory in use. zmq.h declares this option only among its drafts.
    constexpr int kZeroCopyReceive = 10;
    zmq_ctx_set(made.handle(), kZeroCopyReceive, 0);
    return made;
}

std::string propertyOf(const zmq::message_t& frame, const char* name)
{
    const char* value = zmq_msg_gets(frame.handle(), name);
    return value ? value : "";
}

int descriptorOf(const zmq::message_t& frame)
{
    return zmq_msg_get(frame.handle(), ZMQ_SRCFD);
}

/// See https://rfc.zeromq.org/spec/26/ for the MESSAGE command and https://rfc.zeromq.org/spec/23/ for the framing.
std::uint64_t wireBytesOf(const zmq::message_t& frame)
{
    constexpr std::uint64_t kCurveBytes = 33;
    constexpr std::uint64_t kMaxShortFrameBytes = 255;
    constexpr std::uint64_t kShortHeaderBytes = 2;
    constexpr std::uint64_t kLongHeaderBytes = 9;
    const std::uint64_t size = frame.size() + kCurveBytes;
    return size + (size > kMaxShortFrameBytes ? kLongHeaderBytes : kShortHeaderBytes);
}

Socket::Socket(zmq::context_t& context, zmq::socket_type type) : m_context(context)
{
    succeeds([&] { m_socket = zmq::socket_t(context, type); });
    set(zmq::sockopt::linger, 0);
}

Socket::~Socket()
{
    if (m_events) {
        // An event that is never read would block ZeroMQ's I/O thread.
        zmq_socket_monitor(m_socket.handle(), nullptr, 0);
    }
}

void Socket::configureForNetwork()
{
    set(zmq::sockopt::maxmsgsize, std::int64_t{kMaxFrameBytes});
    set(zmq::sockopt::rcvhwm, 64);     // In frames. A ROUTER socket hangs with a value of 1.
    set(zmq::sockopt::sndhwm, 65536);  // All frames of a model are queued at once, without copying.
    set(zmq::sockopt::backlog, 1024);  // With a full backlog, the system would turn away members along with strangers.
    // Lets the system close a dead connection and free its queue. ZeroMQ drops connections that refuse the option.
    constexpr int kMaxRetransmissionMs = 10000;
    set(zmq::sockopt::tcp_maxrt, platform::canLimitRetransmissions() ? kMaxRetransmissionMs : 0);
    set(zmq::sockopt::tcp_keepalive, 1);
    set(zmq::sockopt::tcp_keepalive_idle, 10);
    const std::string endpoint = "inproc://events-" + std::to_string(randomId());
    m_events = std::make_unique<Socket>(m_context, zmq::socket_type::pair);
    // Zero means no limit. A full queue of events would block ZeroMQ's I/O thread.
    m_events->set(zmq::sockopt::rcvhwm, 0);
    if (m_events->m_socket.handle() && zmq_socket_monitor(m_socket.handle(), endpoint.c_str(), ZMQ_EVENT_ALL) == 0) {
        m_events->connect(endpoint);
    }
}

bool Socket::succeeds(const std::function<void()>& call)
{
    while (true) {
        try {
            call();
            return true;
        } catch (const zmq::error_t& failure) {
            if (failure.num() != EINTR) {
                errno = failure.num();
                return false;
            }
        }
    }
}

bool Socket::sendFrame(zmq::message_t frame, bool hasMore)
{
    using zmq::send_flags;
    m_isQuiet = false;
    const send_flags flags = send_flags::dontwait | (hasMore ? send_flags::sndmore : send_flags::none);
    zmq::send_result_t sent;
    return succeeds([&] { sent = m_socket.send(frame, flags); }) && sent;
}

bool Socket::send(std::string_view route, std::string_view bytes, const std::shared_ptr<const std::string>& owner)
{
    if (!route.empty() && !sendFrame(zmq::message_t(route), true)) {
        return false;
    }
    if (!owner) {
        return sendFrame(zmq::message_t(bytes), false);
    }
    // ZeroMQ holds a copy of the shared pointer until it has sent the bytes.
    using Owner = std::shared_ptr<const std::string>;
    const auto release = [](void*, void* heldOwner) { delete static_cast<Owner*>(heldOwner); };
    return sendFrame(zmq::message_t(const_cast<char*>(bytes.data()), bytes.size(), release, new Owner(owner)), false);
}

void Socket::send(const std::vector<std::string>& frames)
{
    for (const std::string& frame : frames) {
        const bool hasMore = &frame != &frames.back();
        sendFrame(zmq::message_t(frame), hasMore);
    }
}

std::vector<zmq::message_t> Socket::receive()
{
    constexpr std::size_t kMaxFrames = 8;
    m_isQuiet = false;
    std::vector<zmq::message_t> frames;
    do {
        if (frames.size() < kMaxFrames) {
            frames.emplace_back();  // Beyond the limit, each frame overwrites the last one.
        }
        zmq::message_t& frame = frames.back();
        zmq::recv_result_t size;
        if (!succeeds([&] { size = m_socket.recv(frame, zmq::recv_flags::dontwait); }) || !size) {
            return {};
        }
    } while (frames.back().more());
    return frames;
}

std::optional<Socket::Event> Socket::nextEvent()
{
    const std::vector<zmq::message_t> frames = m_events->receive();
    if (frames.empty()) {
        return std::nullopt;
    }
    // The first frame of a monitor event holds its 16-bit kind and then its 32-bit value; see zmq_socket_monitor().
    std::uint16_t kind = 0;
    std::int32_t value = 0;
    std::memcpy(&kind, frames.front().data<char>(), sizeof kind);
    std::memcpy(&value, frames.front().data<char>() + sizeof kind, sizeof value);
    return Event{kind, value};
}

bool Socket::hasPendingInput()
{
    int events = 0;
    if (!m_isQuiet) {
        succeeds([&] { events = m_socket.get(zmq::sockopt::events); });
    }
    m_isQuiet = (events & ZMQ_POLLIN) == 0;
    return !m_isQuiet;
}

/// Polls file descriptors instead of sockets. Given sockets, zmq_poll() queries each one twice with two system calls,
/// and a cluster of 24 nodes has about a hundred sockets.
std::vector<Socket*> Socket::waitFor(const std::vector<Socket*>& sockets, double timeoutS)
{
    std::vector<zmq::pollitem_t> items;
    std::vector<std::pair<Socket*, Socket*>> withOwners;  // A monitor that is ready counts for its socket.
    for (Socket* socket : sockets) {
        for (Socket* each : {socket, socket->m_events.get()}) {
            if (each && each->m_socket.handle()) {
                items.push_back({nullptr, each->m_socket.get(zmq::sockopt::fd), ZMQ_POLLIN, 0});
                withOwners.emplace_back(each, socket);
                if (each->hasPendingInput()) {
                    timeoutS = 0.0;
                }
            }
        }
    }
    zmq_poll(items.data(), int(items.size()), std::lround(1e3 * timeoutS));
    std::vector<Socket*> ready;
    for (std::size_t i = 0; i < items.size(); ++i) {
        const auto [each, owner] = withOwners[i];
        if (items[i].revents != 0) {
            each->m_isQuiet = false;
        }
        const bool isOwnerListed = !ready.empty() && ready.back() == owner;
        if (each->hasPendingInput() && !isOwnerListed) {
            ready.push_back(owner);
        }
    }
    return ready;
}

}  // namespace gossip::transport

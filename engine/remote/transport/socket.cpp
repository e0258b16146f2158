// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/socket.h"

#include "engine/remote/transport/wire.h"

#include <zmq.h>

#include <array>
#include <cerrno>
#include <cmath>
#include <cstdint>
#include <cstring>
#include <utility>

namespace gossip::transport {

namespace {

/// Repeats a ZeroMQ call that a signal has interrupted, so that no frame is lost.
template <class Call>
int retryOnInterrupt(const Call& call)
{
    int result = call();
    while (result < 0 && zmq_errno() == EINTR) {
        result = call();
    }
    return result;
}

}  // namespace

ZmqContext makeZmqContext()
{
    ZmqContext made(zmq_ctx_new(),
                    [](void* context) { retryOnInterrupt([context] { return zmq_ctx_term(context); }); });
    // Otherwise a frame of a few bytes can keep a whole receive buffer alive, and the bytes that were read would say
    // little about the memory in use. zmq.h declares this option only among its drafts.
    constexpr int kZeroCopyReceive = 10;
    zmq_ctx_set(made.get(), kZeroCopyReceive, 0);
    return made;
}

Frame::Frame()
    : m_message(new zmq_msg_t, [](zmq_msg_t* message) {
          zmq_msg_close(message);
          delete message;
      })
{
    zmq_msg_init(m_message.get());
}

std::string_view Frame::bytes() const
{
    return {static_cast<const char*>(zmq_msg_data(m_message.get())), zmq_msg_size(m_message.get())};
}

std::string Frame::property(const char* name) const
{
    const char* value = zmq_msg_gets(m_message.get(), name);
    return value ? value : "";
}

int Frame::descriptor() const
{
    return zmq_msg_get(m_message.get(), ZMQ_SRCFD);
}

/// See https://rfc.zeromq.org/spec/26/ for the MESSAGE command and https://rfc.zeromq.org/spec/23/ for the framing.
std::uint64_t Frame::wireBytes() const
{
    constexpr std::uint64_t kCurveBytes = 33;
    constexpr std::uint64_t kMaxShortFrameBytes = 255;
    const std::uint64_t size = bytes().size() + kCurveBytes;
    return size + (size > kMaxShortFrameBytes ? 9 : 2);
}

Socket::Socket(ZmqContext context, int type)
    : m_context(std::move(context)),
      m_socket(zmq_socket(m_context.get(), type))
{
    setOption(ZMQ_LINGER, 0);
}

Socket::~Socket()
{
    if (m_events) {
        zmq_socket_monitor(m_socket, nullptr, 0);  // An event that is never read would block ZeroMQ's I/O thread.
    }
    zmq_close(m_socket);
}

void Socket::setOption(int option, std::string_view value)
{
    zmq_setsockopt(m_socket, option, value.data(), value.size());
}

void Socket::setOption(int option, int value)
{
    zmq_setsockopt(m_socket, option, &value, sizeof value);
}

void Socket::configureForNetwork()
{
    const std::int64_t largest = kMaxFrameBytes;
    zmq_setsockopt(m_socket, ZMQ_MAXMSGSIZE, &largest, sizeof largest);
    setOption(ZMQ_RCVHWM, 64);        // In frames. A ROUTER socket hangs with a value of 1.
    setOption(ZMQ_SNDHWM, 65536);     // All frames of a model are queued at once, without copying.
    setOption(ZMQ_BACKLOG, 1024);     // With a full backlog, the system would turn away members along with strangers.
    setOption(ZMQ_TCP_MAXRT, 10000);  // Lets the system close a dead connection and free the data queued for it.
    setOption(ZMQ_TCP_KEEPALIVE, 1);
    setOption(ZMQ_TCP_KEEPALIVE_IDLE, 10);
    const std::string endpoint = "inproc://events-" + std::to_string(randomId());
    m_events = std::make_unique<Socket>(m_context, ZMQ_PAIR);
    m_events->setOption(ZMQ_RCVHWM, 0);
    if (m_events->m_socket && zmq_socket_monitor(m_socket, endpoint.c_str(), ZMQ_EVENT_ALL) == 0) {
        m_events->connect(endpoint);
    }
}

bool Socket::bind(const std::string& endpoint)
{
    return retryOnInterrupt([&] { return zmq_bind(m_socket, endpoint.c_str()); }) == 0;
}

void Socket::unbind(const std::string& endpoint)
{
    retryOnInterrupt([&] { return zmq_unbind(m_socket, endpoint.c_str()); });
}

bool Socket::connect(const std::string& endpoint)
{
    return retryOnInterrupt([&] { return zmq_connect(m_socket, endpoint.c_str()); }) == 0;
}

std::string Socket::lastEndpoint() const
{
    std::array<char, 256> endpoint{};
    std::size_t size = endpoint.size();
    zmq_getsockopt(m_socket, ZMQ_LAST_ENDPOINT, endpoint.data(), &size);
    return endpoint.data();
}

bool Socket::send(std::string_view route, std::string_view bytes, const std::shared_ptr<const std::string>& owner)
{
    m_isQuiet = false;
    using Share = std::shared_ptr<const std::string>;
    const auto copy = [this](std::string_view frame, int flags) {
        return retryOnInterrupt([&] { return zmq_send(m_socket, frame.data(), frame.size(), ZMQ_DONTWAIT | flags); }) >=
               0;
    };
    if (!route.empty() && !copy(route, ZMQ_SNDMORE)) {
        return false;
    }
    if (!owner) {
        return copy(bytes, 0);
    }
    const Frame frame;
    zmq_msg_init_data(
        frame.m_message.get(), const_cast<char*>(bytes.data()), bytes.size(),
        [](void*, void* share) { delete static_cast<Share*>(share); }, new Share(owner));
    return retryOnInterrupt([&] { return zmq_msg_send(frame.m_message.get(), m_socket, ZMQ_DONTWAIT); }) >= 0;
}

void Socket::send(const std::vector<std::string>& frames)
{
    m_isQuiet = false;
    for (const std::string& frame : frames) {
        const int flags = ZMQ_DONTWAIT | (&frame == &frames.back() ? 0 : ZMQ_SNDMORE);
        retryOnInterrupt([&] { return zmq_send(m_socket, frame.data(), frame.size(), flags); });
    }
}

std::vector<Frame> Socket::receive()
{
    constexpr std::size_t kMaxFrames = 8;
    m_isQuiet = false;
    std::vector<Frame> frames;
    do {
        zmq_msg_t* message = (frames.size() < kMaxFrames ? frames.emplace_back() : frames.back()).m_message.get();
        if (retryOnInterrupt([&] { return zmq_msg_recv(message, m_socket, ZMQ_DONTWAIT); }) < 0) {
            return {};
        }
    } while (zmq_msg_more(frames.back().m_message.get()) != 0);
    return frames;
}

std::optional<Socket::Event> Socket::nextEvent()
{
    const std::vector<Frame> frames = m_events->receive();
    if (frames.empty()) {
        return std::nullopt;
    }
    std::uint16_t kind = 0;
    std::int32_t value = 0;
    std::memcpy(&kind, frames.front().bytes().data(), sizeof kind);
    std::memcpy(&value, frames.front().bytes().data() + sizeof kind, sizeof value);
    return Event{kind, value};
}

bool Socket::hasPendingInput()
{
    int events = 0;
    if (std::size_t size = sizeof events; !m_isQuiet) {
        retryOnInterrupt([&] { return zmq_getsockopt(m_socket, ZMQ_EVENTS, &events, &size); });
    }
    m_isQuiet = (events & ZMQ_POLLIN) == 0;
    return !m_isQuiet;
}

/// Polls file descriptors instead of sockets. Given sockets, zmq_poll() queries each one twice with two system calls,
/// and a cluster of 24 PCs has about a hundred sockets.
std::vector<Socket*> Socket::waitFor(const std::vector<Socket*>& sockets, double timeoutS)
{
    std::vector<zmq_pollitem_t> items;
    std::vector<std::pair<Socket*, Socket*>> withOwners;
    for (Socket* socket : sockets) {
        for (Socket* each : {socket, socket->m_events.get()}) {
            zmq_pollitem_t item{nullptr, 0, ZMQ_POLLIN, 0};
            if (std::size_t size = sizeof item.fd;
                each && zmq_getsockopt(each->m_socket, ZMQ_FD, &item.fd, &size) == 0) {
                items.push_back(item);
                withOwners.emplace_back(each, socket);
                timeoutS = each->hasPendingInput() ? 0.0 : timeoutS;
            }
        }
    }
    zmq_poll(items.data(), int(items.size()), std::lround(1e3 * timeoutS));
    std::vector<Socket*> ready;
    for (std::size_t i = 0; i < items.size(); ++i) {
        const auto [each, owner] = withOwners[i];
        each->m_isQuiet = each->m_isQuiet && items[i].revents == 0;
        if (each->hasPendingInput() && (ready.empty() || ready.back() != owner)) {
            ready.push_back(owner);
        }
    }
    return ready;
}

}  // namespace gossip::transport

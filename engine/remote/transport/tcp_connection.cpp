// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/remote/transport/tcp_connection.h"

#include "engine/remote/transport/address.h"

#include <fcntl.h>
#include <linux/tcp.h>  // The C library's tcp_info lacks the byte counts.
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

namespace gossip::transport {

namespace {

/// Holds a duplicate of a descriptor, so that the socket that is checked is also the one that is used, even if ZeroMQ
/// closes the original in between.
class PinnedSocket {
public:
    /// A flood of connections can use up all descriptors. The original must do then, or the flood could not be ended.
    explicit PinnedSocket(int original)
        : m_duplicate(fcntl(original, F_DUPFD_CLOEXEC, 0)),
          m_descriptor(m_duplicate < 0 && errno == EMFILE ? original : m_duplicate)
    {}
    PinnedSocket(const PinnedSocket&) = delete;
    PinnedSocket& operator=(const PinnedSocket&) = delete;
    ~PinnedSocket()
    {
        if (m_duplicate >= 0) {
            close(m_duplicate);
        }
    }

    [[nodiscard]] int descriptor() const { return m_descriptor; }
    /// Returns 0 unless the descriptor is an open socket.
    [[nodiscard]] std::uint64_t inode() const
    {
        struct stat status = {};
        return fstat(m_descriptor, &status) == 0 && S_ISSOCK(status.st_mode) ? status.st_ino : 0;
    }
    [[nodiscard]] bool hasInode(std::uint64_t expected) const { return expected != 0 && inode() == expected; }

private:
    int m_duplicate;
    int m_descriptor;
};

}  // namespace

TcpConnection::TcpConnection(int descriptor) : m_descriptor(descriptor), m_inode(PinnedSocket(descriptor).inode()) {}

bool TcpConnection::exists() const
{
    return PinnedSocket(m_descriptor).hasInode(m_inode);
}

std::string TcpConnection::peerIp() const
{
    sockaddr_storage storage{};
    socklen_t size = sizeof storage;
    auto* address = reinterpret_cast<sockaddr*>(&storage);
    const PinnedSocket pinned(m_descriptor);
    return pinned.hasInode(m_inode) && getpeername(pinned.descriptor(), address, &size) == 0 ? ipOf(*address) : "";
}

std::uint64_t TcpConnection::bytesRead() const
{
    tcp_info info{};
    socklen_t size = sizeof info;
    int unread = 0;
    const PinnedSocket pinned(m_descriptor);
    if (!pinned.hasInode(m_inode) || getsockopt(pinned.descriptor(), IPPROTO_TCP, TCP_INFO, &info, &size) != 0 ||
        ioctl(pinned.descriptor(), FIONREAD, &unread) != 0) {
        return 0;
    }
    const std::uint64_t received = info.tcpi_bytes_received;
    return received - std::min(received, std::uint64_t(unread));
}

void TcpConnection::shutDown() const
{
    if (const PinnedSocket pinned(m_descriptor); pinned.hasInode(m_inode)) {
        shutdown(pinned.descriptor(), SHUT_RDWR);
    }
}

}  // namespace gossip::transport

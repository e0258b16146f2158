// SPDX-License-Identifier: GPL-3.0-or-later
#include "distributed/transport/tcp_connection.h"

#include "distributed/transport/address.h"

#include <linux/tcp.h>  // The C library's tcp_info lacks the byte counts.
#include <netinet/in.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include <algorithm>

namespace gossip::transport {

namespace {

/// Returns 0 unless \p descriptor is an open socket.
std::uint64_t socketInode(int descriptor)
{
    struct stat status = {};
    return fstat(descriptor, &status) == 0 && S_ISSOCK(status.st_mode) ? status.st_ino : 0;
}

}  // namespace

TcpConnection::TcpConnection(int descriptor) : m_descriptor(descriptor), m_inode(socketInode(descriptor)) {}

bool TcpConnection::exists() const
{
    return m_inode != 0 && socketInode(m_descriptor) == m_inode;
}

std::string TcpConnection::peerIp() const
{
    sockaddr_storage storage{};
    socklen_t size = sizeof storage;
    auto* address = reinterpret_cast<sockaddr*>(&storage);
    return getpeername(m_descriptor, address, &size) == 0 ? ipOf(*address) : "";
}

std::uint64_t TcpConnection::bytesRead() const
{
    tcp_info info{};
    socklen_t size = sizeof info;
    int unread = 0;
    if (m_inode == 0 || getsockopt(m_descriptor, IPPROTO_TCP, TCP_INFO, &info, &size) != 0 ||
        ioctl(m_descriptor, FIONREAD, &unread) != 0 || !exists()) {
        return 0;
    }
    const std::uint64_t received = info.tcpi_bytes_received;
    return received - std::min(received, std::uint64_t(unread));
}

void TcpConnection::shutDown() const
{
    if (exists()) {
        shutdown(m_descriptor, SHUT_RDWR);
    }
}

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>

namespace gossip::transport {

/// Looks at a TCP connection that ZeroMQ owns, for which ZeroMQ has no calls. ZeroMQ may close the descriptor at any
/// time, and the system may reuse its number; the object then acts like a default-constructed one and does nothing.
class TcpConnection {
public:
    TcpConnection() = default;
    explicit TcpConnection(int descriptor);

    /// Returns true until ZeroMQ closes the descriptor.
    [[nodiscard]] bool exists() const;
    [[nodiscard]] std::string peerIp() const;
    /// Returns how many bytes ZeroMQ has read from the connection so far. It may be too low, but never too high.
    [[nodiscard]] std::uint64_t bytesRead() const;
    /// Ends the connection, upon which ZeroMQ frees what it holds for it.
    void shutDown() const;

private:
    int m_descriptor = -1;
    std::uint64_t m_inode = 0;
};

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/platform/sockets.h"
#include "engine/core/spec/scenario.h"
#include "engine/remote/transport/socket.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace gossip::transport {

/// The TCP connections that a PC has accepted. A connection is anonymous until a member's first frame arrives on it.
/// Anonymous connections are limited in number, time and bytes, so that strangers use up neither descriptors nor
/// memory, and a new connection always gets its chance.
class AcceptedConnections {
public:
    /// Enough for all members to connect at the same moment.
    static constexpr std::size_t kMaxAnonymous = std::size_t{4} * kMaxMembers;

    void recordEvent(const Socket::Event& event);
    /// Records that a member has sent a frame on the connection \p descriptor, and returns that connection.
    platform::TcpConnection identify(int descriptor);
    /// Returns true the first time that it is called for the anonymous connection \p descriptor.
    bool takeStrangersFrame(int descriptor);
    /// Shuts down the connection \p descriptor, if it is an accepted one.
    void shutDown(int descriptor);

    /// Shuts down anonymous connections beyond kMaxAnonymous: the oldest of the address that has the most, first.
    void evictExcess(std::map<std::string, std::uint64_t>& refused);
    /// Shuts down anonymous connections that are too old or have sent more than a handshake and a greeting need.
    void enforceLimits(std::map<std::string, std::uint64_t>& refused);
    /// Returns the number of connections that ZeroMQ still holds although they were shut down a while ago. That can
    /// happen after a frame that it could not decrypt.
    [[nodiscard]] std::size_t countStuck() const;

private:
    struct Entry {
        platform::TcpConnection tcp;
        std::string peerIp;
        double acceptedS = 0.0;
        bool isAnonymous = true;
        bool hasSentAsStranger = false;
        std::optional<double> shutDownS = {};
    };
    std::map<int, Entry> m_entries;  ///< By descriptor.
};

}  // namespace gossip::transport

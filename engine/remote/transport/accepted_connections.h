// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/platform/sockets.h"
#include "engine/core/spec/scenario.h"
#include "engine/remote/transport/socket.h"
#include "engine/remote/transport/wire.h"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace gossip::transport {

/// The TCP connections that a node has accepted. A connection is anonymous until a member's first frame arrives on it.
/// Anonymous connections are limited in number, time and bytes, so that strangers use up neither descriptors nor
/// memory, and a new connection always gets its chance.
class AcceptedConnections {
public:
    /// Enough for all members to connect at the same moment.
    static constexpr std::size_t kMaxAnonymous = std::size_t{4} * kMaxMembers;

    /// Follows the events of the listening socket, which say when a connection begins and ends.
    void recordEvent(const Socket::Event& event);
    /// Records that a member has sent a frame on the connection \p descriptor, and returns that connection. The
    /// result is empty if the connection is unknown or was identified before.
    platform::TcpConnection identify(int descriptor);
    /// Returns true the first time that it is called for the anonymous connection \p descriptor.
    bool takeStrangersFrame(int descriptor);
    /// Shuts down the connection \p descriptor, if it is an accepted one.
    void shutDown(int descriptor);

    /// Shuts down anonymous connections beyond kMaxAnonymous: the oldest of the address that has the most, first.
    void evictExcess(Refusals& refused);
    /// Shuts down anonymous connections that are too old or have sent more than a handshake and a greeting need.
    void enforceLimits(Refusals& refused);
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

        [[nodiscard]] bool isAnonymousAndOpen() const { return isAnonymous && !shutDownS; }
    };
    std::map<int, Entry> m_entries;  ///< By descriptor.
};

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/socket.h"

#include <cstddef>
#include <cstdint>

namespace gossip::transport {

/// Counts connections that ended with unreadable data: not encrypted for this node, altered in transit, or garbage. A
/// member that knows only an address has to try server keys in turn; it reports those attempts shortly afterwards, and
/// they are not counted.
class HandshakeFailures {
public:
    void recordEvent(const Socket::Event& event);
    /// Call after all pending socket events have been recorded. Counts handshakes that ended without an outcome event.
    /// \param anonymous  The number of open connections on which no member has sent data.
    void finishEvents(std::size_t anonymous);
    /// Subtracts \p tries failures that a member has reported as its own key attempts.
    void discount(std::uint64_t tries);
    /// Returns and resets the failure count, or returns 0 while the grace period for discount() is still running.
    std::uint64_t takeCount();

private:
    void countFailure();

    std::size_t m_pendingHandshakes = 0;  ///< Handshakes for which no outcome was reported.
    std::uint64_t m_recent = 0;
    double m_sinceS = 0.0;
};

}  // namespace gossip::transport

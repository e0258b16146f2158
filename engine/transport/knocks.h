// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "transport/socket.h"

#include <cstdint>

namespace gossip::transport {

/// Counts connections that ended on something unreadable: not encrypted for this node, altered on the way, or rubbish.
/// A member that knows only an address has to try keys, and excuses that soon after.
class Knocks {
public:
    /// \param isOfMember  the event is about a connection that was let in
    void take(const Socket::Event& event, bool isOfMember);
    void excuse(std::uint64_t tries);
    /// Since the last call, of those whose time for an excuse is over.
    std::uint64_t takeUnexcused();

private:
    int m_handshakes = 0;  ///< under way
    bool m_hasJustFailed = false;
    std::uint64_t m_recent = 0;
    double m_sinceS = 0.0;
};

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "transport/socket.h"

#include <cstdint>
#include <set>

namespace gossip::transport {

/// Counts connections that ended on something unreadable: not encrypted for this node, altered on the way, or rubbish.
/// A member that knows only an address has to try keys, and excuses that soon after.
class Knocks {
public:
    void take(const Socket::Event& event);
    /// All events so far were taken.
    void conclude();
    /// A member has spoken on that connection.
    void letIn(int descriptor) { m_unknown.erase(descriptor); }
    void excuse(std::uint64_t tries);
    /// Since the last call, of those whose time for an excuse is over.
    std::uint64_t takeUnexcused();

private:
    void count();

    std::set<int> m_unknown;       ///< descriptors of open connections on which no member has spoken
    std::size_t m_handshakes = 0;  ///< of whose outcome nothing was told
    std::uint64_t m_recent = 0;
    double m_sinceS = 0.0;
};

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "distributed/transport/member_list.h"

#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace gossip::transport {

/// Node discovery on the local network. Twice a second a node broadcasts its port and a tag that can only be
/// interpreted with the member list. A broadcast is not trusted: it merely suggests an address to connect to.
/// Threading: one thread at a time.
class Beacon {
public:
    /// \param interface  Network interface to use; if empty, the first one that can broadcast. If no interface can,
    /// nothing is sent or received.
    explicit Beacon(const std::string& interface);
    ~Beacon();
    /// Starts broadcasting that the holder of \p file listens on \p port.
    void announce(const MemberFile& file, int port);
    /// Returns the address and key of each member whose broadcast has arrived since the last call. Members that the
    /// list in \p file lacks are added to its introduced keys.
    std::vector<std::pair<std::string, std::string>> takeDiscovered(MemberFile& file);

private:
    struct Actor;
    std::unique_ptr<Actor> m_actor;
};

}  // namespace gossip::transport

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/address.h"
#include "engine/remote/transport/member_list.h"

#include <array>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace gossip::transport {

/// Node discovery on the local network, by IPv4 broadcast and IPv6 multicast. A node announces its port and a tag that
/// can only be interpreted with the member list. An announcement is not trusted: it merely suggests an address to
/// connect to. Nothing here depends on the network being up when the object is made.
/// Threading: one thread at a time.
class Beacon {
public:
    Beacon();
    ~Beacon();
    Beacon(const Beacon&) = delete;
    Beacon& operator=(const Beacon&) = delete;

    /// Announces once that the holder of \p file listens on \p port.
    void announce(const MemberFile& file, int port) const;
    /// Returns the address and key of each member whose announcement has arrived since the last call. A member that is
    /// heard over IPv4 is not also reported with its IPv6 address. Members that the list in \p file lacks are added to
    /// its introduced keys.
    std::vector<std::pair<std::string, std::string>> takeDiscovered(MemberFile& file);

    std::vector<LocalAddress> addresses;  ///< Announcements are sent and heard on the interfaces of these.

private:
    std::array<int, 2> m_receivers;  ///< UDP sockets for IPv6 and IPv4; -1 if the system refuses one.
    std::map<std::string, double> m_heardOverIpv4UntilS;  ///< By key.
};

}  // namespace gossip::transport

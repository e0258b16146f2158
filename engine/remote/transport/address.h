// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/platform/sockets.h"
#include "engine/core/result.h"

#include <string>
#include <vector>

/// Network addresses as text. A host is a name or an IP address without brackets. An address is HOST:PORT, with
/// brackets around an IPv6 address.
namespace gossip::transport {

/// Validates a host or an address, and returns the address in its one canonical spelling. The port defaults to
/// kClusterPort.
Result<std::string> normalizeAddress(const std::string& text);
std::string joinAddress(const std::string& host, const std::string& port);
/// hostOf() and portOf() take a result of normalizeAddress() or joinAddress().
std::string hostOf(const std::string& address);
std::string portOf(const std::string& address);

using platform::canonicalIp;
bool isIpv6(const std::string& host);

/// Translates an address that the node at \p senderIp has passed on into this node's view: a loopback address means the
/// sender's node, and a link-local one is on the link to the sender. Returns an empty string if it is of no use here.
std::string translatePassedAddress(const std::string& text, const std::string& senderIp);

/// One IP address of a network interface that is up.
struct LocalAddress {
    std::string ip;
    /// The address that reaches all nodes on the link. Empty if there is none, or if `ip` is link-local IPv6.
    std::string broadcastIp;
};
/// Returns this node's current addresses.
std::vector<LocalAddress> localAddresses();

}  // namespace gossip::transport

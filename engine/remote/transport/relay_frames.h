// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/archive.h"
#include "engine/remote/transport/wire.h"

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

/// The frames that a relay and the processes connected to it exchange. None of them is trusted; see Relay.
namespace gossip::transport {

/// The values from which a process id is derived. The id therefore cannot be attributed to another member.
struct ProcessIdentity {
    std::string key;  ///< The member's public CURVE key.
    std::uint64_t nonce = 0;

    bool operator==(const ProcessIdentity&) const = default;
    void serialize(Archive& archive) { archive(key, nonce); }
};
/// The nodes that the sender is directly connected to, and to which it offers to forward.
struct Neighbors {
    std::vector<ProcessIdentity> nodes;

    void serialize(Archive& archive) { archive(nodes); }
};
/// Asks a relay to pass on an encrypted Segment.
struct ForwardRequest {
    ProcessId to = 0;
    std::string box;

    void serialize(Archive& archive) { archive(to, box); }
};
/// An encrypted Segment that a relay passes on.
struct Forwarded {
    ProcessIdentity from;
    std::string box;

    void serialize(Archive& archive) { archive(from, box); }
};
/// A relay's answer to a ForwardRequest for a process that it is not connected to.
struct Unreachable {
    ProcessId process = 0;

    void serialize(Archive& archive) { archive(process); }
};
using RelayFrame = std::variant<Neighbors, ForwardRequest, Forwarded, Unreachable>;

}  // namespace gossip::transport

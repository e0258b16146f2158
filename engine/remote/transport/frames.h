// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/transport/membership.h"
#include "engine/remote/transport/wire.h"

#include <map>
#include <optional>
#include <string>
#include <variant>

/// The frames of a connection that are not pieces of a message body.
namespace gossip::transport {

/// Version of the wire format. Increment it whenever the serialized form of any message changes.
inline constexpr std::uint32_t kWireVersion = 17;

/// Asks the leader for admission. It travels only after the handshake has proved the leader's key.
struct JoinRequest {
    std::uint32_t token = 0;
    std::string name;
};
/// Sent on each connection, first as a greeting and then periodically to show that the connection is alive.
struct KeepAlive {
    /// On the wire this is only a nonce. The receiver derives the process id from the nonce and the sender's key, so no
    /// member can claim another member's id.
    ProcessId process = 0;
    Lane lane = Lane::control;
    std::uint16_t port = 0;  ///< The port that the sender listens on.
    std::optional<JoinRequest> join = {};
    double stampS = 0.0;  ///< When it was sent, as a time of the sender's steadyS().
    /// The latest stamp from the receiver plus the time since that arrived. It gives the receiver the round-trip time.
    std::optional<double> echoS = {};
};
/// The leader's answer to a key that it does not admit.
enum class JoinRefusal : std::uint8_t { notAMember, wrongCode, codeExpired, addressBlocked, full };
/// The leader's list of members, and where it sees those that are connected.
struct MemberList {
    std::vector<Member> members;
    std::map<std::string, std::string> keyByAddress;

    bool operator==(const MemberList&) const = default;
};
/// First frame of a WireMessage. The body follows in separate frames.
struct MessageStart {
    std::string header;
    std::uint64_t bodyBytes = 0;
};
using ControlFrame = std::variant<KeepAlive, JoinRefusal, MemberList, MessageStart>;

std::string encodeFrame(const ControlFrame& frame);
/// Returns nullopt if the untrusted \p bytes are no frame of this version.
std::optional<ControlFrame> decodeFrame(std::string_view bytes);
/// Returns true if \p bytes are a frame of another version of the program.
bool isOfOtherVersion(std::string_view bytes);

}  // namespace gossip::transport

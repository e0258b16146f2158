// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

/// Message transport between the processes of a cluster's members. This layer knows nothing about runs.
namespace gossip::transport {

/// Identifies one process (incarnation) and distinguishes it from earlier processes of the same member. Never 0.
using ProcessId = std::uint64_t;

/// There are two connections to each process, so that a large model does not delay small messages.
enum class Lane : std::uint8_t { control, bulk };

/// One message between two processes.
struct WireMessage {
    std::string header;                            ///< Serialized with toBytes().
    std::shared_ptr<const std::string> body = {};  ///< Bulk data, such as a model, or null if there is none.
    /// True if the message only serves to watch a run. It is for the sender's accounts, and is not transmitted.
    bool isMonitoring = false;
};

/// Describes another process that has authenticated itself as a member.
struct PeerInfo {
    ProcessId process = 0;
    std::string name = {};
    std::string key = {};
    bool isRecorder = false;  ///< True for the part of the leader that records and controls a run, and trains nothing.
    std::string host = {};    ///< The IP address at which this process sees it.
    std::optional<double> roundTripS = {};  ///< Unset until it has been measured.
};

/// The number of rejected connections and messages, by reason.
using Refusals = std::map<std::string, std::uint64_t>;

/// Interface for sending messages to other processes. A message arrives whole or not at all, and the messages of one
/// lane arrive in order while a connection lasts. When connections change, messages may be lost or reordered.
class Wire {
public:
    virtual ~Wire() = default;
    /// Sends without blocking. A message to a process that is not connected is dropped. Call only from the receiving
    /// thread.
    virtual void send(ProcessId to, Lane lane, WireMessage message) = 0;
    /// Interrupts the receiving thread's wait for messages. May be called from any thread.
    virtual void wake() = 0;
};

/// Returns the time of a steady clock in seconds since an arbitrary origin.
double steadyS();
/// Returns an unpredictable, nonzero 64-bit number.
std::uint64_t randomId();

}  // namespace gossip::transport

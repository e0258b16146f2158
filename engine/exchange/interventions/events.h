// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/spec/intervention.h"

#include <cstdint>
#include <optional>
#include <string>

/// What happens during a run: events, messages and the totals per link. Times are seconds on the run's clock.
namespace gossip {

/// What an event reports. The names in files are defined in event_format.cpp.
enum class EventKind {
    unknown,  ///< A row of events.csv that this version cannot interpret.
    /// An intervention takes effect or ends; see Event::intervention and Event::phase. An intervention that another one
    /// ends implicitly (a crash by a rejoin, a slider's value by the next value) gets no event; ActiveInterventions
    /// derives that.
    intervention,

    // Run events have the subject "run".
    started,
    paused,
    resumed,
    finished,
    stopped,
    stalled,
    failed,

    // Worker events have the worker as their subject.
    rejoined,  ///< The detail names the peer that sent the state as "from". Without one, it is empty.
    diverged,
    rejected,  ///< The detail names the sender as "from". Only the first rejection per sender is reported.
    printed,   ///< The worker's protocol has printed a line, which the detail holds as "text".

    // Events about another node have its name as their subject.
    nodeUp,
    nodeSilent,
    nodeDead,

    // Events about nodes that an observer can reach, but that cannot all reach each other, have the subject "network".
    // An observer records a distributed run without having workers of its own.
    nodeCut,
    nodeHealed
};

/// One row of events.csv, together with its parsed meaning.
struct Event {
    /// A lasting intervention ends when it expires or a command ends it.
    enum class Phase { begins, ends };

    double timeS = 0.0;
    EventKind kind = EventKind::unknown;
    std::string subject;  ///< Worker indices separated by spaces, FROM>TO, "network" or "run".
    std::string detail;   ///< A JSON object, or empty.

    /// Intervention events: the targets and settings.
    std::optional<Intervention> intervention = {};
    Phase phase = Phase::begins;  ///< Intervention events only.
    std::uint64_t id = 0;  ///< The intervention's id in ActiveInterventions, or 0 if the event started no intervention.
    std::optional<int> worker = {};  ///< Worker events: the worker, or kServerReplica for the server.
    std::optional<int> from = {};    ///< Worker events: the peer. It is not read back from files.
    std::string unknownKind = {};    ///< For EventKind::unknown: the kind as it was read, so that it can be shown.
    std::string text = {};           ///< For EventKind::printed: one line of UTF-8 without control characters.
};

/// The value of ExchangeRow::to in a row that totals everything a replica sent.
inline constexpr int kAllPeers = -2;

/// One row of exchanges.csv. The server is kServerReplica.
struct ExchangeRow {
    int from = 0;
    int to = 0;
    std::uint64_t sent = 0;
    std::uint64_t delivered = 0;
    std::uint64_t lost = 0;
    std::uint64_t bytes = 0;  ///< The traffic of these messages; see messageTrafficBytes().
    std::uint64_t payloadBytes = 0;
};

/// The delivery status of a message.
enum class MessageStatus { inFlight, delivered, lost, rejected };

/// Describes a message. It is reported when the message is sent and again, with the same `id`, when its final status is
/// known. The server's index equals the number of workers.
struct MessageTrace {
    std::uint64_t id = 0;
    int from = 0;
    int to = 0;
    MessageStatus status = MessageStatus::inFlight;
    double sentS = 0.0;
    double arrivesS = 0.0;  ///< Expected or actual arrival time.
    bool resent = false;    ///< True for a retransmission of a reliable message.
    bool request = false;   ///< True if the message requests parameters instead of carrying them.
};

}  // namespace gossip

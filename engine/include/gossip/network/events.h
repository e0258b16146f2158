// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/spec/fault.h>

#include <cstdint>
#include <optional>
#include <string>

/// What happens during a run: events, messages and the totals per link. Times are seconds on the run's clock.
namespace gossip {

/// One row of events.csv, together with its parsed meaning. The values of `kind` are:
/// - Run events (subject "run"): started, paused, resumed, step, replanned (the fault schedule changed), and the final
///   states finished, stopped, stalled and failed.
/// - Fault events: the fault's kind when it takes effect (crash, rejoin, slow, partition, heal, link, network, corrupt,
///   probability). The suffix "-end" marks a lasting fault that expired or was undone, and "-again" marks that such an
///   end was undone. A fault that another one ends implicitly (a crash by a rejoin, a slider's value by the next value)
///   gets no row; ActiveFaults derives that.
/// - Worker events: rejoined (detail from=PEER or alone), diverged, rejected (detail from=SENDER; only the first per
///   sender) and counted (detail workers=N).
/// - Events about another PC (subject: its name): pc-up, pc-silent, pc-dead.
/// - Events about PCs that an observer can reach but that cannot all reach each other (subject "network"): pc-cut,
///   pc-healed.
struct Event {
    enum class Phase { begins, ends, resumes };

    double timeS = 0.0;
    std::string kind;
    std::string subject;  ///< Worker indices separated by spaces, FROM>TO, "network" or "run".
    std::string detail;   ///< Machine-readable key=value pairs separated by semicolons.

    /// Fault events: the targets and settings. An end that was read from a file has no settings.
    std::optional<Fault> fault = {};
    Phase phase = Phase::begins;     ///< Fault events only.
    std::uint64_t id = 0;            ///< The fault's id in ActiveFaults, or 0 if the event started no fault.
    std::uint64_t resumedId = 0;     ///< For Phase::resumes: the id of the fault whose end was undone.
    std::optional<int> worker = {};  ///< Worker events: the worker, or kServerNode for the server.
    std::optional<int> from = {};    ///< Worker events: the peer.
    /// For "counted" (RelaySGD): the number of workers that the worker averages over from now on.
    std::optional<int> counted = {};
};

/// The value of ExchangeRow::to in a row that totals everything a node sent.
inline constexpr int kAllPeers = -2;

/// One row of exchanges.csv. The server is kServerNode.
struct ExchangeRow {
    int from = 0;
    int to = 0;
    std::uint64_t sent = 0;
    std::uint64_t delivered = 0;
    std::uint64_t lost = 0;
    std::uint64_t bytes = 0;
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
    double arrivesS = 0.0;       ///< Expected or actual arrival time.
    bool resent = false;         ///< True for a retransmission of a reliable message.
    bool request = false;        ///< True if the message requests parameters instead of carrying them.
    std::uint64_t ageSteps = 0;  ///< For a delivered model: local steps that the sender has made since sending it.
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/exchange/interventions/active_interventions.h"
#include "engine/exchange/interventions/events.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Creates and parses the text fields of events.csv. No other code depends on their format.
namespace gossip {

/// Returns the event's kind as files spell it, such as "diverged", "pc-up", "crash" or "crash-end".
std::string eventKindName(const Event& event);
/// Overload for the kinds with a fixed name. Returns an empty string for `unknown` and `fault`.
std::string eventKindName(EventKind kind);
/// Returns the kind with the fixed name \p name, or `unknown`.
EventKind parseEventKind(std::string_view name);
/// Returns true for events about the nodes of a distributed run, including those of unknown kinds.
bool isNodeEvent(const Event& event);

/// Creates the event for a fault that takes effect.
/// \param id  The id of the active fault that it started, or 0 if it started none.
Event makeInterventionBeginEvent(const Intervention& intervention, double nowS, std::uint64_t id);
/// Creates the event for a fault that has expired or was ended by a command.
Event makeInterventionEndEvent(const InterventionInstance& intervention);

/// Creates a worker event of kind `rejoined`, `diverged` or `rejected`.
/// \param from  The peer involved, if any.
Event makeWorkerEvent(double nowS, EventKind kind, int worker, std::optional<int> from = {});
/// Creates the event for a line that a worker has printed.
Event makePrintEvent(double nowS, int worker, const std::string& text);

/// Parses the fields of a row of events.csv. An unknown kind, or a fault with a malformed detail, yields
/// EventKind::unknown. The texts are kept in any case.
Event parseEvent(double timeS, const std::string& kind, std::string subject, std::string detail);

}  // namespace gossip

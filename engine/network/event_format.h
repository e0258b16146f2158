// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <gossip/network/active_faults.h>

#include <optional>
#include <string>

/// Creates and parses the text fields of events.csv. No other code depends on their format.
namespace gossip::exporters {

/// Returns the node's index as text, or "server" for kServerNode.
std::string nodeText(int node);

/// Creates the event for a fault that takes effect.
/// \param id  The id of the active fault that it started, or 0 if it started none.
Event makeFaultBeginEvent(const Fault& fault, double nowS, std::uint64_t id);
/// Creates the event for a fault that has expired or was undone.
Event makeFaultEndEvent(const FaultInstance& fault);
/// Creates the event for a fault that resumes because its end was undone.
Event makeFaultResumeEvent(const FaultInstance& fault);
/// Creates a "counted" event: from now on, the worker's parameters are the average over \p counted workers (RelaySGD).
Event makeCountedEvent(double nowS, int worker, int counted);

/// Creates a worker event of kind "rejoined", "diverged" or "rejected".
/// \param from  The peer involved, if any.
Event makeWorkerEvent(double nowS, std::string kind, int worker, std::optional<int> from = {});

/// Parses the `kind`, `subject` and `detail` of \p event and fills in its structured fields. Text in an unknown format
/// is ignored.
void parseEventFields(Event& event);

}  // namespace gossip::exporters

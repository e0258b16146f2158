// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/fault_history.h"

#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

// The schedulers round times to whole ticks (see Ticks), so a fault may begin or end just before its time in seconds.
constexpr double kClockTicksPerS = 1e9;
constexpr double kClockTickS = 1.0 / kClockTicksPerS;

}  // namespace

FaultHistory::FaultHistory(const Scenario& scenario)
{
    Scenario running = scenario;
    adaptToProtocol(running);
    m_active = ActiveFaults(running, findProtocol(scenario.protocol.id)->hasServer);
    for (const Fault& fault : scenario.faults) {
        m_entries.push_back({fault});
    }
}

void FaultHistory::add(const Event& event)
{
    if (!event.fault) {
        return;
    }
    const ActiveFaults::Change change = m_active.replay(event);
    if (event.phase == Event::Phase::ends) {
        addEnd(event.id, event.timeS);
        return;
    }
    Entry& entry = entryForBegin(event);
    entry.hasBegun = true;
    entry.id = event.id;
    entry.replacedIds = change.ended;
}

/// Returns the scheduled fault that \p event begins. If there is none, the user has begun it, and it is added.
FaultHistory::Entry& FaultHistory::entryForBegin(const Event& event)
{
    const auto isBegunByEvent = [&](const Entry& entry) {
        if (entry.hasBegun || entry.fault.atS > event.timeS + kClockTickS) {
            return false;
        }
        Fault due = entry.fault;
        due.atS = event.fault->atS;
        due.forS = event.fault->forS;  // The schedule of a past run already knows when the user ended the fault.
        return m_active.restrictedToExistingReplicas(due) == event.fault;
    };
    const auto scheduled = std::ranges::find_if(m_entries, isBegunByEvent);
    if (scheduled != m_entries.end()) {
        return *scheduled;
    }
    ++m_manualChanges;
    // A command takes effect before the scheduled faults of the same instant.
    const auto next = std::ranges::find_if(
        m_entries, [&](const Entry& entry) { return !entry.hasBegun && entry.fault.atS >= event.timeS; });
    return *m_entries.insert(next, {*event.fault});
}

/// Gives the fault \p id a duration if it has ended at \p timeS before its scheduled end.
void FaultHistory::addEnd(std::uint64_t id, double timeS)
{
    const auto entry = std::ranges::find(m_entries, id, &Entry::id);
    if (id == 0 || entry == m_entries.end()) {
        return;
    }
    Fault& fault = entry->fault;
    const bool hasExpired = fault.forS && fault.atS + *fault.forS <= timeS + kClockTickS;
    if (hasExpired) {
        return;
    }
    ++m_manualChanges;
    fault.forS = std::round((timeS - fault.atS) * kClockTicksPerS) / kClockTicksPerS;
    // A fault with a duration only hides earlier ones, so these now need an end of their own.
    for (const std::uint64_t replaced : std::exchange(entry->replacedIds, {})) {
        addEnd(replaced, fault.atS);
    }
}

std::vector<Fault> FaultHistory::schedule() const
{
    std::vector<Fault> faults;
    for (const Entry& entry : m_entries) {
        faults.push_back(entry.fault);
    }
    return faults;
}

}  // namespace gossip

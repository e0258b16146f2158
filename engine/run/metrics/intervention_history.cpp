// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/metrics/intervention_history.h"

#include "engine/exchange/protocols/protocol.h"
#include "engine/exchange/protocols/protocol_catalog.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace gossip {

namespace {

// The schedulers round times to whole ticks (see Ticks), so an intervention may begin or end just before its time in
// seconds.
constexpr double kClockTicksPerS = 1e9;
constexpr double kClockTickS = 1.0 / kClockTicksPerS;

}  // namespace

InterventionHistory::InterventionHistory(const Scenario& scenario)
{
    Scenario running = scenario;
    adaptToProtocol(running);
    m_active = ActiveInterventions(running, findProtocol(scenario.protocol.id)->hasServer);
    for (const Intervention& intervention : scenario.interventions) {
        m_entries.push_back({intervention});
    }
}

void InterventionHistory::add(const Event& event)
{
    if (!event.intervention) {
        return;
    }
    const ActiveInterventions::Change change = m_active.replay(event);
    if (event.intervention->isRandom) {  // The seed repeats it.
        return;
    }
    if (event.phase == Event::Phase::ends) {
        addEnd(event.id, event.timeS);
        return;
    }
    Entry& entry = entryForBegin(event);
    entry.hasBegun = true;
    entry.id = event.id;
    entry.replacedIds = change.ended;
}

/// Returns the scheduled intervention that \p event begins. If there is none, the user has begun it, and it is added.
InterventionHistory::Entry& InterventionHistory::entryForBegin(const Event& event)
{
    const auto isBegunByEvent = [&](const Entry& entry) {
        if (entry.hasBegun || entry.intervention.atS > event.timeS + kClockTickS) {
            return false;
        }
        Intervention due = entry.intervention;
        due.atS = event.intervention->atS;
        due.forS =
            event.intervention->forS;  // The schedule of a past run already knows when the user ended the intervention.
        return m_active.restrictedToExistingReplicas(due) == event.intervention;
    };
    const auto scheduled = std::ranges::find_if(m_entries, isBegunByEvent);
    if (scheduled != m_entries.end()) {
        return *scheduled;
    }
    ++m_manualChanges;
    // A command takes effect before the scheduled interventions of the same instant.
    const auto next = std::ranges::find_if(
        m_entries, [&](const Entry& entry) { return !entry.hasBegun && entry.intervention.atS >= event.timeS; });
    return *m_entries.insert(next, {*event.intervention});
}

/// Gives the intervention \p id a duration if it has ended at \p timeS before its scheduled end.
void InterventionHistory::addEnd(std::uint64_t id, double timeS)
{
    const auto entry = std::ranges::find(m_entries, id, &Entry::id);
    if (id == 0 || entry == m_entries.end()) {
        return;
    }
    Intervention& intervention = entry->intervention;
    const bool hasExpired = intervention.forS && intervention.atS + *intervention.forS <= timeS + kClockTickS;
    if (hasExpired) {
        return;
    }
    ++m_manualChanges;
    intervention.forS = std::round((timeS - intervention.atS) * kClockTicksPerS) / kClockTicksPerS;
    // An intervention with a duration only hides earlier ones, so these now need an end of their own.
    for (const std::uint64_t replaced : std::exchange(entry->replacedIds, {})) {
        addEnd(replaced, intervention.atS);
    }
}

std::vector<Intervention> InterventionHistory::schedule() const
{
    std::vector<Intervention> interventions;
    for (const Entry& entry : m_entries) {
        interventions.push_back(entry.intervention);
    }
    return interventions;
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/clocks/event_calendar.h"

#include "engine/exchange/interventions/intervention_state.h"

#include <algorithm>
#include <cmath>
#include <memory>
#include <optional>
#include <ranges>
#include <utility>

namespace gossip {

namespace {

constexpr std::uint64_t kAfterAll = std::uint64_t{1} << 63U;  // Order flag that sorts an event last within its instant.
constexpr std::uint64_t kMaxStoredOrder = std::uint64_t{1} << 62U;  // Keeps a loaded counter far below kAfterAll.
constexpr unsigned kTokenBits = 40;  // Low bits of a timer event's detail; the high bits hold the incarnation.

}  // namespace

void EventCalendar::add(Ticks time, EventType kind, std::uint32_t subject, std::uint64_t detail)
{
    m_queue.push({.time = std::max(time, m_now),
                  .order = m_order++,
                  .kind = std::uint32_t(kind),
                  .subject = subject,
                  .detail = detail});
}

void EventCalendar::addLast(EventType kind, std::uint32_t subject)
{
    m_queue.push({.time = m_now, .order = kAfterAll | m_order++, .kind = std::uint32_t(kind), .subject = subject});
}

void EventCalendar::add(Ticks time, const TimerTicket& ticket)
{
    add(time, EventType::timer, std::uint32_t(ticket.replica), ticket.incarnation << kTokenBits | ticket.token);
}

TimerTicket timerOf(const SimEvent& entry)
{
    return {
        .replica = int(entry.subject), .incarnation = entry.detail >> kTokenBits, .token = std::uint32_t(entry.detail)};
}

void EventCalendar::addTimeLimit(double atS)
{
    m_queue.push({.time = toTicks(atS),
                  .order = std::numeric_limits<std::uint64_t>::max(),
                  .kind = std::uint32_t(EventType::timeLimit)});
}

void EventCalendar::scheduleExpiries(const std::vector<std::uint64_t>& begun)
{
    if (begun.empty()) {
        return;
    }
    const std::shared_ptr<const ActiveInterventions> active = m_group.activeInterventions();
    for (const std::uint64_t id : begun) {
        const InterventionInstance& instance = *active->find(id);
        if (const std::optional<double> forS = instance.lastingS()) {
            m_queue.push({.time = toTicks(instance.intervention.atS) + toTicks(*forS),
                          .order = kFirstExpiryOrder + id,
                          .kind = std::uint32_t(EventType::expiry),
                          .detail = id});
        }
    }
}

void EventCalendar::followChange(Network& network, const ActiveInterventions& before, double nowS)
{
    postponeTransfers(network, before, nowS);
    replanTransfers(network, before, nowS);
    if (!m_group.activeInterventions()->hasSameRandomFaults(before)) {
        planRandomFaults(nowS);
    }
}

/// Freezes the transfers on the links that have dropped out, and thaws them if a dropout is ended early.
void EventCalendar::postponeTransfers(Network& network, const ActiveInterventions& before, double nowS)
{
    const std::shared_ptr<const ActiveInterventions> after = m_group.activeInterventions();
    const auto postponementOf = [&](int from, int to) {
        constexpr double kRoundingS = 1e-6;
        const double delayS = std::max(nowS, after->silenceBetween(from, to).untilS) -
                              std::max(nowS, before.silenceBetween(from, to).untilS);
        return Postponement{nowS, std::abs(delayS) > kRoundingS ? delayS : 0.0};
    };
    const auto isMoved = [&](const SimEvent& entry) {
        if (!carriesMessage(entry)) {
            return false;
        }
        const RoutedMessage& message = m_flights[entry.subject].message;
        return postponementOf(message.from, message.to).delayS != 0.0 && bytesLeft(entry, before, nowS) > 0.0;
    };
    if (!before.hasDropouts() && !after->hasDropouts()) {
        return;
    }
    for (const SimEvent& entry : takeTransfers(isMoved)) {
        auto& [message, departure] = m_flights[entry.subject];
        const Postponement later = postponementOf(message.from, message.to);
        double dueS = toSeconds(entry.time);
        later(dueS, departure.firstByteS, departure.lastByteS, departure.reachS);
        add(toTicks(dueS), eventTypeOf(entry), entry.subject);
    }
    network.postpone(postponementOf);
}

/// Removes the events of messages for which \p isWanted is true, and returns them in the order in which they were sent.
std::vector<SimEvent> EventCalendar::takeTransfers(const std::function<bool(const SimEvent&)>& isWanted)
{
    std::vector<SimEvent> taken;
    m_queue.visit([&](const SimEvent& entry) {
        if (isWanted(entry)) {
            taken.push_back(entry);
        }
    });
    if (!taken.empty()) {
        m_queue.remove(isWanted);
    }
    std::ranges::sort(taken, {}, [this](const SimEvent& entry) { return m_flights[entry.subject].message.id; });
    return taken;
}

/// If faults have changed the speed of a link that is in use, plans the rest of all unfinished transfers again. A
/// backlog would otherwise keep the speed of a fault that is long over.
void EventCalendar::replanTransfers(Network& network, const ActiveInterventions& before, double nowS)
{
    const std::shared_ptr<const ActiveInterventions> after = m_group.activeInterventions();
    const auto isUnfinished = [&](const SimEvent& entry) { return bytesLeft(entry, before, nowS) > 0.0; };
    const auto isAffected = [&](const SimEvent& entry) {
        if (!isUnfinished(entry)) {
            return false;
        }
        const RoutedMessage& message = m_flights[entry.subject].message;
        return !hasSameSpeed(before.link(message.from, message.to), after->link(message.from, message.to));
    };
    if (!m_queue.anyOf(isAffected)) {
        return;
    }
    // Transfers share uplinks and downlinks, so a change to one of them can move all others.
    const std::vector<SimEvent> unfinished = takeTransfers(isUnfinished);
    network.cancelAfter(nowS);
    for (const SimEvent& entry : unfinished) {
        Flight& flight = m_flights[entry.subject];
        const RoutedMessage& message = flight.message;
        flight.departure = network.replan(message.from, message.to, message.payloadBytes + kHeaderBytes,
                                          bytesLeft(entry, before, nowS), nowS);
        add(toTicks(flight.departure.reachS), EventType::downlink, entry.subject);
    }
}

/// Returns the bytes that the sender has yet to send for \p entry, which are none unless it is a message in transit.
double EventCalendar::bytesLeft(const SimEvent& entry, const ActiveInterventions& interventions, double nowS) const
{
    const EventType type = eventTypeOf(entry);
    if (type != EventType::downlink && type != EventType::arrival) {
        return 0.0;
    }
    const auto& [message, departure] = m_flights[entry.subject];
    const double arrivalS = std::max(departure.lastByteS, toSeconds(entry.time));
    const double latencyS = 1e-3 * interventions.link(message.from, message.to).latencyMs;
    const double leftS = toSeconds(toTicks(arrivalS - latencyS - nowS));  // Rounding removes the error of the sums.
    if (leftS <= 0.0) {
        return 0.0;
    }
    const double durationS = departure.lastByteS - departure.firstByteS;
    const double share = leftS < durationS ? leftS / durationS : 1.0;
    return std::ceil(share * departure.bytes);
}

void EventCalendar::addTimeline(const std::vector<Intervention>& interventions, double nowS)
{
    for (const Intervention& intervention : interventions) {
        addTimelineEntry(toTicks(intervention.atS), intervention);
    }
    planRandomFaults(nowS);
}

void EventCalendar::resumeAt(const ResumePoint& point)
{
    addTimeline(point.timeline, point.nowS);
    for (const InterventionInstance& instance : m_group.activeInterventions()->active()) {
        scheduleExpiries({instance.id});
    }
}

/// Replaces the random faults on the timeline by the rest of those that are under way at \p nowS, and by the next one.
void EventCalendar::planRandomFaults(double nowS)
{
    m_queue.remove([](const SimEvent& entry) { return eventTypeOf(entry) == EventType::timeline; });
    for (const auto& [time, intervention] : std::exchange(m_timeline, {})) {
        if (!intervention.isRandom) {
            addTimelineEntry(time, intervention);
        }
    }
    for (const Intervention& rest : m_group.randomFaults().underWayAt(nowS)) {
        addTimelineEntry(toTicks(nowS), rest);
    }
    planNextRandomFault(nowS);
}

void EventCalendar::planNextRandomFault(double afterS)
{
    if (const std::optional<Intervention> next = m_group.randomFaults().firstAfter(afterS)) {
        addTimelineEntry(toTicks(next->atS), *next);
    }
}

Intervention EventCalendar::takeTimelineIntervention()
{
    Intervention due = std::move(m_timeline.extract(m_timeline.begin()).mapped());
    if (due.isRandom && std::ranges::none_of(m_timeline | std::views::values, &Intervention::isRandom)) {
        planNextRandomFault(due.atS);
    }
    return due;
}

void EventCalendar::addTimelineEntry(Ticks time, const Intervention& intervention)
{
    // The event does not identify its fault. m_timeline has the same order as these events, so
    // takeTimelineIntervention() takes its first entry.
    m_queue.push({.time = time, .order = std::uint64_t(m_timeline.size()), .kind = std::uint32_t(EventType::timeline)});
    m_timeline.emplace(time, intervention);
}

std::vector<std::uint64_t> EventCalendar::popExpiries(const SimEvent& entry)
{
    std::vector<std::uint64_t> ends{entry.detail};
    while (nextTime() == entry.time && eventTypeOf(m_queue.top()) == EventType::expiry) {
        ends.push_back(pop().detail);
    }
    return ends;
}

std::vector<int> EventCalendar::takeStepsDue()
{
    std::vector<int> workers;
    m_queue.remove([&](const SimEvent& entry) {
        const bool isStep = eventTypeOf(entry) == EventType::stepDue;
        if (isStep) {
            workers.push_back(int(entry.subject));
        }
        return isStep;
    });
    return workers;
}

std::uint32_t EventCalendar::storeFlight(Flight&& flight)
{
    if (m_freeFlights.empty()) {
        m_freeFlights.push_back(std::uint32_t(m_flights.size()));
        m_flights.emplace_back();
    }
    const std::uint32_t place = m_freeFlights.back();
    m_freeFlights.pop_back();
    m_flights[place] = std::move(flight);
    return place;
}

RoutedMessage EventCalendar::release(const SimEvent& entry)
{
    m_freeFlights.push_back(entry.subject);
    return std::move(m_flights[entry.subject].message);
}

bool EventCalendar::hasPendingInterventionEvents() const
{
    const std::shared_ptr<const ActiveInterventions> interventions = m_group.activeInterventions();
    const auto willExpire = [](const InterventionInstance& each) {
        const Intervention& fault = each.intervention;
        return each.isActive() && fault.forS && (!fault.isRandom || fault.kind == InterventionKind::crash);
    };
    return std::ranges::any_of(m_timeline, [](const auto& timed) { return !timed.second.isRandom; }) ||
           std::ranges::any_of(interventions->all(), willExpire);
}

bool EventCalendar::mayDeliverMessage() const
{
    return m_queue.anyOf([this](const SimEvent& entry) { return mayLeadToDelivery(entry); });
}

bool EventCalendar::mayLeadToDelivery(const SimEvent& entry) const
{
    switch (eventTypeOf(entry)) {
    case EventType::downlink:
    case EventType::arrival:
        return true;
    case EventType::timer:
        // WorkerGroup::fireTimer() ignores the timers of a replica that is down.
        return m_group.isAlive(int(entry.subject));
    case EventType::rejoinTimeout:
        // The timeout leads to another state request only if the replica has not rejoined meanwhile.
        return !m_group.isAlive(int(entry.subject));
    case EventType::resend:
        return m_group.router().couldArrive(m_flights[entry.subject].message);
    default:
        return false;
    }
}

void EventCalendar::serialize(Archive& archive)
{
    std::vector<SimEvent> entries;
    m_queue.visit([&](const SimEvent& entry) {
        const EventType kind = eventTypeOf(entry);
        // Timeline events are left out too, because loading creates them again from the faults that are saved below.
        if (kind != EventType::timeLimit && kind != EventType::timeline && kind != EventType::stepDue) {
            entries.push_back(entry);
        }
    });
    std::sort(entries.begin(), entries.end(), [](const SimEvent& a, const SimEvent& b) {
        return std::pair(a.time, a.order) < std::pair(b.time, b.order);
    });
    std::vector<std::pair<Ticks, Intervention>> timeline(m_timeline.begin(), m_timeline.end());
    const int replicas = m_group.workers() + (m_group.server() ? 1 : 0);

    archive.section("calendar");
    archive.bounded(m_order, 0, kMaxStoredOrder);
    archive.sequence(entries, [&](SimEvent& entry) { serializeEntry(archive, entry, replicas); });
    archive.section("timeline");
    archive.sequence(timeline, [&](std::pair<Ticks, Intervention>& timed) {
        archive.bounded(timed.first, 0, kNever);
        serializeIntervention(archive, timed.second, replicas, m_group.server().has_value());
    });

    if (archive.isLoading()) {
        for (const SimEvent& entry : entries) {
            m_queue.push(entry);
        }
        for (const auto& [time, intervention] : timeline) {
            addTimelineEntry(time, intervention);
        }
    }
}

/// Returns the number of valid values of SimEvent::subject for an event that carries no message.
int EventCalendar::subjectCount(EventType type, int replicas) const
{
    if (type == EventType::expiry) {
        return 1;  // An expiry has no subject, so the field is always 0.
    }
    if (type == EventType::stepStart || type == EventType::stepEnd) {
        return m_group.workers();
    }
    return replicas;
}

void EventCalendar::serializeEntry(Archive& archive, SimEvent& entry, int replicas)
{
    archive.bounded(entry.time, 0, kNever);
    archive(entry.order);
    // The only type after `timer` is the time limit, which is never saved.
    archive.bounded(entry.kind, 0, std::uint32_t(EventType::timer));
    if (!carriesMessage(entry)) {
        const EventType kind = eventTypeOf(entry);
        archive.require(kind != EventType::timeline && kind != EventType::stepDue);
        archive.bounded(entry.subject, 0, std::uint32_t(subjectCount(kind, replicas) - 1));
        archive(entry.detail);
        return;
    }
    std::uint32_t noSubject = 0;  // A message's subject is an index into m_flights, which loading assigns anew.
    archive(noSubject, entry.detail);
    if (archive.isLoading()) {
        entry.subject = storeFlight({});
    }
    Flight& flight = m_flights[entry.subject];
    flight.message.serialize(archive);
    flight.departure.serialize(archive);
}

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/clocks/event_calendar.h"

#include "engine/exchange/network/fault_state.h"

#include <algorithm>
#include <memory>
#include <optional>
#include <utility>

namespace gossip {

namespace {

constexpr std::uint64_t kAfterAll = std::uint64_t{1} << 63U;  // Order flag that sorts an event last within its instant.
constexpr unsigned kTokenBits = 40;  // Low bits of a timer event's detail; the high bits hold the incarnation.
constexpr double kLastTickS = 9e9;   // Largest time that fits into Ticks [s].

}  // namespace

void EventCalendar::add(Ticks time, EventType kind, std::uint32_t subject, std::uint64_t detail)
{
    m_queue.push({std::max(time, m_now), m_order++, std::uint32_t(kind), subject, detail});
}

void EventCalendar::addLast(EventType kind, std::uint32_t subject)
{
    m_queue.push({m_now, kAfterAll | m_order++, std::uint32_t(kind), subject, 0});
}

void EventCalendar::add(Ticks time, const TimerTicket& ticket)
{
    add(time, EventType::timer, std::uint32_t(ticket.replica), ticket.incarnation << kTokenBits | ticket.token);
}

TimerTicket timerOf(const SimEvent& entry)
{
    return {int(entry.subject), entry.detail >> kTokenBits, std::uint32_t(entry.detail)};
}

void EventCalendar::addTimeLimit(double atS)
{
    m_queue.push({toTicks(atS), std::numeric_limits<std::uint64_t>::max(), std::uint32_t(EventType::timeLimit), 0, 0});
}

void EventCalendar::scheduleExpiries(const std::vector<std::uint64_t>& begun, Ticks now)
{
    if (begun.empty()) {
        return;
    }
    const std::shared_ptr<const ActiveFaults> active = m_group.activeFaults();
    for (const std::uint64_t id : begun) {
        if (const std::optional<double>& forS = active->find(id)->fault.forS) {
            m_queue.push({now + toTicks(*forS), kFirstExpiryOrder + id, std::uint32_t(EventType::expiry), 0, id});
        }
    }
}

void EventCalendar::addTimeline(const std::vector<Fault>& faults)
{
    for (const Fault& fault : faults) {
        addTimelineEntry(toTicks(fault.atS), fault);
    }
}

void EventCalendar::addTimelineEntry(Ticks time, const Fault& fault)
{
    m_queue.push({time, std::uint64_t(m_timeline.size()), std::uint32_t(EventType::timeline), 0, 0});
    m_timeline.emplace(time, fault);
}

std::vector<std::uint64_t> EventCalendar::popExpiries(const SimEvent& entry)
{
    std::vector<std::uint64_t> ends{entry.detail};
    while (nextTime() == entry.time && EventType(m_queue.top().kind) == EventType::expiry) {
        ends.push_back(pop().detail);
    }
    return ends;
}

std::vector<int> EventCalendar::takeStepsDue()
{
    std::vector<int> workers;
    m_queue.remove([&](const SimEvent& entry) {
        const bool isStep = EventType(entry.kind) == EventType::stepDue;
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

bool EventCalendar::hasPendingFaultEvents() const
{
    const std::shared_ptr<const ActiveFaults> now = m_group.activeFaults();
    bool will = false;
    m_queue.visit([&](const SimEvent& entry) {
        // The expiry of a fault that was ended early has no effect.
        const FaultInstance* ends = EventType(entry.kind) == EventType::expiry ? now->find(entry.detail) : nullptr;
        will = will || EventType(entry.kind) == EventType::timeline || (ends != nullptr && ends->isActive());
    });
    return will;
}

bool EventCalendar::mayDeliverMessage() const
{
    bool may = false;
    m_queue.visit([&](const SimEvent& entry) {
        const EventType kind = EventType(entry.kind);
        may = may || kind == EventType::firstBit || kind == EventType::arrival ||
              (kind == EventType::timer && m_group.isAlive(int(entry.subject))) ||
              (kind == EventType::rejoinTimeout && !m_group.isAlive(int(entry.subject))) ||
              (kind == EventType::resend && m_group.router().couldArrive(m_flights[entry.subject].message));
    });
    return may;
}

void EventCalendar::serialize(Archive& archive)
{
    std::vector<SimEvent> entries;
    m_queue.visit([&](const SimEvent& entry) {
        const EventType kind = EventType(entry.kind);
        if (kind != EventType::timeLimit && kind != EventType::timeline && kind != EventType::stepDue) {
            entries.push_back(entry);
        }
    });
    std::sort(entries.begin(), entries.end(), [](const SimEvent& a, const SimEvent& b) {
        return std::pair(a.time, a.order) < std::pair(b.time, b.order);
    });
    std::vector<std::pair<Ticks, Fault>> timeline(m_timeline.begin(), m_timeline.end());
    const int replicas = m_group.workers() + (m_group.server() ? 1 : 0);

    archive.section("agenda");
    archive.bounded(m_order, 0, std::uint64_t{1} << 62U);
    archive.sequence(entries, [&](SimEvent& entry) { serializeEntry(archive, entry, replicas); });
    archive.section("timeline");
    archive.sequence(timeline, [&](std::pair<Ticks, Fault>& timed) {
        archive.bounded(timed.first, 0, kNever);
        serializeFault(archive, timed.second, replicas, m_group.server().has_value());
    });

    if (archive.isLoading()) {
        for (const SimEvent& entry : entries) {
            m_queue.push(entry);
        }
        for (const auto& [time, fault] : timeline) {
            addTimelineEntry(time, fault);
        }
    }
}

void EventCalendar::serializeEntry(Archive& archive, SimEvent& entry, int replicas)
{
    archive.bounded(entry.time, 0, kNever);
    archive(entry.order);
    archive.bounded(entry.kind, 0, std::uint32_t(EventType::timer));
    if (!carriesMessage(entry)) {
        const EventType kind = EventType(entry.kind);
        const bool ofStep = kind == EventType::stepStart || kind == EventType::stepEnd;
        const int subjects = kind == EventType::expiry ? 1 : ofStep ? m_group.workers() : replicas;
        archive.require(kind != EventType::timeline && kind != EventType::stepDue);
        archive.bounded(entry.subject, 0, std::uint32_t(subjects - 1));
        archive(entry.detail);
        return;
    }
    std::uint32_t noSubject = 0;  // For a message, the subject is only a slot index.
    archive(noSubject, entry.detail);
    if (archive.isLoading()) {
        entry.subject = storeFlight({});
    }
    Flight& flight = m_flights[entry.subject];
    flight.message.serialize(archive);
    for (double* value : {&flight.departure.firstBitS, &flight.departure.durationS, &flight.departure.leftS}) {
        archive.bounded(*value, 0.0, kLastTickS);
    }
}

}  // namespace gossip

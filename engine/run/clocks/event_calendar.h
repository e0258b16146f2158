// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/clocks/event_queue.h"
#include "engine/run/workers/worker_group.h"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <tuple>
#include <utility>
#include <vector>

namespace gossip {

/// The type of an entry in the EventCalendar.
enum class EventType : std::uint32_t {
    stepStart,  ///< stepStart and stepEnd are used by the simulated clock only.
    stepEnd,
    stepDue,        ///< Live clock only: a paced worker may start or end its step.
    downlink,       ///< A message takes its turn on the receiver's downlink; see Departure::reachS.
    arrival,        ///< A message is delivered.
    resend,         ///< A lost message is retransmitted.
    timeline,       ///< A fault on the timeline starts.
    expiry,         ///< A timed fault ends.
    rejoinTimeout,  ///< A rejoining replica's state request has timed out.
    timer,          ///< A protocol timer expires.
    timeLimit,      ///< The run's time limit is reached.
};

/// Returns the type of an event from an EventCalendar.
inline EventType eventTypeOf(const SimEvent& entry)
{
    return EventType(entry.kind);
}

/// Returns true if the event starts or ends a fault.
inline bool changesInterventions(const SimEvent& entry)
{
    return eventTypeOf(entry) == EventType::timeline || eventTypeOf(entry) == EventType::expiry;
}

/// The future events of a worker group, ordered by (time, order): step starts and ends, messages in flight, timers, and
/// the starts and ends of faults. Events at the same instant keep their insertion order, except that timeline entries
/// and fault ends always come first and the time limit comes last.
/// Threading: not thread-safe.
class EventCalendar {
public:
    static constexpr Ticks kNever = std::numeric_limits<Ticks>::max();

    /// \param group  The worker group to which the messages and faults belong.
    explicit EventCalendar(const WorkerGroup& group) : m_group(group) {}

    /// Sets the current instant. Events added for this instant or earlier are queued at it. If it is never set, all
    /// events are ordered by their own time.
    void setNow(Ticks now) { m_now = now; }
    /// Adds an event.
    /// \param subject  The replica that it concerns or, for a message, the index of its flight.
    /// \param detail  Depends on the type: a step number, an incarnation or a fault's ID.
    void add(Ticks time, EventType kind, std::uint32_t subject, std::uint64_t detail = 0);
    /// Adds an event at the current instant, after all other events of that instant.
    void addLast(EventType kind, std::uint32_t subject);
    /// Adds an event that carries a message, which the calendar keeps until release().
    void add(Ticks time, EventType kind, Flight&& flight) { add(time, kind, storeFlight(std::move(flight))); }
    void add(Ticks time, const TimerTicket& ticket);
    void addTimeLimit(double atS);
    /// Schedules the start of each of the scenario's faults. Those that have not started yet are the timeline,
    /// which also holds the next random fault.
    void addTimeline(const std::vector<Intervention>& interventions, double nowS = 0.0);
    /// Schedules the starts and the ends of the faults. It must follow WorkerGroup::resumeAt().
    void resumeAt(const ResumePoint& point);
    /// Schedules the expiry of those faults in \p begun that have a duration.
    void scheduleExpiries(const std::vector<std::uint64_t>& begun);

    /// Adapts the transfers and the next random fault to a change of the faults.
    /// \param before  The faults under which they were planned.
    void followChange(Network& network, const ActiveInterventions& before, double nowS);

    [[nodiscard]] Ticks nextTime() const { return m_queue.empty() ? kNever : m_queue.top().time; }
    /// Returns true if no event remains other than the time limit.
    [[nodiscard]] bool isIdle() const
    {
        return m_queue.empty() || (m_queue.size() == 1 && eventTypeOf(m_queue.top()) == EventType::timeLimit);
    }
    SimEvent pop() { return m_queue.take(); }
    /// Returns the message of a popped message event. It stays valid until release().
    [[nodiscard]] const Flight& flight(const SimEvent& entry) const { return m_flights[entry.subject]; }
    /// Removes and returns the message of a popped message event.
    RoutedMessage release(const SimEvent& entry);
    /// Given a popped expiry event, pops all other expiries of the same instant and returns the IDs of all these
    /// faults.
    std::vector<std::uint64_t> popExpiries(const SimEvent& entry);
    /// Removes all EventType::stepDue events and returns their workers.
    std::vector<int> takeStepsDue();
    /// Removes and returns the fault that belongs to a popped timeline event.
    [[nodiscard]] Intervention takeTimelineIntervention();

    /// Returns true if a timeline entry or the expiry of an active fault is still scheduled. Of the random faults,
    /// which never run out, only the end of a switch-off counts. Takes linear time.
    [[nodiscard]] bool hasPendingInterventionEvents() const;
    /// Returns true if a message, a timer that may send one, or a rejoin retry is scheduled. Retransmissions that
    /// cannot succeed do not count. Takes linear time.
    [[nodiscard]] bool mayDeliverMessage() const;

    /// Calls \p visit with the event type and the message for every message in flight or awaiting retransmission.
    template <class Visit>
    void visitMessages(Visit visit) const
    {
        m_queue.visit([&](const SimEvent& entry) {
            if (carriesMessage(entry)) {
                visit(eventTypeOf(entry), m_flights[entry.subject].message);
            }
        });
    }

    /// Saves or loads all events except those that can be reconstructed from the scenario and the workers: the time
    /// limit and EventType::stepDue. Must follow WorkerGroup::serialize().
    void serialize(Archive& archive);

private:
    // Order values within an instant: timeline entries come first, then fault expiries, then all other events.
    // The two constants only divide the range: they leave room for the index of a timeline entry and for a fault's ID.
    static constexpr std::uint64_t kFirstExpiryOrder = std::uint64_t{1} << 20U;
    static constexpr std::uint64_t kFirstOrder = std::uint64_t{1} << 50U;

    static bool carriesMessage(const SimEvent& entry)
    {
        const EventType type = eventTypeOf(entry);
        return type == EventType::downlink || type == EventType::arrival || type == EventType::resend;
    }
    std::vector<SimEvent> takeTransfers(const std::function<bool(const SimEvent&)>& isWanted);
    void planRandomFaults(double nowS);
    void planNextRandomFault(double afterS);
    void postponeTransfers(Network& network, const ActiveInterventions& before, double nowS);
    void replanTransfers(Network& network, const ActiveInterventions& before, double nowS);
    [[nodiscard]] double bytesLeft(const SimEvent& entry, const ActiveInterventions& interventions, double nowS) const;
    [[nodiscard]] bool mayLeadToDelivery(const SimEvent& entry) const;
    [[nodiscard]] int subjectCount(EventType type, int replicas) const;
    std::uint32_t storeFlight(Flight&& flight);
    void addTimelineEntry(Ticks time, const Intervention& intervention);
    void serializeEntry(Archive& archive, SimEvent& entry, int replicas);

    const WorkerGroup& m_group;
    EventQueue m_queue;
    Ticks m_now = -1;
    std::uint64_t m_order = kFirstOrder;            ///< Order value of the next event.
    std::vector<Flight> m_flights;                  ///< Messages in flight, indexed by SimEvent::subject.
    std::vector<std::uint32_t> m_freeFlights;       ///< Indices of the unused entries of m_flights.
    std::multimap<Ticks, Intervention> m_timeline;  ///< Future faults; each has one event in the queue.
};

/// Decodes the timer from an EventType::timer event.
TimerTicket timerOf(const SimEvent& entry);

/// Calendar accessor without locking, for apply() and dispatch() when only one thread uses the calendar.
struct UnlockedCalendarAccess {
    EventCalendar& calendar;
    template <class Use>
    auto operator()(const Use& use) const
    {
        return use(calendar);
    }
};

/// Applies a command and schedules the expiry of any timed faults that it starts.
/// \param withCalendar  Calls its argument with exclusive access to the calendar and returns the result.
template <class With>
void apply(const PostedInterventionCommand& command, WorkerGroup& group, double nowS, Outbox& outbox,
           const With& withCalendar)
{
    const std::shared_ptr<const ActiveInterventions> before = group.activeInterventions();
    const ActiveInterventions::Change change = group.lifecycle().apply(command.action, nowS, outbox);
    withCalendar([&](EventCalendar& calendar) {
        calendar.scheduleExpiries(change.begun);
        calendar.followChange(group.network(), *before, nowS);
    });
}

/// Handles an EventType::downlink event: the message occupies the receiver's downlink, and is delivered now or later.
template <class With>
void dispatchDownlink(const SimEvent& entry, WorkerGroup& group, double nowS, Outbox& outbox, const With& withCalendar)
{
    const auto [from, to, departure] = withCalendar([&](EventCalendar& calendar) {
        const Flight& flight = calendar.flight(entry);
        return std::tuple(flight.message.from, flight.message.to, flight.departure);
    });
    const Ticks delivered = toTicks(group.network().arrive(from, to, departure));
    if (delivered > toTicks(nowS)) {
        withCalendar([&](EventCalendar& calendar) { calendar.add(delivered, EventType::arrival, entry.subject); });
    } else {
        group.deliver(withCalendar([&](EventCalendar& calendar) { return calendar.release(entry); }), nowS, outbox);
    }
}

/// Handles an event. Steps and the time limit are ignored, because the scheduler handles them itself.
template <class With>
void dispatch(const SimEvent& entry, WorkerGroup& group, double nowS, Outbox& outbox, const With& withCalendar)
{
    const auto releaseMessage = [&](EventCalendar& calendar) { return calendar.release(entry); };
    switch (eventTypeOf(entry)) {
    case EventType::downlink:
        dispatchDownlink(entry, group, nowS, outbox, withCalendar);
        break;
    case EventType::arrival:
        group.deliver(withCalendar(releaseMessage), nowS, outbox);
        break;
    case EventType::resend:
        outbox.push_back(withCalendar(releaseMessage));
        break;
    case EventType::timeline: {
        Intervention intervention =
            withCalendar([](EventCalendar& calendar) { return calendar.takeTimelineIntervention(); });
        apply({.action = std::move(intervention)}, group, nowS, outbox, withCalendar);
        break;
    }
    case EventType::expiry: {
        const std::vector<std::uint64_t> interventionIds =
            withCalendar([&](EventCalendar& calendar) { return calendar.popExpiries(entry); });
        const std::shared_ptr<const ActiveInterventions> before = group.activeInterventions();
        group.lifecycle().expire(interventionIds, nowS, outbox);
        withCalendar([&](EventCalendar& calendar) { calendar.followChange(group.network(), *before, nowS); });
        break;
    }
    case EventType::rejoinTimeout:
        group.lifecycle().retryRejoin({int(entry.subject), entry.detail}, nowS, outbox);
        break;
    case EventType::timer:
        group.fireTimer(timerOf(entry), nowS, outbox);
        break;
    default:
        break;
    }
}

}  // namespace gossip

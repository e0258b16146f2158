// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/cluster.h"
#include "cluster/event_queue.h"
#include "core/fetch.h"

#include <gossip/scenario.h>

#include <cstddef>
#include <cstdint>
#include <limits>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

namespace gossip {

/// What an entry of the agenda is.
enum class Due : std::uint32_t {
    stepStart,  ///< these two are the simulated clock's
    stepEnd,
    stepDue,  ///< the live clock's: a worker's turn may come
    firstBit,
    arrival,
    resend,
    timeline,
    expiry,
    answerOverdue,
    timer,
    timeLimit,
};

/// What is to happen later in a cluster, by (time, order): the starts and ends of steps, messages on their way, timers,
/// the ends of disturbances, the timeline. The order is that of being added, but for the timeline and the ends, which
/// come first at their instant whenever they were planned, and the time limit, which comes last.
/// Threading: none of its own.
class Agenda {
public:
    static constexpr Ticks kNever = std::numeric_limits<Ticks>::max();
    static constexpr Ticks kBeforeAll = -1;

    /// \param cluster  whose messages and disturbances these are
    explicit Agenda(const Cluster& cluster) : m_cluster(cluster) {}

    /// The present instant: what is added for it or for earlier happens within it, in constant time. Without one all
    /// entries are in order of their time.
    void setNow(Ticks now) { m_now = now; }
    void add(Ticks time, Due kind, std::uint32_t subject, std::uint64_t detail = 0);
    /// At the present instant, after all else of it.
    void addLast(Due kind, std::uint32_t subject);
    void add(Ticks time, Due kind, Flight&& flight) { add(time, kind, keep(std::move(flight))); }
    void add(Ticks time, const TimerTicket& ticket);
    void addTimeLimit(double atS);
    /// The ends of those of \p begun that end by themselves.
    void addEnds(const std::vector<std::uint64_t>& begun, Ticks now);
    /// Puts \p faults in place of what the timeline still has to come; those whose time is over are left out. What is
    /// due at this very instant stays.
    void plan(const std::vector<Fault>& faults, Ticks now);

    [[nodiscard]] Ticks next() const { return m_queue.isEmpty() ? kNever : m_queue.top().time; }
    /// Nothing but the time limit.
    [[nodiscard]] bool hasNothingToCome() const
    {
        return m_queue.isEmpty() || (m_queue.size() == 1 && Due(m_queue.top().kind) == Due::timeLimit);
    }
    SimEvent pop() { return m_queue.pop(); }
    /// \param comesNear  called with the node that one of the next few entries is about, whether it ends a step, and
    ///                   how near it is
    template <class ComesNear>
    SimEvent pop(ComesNear comesNear)
    {
        return m_queue.pop([&](const SimEvent& entry, Nearness nearness) {
            if (Due(entry.kind) == Due::stepEnd) {
                comesNear(int(entry.subject), true, nearness);
            } else if (carriesMessage(entry)) {
                const Flight& flight = m_flights[entry.subject];
                fetchSoon(flight, nearness);
                if (nearness != Nearness::far) {  // until then its receiver is not at hand
                    comesNear(flight.message.to, false, nearness);
                }
            }
        });
    }
    /// What a popped message's entry carries, until release().
    [[nodiscard]] const Flight& flight(const SimEvent& entry) const { return m_flights[entry.subject]; }
    ModelMessage release(const SimEvent& entry);
    /// Which disturbances end with a popped one: all of its instant.
    std::vector<std::uint64_t> popEnds(const SimEvent& entry);
    /// Takes out every worker whose step was to come later (Due::stepDue).
    std::vector<int> takeStepsDue();
    /// Of a popped entry of the timeline.
    [[nodiscard]] Fault takePlanned() { return m_timeline.extract(m_timeline.begin()).mapped(); }

    /// Entries of the timeline, or ends of disturbances in force, are still to come. Like the next one, goes through
    /// all.
    [[nodiscard]] bool willDisturb() const;
    /// A message, a timer that may send one, or a rejoiner's next question; tries that cannot succeed do not count.
    [[nodiscard]] bool somethingMayArrive() const;

    /// Calls \p visit with the kind of entry and the message for every message on its way, those that wait to be sent
    /// again included.
    template <class Visit>
    void visitMessages(Visit visit) const
    {
        m_queue.visit([&](const SimEvent& entry) {
            if (carriesMessage(entry)) {
                visit(Due(entry.kind), m_flights[entry.subject].message);
            }
        });
    }

    /// Everything but what follows from the scenario and the workers: the time limit, whose turn it is.
    void save(StateWriter& out) const;
    void load(StateReader& in, ArrayPool& arrays);

private:
    // Orders within an instant: the timeline's entries have the lowest, then come the ends, then all else.
    static constexpr std::uint64_t kFirstEnd = std::uint64_t{1} << 20U;
    static constexpr std::uint64_t kFirstOrder = std::uint64_t{1} << 50U;

    static bool carriesMessage(const SimEvent& entry)
    {
        return Due(entry.kind) == Due::firstBit || Due(entry.kind) == Due::arrival || Due(entry.kind) == Due::resend;
    }
    void fetchSoon(const Flight& flight, Nearness nearness) const;
    std::uint32_t keep(Flight&& flight);
    void planOne(Ticks time, const Fault& fault);
    void loadEntry(StateReader& in, ArrayPool& arrays);

    const Cluster& m_cluster;
    EventQueue m_queue;
    Ticks m_now = -1;
    std::uint64_t m_order = kFirstOrder;  ///< of the next entry
    std::vector<Flight> m_flights;        ///< on their way; entries point into it
    std::vector<std::uint32_t> m_freeFlights;
    std::multimap<Ticks, Fault> m_timeline;  ///< what is to come of it; an entry each
};

/// The timer that an entry stands for.
TimerTicket timerOf(const SimEvent& entry);

/// For happen() and obey() where one thread alone uses the agenda.
struct OwnAgenda {
    Agenda& agenda;
    template <class Use>
    auto operator()(const Use& use) const
    {
        return use(agenda);
    }
};

/// Obeys a command; what began with an end of its own stands in the agenda then.
/// \param with  calls what it is given with the agenda while nobody else uses it, and returns its result
template <class With>
void obey(const Command& command, Cluster& cluster, double nowS, Outbox& outbox, const With& with)
{
    const Disturbances::Change change = cluster.lives().obey(command, nowS, outbox);
    with([&](Agenda& agenda) { agenda.addEnds(change.begun, toTicks(nowS)); });
}

/// Does what an entry stands for, but for steps and the time limit, which are the scheduler's own.
template <class With>
void happen(const SimEvent& entry, Cluster& cluster, double nowS, Outbox& outbox, const With& with)
{
    const auto message = [&] { return with([&](Agenda& agenda) { return agenda.release(entry); }); };
    switch (Due(entry.kind)) {
    case Due::firstBit: {
        const auto [from, to, departure] = with([&](Agenda& agenda) {
            const Flight& flight = agenda.flight(entry);
            return std::tuple(flight.message.from, flight.message.to, flight.departure);
        });
        const Ticks delivered = toTicks(cluster.network().arrive(from, to, departure));
        if (delivered > toTicks(nowS)) {
            with([&](Agenda& agenda) { agenda.add(delivered, Due::arrival, entry.subject); });
        } else {
            cluster.deliver(message(), nowS, outbox);
        }
        break;
    }
    case Due::arrival:
        cluster.deliver(message(), nowS, outbox);
        break;
    case Due::resend:
        outbox.push_back(message());
        break;
    case Due::timeline:
        obey({with([](Agenda& agenda) { return agenda.takePlanned(); })}, cluster, nowS, outbox, with);
        break;
    case Due::expiry:
        cluster.lives().expire(with([&](Agenda& agenda) { return agenda.popEnds(entry); }), nowS, outbox);
        break;
    case Due::answerOverdue:
        cluster.lives().askAgain({int(entry.subject), entry.detail}, nowS, outbox);
        break;
    case Due::timer:
        cluster.timer(timerOf(entry), nowS, outbox);
        break;
    default:
        break;
    }
}

}  // namespace gossip

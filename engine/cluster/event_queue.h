// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "core/fetch.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

namespace gossip {

/// Virtual time: whole nanoseconds, so that sums of step times are exact and equal instants are equal.
using Ticks = std::int64_t;
inline constexpr double kTicksPerSecond = 1e9;

inline Ticks toTicks(double seconds)
{
    constexpr double kLast = 9e18;
    const double ticks = std::nearbyint(seconds * kTicksPerSecond);
    return ticks < kLast ? Ticks(ticks) : Ticks(kLast);
}
inline double toSeconds(Ticks ticks)
{
    return double(ticks) / kTicksPerSecond;
}

/// What happens at an instant; `kind` and `subject` are the scheduler's.
struct SimEvent {
    Ticks time = 0;
    std::uint64_t order = 0;  ///< events of one instant happen in this order
    std::uint32_t kind = 0;
    std::uint32_t subject = 0;
    std::uint64_t detail = 0;
};

/// The events to come, by (time, order): a radix heap (Ahuja, Mehlhorn, Orlin, Tarjan, "Faster algorithms for the
/// shortest path problem", 1990). Events lie unsorted in a bucket for each highest bit in which their time differs from
/// the one reached, and move to lower buckets as it comes nearer: a few appends each, however many there are. The next
/// few dozen stand sorted in a row, so that it is known what comes; what is pushed among them is a four-way heap, and
/// plain queues hold what is due at once, which is more than half.
/// Threading: none of its own.
class EventQueue {
public:
    [[nodiscard]] bool isEmpty() const { return size() == 0; }
    [[nodiscard]] std::size_t size() const
    {
        return m_heap.size() + m_near.size() + m_laterCount + m_due.size() + m_last.size();
    }
    /// The first event. The queue is not empty.
    [[nodiscard]] const SimEvent& top() const
    {
        const SimEvent* first = !m_near.isEmpty() ? &m_near.front() : m_laterCount > 0 ? &m_firstLater : nullptr;
        first = !m_heap.empty() && (!first || before(m_heap.front(), *first)) ? &m_heap.front() : first;
        for (const Lane* lane : {&m_due, &m_last}) {
            first = !lane->isEmpty() && (!first || before(lane->front(), *first)) ? &lane->front() : first;
        }
        return *first;
    }
    void push(const SimEvent& event) { push(event.time, event.order, event.kind, event.subject, event.detail); }
    /// The same, for what is not in memory yet: reading it back while it is being written would take its time.
    void push(Ticks time, std::uint64_t order, std::uint32_t kind, std::uint32_t subject, std::uint64_t detail)
    {
        if (time <= m_reached) {
            pushHeap({time, order, kind, subject, detail});
            return;
        }
        if (m_laterCount == 0 || time < m_firstLater.time ||
            (time == m_firstLater.time && order < m_firstLater.order)) {
            m_firstLater = {time, order, kind, subject, detail};
        }
        keepForLater(time, order, kind, subject, detail);
    }
    /// For an event at the present instant with a greater order than all pushed so: goes on in constant time.
    void pushDue(const SimEvent& event) { m_due.push(event); }
    /// For what comes last at the present instant, behind everything that pushDue() may still get. Constant time, too.
    void pushLast(const SimEvent& event) { m_last.push(event); }
    SimEvent pop()
    {
        return pop([](const SimEvent&, Nearness) {});
    }
    /// \param comesNear  where many events are to come, called with most of them once for each Nearness
    template <class ComesNear>
    SimEvent pop(ComesNear comesNear)
    {
        const SimEvent* first = &top();
        const SimEvent taken = *first;
        if (!m_heap.empty() && first == &m_heap.front()) {
            popHeap();
        } else if (!m_due.isEmpty() && first == &m_due.front()) {
            m_due.pop();
        } else if (!m_last.isEmpty() && first == &m_last.front()) {
            m_last.pop();
        } else {
            popNear(comesNear);
        }
        return taken;
    }
    /// Takes out what was pushed for later and \p isMeant says yes to.
    template <class IsMeant>
    void remove(IsMeant isMeant)
    {
        std::vector<SimEvent> all = std::exchange(m_heap, {});
        for (std::vector<SimEvent>& bucket : m_later) {
            all.insert(all.end(), bucket.begin(), bucket.end());
            bucket.clear();
        }
        all.insert(all.end(), m_near.begin(), m_near.events.cend());
        m_near = {};
        m_laterCount = 0;
        m_filled = 0;
        for (const SimEvent& event : all) {
            if (!isMeant(event)) {
                push(event);
            }
        }
    }
    /// Calls \p visit with every event, in no particular order.
    template <class Visit>
    void visit(Visit visit) const
    {
        for (const std::vector<SimEvent>& bucket : m_later) {
            std::for_each(bucket.begin(), bucket.end(), std::ref(visit));
        }
        std::for_each(m_heap.begin(), m_heap.end(), std::ref(visit));
        for (const Lane* lane : {&m_near, &m_due, &m_last}) {
            std::for_each(lane->begin(), lane->events.end(), std::ref(visit));
        }
    }

private:
    struct Lane {
        [[nodiscard]] bool isEmpty() const { return next == events.size(); }
        [[nodiscard]] std::size_t size() const { return events.size() - next; }
        [[nodiscard]] const SimEvent& front() const { return events[next]; }
        [[nodiscard]] std::vector<SimEvent>::const_iterator begin() const
        {
            return events.begin() + std::ptrdiff_t(next);
        }
        void push(const SimEvent& event) { events.push_back(event); }
        void pop()
        {
            if (++next == events.size()) {
                events.clear();
                next = 0;
            }
        }
        std::vector<SimEvent> events;
        std::size_t next = 0;
    };

    static constexpr std::size_t kBranches = 4;
    static constexpr std::size_t kMostSorted = 32;  ///< a larger bucket is divided first
    static constexpr std::size_t kMany = 256;       ///< with fewer events to come, what they touch stays in the cache

    static constexpr auto before = [](const SimEvent& a, const SimEvent& b) {
        return a.time != b.time ? a.time < b.time : a.order < b.order;
    };

    [[nodiscard]] std::size_t bucketOf(Ticks time) const
    {
        return std::size_t(std::bit_width(std::uint64_t(time) ^ std::uint64_t(m_reached)));
    }
    void keepForLater(Ticks time, std::uint64_t order, std::uint32_t kind, std::uint32_t subject, std::uint64_t detail)
    {
        const std::size_t bucket = bucketOf(time);
        SimEvent& event = m_later[bucket].emplace_back();
        event.time = time;
        event.order = order;
        event.kind = kind;
        event.subject = subject;
        event.detail = detail;
        m_filled |= std::uint64_t{1} << bucket;
        ++m_laterCount;
    }
    template <class ComesNear>
    void popNear(ComesNear comesNear)
    {
        while (m_near.isEmpty() || (m_laterCount > kMany && m_near.size() <= std::size_t(Nearness::far))) {
            openLowestBucket();
        }
        if (m_near.size() > std::size_t(Nearness::far)) {
            for (const Nearness nearness : {Nearness::far, Nearness::middle, Nearness::close}) {
                comesNear(m_near.begin()[std::ptrdiff_t(nearness)], nearness);
            }
        }
        m_near.pop();
    }
    /// A small one comes near as a whole; of a large one the first instant does, and the rest moves to lower ones.
    void openLowestBucket()
    {
        const std::size_t bucket = bucketOf(m_firstLater.time);
        std::swap(m_moving, m_later[bucket]);
        m_filled &= ~(std::uint64_t{1} << bucket);
        m_laterCount -= m_moving.size();
        m_near.events.erase(m_near.events.begin(), m_near.begin());
        m_near.next = 0;
        const auto sorted = std::ptrdiff_t(m_near.size());
        m_reached = m_firstLater.time;
        for (const SimEvent& event : m_moving) {
            if (m_moving.size() > kMostSorted && event.time > m_reached) {
                keepForLater(event.time, event.order, event.kind, event.subject, event.detail);
            } else {
                m_near.push(event);
            }
        }
        m_moving.clear();
        std::sort(m_near.events.begin() + sorted, m_near.events.end(), before);
        m_reached = m_near.events.back().time;
        if (m_laterCount > 0) {
            m_firstLater = std::ranges::min(m_later[std::size_t(std::countr_zero(m_filled))], before);
        }
    }

    void pushHeap(const SimEvent& event)
    {
        m_heap.push_back(event);
        siftUp(m_heap.size() - 1);
    }
    void siftUp(std::size_t place)
    {
        const SimEvent event = m_heap[place];
        while (place > 0 && before(event, m_heap[(place - 1) / kBranches])) {
            m_heap[place] = m_heap[(place - 1) / kBranches];
            place = (place - 1) / kBranches;
        }
        m_heap[place] = event;
    }
    void popHeap()
    {
        const SimEvent last = m_heap.back();
        m_heap.pop_back();
        if (!m_heap.empty()) {
            siftDown(last);
        }
    }
    /// Puts \p event, which takes the place of the first, where it belongs.
    void siftDown(const SimEvent& event)
    {
        std::size_t place = 0;
        for (std::size_t child = 1; child < m_heap.size(); child = place * kBranches + 1) {
            std::size_t least = child;
            const std::size_t end = std::min(child + kBranches, m_heap.size());
            for (std::size_t other = child + 1; other < end; ++other) {
                least = before(m_heap[other], m_heap[least]) ? other : least;
            }
            if (!before(m_heap[least], event)) {
                break;
            }
            m_heap[place] = m_heap[least];
            place = least;
        }
        m_heap[place] = event;
    }

    Ticks m_reached = 0;                            ///< the time of the latest event that has left the buckets
    Lane m_near;                                    ///< those that have, in their order
    std::vector<SimEvent> m_heap;                   ///< what was pushed for a time up to then
    std::array<std::vector<SimEvent>, 64> m_later;  ///< by the number of bits up to the highest that differs: 1 to 63
    std::uint64_t m_filled = 0;                     ///< a bit for each bucket that is not empty
    std::size_t m_laterCount = 0;
    SimEvent m_firstLater;           ///< while there are any
    std::vector<SimEvent> m_moving;  ///< empty between two calls; keeps its memory
    Lane m_due;
    Lane m_last;
};

}  // namespace gossip

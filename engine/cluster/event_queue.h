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
#include <numeric>
#include <span>
#include <utility>
#include <vector>

namespace gossip {

/// Virtual time: whole nanoseconds, so that sums of step times are exact and equal instants are equal.
using Ticks = std::int64_t;
inline constexpr double kTicksPerSecond = 1e9;

inline Ticks toTicks(double seconds)
{
    constexpr double kLast = 9e18;
    const double ticks = std::rint(seconds * kTicksPerSecond);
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
/// shortest path problem", 1990). Events lie unsorted in a bucket for each highest digit in which their time differs
/// from the one reached and for each value of it, and move to lower buckets as it comes nearer: a few appends each,
/// however many there are. The next few hundred stand sorted in a row, so that it is known what comes; what is pushed
/// among them is a four-way heap, and plain queues hold what is due at once, which is more than half.
///
/// Threading: none of its own.
class EventQueue {
public:
    [[nodiscard]] bool isEmpty() const { return m_size == 0; }
    [[nodiscard]] std::size_t size() const { return m_size; }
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
        ++m_size;
        if (time <= m_reached) {
            pushHeap({time, order, kind, subject, detail});
            return;
        }
        if (m_near.isEmpty() && (m_laterCount == 0 || before({time, order}, m_firstLater))) {
            m_firstLater = {time, order, kind, subject, detail};
        }
        keepForLater(time, order, kind, subject, detail);
    }
    /// For an event at the present instant with a greater order than all pushed so: goes on in constant time.
    void pushDue(const SimEvent& event)
    {
        ++m_size;
        m_due.push(event);
    }
    /// For what comes last at the present instant, behind everything that pushDue() may still get. Constant time, too.
    void pushLast(const SimEvent& event)
    {
        ++m_size;
        m_last.push(event);
    }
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
        --m_size;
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
        m_size -= all.size();
        m_laterCount = 0;
        m_filled = {};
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
    static constexpr unsigned kDigitBits = 6;
    static constexpr std::size_t kValues = std::size_t{1} << kDigitBits;
    static constexpr std::size_t kDigits = 64 / kDigitBits + 1;
    static constexpr std::size_t kMostKept = 4096;   ///< room for events that an empty bucket keeps
    static constexpr std::size_t kMostSorted = 512;  ///< a larger bucket is divided first
    static constexpr std::size_t kMany = 256;        ///< with fewer events to come, what they touch stays in the cache

    static constexpr auto before = [](const SimEvent& a, const SimEvent& b) {
        return a.time != b.time ? a.time < b.time : a.order < b.order;
    };

    [[nodiscard]] std::size_t bucketOf(Ticks time) const
    {
        const auto digit = std::size_t(std::bit_width(std::uint64_t(time ^ m_reached)) - 1) / kDigitBits;
        return digit * kValues + (std::size_t(time) >> (digit * kDigitBits)) % kValues;
    }
    /// Some bucket is filled.
    [[nodiscard]] std::size_t lowestBucket() const
    {
        std::size_t digit = 0;
        while (m_filled[digit] == 0) {
            ++digit;
        }
        return digit * kValues + std::size_t(std::countr_zero(m_filled[digit]));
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
        m_filled[bucket / kValues] |= std::uint64_t{1} << bucket % kValues;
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
        if (m_near.isEmpty() && m_laterCount > 0) {
            m_firstLater = std::ranges::min(m_later[lowestBucket()], before);
        }
    }
    /// A small one comes near as a whole; a large one is dealt out among lower ones.
    void openLowestBucket()
    {
        const std::size_t bucket = lowestBucket();
        std::vector<SimEvent>& moving = m_later[bucket];
        m_filled[bucket / kValues] &= ~(std::uint64_t{1} << bucket % kValues);
        m_laterCount -= moving.size();
        m_near.events.erase(m_near.events.begin(), m_near.begin());
        m_near.next = 0;
        const std::size_t lowerBits = bucket / kValues * kDigitBits;
        m_reached = moving.front().time >> lowerBits << lowerBits;
        if (moving.size() > kMostSorted) {
            dealOut(moving);
        } else {
            bringNear(moving, lowerBits);
        }
        moving.clear();
        if (moving.capacity() > kMostKept) {
            moving.shrink_to_fit();
        }
        m_reached = m_near.isEmpty() ? m_reached : std::max(m_reached, m_near.events.back().time);
    }
    void dealOut(const std::vector<SimEvent>& events)
    {
        const auto sorted = std::ptrdiff_t(m_near.size());
        for (const SimEvent& event : events) {
            if (event.time > m_reached) {
                keepForLater(event.time, event.order, event.kind, event.subject, event.detail);
            } else {
                m_near.push(event);
            }
        }
        std::sort(m_near.events.begin() + sorted, m_near.events.end(), before);
    }
    /// Sorts events whose times differ in their \p lowerBits only, behind those that are near: counted by the highest
    /// of these bits they come to stand about right, and inserting does the rest.
    void bringNear(const std::vector<SimEvent>& events, std::size_t lowerBits)
    {
        const std::size_t bits = std::min<std::size_t>(std::bit_width(events.size()), lowerBits);
        const auto groupOf = [&, begin = m_reached](const SimEvent& event) {
            return std::size_t(event.time - begin) >> (lowerBits - bits);
        };
        m_places.assign((std::size_t{1} << bits) + 1, 0);
        for (const SimEvent& event : events) {
            ++m_places[groupOf(event) + 1];
        }
        std::partial_sum(m_places.begin(), m_places.end(), m_places.begin());
        m_near.events.resize(m_near.size() + events.size());
        const std::span<SimEvent> row = std::span(m_near.events).last(events.size());
        for (const SimEvent& event : events) {
            row[m_places[groupOf(event)]++] = event;
        }
        for (std::size_t i = 1; i < row.size(); ++i) {
            for (std::size_t place = i; place > 0 && before(row[place], row[place - 1]); --place) {
                std::swap(row[place], row[place - 1]);
            }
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

    std::size_t m_size = 0;
    Ticks m_reached = 0;           ///< what lies in the buckets is later, what has left them is not
    Lane m_near;                   ///< what has, in its order
    std::vector<SimEvent> m_heap;  ///< what was pushed for a time up to then
    std::array<std::vector<SimEvent>, kDigits * kValues> m_later;
    std::array<std::uint64_t, kDigits> m_filled{};  ///< a bit for each bucket that is not empty
    std::size_t m_laterCount = 0;
    SimEvent m_firstLater;                ///< while there are any, and none is near
    std::vector<std::uint32_t> m_places;  ///< room for bringNear()
    Lane m_due;
    Lane m_last;
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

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

/// Virtual time in whole nanoseconds, so that sums of step times are exact and instants can be compared for equality.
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

/// An event in virtual time. The queue does not interpret `kind`, `subject` or `detail`.
struct SimEvent {
    Ticks time = 0;
    std::uint64_t order = 0;  ///< Breaks ties between events at the same instant.
    std::uint32_t kind = 0;
    std::uint32_t subject = 0;
    std::uint64_t detail = 0;
};

/// A priority queue of events ordered by (time, order), implemented as a radix heap (Ahuja, Mehlhorn, Orlin, Tarjan,
/// "Faster algorithms for the shortest path problem", 1990). Distant events are stored unsorted in buckets, selected by
/// the position and value of the highest digit in which their time differs from the time reached. They move to lower
/// buckets as time advances, which costs a few appends per event regardless of the queue's size. The next few hundred
/// events are kept sorted. Events pushed into that range go into a four-way heap, and events
/// due immediately (more than half of all) go into plain FIFO queues.
///
/// Threading: not thread-safe.
class EventQueue {
public:
    [[nodiscard]] bool isEmpty() const { return m_size == 0; }
    [[nodiscard]] std::size_t size() const { return m_size; }
    /// Returns the earliest event. The queue must not be empty.
    [[nodiscard]] const SimEvent& top() const
    {
        const SimEvent* first = !m_near.isEmpty() ? &m_near.front() : m_laterCount > 0 ? &m_firstLater : nullptr;
        first = !m_heap.empty() && (!first || before(m_heap.front(), *first)) ? &m_heap.front() : first;
        for (const Fifo* lane : {&m_due, &m_last}) {
            first = !lane->isEmpty() && (!first || before(lane->front(), *first)) ? &lane->front() : first;
        }
        return *first;
    }
    void push(const SimEvent& event) { push(event.time, event.order, event.kind, event.subject, event.detail); }
    /// Overload that takes the fields directly, which avoids the stall of reading back a SimEvent that was just
    /// written.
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
        pushToBucket(time, order, kind, subject, detail);
    }
    /// Pushes an event at the current instant in constant time. Its order must exceed that of all events pushed this
    /// way before.
    void pushDue(const SimEvent& event)
    {
        ++m_size;
        m_due.push(event);
    }
    /// Pushes an event that comes last at the current instant, after any later pushDue() too. Takes constant time.
    void pushLast(const SimEvent& event)
    {
        ++m_size;
        m_last.push(event);
    }
    SimEvent pop()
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
            popNear();
        }
        return taken;
    }
    /// Removes the events added with push() for which \p predicate returns true.
    template <class IsMeant>
    void remove(IsMeant predicate)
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
            if (!predicate(event)) {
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
        for (const Fifo* lane : {&m_near, &m_due, &m_last}) {
            std::for_each(lane->begin(), lane->events.end(), std::ref(visit));
        }
    }

private:
    struct Fifo {
        [[nodiscard]] bool isEmpty() const { return next == events.size(); }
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
    static constexpr std::size_t kMaxRetainedCapacity = 4096;  ///< Capacity that an empty bucket may keep.
    static constexpr std::size_t kMaxSorted = 512;             ///< A larger bucket is split before sorting.

    static constexpr auto before = [](const SimEvent& a, const SimEvent& b) {
        return a.time != b.time ? a.time < b.time : a.order < b.order;
    };

    [[nodiscard]] std::size_t bucketOf(Ticks time) const
    {
        const auto digit = std::size_t(std::bit_width(std::uint64_t(time ^ m_reached)) - 1) / kDigitBits;
        return digit * kValues + (std::size_t(time) >> (digit * kDigitBits)) % kValues;
    }
    /// At least one bucket must be non-empty.
    [[nodiscard]] std::size_t lowestBucket() const
    {
        std::size_t digit = 0;
        while (m_filled[digit] == 0) {
            ++digit;
        }
        return digit * kValues + std::size_t(std::countr_zero(m_filled[digit]));
    }
    void pushToBucket(Ticks time, std::uint64_t order, std::uint32_t kind, std::uint32_t subject, std::uint64_t detail)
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
    void popNear()
    {
        while (m_near.isEmpty()) {
            openLowestBucket();
        }
        m_near.pop();
        if (m_near.isEmpty() && m_laterCount > 0) {
            m_firstLater = std::ranges::min(m_later[lowestBucket()], before);
        }
    }
    /// Moves a small bucket to the sorted queue, or redistributes a large one among the lower buckets.
    void openLowestBucket()
    {
        const std::size_t bucket = lowestBucket();
        std::vector<SimEvent>& moving = m_later[bucket];
        m_filled[bucket / kValues] &= ~(std::uint64_t{1} << bucket % kValues);
        m_laterCount -= moving.size();
        const std::size_t lowerBits = bucket / kValues * kDigitBits;
        m_reached = moving.front().time >> lowerBits << lowerBits;
        if (moving.size() > kMaxSorted) {
            redistribute(moving);
        } else {
            fillSorted(moving, lowerBits);
        }
        moving.clear();
        if (moving.capacity() > kMaxRetainedCapacity) {
            moving.shrink_to_fit();
        }
        m_reached = m_near.isEmpty() ? m_reached : std::max(m_reached, m_near.events.back().time);
    }
    void redistribute(const std::vector<SimEvent>& events)
    {
        for (const SimEvent& event : events) {
            if (event.time > m_reached) {
                pushToBucket(event.time, event.order, event.kind, event.subject, event.detail);
            } else {
                m_near.push(event);
            }
        }
        std::sort(m_near.events.begin(), m_near.events.end(), before);
    }
    /// Fills the empty sorted queue with events whose times differ only in the \p lowerBits lowest bits. A counting
    /// sort on the highest of these bits orders them roughly, and an insertion sort does the rest.
    void fillSorted(const std::vector<SimEvent>& events, std::size_t lowerBits)
    {
        const std::size_t bits = std::min<std::size_t>(std::bit_width(events.size()), lowerBits);
        const auto groupOf = [&, begin = m_reached](const SimEvent& event) {
            return std::size_t(event.time - begin) >> (lowerBits - bits);
        };
        m_sortOffsets.assign((std::size_t{1} << bits) + 1, 0);
        for (const SimEvent& event : events) {
            ++m_sortOffsets[groupOf(event) + 1];
        }
        std::partial_sum(m_sortOffsets.begin(), m_sortOffsets.end(), m_sortOffsets.begin());
        m_near.events.resize(events.size());
        const std::span<SimEvent> row = m_near.events;
        for (const SimEvent& event : events) {
            row[m_sortOffsets[groupOf(event)]++] = event;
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
    /// Replaces the root of the heap with \p event and restores the heap order.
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
    Ticks m_reached = 0;           ///< Events in the buckets are later than this; events that have left them are not.
    Fifo m_near;                   ///< Events that have left the buckets, sorted.
    std::vector<SimEvent> m_heap;  ///< Events pushed with a time up to m_reached.
    std::array<std::vector<SimEvent>, kDigits * kValues> m_later;
    std::array<std::uint64_t, kDigits> m_filled{};  ///< One bit per non-empty bucket.
    std::size_t m_laterCount = 0;
    SimEvent m_firstLater;  ///< Earliest event in the buckets; valid only while there is one and m_near is empty.
    std::vector<std::uint32_t> m_sortOffsets;  ///< Scratch space for fillSorted().
    Fifo m_due;
    Fifo m_last;
};

}  // namespace gossip

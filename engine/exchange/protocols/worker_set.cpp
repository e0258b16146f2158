// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/exchange/protocols/worker_set.h"

#include <algorithm>
#include <cassert>
#include <iterator>

namespace gossip {

namespace {

/// Returns the first range that starts after \p worker. Only the range before it can contain the worker.
template <class Ranges>
auto firstRangeAfter(const Ranges& ranges, int worker)
{
    return std::upper_bound(ranges.begin(), ranges.end(), worker,
                            [](int w, const auto& range) { return w < range.first; });
}

}  // namespace

WorkerSet WorkerSet::allWorkers(int workers)
{
    WorkerSet all;
    all.m_ranges.push_back({0, workers});
    return all;
}

void WorkerSet::insert(int worker)
{
    if (contains(worker)) {
        return;
    }
    // Insert a range of one worker, and then join it with the ranges that it touches.
    const auto range = m_ranges.insert(firstRangeAfter(m_ranges, worker), {worker, worker + 1});
    const auto after = std::next(range);
    if (after != m_ranges.end() && after->first == range->end) {
        range->end = after->end;
        m_ranges.erase(after);
    }
    if (range != m_ranges.begin() && std::prev(range)->end == range->first) {
        std::prev(range)->end = range->end;
        m_ranges.erase(range);
    }
}

bool WorkerSet::contains(int worker) const
{
    const auto range = firstRangeAfter(m_ranges, worker);
    return range != m_ranges.begin() && worker < std::prev(range)->end;
}

bool WorkerSet::includes(const WorkerSet& others) const
{
    return std::all_of(others.m_ranges.begin(), others.m_ranges.end(), [this](const Range& wanted) {
        const auto range = firstRangeAfter(m_ranges, wanted.first);
        return range != m_ranges.begin() && wanted.end <= std::prev(range)->end;
    });
}

int WorkerSet::size() const
{
    return m_ranges.empty() ? 0 : indexOf(m_ranges.back().end);
}

int WorkerSet::indexOf(int worker) const
{
    int before = 0;
    for (const Range& range : m_ranges) {
        before += std::clamp(worker, range.first, range.end) - range.first;
    }
    return before;
}

int WorkerSet::next(int worker) const
{
    assert(!m_ranges.empty());
    if (contains(worker) && contains(worker + 1)) {
        return worker + 1;
    }
    const auto range = firstRangeAfter(m_ranges, worker);
    return range == m_ranges.end() ? m_ranges.front().first : range->first;
}

void WorkerSet::serialize(Archive& archive, int replicas)
{
    int lowestFirst = 0;  // The ranges must ascend, with a gap between them.
    archive.sequence(m_ranges, [&](Range& range) {
        archive.bounded(range.first, lowestFirst, replicas - 1);
        archive.bounded(range.end, range.first + 1, replicas);
        lowestFirst = range.end + 1;
    });
    archive.require(!m_ranges.empty());
}

}  // namespace gossip

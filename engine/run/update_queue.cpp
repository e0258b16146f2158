// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/update_queue.h"

#include <algorithm>
#include <utility>

namespace gossip {

namespace {

constexpr std::size_t kMessageCapacity = 4096;
constexpr std::size_t kActivityCapacity = 8192;

}  // namespace

void UpdateQueue::onEvent(const Event& event)
{
    const Lock lock(m_mutex);
    m_events.push_back(event);
    m_unwritten.push_back(event);
}

void UpdateQueue::onMessage(const MessageTrace& trace)
{
    const Lock lock(m_mutex);
    if (m_messages.size() < kMessageCapacity) {
        m_messages.push_back(trace);
    }
}

void UpdateQueue::onActivity(const Activity& activity)
{
    const bool isTraced = std::ranges::find(m_tracedWorkers, activity.worker) != m_tracedWorkers.end();
    if (!isTraced) {
        return;
    }
    const Lock lock(m_mutex);
    if (m_activities.size() == kActivityCapacity) {  // Drop the older half at once, so that erasing is rare.
        m_activities.erase(m_activities.begin(), m_activities.begin() + kActivityCapacity / 2);
    }
    m_activities.push_back(activity);
}

void UpdateQueue::onMix(const Mix& mix)
{
    const Lock lock(m_mutex);
    if (!m_mixFilter) {
        return;
    }
    if (std::optional<Mix> kept = m_mixFilter(mix)) {
        m_mixes.push_back(std::move(*kept));
    }
}

void UpdateQueue::watchMixes(MixFilter filter)
{
    const Lock lock(m_mutex);
    if (bool(filter) != bool(m_mixFilter)) {  // A filter that is at work may be waiting for half of an exchange.
        m_mixFilter = std::move(filter);
    }
    m_wantsMixes = bool(m_mixFilter);
}

void UpdateQueue::onRecord(const Record& record)
{
    const Lock lock(m_mutex);
    m_records.push_back(record);
    std::erase_if(m_previews, [&](const Record& each) { return each.metrics.timeS <= record.metrics.timeS; });
}

void UpdateQueue::onPreview(const Record& record)
{
    const Lock lock(m_mutex);
    m_previews.push_back(record);
}

void UpdateQueue::prependHistory(std::vector<Record> records, std::vector<Event> events)
{
    const Lock lock(m_mutex);
    m_records.insert(m_records.begin(), records.begin(), records.end());
    // The live clock may already have produced events.
    m_events.insert(m_events.begin(), events.begin(), events.end());
}

void UpdateQueue::drain(RunUpdate& update)
{
    const Lock lock(m_mutex);
    update.delta.records = std::exchange(m_records, {});
    update.delta.previews = std::exchange(m_previews, {});
    update.delta.events = std::exchange(m_events, {});
    update.delta.activities = std::exchange(m_activities, {});
    update.delta.mixes = std::exchange(m_mixes, {});
    // Swap so that the buffers are reused and the steady state needs no allocation.
    update.delta.messages.clear();
    update.delta.messages.swap(m_messages);
}

std::vector<Event> UpdateQueue::takeUnwrittenEvents()
{
    const Lock lock(m_mutex);
    return std::exchange(m_unwritten, {});
}

}  // namespace gossip

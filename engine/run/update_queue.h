// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/core/mutex.h"
#include "engine/run/metrics/run_status.h"
#include "engine/run/workers/group_driver.h"

#include <atomic>
#include <functional>
#include <vector>

namespace gossip {

/// Buffers the engine's output until a consumer drains it. Records and events are always kept. Message traces are
/// bounded: when the buffer is full, new ones are dropped.
/// Threading: thread-safe; no call waits for training.
class UpdateQueue : public GroupListener {
public:
    /// \param tracedWorkers  See RunOptions.
    explicit UpdateQueue(std::vector<int> tracedWorkers = {}) : m_tracedWorkers(std::move(tracedWorkers)) {}

    void onActivity(const Activity& activity) override;
    void onMix(const Mix& mix) override;
    [[nodiscard]] bool wantsMixes() const override { return m_wantsMixes.load(std::memory_order_relaxed); }
    /// Passes every mix to \p filter and keeps what that returns, or stops doing so if it is empty.
    /// The call happens under this queue's lock and that of the worker, so it must not use either of them.
    using MixFilter = std::function<std::optional<Mix>(const Mix&)>;
    void watchMixes(MixFilter filter);
    void onEvent(const Event& event) override;
    void onMessage(const MessageTrace& trace) override;
    void onRecord(const Record& record);
    void onPreview(const Record& record);  ///< See RunDelta::previews.
    /// Prepends the history of a resumed run for observers; it is not written to the folder again. Call it before any
    /// call of drain().
    void prependHistory(std::vector<Record> records, std::vector<Event> events);

    /// Moves all buffered data into \p update.
    void drain(RunUpdate& update);
    /// Returns the events since the last call, to be written to the run folder.
    std::vector<Event> takeUnwrittenEvents();

private:
    const std::vector<int> m_tracedWorkers;
    Mutex m_mutex;
    std::atomic<bool> m_wantsMixes{false};
    MixFilter m_mixFilter GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Mix> m_mixes GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Activity> m_activities GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Record> m_records GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Record> m_previews GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Event> m_events GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Event> m_unwritten GOSSIP_GUARDED_BY(m_mutex);
    std::vector<MessageTrace> m_messages GOSSIP_GUARDED_BY(m_mutex);
};

}  // namespace gossip

// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cluster/cluster_host.h"
#include "run/fault_history.h"

#include <gossip/core/mutex.h>
#include <gossip/metrics/run_status.h>

#include <vector>

namespace gossip {

/// Buffers the engine's output until a consumer drains it. Records and events are always kept. Loss samples and message
/// traces are bounded: when the buffer is full, new ones are dropped and counted.
/// Threading: thread-safe; no call waits for training.
class UpdateQueue : public ClusterListener {
public:
    void onEvent(const Event& event) override;
    void onMessage(const MessageTrace& trace) override;
    void onLoss(const LossSample& sample) override;
    void onRecord(const Record& record);
    void onPreview(const Record& record);  ///< See RunDelta::previews.
    /// Prepends the history of a resumed run for observers; it is not written to the folder again. Call it before any
    /// other member.
    void prependHistory(std::vector<Record> records, std::vector<Event> events);

    /// Moves all buffered data into \p update.
    void drain(RunUpdate& update);
    /// Returns the events since the last call, to be written to the run folder.
    std::vector<Event> takeUnwrittenEvents();
    [[nodiscard]] FaultHistory faultHistory() const;
    /// Saves or loads only the fault history; buffered output is not part of the state.
    /// \param nodes  Number of nodes, including the server.
    void serialize(Archive& archive, int nodes, bool hasServer);

private:
    mutable Mutex m_mutex;
    std::vector<Record> m_records GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Record> m_previews GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Event> m_events GOSSIP_GUARDED_BY(m_mutex);
    std::vector<Event> m_unwritten GOSSIP_GUARDED_BY(m_mutex);
    std::vector<LossSample> m_losses GOSSIP_GUARDED_BY(m_mutex);
    std::vector<MessageTrace> m_messages GOSSIP_GUARDED_BY(m_mutex);
    FaultHistory m_faults GOSSIP_GUARDED_BY(m_mutex);
    std::uint64_t m_lossesSkipped GOSSIP_GUARDED_BY(m_mutex) = 0;
    std::uint64_t m_messagesSkipped GOSSIP_GUARDED_BY(m_mutex) = 0;
};

}  // namespace gossip

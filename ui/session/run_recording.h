// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "ui/session/run_overview.h"

#include <cstddef>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

namespace gossip::ui {

/// Records the states of a run ("moments") so that the user can look back at them.
///
/// Every update is stored until kMaxMoments or kMaxBytes is exceeded. Then every second moment is dropped and only
/// every second (later fourth, eighth, …) update is stored, so a run of any length stays within the limits with evenly
/// spaced moments. The latest state is always available. The class has no GUI dependencies and is used on the GUI
/// thread.
class RunRecording {
public:
    static constexpr std::size_t kMaxMoments = 2000;
    static constexpr std::size_t kMaxBytes = 48 << 20;
    /// The same limit as in the event log; the oldest events are dropped first.
    static constexpr std::size_t kMaxEvents = 5000;

    /// Everything that views need to show one point in time, as a single update of a new run: the latest record and
    /// evaluation for that time (even if they arrived later), and all events up to it. Per-step losses and messages are
    /// not included.
    struct Moment {
        gossip::RunUpdate update;
        RunOverview overview;
    };

    void reset();
    void add(const gossip::RunUpdate& update, const RunOverview& overview);

    [[nodiscard]] bool isEmpty() const { return !m_newest; }
    [[nodiscard]] double newestS() const { return m_newest ? m_newest->status.timeS : 0.0; }
    /// Returns the last moment at or before \p timeS, or the first moment if there is none. The recording must not be
    /// empty.
    [[nodiscard]] Moment at(double timeS) const;
    [[nodiscard]] Moment newest() const { return momentOf(*m_newest); }
    [[nodiscard]] std::size_t momentCount() const { return m_moments.size(); }
    [[nodiscard]] std::size_t bytes() const { return m_bytes; }

private:
    struct StoredMoment {
        gossip::RunStatus status;
        std::shared_ptr<const gossip::Record> record;  ///< Shared by all moments until the next record.
        std::shared_ptr<const gossip::Record> evaluated;
        RunOverview overview;
        std::size_t eventCount = 0;  ///< The number of events up to this moment.
    };
    [[nodiscard]] static std::size_t sizeOf(const gossip::Record& record);
    [[nodiscard]] std::size_t sizeOf(const StoredMoment& moment, const StoredMoment* before) const;
    [[nodiscard]] Moment momentOf(StoredMoment stored) const;
    void downsample();

    std::vector<StoredMoment> m_moments;
    std::optional<StoredMoment> m_newest;
    std::deque<gossip::Event> m_events;
    std::size_t m_droppedEvents = 0;
    std::size_t m_stride = 1;  ///< One moment is stored per this many updates.
    std::size_t m_updates = 0;
    std::size_t m_bytes = 0;
};

}  // namespace gossip::ui

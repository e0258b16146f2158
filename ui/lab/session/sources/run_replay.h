// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/folder/run_files.h"
#include "engine/run/metrics/run_status.h"

#include <cstddef>
#include <memory>
#include <set>
#include <vector>

namespace gossip::ui {

/// Converts the contents of a run folder into the sequence of updates that Run::drain() would have given. There
/// is one update per record or, for long runs, per several records (at most kMaxUpdates in total). Data that the files
/// lack (messages in flight, per-step losses, waiting states) is omitted. The class has no GUI dependencies.
class RunReplay {
public:
    static constexpr std::size_t kMaxUpdates = 1500;

    /// \param end  The run state that the last update reports.
    RunReplay(RunFiles files, RunState end);

    /// Writes the next update to \p update. Returns false if there are no more.
    bool next(RunUpdate& update);

private:
    void replayEvents(double untilS, std::vector<Event>& events);
    void fillStatus(const Record& record, RunUpdate& update);
    void applyEvent(const Event& event);
    [[nodiscard]] std::vector<std::vector<int>> islandsOf(const Record& record) const;
    [[nodiscard]] WorkerState stateOf(const WorkerRow& row) const;
    [[nodiscard]] WorkerStatus statusOf(const WorkerRow& row) const;

    RunFiles m_files;
    RunState m_end;
    std::size_t m_nextRecord = 0;
    std::size_t m_nextEvent = 0;
    ActiveInterventions m_activeInterventions;  ///< The fault state at the current record.
    /// A copy of m_activeInterventions that updates share until the next change.
    std::shared_ptr<const ActiveInterventions> m_sharedInterventions;
    std::set<int> m_diverged;
    bool m_averagedModelAttainable = true;  ///< As of the latest evaluation.
};

}  // namespace gossip::ui

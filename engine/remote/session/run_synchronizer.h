// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/remote/session/attached_run.h"
#include "engine/remote/session/roster.h"

#include <cstddef>
#include <cstdint>
#include <set>

namespace gossip::remote {

/// Keeps the local run in step with the other processes: applies the entries of the CommandLog, each at its own time,
/// and lets no clock stay behind another.
/// Threading: one thread at a time.
class RunSynchronizer {
public:
    /// Both arguments must outlive this object.
    RunSynchronizer(const Roster& roster, const AttachedRun& run) : m_roster(roster), m_run(run) {}

    void applyNewEntries();
    /// Applies the new entries, and advances the clock to the time in \p report. Returns false if the logs differ, the
    /// time is invalid or the run has ended.
    bool catchUpWith(const StatusReport& report);
    /// Catches up with the newest report of \p node, and measures the offset of its clock.
    void synchronizeClock(RemoteProcess& node, SessionPhase ownPhase);

    /// Returns the ids of the commands whose effects are part of the run's state.
    [[nodiscard]] const std::set<std::uint64_t>& appliedIds() const { return m_appliedIds; }
    /// Returns true if the local run was asked to end, but not by an entry, so that it continues on the other nodes.
    [[nodiscard]] bool isLeaving() const;

private:
    const Roster& m_roster;
    const AttachedRun& m_run;
    bool m_isStopped = false;  ///< Stopped by a log entry.
    std::size_t m_appliedCount = 0;
    std::set<std::uint64_t> m_appliedIds{m_run.engine.savedCommandIds().begin(), m_run.engine.savedCommandIds().end()};
};

}  // namespace gossip::remote
